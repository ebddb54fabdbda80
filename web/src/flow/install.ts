import type { Api } from '../api/client'
import { ApiError, asApiError } from '../api/problem'
import type { AddonChart } from '../api/types'
import { createRequest, type Draft } from './draft'
import { isPlanned } from './plan-errors'
import { isOlder } from './reference'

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
  // A range may resolve to a newer version by now.
  const version =
    previewed && (!base || patch.version)
      ? (previewed.chart.version ?? previewed.desiredVersion ?? patch.version)
      : patch.version
  const answer = base
    ? await api.patch(name, { ...patch, version, suspend: true, generation: base.generation })
    : await api.create({ ...createRequest(draft), version, generation: 0 })
  return answer.generation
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
