import type { Api } from '../api/client'
import { asApiError, type ApiError } from '../api/problem'
import type { AddonChart, PatchRequest } from '../api/types'
import { changedSince } from './change'
import { landed, type Begun } from './putback'

/** conflict: another user changed the addon first. */
export type Asked = 'planned' | 'conflict' | ApiError

/**
 * Suspends and patches an addon so that the operator plans the change, provided that its generation is unchanged.
 * Records the state before this tab's first change, for reverting.
 */
export async function askFor(api: Api, begun: Map<string, Begun>, looked: AddonChart, patchOf: (now: AddonChart) => PatchRequest): Promise<Asked> {
  const { name, generation } = looked
  let sent: { now: AddonChart; patch: PatchRequest; start: AddonChart | undefined } | undefined
  try {
    const { doc: now } = await api.addon(name)
    if (now.generation !== generation) return 'conflict'
    const patch: PatchRequest = { ...patchOf(now), suspend: true, generation }
    const earlier = begun.get(name)
    const start = earlier && earlier.own === generation ? earlier.before : now
    begun.set(name, { before: start, own: 0 })
    sent = { now, patch, start }
    const answer = await api.patch(name, patch)
    begun.set(name, { before: start, own: answer.generation })
    return 'planned'
  } catch (err) {
    const problem = asApiError(err)
    // The write may have succeeded even though every response was lost.
    const after = sent && problem.unsure ? await api.addon(name).catch(() => undefined) : undefined
    if (sent && after && landed(sent.now, sent.patch, after.doc)) {
      begun.set(name, { before: sent.start, own: after.doc.generation })
      return 'planned'
    }
    if (!problem.unsure) begun.delete(name)
    return (await changedSince(api, name, generation, problem)) === undefined ? problem : 'conflict'
  }
}
