import type { ReactNode } from 'react'
import { Icon, type IconName, type Tone } from '../../ui'

const icons: Record<Tone, IconName> = { good: 'good', warn: 'warn', bad: 'bad', busy: 'clock', neutral: 'clock' }

/** How a state is shown. The text carries the meaning without the color. */
export interface State {
  tone: Tone
  text: ReactNode
  /** Replaces the tone's icon. */
  icon?: IconName
}

/** A box of the topology, with a name, a state, and details below them. */
export function Node({ name, kind, state, children }: NodeProps) {
  return (
    <li className={`topology-node tone-${state.tone}`}>
      <div className="topology-head">
        <span className="topology-name">
          <span>{name}</span> {kind ? <span className="small faint">{kind}</span> : null}
        </span>
        <StateLabel state={state} />
      </div>
      {children}
    </li>
  )
}

interface NodeProps {
  name: ReactNode
  kind?: string | undefined
  state: State
  children?: ReactNode
}

export function StateLabel({ state: { tone, text, icon } }: { state: State }) {
  return (
    <span className={`topology-state small tone-${tone}`}>
      <Icon name={icon ?? icons[tone]} />
      <span>{text}</span>
    </span>
  )
}
