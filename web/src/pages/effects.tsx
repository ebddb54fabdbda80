import type { Effect } from '../api/types'
import { Notice } from '../ui'
import { sentence } from '../ui/text'

interface Props {
  /** All effects of a plan, in the server's order. */
  effects: Effect[] | undefined
  /** A name that is not capitalized at the start of a message. */
  name?: string
}

/** Shows the effects that the server marks as alerts, in one notice per title. */
export function EffectAlerts({ effects = [], name }: Props) {
  const titles = new Set(effects.flatMap((effect) => effect.alert ?? []))
  return [...titles].map((title) => {
    const alerts = effects.filter((effect) => effect.alert === title)
    return (
      <Notice key={title} kind={needsConfirmation(alerts) ? 'bad' : 'warn'} title={title}>
        <ul className={alerts.length > 1 ? 'list-plain bullets' : 'list-plain'} aria-label={title}>
          {alerts.map(({ message }, i) => (
            <li key={i}>{sentence(message, name)}</li>
          ))}
        </ul>
      </Notice>
    )
  })
}

/** Whether the server marks an effect as one that a single click must not apply. */
export function needsConfirmation(effects: Effect[] | undefined): boolean {
  return effects?.some((effect) => effect.confirm) ?? false
}
