import { deepEqual, getOwn } from '../api/json'
import type { Values } from '../api/types'
import type { Pasted } from '../form/pasted'
import { deleteIn, isObject } from '../form/tree'
import { applyChange, draftInputs, mergeValues, type Draft } from './draft'

/** Merges a document into a draft, as the CLI merges a values file. Returns undefined if the addon would not change. */
export function withPasted(draft: Draft, { values, secretValues, secretRefs, route }: Pasted): Draft | undefined {
  const secrets = Object.keys({ ...secretValues, ...secretRefs })
  const plain = secrets.reduce((left, path) => deleteIn(left, path.split('.')), draftInputs(draft).values)
  return applyChange({ ...draft, edited: true }, { values: overlay(plain, values), secretValues, secretRefs, route })
}

/** Like withPasted, for a draft that was `start` when the import began. The edits since then win over the document. */
export function withPastedSince(start: Draft, now: Draft, pasted: Pasted): Draft | undefined {
  const imported = withPasted(start, pasted) ?? { ...start, patch: {} }
  const values = mergeValues(draftInputs(start).values, draftInputs(now).values, draftInputs(imported).values)
  const unedited = <T>(secrets: Record<string, T>) =>
    Object.fromEntries(
      Object.entries(secrets).filter(([path]) => deepEqual(secretEdit(start, path), secretEdit(now, path))),
    )
  return applyChange(
    { ...now, edited: true },
    {
      values: isObject(values) ? values : {},
      secretValues: unedited(pasted.secretValues),
      secretRefs: unedited(pasted.secretRefs),
      route: deepEqual(start.patch.route, now.patch.route) ? pasted.route : undefined,
    },
  )
}

const secretEdit = ({ patch: { secretValues = {}, secretRefs = {}, clearSecrets = [] } }: Draft, path: string) => ({
  typed: getOwn(secretValues, path),
  ref: getOwn(secretRefs, path),
  cleared: clearSecrets.includes(path),
})

/** Merges mappings recursively. Any other value in `top` wins, including null. */
function overlay(bottom: Values, top: Values): Values {
  const merged = Object.entries(top).map(([key, value]): [string, unknown] => {
    const below = getOwn(bottom, key)
    return [key, isObject(below) && isObject(value) ? overlay(below, value) : value]
  })
  return Object.fromEntries([...Object.entries(bottom), ...merged])
}
