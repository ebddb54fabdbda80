import type { ReactNode } from 'react'
import { Icon, type IconName } from './icon'

type Kind = 'info' | 'good' | 'warn' | 'bad'

const icons: Record<Kind, IconName> = { info: 'info', good: 'good', warn: 'warn', bad: 'bad' }

interface Props {
  kind?: Kind
  title?: ReactNode
  children?: ReactNode
  /** Announces the notice when it appears. Omit for notices present on page load. */
  live?: boolean
  /** Buttons at the end of the notice, or below it on a narrow screen. */
  actions?: ReactNode
  /** Names the notice as a group, for one with its own controls. */
  label?: string
  className?: string
}

export function Notice({ kind = 'info', title, children, live, actions, label, className }: Props) {
  const liveRole = kind === 'bad' ? 'alert' : 'status'
  const groupRole = label ? 'group' : undefined
  return (
    <div
      className={['notice', kind, className].filter(Boolean).join(' ')}
      role={live ? liveRole : groupRole}
      aria-label={label}
    >
      <Icon name={icons[kind]} />
      <div className="stack tight">
        {title ? <p className="notice-title">{title}</p> : null}
        {children}
      </div>
      {actions ? <div className="row tight notice-actions">{actions}</div> : null}
    </div>
  )
}
