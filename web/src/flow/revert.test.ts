import { describe, expect, it } from 'vitest'
import type { AddonChart } from '../api/types'
import { needsHistory, describeSpec, deployedFromHistory, wasApplied, rollbackPatch, decideRevert, revertPatch, revertTarget } from './revert'

const addon = (more: Partial<AddonChart> = {}): AddonChart => ({
  name: 'example',
  chart: { ref: 'oci://r/example', version: '1.2.0' },
  suspended: false,
  phase: 'Ready',
  generation: 4,
  observedGeneration: 4,
  components: [],
  jobs: [],
  values: { worker: { replicas: 2 } },
  secretKeys: ['db.url'],
  secretRefs: { 'db.url': { name: 's-1', key: 'db.url' } },
  registered: true,
  ...more,
})

describe('decideRevert', () => {
  const before = addon()
  const planned = addon({ generation: 5, suspended: true, chart: { ref: 'oci://r/example', version: '1.3.0' } })

  it('reverts our own write', () => {
    expect(decideRevert(planned, { before, ownGeneration: 5 })).toEqual({ do: 'write', patch: { suspend: false, chart: 'oci://r/example', digest: '', version: '1.2.0' } })
  })

  it('preserves another user’s change', () => {
    expect(decideRevert({ ...planned, generation: 6 }, { before, ownGeneration: 5 })).toEqual({ do: 'nothing', why: 'conflict' })
  })

  it('skips an unchanged addon', () => {
    expect(decideRevert(before, { before, ownGeneration: 0 })).toEqual({ do: 'nothing', why: 'unchanged' })
  })

  it('infers ownership after a lost response', () => {
    expect(decideRevert(planned, { before, ownGeneration: 0 }).do).toBe('write')
    expect(decideRevert({ ...planned, suspended: false }, { before, ownGeneration: 0 })).toEqual({ do: 'nothing', why: 'conflict' })
    expect(decideRevert({ ...planned, generation: 6 }, { before, ownGeneration: 0 })).toEqual({ do: 'nothing', why: 'conflict' })
  })

  it('skips an accepted install', () => {
    expect(decideRevert({ ...planned, generation: 6, suspended: false }, { before, ownGeneration: 5, installing: true })).toEqual({ do: 'nothing', why: 'installed' })
  })
})

describe('rollbackPatch', () => {
  const revision = {
    chart: { ref: 'oci://r/example', version: '1.1.0', digest: 'sha256:b' }, values: { worker: { replicas: 1 } },
    secretRefs: { 'db.url': { name: 's-0' }, 'mail.password': { name: 's-0', key: 'mail' } }, installedAt: '2026-01-02T00:00:00Z', ready: true,
  }
  const secret = (name: string, keys: string[], seen = true) => ({ name, keys, kept: false, generated: false, referenced: [], seen })
  const chart = { chart: 'oci://r/example', version: '1.1.0', digest: 'sha256:b' }

  it('restores the digest, values and existing Secrets', () => {
    const refs = { 'db.url': { name: 's-0' }, 'mail.password': { name: 's-0', key: 'mail' } }
    expect(rollbackPatch(addon(), revision, [secret('s-0', ['db.url', 'mail'])])).toEqual({ patch: { suspend: true, ...chart, values: revision.values, secretRefs: refs }, lost: [] })
  })

  it('lists what cannot be restored', () => {
    const gone = ['The Secret for db.url no longer exists; the current value is kept', 'The Secret for mail.password no longer exists; set it again if the plan requires it']
    for (const known of [[], [secret('s-0', ['db.url', 'mail'], false)], [secret('s-0', ['other'])]]) {
      expect(rollbackPatch(addon(), revision, known)).toEqual({ patch: { suspend: true, ...chart, values: revision.values }, lost: gone })
    }
    expect(rollbackPatch(addon(), { ...revision, values: {}, valuesLeftOut: true, secretRefs: addon().secretRefs }, [])).toEqual({
      patch: { suspend: true, ...chart },
      lost: ['Its values were not recorded, so the current values are kept'],
    })
  })
})

describe('revertPatch', () => {
  it('includes only differences', () => {
    expect(revertPatch(addon({ suspended: true }), addon())).toEqual({ suspend: false })
  })

  it('replaces values as a whole, ignoring key order', () => {
    expect(revertPatch(addon({ values: { b: 1, a: 2 } }), addon({ values: { a: 2, b: 1 } }))).toEqual({ suspend: false })
    expect(revertPatch(addon({ values: {} }), addon())).toEqual({ suspend: false, values: { worker: { replicas: 2 } } })
  })

  it('restores secret references', () => {
    const now = addon({ secretRefs: { 'db.url': { name: 's-2' }, extra: { name: 's-2' } } })
    const before = addon({ secretRefs: { 'db.url': { name: 's-1' }, gone: { name: 's-0' } } })
    expect(revertPatch(now, before)).toEqual({ suspend: false, clearSecrets: ['extra'], secretRefs: { 'db.url': { name: 's-1' }, gone: { name: 's-0' } } })
  })

  it.each(['constructor', 'toString', '__proto__'])('handles an input named %s', (path) => {
    const refs = (name?: string) => Object.fromEntries(name ? [[path, { name }]] : [])
    expect(revertPatch(addon({ secretRefs: refs('s-1') }), addon({ secretRefs: refs() }))).toEqual({ suspend: false, clearSecrets: [path] })
    expect(Object.entries(revertPatch(addon({ secretRefs: refs() }), addon({ secretRefs: refs('s-1') })).secretRefs ?? {})).toEqual([[path, { name: 's-1' }]])
  })

  it('defaults the key to the path', () => {
    expect(revertPatch(addon({ secretRefs: { 'db.url': { name: 's-1' } } }), addon())).toEqual({ suspend: false })
  })

  it('restores the digest', () => {
    const digest = 'sha256:aa'
    expect(revertPatch(addon({ chart: { ref: 'oci://r/example', version: '1.2.0', digest } }), addon())).toMatchObject({ digest: '' })
    expect(revertPatch(addon(), addon({ chart: { ref: 'oci://r/example', version: '1.2.0', digest } }))).toMatchObject({ digest })
  })

  it('restores suspension', () => {
    expect(revertPatch(addon(), addon({ suspended: true }))).toEqual({ suspend: true })
  })
})

