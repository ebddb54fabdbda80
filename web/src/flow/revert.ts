import type { Api } from '../api/client'
import { getOwn, deepEqual } from '../api/json'
import { ApiError, asApiError } from '../api/problem'
import type { AddonChart, Install, PatchRequest, SecretRef, ValuesSecret } from '../api/types'

// Reverting a pending change follows the same rules as the CLI.

/** A change that was started in this tab and is not installed yet. */
export interface PendingChange {
  /** The addon before the first write; undefined for a new addon. */
  before: AddonChart | undefined
  /** The generation produced by our last write; 0 if the outcome is unknown. */
  ownGeneration: number
}

/** A spec to revert to, from an earlier read or from the history. */
export type AddonSpec = Pick<AddonChart, 'chart' | 'values' | 'secretRefs' | 'suspended'>

export type RevertDecision =
  | { do: 'write'; patch: PatchRequest }
  /** unchanged: the write had no effect. installed: the install was already accepted. */
  | { do: 'nothing'; why: 'unchanged' | 'installed' | 'conflict' }

/** Decides how to discard a pending change. */
export function decideRevert(now: AddonChart, pendingChanges: { before: AddonChart; ownGeneration: number; installing?: boolean }): RevertDecision {
  const { before, ownGeneration, installing } = pendingChanges
  if (now.generation === before.generation && now.suspended === before.suspended) return { do: 'nothing', why: 'unchanged' }
  if (installing && !now.suspended) return { do: 'nothing', why: 'installed' }
  // With an unknown outcome, assume that the write was ours if the addon is suspended and one generation ahead.
  const perhapsOurs = ownGeneration === 0 && now.generation === before.generation + 1 && now.suspended
  if (!perhapsOurs && now.generation !== ownGeneration) return { do: 'nothing', why: 'conflict' }
  return { do: 'write', patch: revertPatch(now, before) }
}

/** Builds the patch that turns `now` into `before`. */
export function revertPatch(now: AddonChart, before: AddonSpec): PatchRequest {
  const patch: PatchRequest = { suspend: before.suspended }
  const current = now.chart
  const previous = before.chart
  if (current.ref !== previous.ref || (current.version ?? '') !== (previous.version ?? '') || (current.digest ?? '') !== (previous.digest ?? '')) {
    patch.chart = previous.ref
    patch.digest = previous.digest ?? ''
    if (previous.version || current.version) patch.version = previous.version ?? ''
  }
  if (!deepEqual(now.values, before.values)) patch.values = before.values
  // Values Secrets are immutable, so restoring the references restores the secrets.
  const refs: [string, SecretRef][] = []
  const clear: string[] = []
  for (const [path, ref] of Object.entries(now.secretRefs)) {
    const earlier = getOwn(before.secretRefs, path)
    if (!earlier) clear.push(path)
    else if (!sameRef(path, earlier, ref)) refs.push([path, earlier])
  }
  for (const [path, ref] of Object.entries(before.secretRefs)) {
    if (!getOwn(now.secretRefs, path)) refs.push([path, ref])
  }
  if (clear.length > 0) patch.clearSecrets = clear.sort()
  if (refs.length > 0) patch.secretRefs = Object.fromEntries(refs)
  return patch
}

/**
 * Whether `now` is exactly the result of applying `patch` to `before`. Detects writes whose responses were lost. A
 * secret counts as written if it references a different Secret.
 */
export function wasApplied(before: AddonChart, patch: PatchRequest, now: AddonChart): boolean {
  if (now.generation !== before.generation + 1 || now.suspended !== (patch.suspend ?? before.suspended)) return false
  const other = patch.chart !== undefined || patch.version !== undefined
  const chart = [patch.chart ?? before.chart.ref, patch.version ?? before.chart.version ?? '', patch.digest ?? (other ? '' : (before.chart.digest ?? ''))]
  if (!deepEqual(chart, [now.chart.ref, now.chart.version ?? '', now.chart.digest ?? ''])) return false
  if (!deepEqual(now.values, patch.values ?? before.values)) return false
  const given = new Set(Object.keys(patch.secretValues ?? {}))
  const cleared = new Set(patch.clearSecrets ?? [])
  const paths = new Set([...Object.keys(before.secretRefs), ...Object.keys(now.secretRefs), ...Object.keys(patch.secretRefs ?? {}), ...given])
  return [...paths].every((path) => {
    const previous = getOwn(before.secretRefs, path)
    const current = getOwn(now.secretRefs, path)
    if (given.has(path)) return current !== undefined && current.name !== previous?.name
    const wanted = getOwn(patch.secretRefs ?? {}, path) ?? (cleared.has(path) ? undefined : previous)
    return wanted === undefined || current === undefined ? wanted === current : sameRef(path, wanted, current)
  })
}

