import type { Api } from '../api/client'
import { deepEqual } from '../api/json'
import { ApiError, asApiError } from '../api/problem'
import type { AddonChart } from '../api/types'
import { createRequest, draftInputs, type Draft } from './draft'
import { isPlanned } from './plan-errors'
import { isOlder } from './reference'
import { sameRoute } from './route'

const pollIntervalMs = 250
const maxPolls = 120
/** A plan fails until the Secret of a new service binding exists. */
const failedPolls = 60

/** Names what installing a plan does, for its button. */
export function installVerb(
  stored: AddonChart | undefined,
  draft: Draft | undefined,
  planned: AddonChart | undefined,
): string {
  if (!stored?.lastAppliedChart) return 'Install'
  if (draft?.rollback) return 'Roll back'
  const { chart, version, digest } = draft?.patch ?? {}
  if (chart || version || digest || stored.pending?.changes.includes('chart')) {
    return isOlder(planned?.plan?.chart?.version, stored.deployedVersion ?? stored.lastAppliedChart.version)
      ? 'Downgrade'
      : 'Upgrade'
  }
  return draft || stored.pending ? 'Apply changes' : 'Resume'
}

/** Stores a draft as a suspended change, unless the addon has changed since. Returns the new generation. */
export async function saveDraft(api: Api, draft: Draft, previewed?: AddonChart): Promise<number> {
  const { name, base, patch } = draft
  const version = versionToSave(draft, previewed)
  const answer = base
    ? await api.patch(name, { ...patch, version, suspend: true, generation: base.generation })
    : await api.create({ ...createRequest(draft), version, generation: 0 })
  return answer.generation
}

/** Pins the version that was previewed, because a range may resolve to a newer one by now. */
function versionToSave({ base, patch }: Draft, previewed: AddonChart | undefined): string | undefined {
  const changesVersion = !base || Boolean(patch.version)
  if (!previewed || !changesVersion) return patch.version
  return previewed.chart.version ?? previewed.desiredVersion ?? patch.version
}

/** The arguments of a call of saveDraft whose response was lost. */
export interface LostSave {
  draft: Draft
  previewed: AddonChart | undefined
}

/** Whether the stored change is the one that `author` tried to save. Secrets cannot be read, so only their paths are compared. */
export function wasSaved({ draft, previewed }: LostSave, stored: AddonChart, author: string | undefined): boolean {
  const { base, patch } = draft
  if (!stored.suspended || stored.generation !== (base?.generation ?? 0) + 1) return false
  const changedBy = stored.pending?.changedBy
  if (author && changedBy && changedBy !== author) return false

  const { values, secretRefs } = draftInputs(draft)
  const version = previewed && versionToSave(draft, previewed)
  const sameVersion = !version || version === stored.chart.version
  const sameValues = patch.valuesRevision !== undefined || deepEqual(values, stored.values)
  const sameSecrets = deepEqual(Object.keys(secretRefs).sort(), Object.keys(stored.secretRefs).sort())
  return sameVersion && sameValues && sameSecrets && (!patch.route || sameRoute(patch.route, stored.route))
}

/** Waits for the plan of a generation and installs it. Returns false, without installing, if it is not the reviewed plan. */
export async function installReviewed(
  api: Api,
  reviewed: AddonChart,
  generation: number,
  atomic = false,
): Promise<boolean> {
  const { name } = reviewed
  let failure = new ApiError({
    status: 0,
    code: 'busy',
    detail: `The operator has not planned ${name} yet`,
    hint: 'The change is saved but not installed. Install or discard it when the plan appears.',
  })
  for (let poll = 0; poll < maxPolls; poll++) {
    const { doc, etag } = await api.addon(name)
    // A suspension does not change the generation of an addon that is already suspended for its plan.
    if (doc.generation !== generation || (doc.keepSuspended && !reviewed.keepSuspended)) return false
    if (isPlanned(doc) && (doc.phase !== 'PlanFailed' || poll >= failedPolls)) {
      if (!doc.planDigest || doc.planDigest !== reviewed.planDigest) return false
      try {
        await api.install(name, generation, etag, atomic)
        return true
      } catch (err) {
        failure = asApiError(err)
        if (failure.code !== 'conflict') break // after a conflict, compare the plans again
      }
    }
    await new Promise((done) => setTimeout(done, pollIntervalMs))
  }
  throw failure
}
