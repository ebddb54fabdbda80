import { useId, type ReactNode, type Ref } from 'react'

interface Props {
  title?: ReactNode
  /** Shown at the end of the title row. */
  aside?: ReactNode
  foot?: ReactNode
  /** A row of buttons, instead of a foot. */
  actions?: ReactNode
  className?: string
  id?: string
  /** Makes the card a target for focus. */
  focusRef?: Ref<HTMLElement>
  children?: ReactNode
}

export function Card({ title, aside, foot, actions, className, id, focusRef, children }: Props) {
  const heading = useId()
  return (
    <section
      id={id}
      ref={focusRef}
      tabIndex={focusRef ? -1 : undefined}
      className={`card ${className ?? ''}`}
      aria-labelledby={title ? heading : undefined}
    >
      {title ? (
        <div className="card-head">
          <h2 id={heading}>{title}</h2>
          {aside}
        </div>
      ) : null}
      {children ? <div className="card-body">{children}</div> : null}
      {foot ? <div className="card-foot">{foot}</div> : null}
      {actions ? <div className="card-foot row">{actions}</div> : null}
    </section>
  )
}
