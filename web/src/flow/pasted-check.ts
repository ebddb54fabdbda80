import { ApiError } from '../api/problem'
import type { Api } from '../api/client'
import type { PastedProblem, PreviewRequest } from '../api/types'
import type { Pasted } from '../form/pasted'
import { guessSecrets } from '../form/secret-detection'
import { getIn } from '../form/tree'
import { createRequest, draftInputs, type Draft } from './draft'
import { withPasted } from './pasted-import'

/** A document that fits the chart. Its values have the types that the chart expects, and no secrets. */
export interface Imported extends Pasted {
  /** The paths that were moved from values to secretValues. */
  moved: string[]
}

export interface Refusal {
  problems: PastedProblem[]
  /** The values that look like secrets, but cannot become secret inputs. The user may accept them as plain values. */
  plainSecrets: string[]
}

/** Has the server compare a document with the chart of a draft, as the CLI compares a values file. */
export async function checkPasted(
  api: Api,
  draft: Draft,
  pasted: Pasted,
  allowPlainSecrets: boolean,
): Promise<Imported | Refusal> {
  const { values, written } = pasted
  const preview = await api.preview({
    // The values may contain secrets, so they are sent apart from the draft.
    ...requestOf(withPasted(draft, { ...pasted, values: {} }) ?? { ...draft, patch: {} }),
    pasted: { values, written, guessedSecrets: guessSecrets(values), allowPlainSecrets },
  })
  if (!preview.pasted) throw chartNotLoaded(preview.addon.message)

  const { problems = [], plainSecrets = [], secrets: moved = [] } = preview.pasted
  if (problems.length + plainSecrets.length > 0) return { problems, plainSecrets }
  const secrets = Object.fromEntries(moved.map((path) => [path, textAt(pasted, path)]))
  return { ...pasted, values: preview.pasted.values, secretValues: { ...pasted.secretValues, ...secrets }, moved }
}

function requestOf(draft: Draft): PreviewRequest {
  if (!draft.base) return { create: createRequest(draft) }
  return { name: draft.name, patch: { ...draft.patch, values: draftInputs(draft).values } }
}

/** Returns a scalar as it was written, so that 012345 keeps its digits. */
function textAt({ values, written }: Pasted, path: string): string {
  const keys = path.split('.')
  const text = getIn(written, keys)
  return typeof text === 'string' ? text : String(getIn(values, keys))
}

function chartNotLoaded(reason: string | undefined): ApiError {
  const detail = 'The document cannot be checked, because the chart could not be loaded'
  return new ApiError({ status: 0, code: 'no-current-plan', detail, hint: reason })
}
