import type { ReactNode } from 'react'

interface Props {
  title: ReactNode
  /** A short description of the content, which follows the title. */
  summary?: ReactNode
  open?: boolean
  /** Omits the card, for a fold inside a card or a notice. */
  plain?: boolean
  children: ReactNode
}

/** A section that collapses to its title. */
export function Fold({ title, summary, open, plain, children }: Props) {
  return (
    <details className={plain ? 'fold' : 'card fold'} open={open}>
      <summary>
        {title} {summary ? <span className="fold-summary">{summary}</span> : null}
      </summary>
      {children}
    </details>
  )
}
