import type { Values } from '../api/types'

/** A path into the values. Keys may contain dots or be named like built-in properties. */
export type Keys = readonly string[]

export function isObject(v: unknown): v is Values {
  return typeof v === 'object' && v !== null && !Array.isArray(v)
}

/** Returns the value at a path, or undefined. */
export function getIn(tree: unknown, keys: Keys): unknown {
  let node = tree
  for (const key of keys) {
    if (!isObject(node) || !Object.hasOwn(node, key)) return undefined
    node = node[key]
  }
  return node
}

/** Returns a copy with the value set. Non-objects along the path are replaced. */
export function setIn(tree: unknown, keys: Keys, value: unknown): Values {
  const [key, ...rest] = keys
  const own = isObject(tree) ? tree : {}
  if (key === undefined) return own
  const below = Object.hasOwn(own, key) ? own[key] : undefined
  return withKey(own, key, rest.length === 0 ? value : setIn(below, rest, value))
}

/** Returns a copy without the path, pruning parents that become empty. Returns `tree` if the path is absent. */
export function deleteIn(tree: Values, keys: Keys): Values {
  const [key, ...rest] = keys
  if (key === undefined || !Object.hasOwn(tree, key)) return tree
  if (rest.length === 0) return withoutKey(tree, key)
  const below = tree[key]
  if (!isObject(below)) return tree
  const left = deleteIn(below, rest)
  if (left === below) return tree
  return Object.keys(left).length === 0 ? withoutKey(tree, key) : withKey(tree, key, left)
}

// These use Object.fromEntries because assigning to __proto__ would not create a property.

function withKey(tree: Values, key: string, value: unknown): Values {
  if (Object.hasOwn(tree, key))
    return Object.fromEntries(Object.entries(tree).map(([k, v]) => [k, k === key ? value : v]))
  return Object.fromEntries([...Object.entries(tree), [key, value]])
}

function withoutKey(tree: Values, key: string): Values {
  return Object.fromEntries(Object.entries(tree).filter(([k]) => k !== key))
}
