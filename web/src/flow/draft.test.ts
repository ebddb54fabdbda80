import { expect, it } from 'vitest'
import type { Change } from '../api/types'
import { addonOf } from '../testing/corpus'
import { applyChange, rebase, type Draft } from './draft'

const ref = { name: 'stored', key: 'a' }
const base = addonOf('flat', { values: { n: 1, g: { x: 1 } }, secretRefs: { a: ref } })
const empty: Draft = { name: base.name, base, patch: {} }

it.each<[string, Change[], Change | undefined]>([
  ['an undone value', [{ values: {} }, { values: base.values }], undefined],
  ['a reverted secret', [{ secretValues: { a: 'x' } }, { secretRefs: { a: ref } }], undefined],
  [
    'a typed secret that is cleared',
    [{ secretValues: { constructor: 'x' } }, { clearSecrets: ['constructor'] }],
    undefined,
  ],
  [
    'a cleared secret that is typed',
    [{ clearSecrets: ['a'] }, { secretValues: { a: 'x' } }],
    { secretValues: { a: 'x' } },
  ],
  ['independent edits', [{ clearSecrets: ['a'] }, { values: {} }], { clearSecrets: ['a'], values: {} }],
])('merges %s', (_, changes, patch) => {
  expect(
    changes.reduce<Draft | undefined>((draft, change) => applyChange(draft ?? empty, change), empty)?.patch,
  ).toEqual(patch)
})

it.each([
  [
    { n: 2, g: { x: 1 } },
    { n: 3, g: { x: 3 } },
    { n: 2, g: { x: 3 } },
  ],
  [{ n: 1 }, { n: 1, g: { x: 1, y: 2 } }, { n: 1, g: { y: 2 } }],
  [{ n: 1, g: { x: 1, y: 2 } }, {}, { g: { y: 2 } }],
])('rebases %j onto %j', (ours, theirs, merged) => {
  expect(rebase({ ...empty, patch: { values: ours } }, { ...base, values: theirs })?.patch).toEqual({ values: merged })
})

it('does not rebase a rollback or a new addon', () => {
  const patch = { version: '1.0.0' }
  expect(rebase({ ...empty, patch, rollback: { notes: [] } }, base)).toBeUndefined()
  expect(rebase({ ...empty, patch, base: undefined }, base)).toBeUndefined()
})
