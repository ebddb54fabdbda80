import type { Api } from '../api/client'
import { asApiError, type ApiError } from '../api/problem'
import type { AddonChart, PatchRequest } from '../api/types'
import { conflictingGeneration } from './change-controller'
import { wasApplied, type PendingChange } from './revert'

/** conflict: another user changed the addon first. */
export type PlanOutcome = 'planned' | 'conflict' | ApiError

/**
 * Suspends and patches an addon so that the operator plans the change, provided that its generation is unchanged.
 * Records the state before this tab's first change, for reverting.
 */
export async function requestPlan(api: Api, pendingChanges: Map<string, PendingChange>, reviewed: AddonChart, patchOf: (now: AddonChart) => PatchRequest): Promise<PlanOutcome> {
  const { name, generation } = reviewed
  let sent: { now: AddonChart; patch: PatchRequest; start: AddonChart | undefined } | undefined
  try {
    const { doc: now } = await api.addon(name)
    if (now.generation !== generation) return 'conflict'
    const patch: PatchRequest = { ...patchOf(now), suspend: true, generation }
    const earlier = pendingChanges.get(name)
    const start = earlier && earlier.ownGeneration === generation ? earlier.before : now
    pendingChanges.set(name, { before: start, ownGeneration: 0 })
    sent = { now, patch, start }
    const answer = await api.patch(name, patch)
    pendingChanges.set(name, { before: start, ownGeneration: answer.generation })
    return 'planned'
  } catch (err) {
    const problem = asApiError(err)
    // The write may have succeeded even though every response was lost.
    const after = sent && problem.maybeApplied ? await api.addon(name).catch(() => undefined) : undefined
    if (sent && after && wasApplied(sent.now, sent.patch, after.doc)) {
      pendingChanges.set(name, { before: sent.start, ownGeneration: after.doc.generation })
      return 'planned'
    }
    if (!problem.maybeApplied) pendingChanges.delete(name)
    return (await conflictingGeneration(api, name, generation, problem)) === undefined ? problem : 'conflict'
  }
}