/** Builds a rollback patch like the CLI does, and lists what cannot be restored from the `known` Secrets. */
export function rollbackPatch(now: AddonChart, revision: Install, known: ValuesSecret[]): { patch: PatchRequest; lost: string[] } {
  const lost = revision.valuesLeftOut ? ['Its values were not recorded, so the current values are kept'] : []
  const refs: [string, SecretRef][] = []
  for (const [path, ref] of Object.entries(revision.secretRefs).sort(([a], [b]) => (a < b ? -1 : 1))) {
    const current = getOwn(now.secretRefs, path)
    if ((current && sameRef(path, current, ref)) || known.some((s) => s.seen && s.name === ref.name && s.keys.includes(ref.key || path))) {
      refs.push([path, ref])
      continue
    }
    if (current) refs.push([path, current])
    lost.push(`The Secret for ${path} no longer exists; ${current ? 'the current value is kept' : 'set it again if the plan requires it'}`)
  }
  const to = { chart: revision.chart, values: revision.valuesLeftOut ? now.values : revision.values, secretRefs: Object.fromEntries(refs), suspended: true }
  return { patch: revertPatch(now, to), lost }
}

/** A failed revert, with the path of the secret that must be set again. */
export class RevertError extends ApiError {
  constructor(
    cause: ApiError,
    readonly secret: string,
  ) {
    super({ status: cause.status, code: cause.code, detail: cause.message, hint: cause.hint ?? '' })
  }
}

/** Sends a revert patch. Refuses to reference a deleted Secret, which would break the addon's next start. */
export async function sendRevert(api: Api, name: string, patch: PatchRequest, generation: number): Promise<void> {
  const refs = Object.entries(patch.secretRefs ?? {})
  const [first] = refs
  if (!first) {
    await api.patch(name, { ...patch, generation })
    return
  }
  const kept = await api.valuesSecrets(name).catch(() => undefined) // the server checks this too
  const gone = kept && refs.find(([path, ref]) => !kept.secrets.some((s) => s.name === ref.name && (!s.seen || s.keys.includes(ref.key || path))))
  if (gone) {
    const [path, ref] = gone
    const detail = `Secret ${ref.name}, which held ${path}, no longer exists`
    throw new RevertError(new ApiError({ status: 0, code: 'conflict', detail, hint: `Set ${path} again, then install` }), path)
  }
  try {
    await api.patch(name, { ...patch, generation })
  } catch (err) {
    const error = asApiError(err)
    throw error.code === 'conflict' || error.code === 'invalid' ? new RevertError(error, first[0]) : err
  }
}

function sameRef(path: string, a: SecretRef, b: SecretRef): boolean {
  return a.name === b.name && (a.key || path) === (b.key || path)
}

/** Finds the deployed spec in the history. Undefined if nothing is deployed or its values were not recorded. */
export function deployedFromHistory(now: AddonChart, installs: Install[]): AddonSpec | undefined {
  const deployed = now.lastAppliedChart
  const last = installs[0]
  if (!deployed || !last || last.valuesLeftOut) return undefined
  if (last.chart.ref !== deployed.ref || (last.chart.digest ?? '') !== (deployed.digest ?? '')) return undefined
  // Pin the digest unless the version is known to still resolve to it.
  const chart = { ...last.chart }
  if (now.chart.ref === chart.ref && now.chart.version === chart.version && !now.chart.digest && now.plan?.chart?.digest === chart.digest) delete chart.digest
  return { chart, values: last.values, secretRefs: last.secretRefs, suspended: false }
}

export interface RevertTarget {
  to: AddonSpec
  /** True if the target is the deployed revision, false if it is an earlier pending change. */
  deployed: boolean
}

/** Prefers the deployed revision, from this tab or the history, and falls back to an earlier pending change. */
export function revertTarget(now: AddonChart, before: AddonChart | undefined, installs: Install[]): RevertTarget | undefined {
  if (before && !before.suspended) return { to: before, deployed: true }
  const deployed = deployedFromHistory(now, installs)
  if (deployed) return { to: deployed, deployed: true }
  return before ? { to: before, deployed: false } : undefined
}

/** Whether the revert target can only be found in the history. */
export function needsHistory(doc: AddonChart, before: AddonChart | undefined): boolean {
  return doc.suspended && doc.lastAppliedChart !== undefined && (before === undefined || before.suspended)
}

export function describeSpec(before: AddonSpec): string {
  const text = before.chart.version || 'the previous chart'
  return before.suspended ? `${text}, suspended` : text
}
