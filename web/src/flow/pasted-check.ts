import { asApiError } from '../api/problem'
import type { PastedProblem, Values } from '../api/types'
import type { Services } from '../services'
import { createRequest, type Draft } from './draft'

export interface CheckedDraft {
  /** Has the values with the types that the chart expects. */
  draft: Draft
  problems: PastedProblem[]
}

/** Has the server compare a new addon's pasted values with its chart. `written` is that field of the pasted document. */
export async function checkPasted(api: Services['api'], draft: Draft, written: Values): Promise<CheckedDraft> {
  if (!draft.patch.values) return { draft, problems: [] }
  try {
    const { pasted } = await api.preview({ create: createRequest(draft), pasted: { written } })
    const values = pasted?.values ?? draft.patch.values
    return { draft: { ...draft, patch: { ...draft.patch, values } }, problems: pasted?.problems ?? [] }
  } catch (err) {
    // The plan page offers to store a change that the server cannot preview.
    if (asApiError(err).code === 'unavailable') return { draft, problems: [] }
    throw err
  }
}
