import { describe, expect, it } from 'vitest'
import type { AddonChart } from '../api/types'
import { asksHistory, beforeText, earlierFrom, landed, planAgain, putBack, restore, targetOf } from './putback'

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
    expect(putBack(planned, { before, own: 5 })).toEqual({ do: 'write', patch: { suspend: false, chart: 'oci://r/example', digest: '', version: '1.2.0' } })
  })

  it('preserves another user’s change', () => {
    expect(putBack({ ...planned, generation: 6 }, { before, own: 5 })).toEqual({ do: 'nothing', why: 'conflict' })
  })

  it('skips an unchanged addon', () => {
    expect(putBack(before, { before, own: 0 })).toEqual({ do: 'nothing', why: 'unchanged' })
  })

  it('infers ownership after a lost response', () => {
    expect(putBack(planned, { before, own: 0 }).do).toBe('write')
    expect(putBack({ ...planned, suspended: false }, { before, own: 0 })).toEqual({ do: 'nothing', why: 'conflict' })
    expect(putBack({ ...planned, generation: 6 }, { before, own: 0 })).toEqual({ do: 'nothing', why: 'conflict' })
  })

  it('skips an accepted install', () => {
    expect(putBack({ ...planned, generation: 6, suspended: false }, { before, own: 5, asking: true })).toEqual({ do: 'nothing', why: 'installed' })
  })
})

describe('rollbackPatch', () => {
  const then = {
    chart: { ref: 'oci://r/example', version: '1.1.0', digest: 'sha256:b' }, values: { worker: { replicas: 1 } },
    secretRefs: { 'db.url': { name: 's-0' }, 'mail.password': { name: 's-0', key: 'mail' } }, installedAt: '2026-01-02T00:00:00Z', ready: true,
  }
  const secret = (name: string, keys: string[], seen = true) => ({ name, keys, kept: false, generated: false, referenced: [], seen })
  const chart = { chart: 'oci://r/example', version: '1.1.0', digest: 'sha256:b' }

  it('restores the digest, values and existing Secrets', () => {
    const refs = { 'db.url': { name: 's-0' }, 'mail.password': { name: 's-0', key: 'mail' } }
    expect(planAgain(addon(), then, [secret('s-0', ['db.url', 'mail'])])).toEqual({ patch: { suspend: true, ...chart, values: then.values, secretRefs: refs }, lost: [] })
  })

  it('lists what cannot be restored', () => {
    const gone = ['The Secret for db.url no longer exists; the current value is kept', 'The Secret for mail.password no longer exists; set it again if the plan requires it']
    for (const known of [[], [secret('s-0', ['db.url', 'mail'], false)], [secret('s-0', ['other'])]]) {
      expect(planAgain(addon(), then, known)).toEqual({ patch: { suspend: true, ...chart, values: then.values }, lost: gone })
    }
    expect(planAgain(addon(), { ...then, values: {}, valuesLeftOut: true, secretRefs: addon().secretRefs }, [])).toEqual({
      patch: { suspend: true, ...chart },
      lost: ['Its values were not recorded, so the current values are kept'],
    })
  })
})

describe('revertPatch', () => {
  it('includes only differences', () => {
    expect(restore(addon({ suspended: true }), addon())).toEqual({ suspend: false })
  })

  it('replaces values as a whole, ignoring key order', () => {
    expect(restore(addon({ values: { b: 1, a: 2 } }), addon({ values: { a: 2, b: 1 } }))).toEqual({ suspend: false })
    expect(restore(addon({ values: {} }), addon())).toEqual({ suspend: false, values: { worker: { replicas: 2 } } })
  })

  it('restores secret references', () => {
    const now = addon({ secretRefs: { 'db.url': { name: 's-2' }, extra: { name: 's-2' } } })
    const before = addon({ secretRefs: { 'db.url': { name: 's-1' }, gone: { name: 's-0' } } })
    expect(restore(now, before)).toEqual({ suspend: false, clearSecrets: ['extra'], secretRefs: { 'db.url': { name: 's-1' }, gone: { name: 's-0' } } })
  })

  it.each(['constructor', 'toString', '__proto__'])('handles an input named %s', (path) => {
    const refs = (name?: string) => Object.fromEntries(name ? [[path, { name }]] : [])
    expect(restore(addon({ secretRefs: refs('s-1') }), addon({ secretRefs: refs() }))).toEqual({ suspend: false, clearSecrets: [path] })
    expect(Object.entries(restore(addon({ secretRefs: refs() }), addon({ secretRefs: refs('s-1') })).secretRefs ?? {})).toEqual([[path, { name: 's-1' }]])
  })

  it('defaults the key to the path', () => {
    expect(restore(addon({ secretRefs: { 'db.url': { name: 's-1' } } }), addon())).toEqual({ suspend: false })
  })

  it('restores the digest', () => {
    const digest = 'sha256:aa'
    expect(restore(addon({ chart: { ref: 'oci://r/example', version: '1.2.0', digest } }), addon())).toMatchObject({ digest: '' })
    expect(restore(addon(), addon({ chart: { ref: 'oci://r/example', version: '1.2.0', digest } }))).toMatchObject({ digest })
  })

  it('restores suspension', () => {
    expect(restore(addon(), addon({ suspended: true }))).toEqual({ suspend: true })
  })
})

