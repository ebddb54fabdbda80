import type { Addon, AddonChart, Component } from '../api/types'

export interface LastChange {
  text: string
  at: number
  by?: string | undefined
}

/** Describes the difference between two snapshots of an addon, or returns '' if it is insignificant. */
export function describeTransition(prev: Addon, next: Addon): string {
  const from = prev.chart?.lastApplied?.version ?? ''
  const to = next.chart?.lastApplied?.version ?? ''
  if (from !== to && to !== '') return from ? `${from} → ${to}` : `${to} applied`
  if ((prev.phase ?? '') !== (next.phase ?? '')) {
    if (deployedHealth(next) && !next.pending) return 'suspended'
    if (deployedHealth(next)) return next.phase === 'Planned' ? 'change planned' : 'change refused'
    // The addon kept running, so "Planned → Ready" would be misleading.
    if (from !== '' && (prev.phase === 'Planned' || prev.phase === 'PlanFailed'))
      return next.phase === 'Ready' ? 'Ready again' : next.phase || 'waiting'
    return `${prev.phase || 'new'} → ${next.phase || 'waiting'}`
  }
  if (prev.registered !== next.registered) return next.registered ? 'registered' : 'no longer registered'
  if (readyPods(prev) !== readyPods(next)) return readyPods(next)
  if ((prev.registrationError ?? '') !== (next.registrationError ?? '') && next.registrationError)
    return 'registration failed'
  return ''
}

/** Formats the newest revision, or how an addon without one was added. */
export function lastRevision(addon: Addon): LastChange | undefined {
  const at = Date.parse(addon.changedAt ?? '')
  if (Number.isNaN(at)) return undefined
  if (addon.address !== undefined) return { text: 'registered', at }
  if (!addon.chart?.lastApplied) return { text: 'added', at }
  return { text: addon.changes?.join('; ') ?? 'installed', at, by: addon.changedBy }
}

/** Counts the ready pods of one component. The surplus pods of a rolling update do not count. */
export const readyReplicas = ({ ready, desired }: Component) => Math.min(ready, desired)

/** Formats the ready and the desired pods of all components, such as "2/3 pods ready". */
export function readyPods({ components }: Pick<Addon, 'components'>): string {
  const ready = components.reduce((sum, component) => sum + readyReplicas(component), 0)
  const desired = components.reduce((sum, component) => sum + component.desired, 0)
  return `${ready}/${desired} pods ready`
}

/** The health of the deployed revision while the phase describes a pending change; otherwise undefined. */
export function deployedHealth(addon: Addon | AddonChart): 'Ready' | 'Degraded' | undefined {
  const applied = 'values' in addon ? addon.lastAppliedChart : addon.chart?.lastApplied
  if (!addon.suspended || !applied || (addon.phase !== 'Planned' && addon.phase !== 'PlanFailed')) return undefined
  return addon.components.every((c) => c.ready >= c.desired && !c.reason) ? 'Ready' : 'Degraded'
}
