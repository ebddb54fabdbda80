import type { Effect } from '../api/types'
import { Icon, Notice } from '../ui'
import { sentence } from '../ui/text'

interface Props {
  /** All effects of a plan, in the server's order. */
  effects: Effect[] | undefined
  /** A name that is not capitalized at the start of a message. */
  name?: string
  /** Also show the hints. Those of a service's plan name CLI flags. */
  withHints?: boolean
}

/** Groups the effects that the server marks as alerts by title. */
function groupAlerts(effects: Effect[] = []) {
  const titles = new Set(effects.flatMap((effect) => effect.alert ?? []))
  return [...titles].map((title) => {
    const alerts = effects.filter((effect) => effect.alert === title)
    const kind: 'bad' | 'warn' = needsConfirmation(alerts) ? 'bad' : 'warn'
    return { title, alerts, kind }
  })
}

/** Shows a plan's alerts, in one notice per title. */
export function EffectAlerts({ effects, name, withHints }: Props) {
  return groupAlerts(effects).map(({ title, alerts, kind }) => (
    <Notice key={title} kind={kind} title={title}>
      <ul className={alerts.length > 1 ? 'list-plain bullets' : 'list-plain'} aria-label={title}>
        {alerts.map(({ message }, i) => (
          <li key={i}>{sentence(message, name)}</li>
        ))}
      </ul>
      {withHints ? <Hints alerts={alerts} /> : null}
    </Notice>
  ))
}

function Hints({ alerts }: { alerts: Effect[] }) {
  const hints = new Set(alerts.flatMap((alert) => alert.hint ?? []))
  return [...hints].map((hint) => (
    <p key={hint} className="soft">
      {sentence(hint)}
    </p>
  ))
}

/** Names a plan's alerts beside the button that applies it, because their notices can scroll out of view. */
export function AlertTitles({ effects }: Pick<Props, 'effects'>) {
  const groups = groupAlerts(effects)
  if (groups.length === 0) return null
  return (
    <span className="alert-titles small" role="note" aria-label="alerts">
      {groups.map(({ title, kind }) => (
        <strong key={title} className={`${kind}-text`}>
          <Icon name={kind} /> {title}
        </strong>
      ))}
    </span>
  )
}

export const hasAlerts = (effects: Effect[] | undefined) => groupAlerts(effects).length > 0

/** Whether the server marks an effect as one that a single click must not apply. */
export function needsConfirmation(effects: Effect[] | undefined): boolean {
  return effects?.some((effect) => effect.confirm) ?? false
}
