import type { Addon, AddonChart, AuditEntry, Chart } from '../api/types'

export interface LastChange {
  text: string
  at: number
}

/**
 * Summarizes each addon's last successful write from audit entries, newest first. An install is compared with the
 * previously deployed revision.
 */
export function lastWrites(entries: AuditEntry[]): Map<string, LastChange> {
  const of = new Map<string, AuditEntry[]>()
  for (const e of entries) {
    if (e.addon === undefined || (e.outcome !== 'done' && e.outcome !== 'replayed') || !verbs.has(e.verb)) continue
    const known = of.get(e.addon)
    if (known) known.push(e)
    else of.set(e.addon, [e])
  }
  const out = new Map<string, LastChange>()
  for (const [name, all] of of) {
    const [last] = all
    // If a removed addon is listed, another tool has recreated it, and the entries describe its predecessor.
    if (!last || removalVerbs.has(last.verb)) continue
    const what = describeWrite(last, all)
    out.set(name, {
      text: last.user && !automaticVerbs.has(last.verb) ? `${what} by ${last.user}` : what,
      at: Date.parse(last.time),
    })
  }
  return out
}

/** The writes that the server makes by itself. */
const automaticVerbs = new Set(['atomicRollback', 'autoUpdateStarted'])

const removalVerbs = new Set(['deleteAddonChart', 'removeAddon'])

const verbs = new Set([
  ...removalVerbs,
  ...automaticVerbs,
  'createAddonChart',
  'addAddon',
  'installAddonChart',
  'patchAddonChart',
  'discardAddonChange',
  'suspendAddon',
  'resumeAddon',
  'restartAddon',
  'rerunAddonJob',
])

function describeWrite(e: AuditEntry, all: AuditEntry[]): string {
  if (e.rollbackTo) return `${e.after?.suspended ? 'planned: rollback' : 'rolled back'} to revision ${e.rollbackTo}`
  switch (e.verb) {
    case 'createAddonChart':
    case 'addAddon':
      return e.before?.chart || e.before?.address ? 'changed' : 'added'
    case 'atomicRollback':
      return `rolled back to ${e.after?.chart?.version ?? 'the previous revision'}`
    case 'autoUpdateStarted':
      return `automatic update to ${e.after?.chart?.version ?? 'a newer version'}`
    case 'discardAddonChange':
      return 'pending change discarded'
    case 'suspendAddon':
      return 'suspended'
    case 'resumeAddon':
      return 'resumed'
    case 'restartAddon':
      return 'restarted'
    case 'rerunAddonJob':
      return 'Job rerun'
  }
  const { deployed, changed } = findBaseline(all)
  const next = e.after?.chart ?? all.find((x) => x.after?.chart)?.after?.chart
  if (e.verb === 'installAddonChart') {
    if (deployed === null) return `installed ${next?.version ?? ''}`.trim()
    return deployed && next ? difference(deployed, next, changed, 'installed') : 'installed'
  }
  const prev = e.before?.chart
  if (e.after?.suspended) return `planned: ${difference(deployed ?? prev, next, changed, 'a change')}`
  // Resuming without an install leaves the deployed revision as it was.
  if (e.before?.suspended) return 'pending change discarded'
  return difference(prev, next, e.changed ?? [], 'changed')
}

/** Finds the chart deployed before the pending changes (null if none), and the inputs they changed. */
function findBaseline(all: AuditEntry[]): { deployed: Chart | null | undefined; changed: string[] } {
  const changed = new Set<string>()
  for (const [i, e] of all.entries()) {
    if (i > 0 && e.verb === 'installAddonChart') return { deployed: e.after?.chart, changed: [...changed] }
    for (const path of e.changed ?? []) changed.add(path)
    if (e.before && !e.before.suspended) return { deployed: e.before.chart, changed: [...changed] }
    if (e.verb === 'createAddonChart' && !e.before) return { deployed: null, changed: [...changed] }
  }
  return { deployed: undefined, changed: [...changed] }
}

function difference(prev: Chart | undefined, next: Chart | undefined, changed: string[], otherwise: string): string {
  if (prev?.version !== next?.version && prev?.version && next?.version) return `${prev.version} → ${next.version}`
  if (prev?.ref !== next?.ref) return 'chart changed'
  if (changed.length > 2) return `${changed.length} inputs changed`
  return changed.length > 0 ? `${changed.join(', ')} changed` : otherwise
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

/** Fallback for addons without recent audit entries. */
export function changeFromStatus(addon: Addon): LastChange | undefined {
  const at = Date.parse(addon.changedAt ?? '')
  if (Number.isNaN(at)) return undefined
  return { text: addon.address !== undefined ? 'registered' : addon.chart?.lastApplied ? 'installed' : 'added', at }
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
