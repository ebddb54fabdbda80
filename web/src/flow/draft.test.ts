import { expect, it } from 'vitest'
import type { AddonRoute, Change } from '../api/types'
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

const staff: AddonRoute = { mode: 'Isolated', access: 'Roles', roles: ['staff'] }
const sales: AddonRoute = { ...staff, roles: ['staff', 'sales'] }
const signedIn: AddonRoute = { mode: 'Isolated', access: 'SignedIn' }
const shared: AddonRoute = { mode: 'Shared' }
const pub = { publicPaths: ['/pub'] }
const hooks = { publicPaths: ['/hooks'], passwords: true }

it.each<[name: string, was: AddonRoute | undefined, ours: AddonRoute, theirs: AddonRoute, merged?: AddonRoute]>([
  ['they closed a path', { ...staff, ...pub }, { ...sales, ...pub }, staff, sales],
  ['they opened a path', sales, staff, { ...sales, ...hooks }, { ...staff, ...hooks }],
  ['we closed a path', { ...staff, ...pub }, staff, { ...sales, ...pub }, sales],
  [
    'we cleared a restriction',
    { ...staff, groups: ['a'] },
    { ...staff, groups: [] },
    { ...sales, groups: ['a'] },
    { ...sales, groups: [] },
  ],
  ['they replaced the default access', { mode: 'Isolated' }, { ...signedIn, ...pub }, staff, { ...staff, ...pub }],
  ['we changed the roles and they the access', staff, sales, signedIn, sales],
  ['we changed the access and they the roles', staff, signedIn, sales, signedIn],
  ['both isolated it', undefined, { ...signedIn, ...pub }, staff, { ...staff, ...pub }],
  ['we isolated it and they kept it public', undefined, signedIn, { mode: 'Isolated', access: 'Public' }, signedIn],
  ['we shared it', staff, shared, { ...staff, ...hooks }, shared],
  ['they shared it', staff, sales, shared, sales],
  ['both made the same edit', staff, sales, { ...sales, ...hooks }, undefined],
])('rebases a route after %s', (_, was, ours, theirs, merged) => {
  const draft = { ...empty, base: { ...base, route: was }, patch: { route: ours } }
  expect(rebase(draft, { ...base, route: theirs })?.patch.route).toEqual(merged)
})

it('does not rebase a rollback or a new addon', () => {
  const patch = { version: '1.0.0' }
  expect(rebase({ ...empty, patch, rollback: { notes: [] } }, base)).toBeUndefined()
  expect(rebase({ ...empty, patch, base: undefined }, base)).toBeUndefined()
})
