import { getOwn } from '../api/json'
import type { Values } from '../api/types'
import type { Pasted } from '../form/pasted'
import { deleteIn, isObject } from '../form/tree'
import { applyChange, draftInputs, type Draft } from './draft'

/** Merges a document into a draft, as the CLI merges a values file. Returns undefined if the addon would not change. */
export function withPasted(draft: Draft, { values, secretValues, secretRefs, route }: Pasted): Draft | undefined {
  const secrets = Object.keys({ ...secretValues, ...secretRefs })
  const plain = secrets.reduce((left, path) => deleteIn(left, path.split('.')), draftInputs(draft).values)
  return applyChange({ ...draft, edited: true }, { values: overlay(plain, values), secretValues, secretRefs, route })
}

/** Merges mappings recursively. Any other value in `top` wins, including null. */
function overlay(bottom: Values, top: Values): Values {
  const merged = Object.entries(top).map(([key, value]): [string, unknown] => {
    const below = getOwn(bottom, key)
    return [key, isObject(below) && isObject(value) ? overlay(below, value) : value]
  })
  return Object.fromEntries([...Object.entries(bottom), ...merged])
}
