import { deepEqual, getOwn } from '../api/json'
import type {
  AddonChart,
  CatalogEntry,
  Change,
  CreateRequest,
  Inherit,
  Inherited,
  Install,
  PatchRequest,
  RollbackChoice,
  SecretRef,
  Values,
} from '../api/types'
import { isObject } from '../form/tree'
import type { Route } from '../router'
import { boundService } from './binding'
import { isIsolated, mergeRoutes, sameRoute } from './route'

/** A change that exists only in this tab's memory until the user confirms it. */
export interface Draft {
  name: string
  /** The stored addon that the patch applies to; undefined for a new addon. */
  base: AddonChart | undefined
  patch: PatchRequest
  /** Set for a new addon from the catalog. With repo, patch.chart is a name in that Helm repository. */
  catalog?: { source: string; name: string; repo?: string | undefined }
  /** The user did not choose patch.version, so the version of kept data replaces it. */
  versionIsDefault?: boolean
  /** What the server has filled in. Undefined until it has answered. */
  inherited?: Inherited | undefined
  /** The chart's services were preselected, so an input that is empty now was cleared by the user. */
  servicesSuggested?: boolean
  /** The user has entered inputs, so leaving the draft needs a confirmation. */
  edited?: boolean | undefined
  /** Set if the patch restores a revision. The notes list what it cannot restore. */
  rollback?: { notes: string[]; target?: Install; secrets?: SecretsChoice | undefined }
}

/** The two forms of a rollback whose revision had other secrets or bindings. */
interface SecretsChoice {
  keep: RollbackChoice
  restore: RollbackChoice
  kept: boolean
}

/** Returns the page on which the chart of a new addon was chosen. */
export const originOf = (draft: Draft | undefined): Route =>
  draft?.catalog ? { page: 'catalog', source: draft.catalog.source, name: draft.catalog.name } : { page: 'add' }

export const builtinSource = 'builtin'

/** Starts a new addon from a chart in the catalog, with the default name and version. */
export function catalogDraft({
  source,
  name,
  repo,
  chart,
  version,
}: Pick<CatalogEntry, 'source' | 'name' | 'repo' | 'chart' | 'version'>): Draft {
  return { name, base: undefined, patch: { chart, version }, catalog: { source, name, repo }, versionIsDefault: true }
}

/** Returns the request that creates a new addon. */
export function createRequest({ name, patch, catalog }: Draft): CreateRequest {
  const { chart = '', version, digest, values, secretValues, secretRefs, route } = patch
  return { name, chart, repo: catalog?.repo, version, digest, values, secretValues, secretRefs, route }
}

/**
 * Returns the parts of a draft that the server may fill in from kept data or from a first install that failed. The page
 * asks only once.
 */
export function inheritRequest({ base, patch, rollback, versionIsDefault, inherited }: Draft): Inherit | undefined {
  if (inherited || rollback) return undefined
  const route = patch.route === undefined
  if (!base) return { version: versionIsDefault === true, values: true, secrets: true, route }
  const changesChart = Boolean(patch.chart ?? patch.version ?? patch.digest)
  return base.neverHealthy && changesChart && route ? { route } : undefined
}

/** Returns a draft for another choice of chart, so that the server decides again what it inherits. */
export function withoutInherited({ inherited, ...draft }: Draft): Draft {
  const userChoseRoute = draft.patch.route !== inherited?.route
  return userChoseRoute ? draft : { ...draft, patch: { ...draft.patch, route: undefined } }
}

/** Returns the inputs that a new addon keeps when its chart is chosen again. Its own services are suggested again. */
export function carriedOver(draft: Draft | undefined, name: string): PatchRequest {
  if (!draft) return {}
  const { patch } = withoutInherited(draft)
  // An addon can reference only the Secrets that are named after it.
  const usable = name === draft.name ? Object.entries(patch.secretRefs ?? {}) : []
  const refs = usable.filter(([, ref]) => !boundService(ref)?.endsWith(`/${name}`))
  return { ...patch, secretRefs: refs.length > 0 ? Object.fromEntries(refs) : undefined }
}

