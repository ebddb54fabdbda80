import type { ReactNode } from 'react'

/** A card that collapses to its title and a short summary of its content. */
export function Fold({
  title,
  summary,
  open,
  children,
}: {
  title: string
  summary: string
  open?: boolean
  children: ReactNode
}) {
  return (
    <details className="card fold" open={open}>
      <summary>
        {title} <span className="fold-summary">{summary}</span>
      </summary>
      {children}
    </details>
  )
}
