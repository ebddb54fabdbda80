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
}

export function Notice({ kind = 'info', title, children, live }: Props) {
  return (
    <div className={`notice ${kind}`} role={live ? (kind === 'bad' ? 'alert' : 'status') : undefined}>
      <Icon name={icons[kind]} />
      <div className="stack tight">
        {title ? <p className="notice-title">{title}</p> : null}
        {children}
      </div>
    </div>
  )
}
