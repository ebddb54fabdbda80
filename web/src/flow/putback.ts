import type { Api } from '../api/client'
import { own, same } from '../api/json'
import { ApiError, asApiError } from '../api/problem'
import type { AddonChart, Install, PatchRequest, SecretRef, ValuesSecret } from '../api/types'

// Reverting a pending change follows the same rules as the CLI.

/** A change that was started in this tab and is not installed yet. */
export interface Begun {
  /** The addon before the first write; undefined for a new addon. */
  before: AddonChart | undefined
  /** The generation produced by our last write; 0 if the outcome is unknown. */
  own: number
}

/** A spec to revert to, from an earlier read or from the history. */
export type Earlier = Pick<AddonChart, 'chart' | 'values' | 'secretRefs' | 'suspended'>

export type Verdict =
  | { do: 'write'; patch: PatchRequest }
  /** unchanged: the write had no effect. installed: the install was already accepted. */
  | { do: 'nothing'; why: 'unchanged' | 'installed' | 'conflict' }

/** Decides how to discard a pending change. */
export function putBack(now: AddonChart, begun: { before: AddonChart; own: number; asking?: boolean }): Verdict {
  const { before, own, asking } = begun
  if (now.generation === before.generation && now.suspended === before.suspended) return { do: 'nothing', why: 'unchanged' }
  if (asking && !now.suspended) return { do: 'nothing', why: 'installed' }
  // With an unknown outcome, assume that the write was ours if the addon is suspended and one generation ahead.
  const perhapsOurs = own === 0 && now.generation === before.generation + 1 && now.suspended
  if (!perhapsOurs && now.generation !== own) return { do: 'nothing', why: 'conflict' }
  return { do: 'write', patch: restore(now, before) }
}

/** Builds the patch that turns `now` into `before`. */
export function restore(now: AddonChart, before: Earlier): PatchRequest {
  const patch: PatchRequest = { suspend: before.suspended }
  const is = now.chart
  const was = before.chart
  if (is.ref !== was.ref || (is.version ?? '') !== (was.version ?? '') || (is.digest ?? '') !== (was.digest ?? '')) {
    patch.chart = was.ref
    patch.digest = was.digest ?? ''
    if (was.version || is.version) patch.version = was.version ?? ''
  }
  if (!same(now.values, before.values)) patch.values = before.values
  // Values Secrets are immutable, so restoring the references restores the secrets.
  const refs: [string, SecretRef][] = []
  const clear: string[] = []
  for (const [path, ref] of Object.entries(now.secretRefs)) {
    const earlier = own(before.secretRefs, path)
    if (!earlier) clear.push(path)
    else if (!sameRef(path, earlier, ref)) refs.push([path, earlier])
  }
  for (const [path, ref] of Object.entries(before.secretRefs)) {
    if (!own(now.secretRefs, path)) refs.push([path, ref])
  }
  if (clear.length > 0) patch.clearSecrets = clear.sort()
  if (refs.length > 0) patch.secretRefs = Object.fromEntries(refs)
  return patch
}

/**
 * Whether `now` is exactly the result of applying `patch` to `before`. Detects writes whose responses were lost. A
 * secret counts as written if it references a different Secret.
 */
export function landed(before: AddonChart, patch: PatchRequest, now: AddonChart): boolean {
  if (now.generation !== before.generation + 1 || now.suspended !== (patch.suspend ?? before.suspended)) return false
  const other = patch.chart !== undefined || patch.version !== undefined
  const chart = [patch.chart ?? before.chart.ref, patch.version ?? before.chart.version ?? '', patch.digest ?? (other ? '' : (before.chart.digest ?? ''))]
  if (!same(chart, [now.chart.ref, now.chart.version ?? '', now.chart.digest ?? ''])) return false
  if (!same(now.values, patch.values ?? before.values)) return false
  const given = new Set(Object.keys(patch.secretValues ?? {}))
  const cleared = new Set(patch.clearSecrets ?? [])
  const paths = new Set([...Object.keys(before.secretRefs), ...Object.keys(now.secretRefs), ...Object.keys(patch.secretRefs ?? {}), ...given])
  return [...paths].every((path) => {
    const was = own(before.secretRefs, path)
    const is = own(now.secretRefs, path)
    if (given.has(path)) return is !== undefined && is.name !== was?.name
    const wanted = own(patch.secretRefs ?? {}, path) ?? (cleared.has(path) ? undefined : was)
    return wanted === undefined || is === undefined ? wanted === is : sameRef(path, wanted, is)
  })
}