describe('wasApplied', () => {
  const was = addon()
  const patch = { suspend: true, values: { worker: { replicas: 3 } }, secretValues: { 'db.url': 'x' } }
  const now = addon({ generation: 5, suspended: true, values: { worker: { replicas: 3 } }, secretRefs: { 'db.url': { name: 's-2', key: 'db.url' } } })

  it('recognizes the result of a patch', () => {
    expect(landed(was, patch, now)).toBe(true)
    expect(landed(was, { suspend: true, version: '1.3.0' }, { ...was, generation: 5, suspended: true, chart: { ...was.chart, version: '1.3.0' } })).toBe(true)
    expect(landed(was, { suspend: true, clearSecrets: ['db.url'] }, { ...was, generation: 5, suspended: true, secretRefs: {} })).toBe(true)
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
    expect(landed(was, patch, doc)).toBe(false)
  })
})

describe('deployedFromHistory', () => {
  const runs = { ref: 'oci://r/example', version: '1.2.0', digest: 'sha256:aa' }
  const install = { chart: runs, values: { a: 1 }, secretRefs: {}, installedAt: '2031-01-01T00:00:00Z', ready: true }
  const planned = addon({ suspended: true, lastAppliedChart: runs, chart: { ref: 'oci://r/example', version: '1.3.0' } })

  it('returns the newest entry if it is deployed', () => {
    expect(earlierFrom(planned, [install])).toEqual({ chart: runs, values: { a: 1 }, secretRefs: {}, suspended: false })
  })

  it('omits a digest that the version still resolves to', () => {
    const now = { ...planned, chart: { ref: runs.ref, version: '1.2.0' }, plan: { chart: { digest: 'sha256:aa' } } }
    expect(earlierFrom(now, [install])?.chart).toEqual({ ref: runs.ref, version: '1.2.0' })
  })

  it.each([
    ['nothing is deployed', addon({ suspended: true }), [install]],
    ['the history is empty', planned, []],
    ['its values were not recorded', planned, [{ ...install, valuesLeftOut: true }]],
    ['a different chart is deployed', planned, [{ ...install, chart: { ...runs, digest: 'sha256:bb' } }]],
  ])('is undefined when %s', (_, now, installs) => {
    expect(earlierFrom(now, installs)).toBeUndefined()
  })
})

describe('revertTarget', () => {
  const runs = { ref: 'oci://r/example', version: '1.2.0', digest: 'sha256:aa' }
  const install = { chart: runs, values: { a: 1 }, secretRefs: {}, installedAt: '2031-01-01T00:00:00Z', ready: true }
  const pending = addon({ suspended: true, lastAppliedChart: runs, values: { a: 2 } })
  const now = { ...pending, generation: 5, chart: { ref: 'oci://r/example', version: '9.9.9' } }

  it('uses the spec from before our change', () => {
    const before = addon()
    expect(targetOf(now, before, [install])).toEqual({ to: before, runs: true })
    expect(asksHistory(now, before)).toBe(false)
  })

  it('prefers the history to a pending change', () => {
    expect(asksHistory(now, pending)).toBe(true)
    expect(targetOf(now, pending, [install])).toMatchObject({ to: { values: { a: 1 }, suspended: false }, runs: true })
    expect(targetOf(now, undefined, [install])).toMatchObject({ to: { values: { a: 1 } }, runs: true })
  })

  it('falls back to a pending change', () => {
    expect(targetOf(now, pending, [{ ...install, valuesLeftOut: true }])).toEqual({ to: pending, runs: false })
    expect(targetOf(now, undefined, [])).toBeUndefined()
  })
})

it('formats the revert target', () => {
  expect(beforeText(addon())).toBe('1.2.0')
  expect(beforeText(addon({ suspended: true }))).toBe('1.2.0, suspended')
  expect(beforeText(addon({ chart: { ref: 'https://x/y.tgz' } }))).toBe('the previous chart')
})
