import { useId, type ButtonHTMLAttributes, type MouseEvent, type ReactNode } from 'react'
import { Icon, type IconName } from './icon'

interface Props extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'disabled'> {
  look?: 'plain' | 'primary' | 'danger' | 'quiet'
  small?: boolean
  icon?: IconName
  /** Disables the button. It stays focusable, and screen readers announce this reason. */
  whyNot?: string | undefined
  /** If false, the reason is available only to screen readers. */
  showWhy?: boolean
  children: ReactNode
}

export function Button({ look = 'plain', small, icon, whyNot, showWhy = true, children, onClick, className, ...rest }: Props) {
  const why = useId()
  const press = (e: MouseEvent<HTMLButtonElement>) => {
    if (whyNot) {
      e.preventDefault()
      return
    }
    onClick?.(e)
  }
  const classes = ['button', look, small ? 'small' : '', className ?? ''].filter(Boolean).join(' ')
  return (
    <>
      <button type="button" {...rest} className={classes} onClick={press} aria-disabled={whyNot ? true : undefined} aria-describedby={whyNot ? why : rest['aria-describedby']}>
        {icon ? <Icon name={icon} /> : null}
        {children}
      </button>
      {whyNot ? (
        <span id={why} className={showWhy ? 'small soft' : 'sr-only'}>
          {whyNot}
        </span>
      ) : null}
    </>
  )
}