/** Returns the secret references that a draft's edits apply to. A patch with valuesFrom replaces the stored ones. */
function startingRefs({ base, patch }: Draft): Record<string, SecretRef> {
  if (!patch.valuesFrom) return base?.secretRefs ?? {}
  return Object.fromEntries(
    patch.valuesFrom.flatMap(({ kind, name, valuesKey, targetPath }) =>
      kind === 'Secret' && targetPath ? [[targetPath, { name, key: valuesKey }]] : [],
    ),
  )
}

/** Adds an edit to a draft. Returns undefined if the result no longer differs from the stored addon. */
export function applyChange(draft: Draft, change: Change): Draft | undefined {
  const { base, patch: old } = draft
  const stored = startingRefs(draft)
  // Each path is in only one of the three secret fields; the later edit wins.
  const edited = new Set([
    ...Object.keys({ ...change.secretValues, ...change.secretRefs }),
    ...(change.clearSecrets ?? []),
  ])
  const merge = <T>(a: Record<string, T> = {}, b: Record<string, T> = {}) => [
    ...Object.entries(a).filter(([path]) => !edited.has(path)),
    ...Object.entries(b),
  ]
  const toRecord = <T>(entries: [string, T][]) => (entries.length > 0 ? Object.fromEntries(entries) : undefined)
  const cleared = [
    ...(old.clearSecrets ?? []).filter((path) => !edited.has(path)),
    ...(change.clearSecrets ?? []),
  ].filter((path) => Object.hasOwn(stored, path))
  const values = change.values ?? old.values
  const route = change.route ?? old.route
  // A chart can require the shared mode to be stated, so that is a change unless it only takes back the isolation.
  const statesSharedMode = !base?.route && !isIsolated(old.route)
  const patch: PatchRequest = {
    ...old,
    route: base && sameRoute(route, base.route) && !statesSharedMode ? undefined : route,
    values: deepEqual(values, base?.values ?? {}) ? undefined : values,
    valuesRevision: change.values ? undefined : old.valuesRevision,
    secretValues: toRecord(merge(old.secretValues, change.secretValues)),
    secretRefs: toRecord(
      merge(old.secretRefs, change.secretRefs).filter(([path, ref]) => !deepEqual(ref, getOwn(stored, path))),
    ),
    clearSecrets: cleared.length > 0 ? cleared : undefined,
  }
  return deepEqual(patch, {}) ? undefined : { ...draft, patch }
}

/** Returns the inputs as they would be stored. A typed secret has no Secret yet, so its reference has no name. */
export function draftInputs(draft: Draft): { values: Values; secretRefs: Record<string, SecretRef> } {
  const { base, patch, rollback } = draft
  const values = patch.valuesRevision ? rollback?.target?.values : patch.values
  const kept = Object.entries(startingRefs(draft)).filter(([path]) => !patch.clearSecrets?.includes(path))
  const typed = Object.keys(patch.secretValues ?? {}).map((path): [string, SecretRef] => [path, { name: '' }])
  return {
    values: values ?? base?.values ?? {},
    secretRefs: { ...Object.fromEntries([...kept, ...typed]), ...patch.secretRefs },
  }
}

/** Whether the draft still has the same meaning on top of another generation. */
export const canRebase = (draft: Draft) => draft.base !== undefined && !draft.rollback

/** Moves the user's edits onto a newer addon, or drops a draft that cannot be moved. */
export function rebase(draft: Draft, onto: AddonChart): Draft | undefined {
  if (!canRebase(draft)) return undefined
  const merged = mergeValues(draft.base?.values, draftInputs(draft).values, onto.values)
  const route = draft.patch.route && mergeRoutes(draft.base?.route, draft.patch.route, onto.route)
  return applyChange({ ...draft, base: onto }, { values: isObject(merged) ? merged : {}, route })
}

/** A three-way merge in which our side wins where both changed the same value. */
export function mergeValues(base: unknown, ours: unknown, theirs: unknown): unknown {
  if (deepEqual(base, ours)) return theirs
  if (deepEqual(base, theirs)) return ours
  const [b = {}, o = {}, t = {}] = [base, ours, theirs]
  if (!isObject(b) || !isObject(o) || !isObject(t)) return ours
  const entries = Object.keys({ ...t, ...o })
    .map((key): [string, unknown] => [key, mergeValues(getOwn(b, key), getOwn(o, key), getOwn(t, key))])
    .filter(([, value]) => value !== undefined)
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}
