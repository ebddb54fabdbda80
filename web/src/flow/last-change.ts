import type { Addon, AddonChart } from '../api/types'

export interface LastChange {
  text: string
  at: number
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
  if (readyCount(prev) !== readyCount(next)) return `${readyCount(next)} ready`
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
  const what = addon.changes?.join('; ') ?? 'installed'
  return { text: addon.changedBy ? `${what} by ${addon.changedBy}` : what, at }
}

/** Formats ready and total components, such as "2/3". */
export function readyCount(addon: Pick<Addon, 'components'>): string {
  const ready = addon.components.filter((c) => c.ready >= c.desired && !c.reason).length
  return `${ready}/${addon.components.length}`
}

/** The health of the deployed revision while the phase describes a pending change; otherwise undefined. */
export function deployedHealth(addon: Addon | AddonChart): 'Ready' | 'Degraded' | undefined {
  const applied = 'values' in addon ? addon.lastAppliedChart : addon.chart?.lastApplied
  if (!addon.suspended || !applied || (addon.phase !== 'Planned' && addon.phase !== 'PlanFailed')) return undefined
  return addon.components.every((c) => c.ready >= c.desired && !c.reason) ? 'Ready' : 'Degraded'
}
