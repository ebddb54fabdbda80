import { asApiError } from '../api/problem'
import type { PastedProblem, PastedResult, PreviewRequest, Values } from '../api/types'
import type { Pasted } from '../form/pasted'
import type { Services } from '../services'
import { applyChange, createRequest, draftInputs, type Draft } from './draft'
import { withPasted } from './pasted-import'

type Api = Services['api']

export interface CheckedDraft<D = Draft> {
  /** Has the values with the types that the chart expects. */
  draft: D
  problems: PastedProblem[]
}

/** Has the server compare a new addon's pasted values with its chart. `written` is that field of the pasted document. */
export async function checkPasted(api: Api, draft: Draft, written: Values): Promise<CheckedDraft> {
  if (!draft.patch.values) return { draft, problems: [] }
  const result = await compare(api, { create: createRequest(draft), pasted: { written } })
  const values = result?.values ?? draft.patch.values
  return { draft: { ...draft, patch: { ...draft.patch, values } }, problems: result?.problems ?? [] }
}

/** Merges a document into an installed addon's draft, and checks it likewise. There is no draft if nothing changes. */
export async function importPasted(api: Api, draft: Draft, pasted: Pasted): Promise<CheckedDraft<Draft | undefined>> {
  const merged = withPasted(draft, pasted) ?? { ...draft, patch: {}, edited: true }
  const { values } = draftInputs(merged)
  const request = { name: draft.name, patch: { ...merged.patch, values }, pasted: { written: pasted.written ?? {} } }
  const result = await compare(api, request)
  return { draft: applyChange(merged, { values: result?.values ?? values }), problems: result?.problems ?? [] }
}

async function compare(api: Api, request: PreviewRequest): Promise<PastedResult | undefined> {
  try {
    const preview = await api.preview(request)
    return preview.pasted
  } catch (err) {
    // The plan page offers to store a change that the server cannot preview.
    if (asApiError(err).code === 'unavailable') return undefined
    throw err
  }
}
