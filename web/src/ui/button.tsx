import { useId, type ButtonHTMLAttributes, type MouseEvent, type ReactNode } from 'react'
import { Icon, type IconName } from './icon'

interface Props extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'disabled'> {
  variant?: 'plain' | 'primary' | 'danger' | 'quiet'
  small?: boolean
  icon?: IconName
  /** Disables the button. It stays focusable, and screen readers announce this reason. */
  disabledReason?: string | undefined
  /** Shows the reason next to the button, too. */
  showReason?: boolean
  children: ReactNode
}

export function Button({
  variant = 'plain',
  small,
  icon,
  disabledReason,
  showReason,
  children,
  onClick,
  className,
  ...rest
}: Props) {
  const why = useId()
  const press = (e: MouseEvent<HTMLButtonElement>) => {
    if (disabledReason) {
      e.preventDefault()
      return
    }
    onClick?.(e)
  }
  const classes = ['button', variant, small ? 'small' : '', className ?? ''].filter(Boolean).join(' ')
  return (
    <>
      <button
        type="button"
        {...rest}
        className={classes}
        onClick={press}
        aria-disabled={disabledReason ? true : undefined}
        aria-describedby={disabledReason ? why : rest['aria-describedby']}
      >
        {icon ? <Icon name={icon} /> : null}
        {children}
      </button>
      {disabledReason ? (
        <span id={why} className={showReason ? 'small soft' : 'sr-only'}>
          {disabledReason}
        </span>
      ) : null}
    </>
  )
}