/** Builds a rollback patch like the CLI does, and lists what cannot be restored from the `known` Secrets. */
export function planAgain(now: AddonChart, then: Install, known: ValuesSecret[]): { patch: PatchRequest; lost: string[] } {
  const lost = then.valuesLeftOut ? ['Its values were not recorded, so the current values are kept'] : []
  const refs: [string, SecretRef][] = []
  for (const [path, ref] of Object.entries(then.secretRefs).sort(([a], [b]) => (a < b ? -1 : 1))) {
    const is = own(now.secretRefs, path)
    if ((is && sameRef(path, is, ref)) || known.some((s) => s.seen && s.name === ref.name && s.keys.includes(ref.key || path))) {
      refs.push([path, ref])
      continue
    }
    if (is) refs.push([path, is])
    lost.push(`The Secret for ${path} no longer exists; ${is ? 'the current value is kept' : 'set it again if the plan requires it'}`)
  }
  const to = { chart: then.chart, values: then.valuesLeftOut ? now.values : then.values, secretRefs: Object.fromEntries(refs), suspended: true }
  return { patch: restore(now, to), lost }
}

/** A failed revert, with the path of the secret that must be set again. */
export class NotPutBack extends ApiError {
  constructor(
    cause: ApiError,
    readonly secret: string,
  ) {
    super({ status: cause.status, code: cause.code, detail: cause.message, hint: cause.hint ?? '' })
  }
}

/** Sends a revert patch. Refuses to reference a deleted Secret, which would break the addon's next start. */
export async function writeBack(api: Api, name: string, patch: PatchRequest, generation: number): Promise<void> {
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
    throw new NotPutBack(new ApiError({ status: 0, code: 'conflict', detail, hint: `Set ${path} again, then install` }), path)
  }
  try {
    await api.patch(name, { ...patch, generation })
  } catch (err) {
    const error = asApiError(err)
    throw error.code === 'conflict' || error.code === 'invalid' ? new NotPutBack(error, first[0]) : err
  }
}

function sameRef(path: string, a: SecretRef, b: SecretRef): boolean {
  return a.name === b.name && (a.key || path) === (b.key || path)
}

/** Finds the deployed spec in the history. Undefined if nothing is deployed or its values were not recorded. */
export function earlierFrom(now: AddonChart, installs: Install[]): Earlier | undefined {
  const runs = now.lastAppliedChart
  const last = installs[0]
  if (!runs || !last || last.valuesLeftOut) return undefined
  if (last.chart.ref !== runs.ref || (last.chart.digest ?? '') !== (runs.digest ?? '')) return undefined
  // Pin the digest unless the version is known to still resolve to it.
  const chart = { ...last.chart }
  if (now.chart.ref === chart.ref && now.chart.version === chart.version && !now.chart.digest && now.plan?.chart?.digest === chart.digest) delete chart.digest
  return { chart, values: last.values, secretRefs: last.secretRefs, suspended: false }
}

export interface Target {
  to: Earlier
  /** True if the target is the deployed revision, false if it is an earlier pending change. */
  runs: boolean
}

/** Prefers the deployed revision, from this tab or the history, and falls back to an earlier pending change. */
export function targetOf(now: AddonChart, before: AddonChart | undefined, installs: Install[]): Target | undefined {
  if (before && !before.suspended) return { to: before, runs: true }
  const runs = earlierFrom(now, installs)
  if (runs) return { to: runs, runs: true }
  return before ? { to: before, runs: false } : undefined
}

/** Whether the revert target can only be found in the history. */
export function asksHistory(doc: AddonChart, before: AddonChart | undefined): boolean {
  return doc.suspended && doc.lastAppliedChart !== undefined && (before === undefined || before.suspended)
}

export function beforeText(before: Earlier): string {
  const text = before.chart.version || 'the previous chart'
  return before.suspended ? `${text}, suspended` : text
}
