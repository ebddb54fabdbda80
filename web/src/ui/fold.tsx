import type { ReactNode } from 'react'

interface Props {
  title: ReactNode
  /** A short description of the content, which follows the title. */
  summary?: ReactNode
  open?: boolean
  onToggle?: (open: boolean) => void
  /** Omits the card, for a fold inside a card or a notice. */
  plain?: boolean
  small?: boolean
  children: ReactNode
}

/** A section that collapses to its title. */
export function Fold({ title, summary, open, onToggle, plain, small, children }: Props) {
  const classes = [!plain && 'card', 'fold', small && 'small'].filter(Boolean).join(' ')
  return (
    <details className={classes} open={open} onToggle={(e) => onToggle?.(e.currentTarget.open)}>
      <summary>
        {title}
        {summary ? <span className="fold-summary"> {summary}</span> : null}
      </summary>
      {children}
    </details>
  )
}