describe('wasApplied', () => {
  const was = addon()
  const patch = { suspend: true, values: { worker: { replicas: 3 } }, secretValues: { 'db.url': 'x' } }
  const now = addon({ generation: 5, suspended: true, values: { worker: { replicas: 3 } }, secretRefs: { 'db.url': { name: 's-2', key: 'db.url' } } })

  it('recognizes the result of a patch', () => {
    expect(wasApplied(was, patch, now)).toBe(true)
    expect(wasApplied(was, { suspend: true, version: '1.3.0' }, { ...was, generation: 5, suspended: true, chart: { ...was.chart, version: '1.3.0' } })).toBe(true)
    expect(wasApplied(was, { suspend: true, clearSecrets: ['db.url'] }, { ...was, generation: 5, suspended: true, secretRefs: {} })).toBe(true)
  })

  it.each([
    ['nothing changed', was],
    ['there were two writes', { ...now, generation: 6 }],
    ['it is not suspended', { ...now, suspended: false }],
    ['the values differ', { ...now, values: { worker: { replicas: 4 } } }],
    ['the chart differs', { ...now, chart: { ...now.chart, version: '2.0.0' } }],
    ['the secret is the same', { ...now, secretRefs: was.secretRefs }],
    ['another secret is set', { ...now, secretRefs: { ...now.secretRefs, constructor: { name: 's-3' } } }],
  ])('is false when %s', (_, doc) => {
    expect(wasApplied(was, patch, doc)).toBe(false)
  })
})

describe('deployedFromHistory', () => {
  const deployed = { ref: 'oci://r/example', version: '1.2.0', digest: 'sha256:aa' }
  const install = { chart: deployed, values: { a: 1 }, secretRefs: {}, installedAt: '2031-01-01T00:00:00Z', ready: true }
  const planned = addon({ suspended: true, lastAppliedChart: deployed, chart: { ref: 'oci://r/example', version: '1.3.0' } })

  it('returns the newest entry if it is deployed', () => {
    expect(deployedFromHistory(planned, [install])).toEqual({ chart: deployed, values: { a: 1 }, secretRefs: {}, suspended: false })
  })

  it('omits a digest that the version still resolves to', () => {
    const now = { ...planned, chart: { ref: deployed.ref, version: '1.2.0' }, plan: { chart: { digest: 'sha256:aa' } } }
    expect(deployedFromHistory(now, [install])?.chart).toEqual({ ref: deployed.ref, version: '1.2.0' })
  })

  it.each([
    ['nothing is deployed', addon({ suspended: true }), [install]],
    ['the history is empty', planned, []],
    ['its values were not recorded', planned, [{ ...install, valuesLeftOut: true }]],
    ['a different chart is deployed', planned, [{ ...install, chart: { ...deployed, digest: 'sha256:bb' } }]],
  ])('is undefined when %s', (_, now, installs) => {
    expect(deployedFromHistory(now, installs)).toBeUndefined()
  })
})

describe('revertTarget', () => {
  const deployed = { ref: 'oci://r/example', version: '1.2.0', digest: 'sha256:aa' }
  const install = { chart: deployed, values: { a: 1 }, secretRefs: {}, installedAt: '2031-01-01T00:00:00Z', ready: true }
  const pending = addon({ suspended: true, lastAppliedChart: deployed, values: { a: 2 } })
  const now = { ...pending, generation: 5, chart: { ref: 'oci://r/example', version: '9.9.9' } }

  it('uses the spec from before our change', () => {
    const before = addon()
    expect(revertTarget(now, before, [install])).toEqual({ to: before, deployed: true })
    expect(needsHistory(now, before)).toBe(false)
  })

  it('prefers the history to a pending change', () => {
    expect(needsHistory(now, pending)).toBe(true)
    expect(revertTarget(now, pending, [install])).toMatchObject({ to: { values: { a: 1 }, suspended: false }, deployed: true })
    expect(revertTarget(now, undefined, [install])).toMatchObject({ to: { values: { a: 1 } }, deployed: true })
  })

  it('falls back to a pending change', () => {
    expect(revertTarget(now, pending, [{ ...install, valuesLeftOut: true }])).toEqual({ to: pending, deployed: false })
    expect(revertTarget(now, undefined, [])).toBeUndefined()
  })
})

it('formats the revert target', () => {
  expect(describeSpec(addon())).toBe('1.2.0')
  expect(describeSpec(addon({ suspended: true }))).toBe('1.2.0, suspended')
  expect(describeSpec(addon({ chart: { ref: 'https://x/y.tgz' } }))).toBe('the previous chart')
})
