import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { Addon } from '../api/types'
import { describeTransition } from './last-change'
import { defaultName, isOlder, parseReference } from './reference'
import { sortObjects } from './plan-rows'
import { mergeAddons } from './watch'

describe('chart references', () => {
  it.each([
    [
      'oci://ghcr.io/example/charts/example:1.2.0',
      '',
      { ref: 'oci://ghcr.io/example/charts/example', version: '1.2.0' },
    ],
    ['oci://localhost:5000/example', '1.0.0', { ref: 'oci://localhost:5000/example', version: '1.0.0' }],
    ['oci://localhost:5000/a', '', { ref: 'oci://localhost:5000/a', version: '' }],
    ['oci://r/a', '>=1 <2', { ref: 'oci://r/a', version: '>=1 <2' }],
    [' oci://r/a ', ' 1.0.0 ', { ref: 'oci://r/a', version: '1.0.0' }],
    [
      'https://example.org/charts/Example-1.2.0.tgz',
      '',
      { ref: 'https://example.org/charts/Example-1.2.0.tgz', version: '' },
    ],
  ])('accepts %s %s', (ref, version, want) => {
    expect(parseReference(ref, version)).toEqual(want)
  })

  it.each([
    ['', '', 'ref'],
    ['oci://r/a:1.0.0', '1.1.0', 'version'],
    ['oci://r/a', '1/2', 'version'],
    ['oci://r/a@sha256:aa', '1.0.0', 'ref'],
    ['oci://user:word@r/a', '1.0.0', 'ref'],
    ['http://example.org/a.tgz', '', 'ref'],
    ['oci://r/a b', '1', 'ref'],
  ])('rejects %s %s', (ref, version, field) => {
    expect(parseReference(ref, version)).toMatchObject({ field })
  })

  it.each([
    ['oci://ghcr.io/example/charts/example', 'example'],
    ['oci://ghcr.io/example/charts/example:1.2.0', 'example'],
    ['https://example.org/charts/Example-1.2.0.tgz', 'example'],
    ['https://example.org/a-v1.2.0-rc.1+b.tar.gz?token=x', 'a'],
    ['https://example.org/my%2Fchart-1.tgz', 'chart-1'],
    ['oci://r/Under_score', ''],
    ['%zz', ''],
  ])('derives from %s the name %s', (ref, name) => {
    expect(defaultName(ref)).toBe(name)
  })
})

describe('addon list', () => {
  const row = (name: string, more: Partial<Addon> = {}): Addon => ({
    name,
    suspended: false,
    registered: false,
    components: [],
    phase: 'Installing',
    ...more,
  })

  it('preserves unchanged rows and describes changes', () => {
    const was = mergeAddons(undefined, { addons: [row('a'), row('b'), row('c')] }, 1)
    const is = mergeAddons(was, { addons: [row('a'), row('b', { phase: 'Ready' }), row('d')] }, 2)
    expect(is.addons[0]).toBe(was.addons[0])
    expect(is.news).toEqual(['b: Installing → Ready', 'd: added', 'c: removed'])
    expect(is.seen.get('b')).toEqual({ text: 'Installing → Ready', at: 2 })
    expect(mergeAddons(is, { addons: [row('a'), row('b', { phase: 'Ready' }), row('d')] }, 3)).toBe(is)
  })

  it('describes the most important change', () => {
    expect(describeTransition(row('a'), row('a', { registered: true }))).toBe('registered')
    expect(describeTransition(row('a'), row('a', { registrationError: 'x' }))).toBe('registration failed')
    expect(
      describeTransition(
        row('a', { components: [{ name: 'w', kind: 'Deployment', ready: 0, desired: 1 }] }),
        row('a', { components: [{ name: 'w', kind: 'Deployment', ready: 1, desired: 1 }] }),
      ),
    ).toBe('1/1 pods ready')
  })

  describe('installed and pending changes', () => {
    const chart = (version: string) => ({ ref: 'r', version })

    it('describes live transitions', () => {
      const at = (more: Partial<Addon>): Addon => ({
        name: 'a',
        suspended: false,
        registered: true,
        phase: 'Ready',
        components: [],
        chart: { ...chart('1'), lastApplied: chart('1') },
        ...more,
      })
      const planned = at({
        phase: 'Planned',
        suspended: true,
        pending: { changes: ['chart'], summary: 'chart', installable: true },
        chart: { ...chart('2'), lastApplied: chart('1') },
      })
      expect(describeTransition(at({}), planned)).toBe('change planned')
      expect(describeTransition(at({}), { ...planned, phase: 'PlanFailed' })).toBe('change refused')
      expect(
        describeTransition(planned, at({ phase: 'Installing', chart: { ...chart('2'), lastApplied: chart('2') } })),
      ).toBe('1 → 2')
      expect(describeTransition(planned, at({}))).toBe('Ready again')
    })
  })
})

it('sorts objects by kind and natural name order', () => {
  const o = (kind: string, name: string) => ({ kind, name })
  const list = [o('Secret', 'n-10'), o('Job', 'b'), o('Secret', 'n-2'), o('Job', 'a')]
  expect(sortObjects(list, (x) => x).map((x) => x.name)).toEqual(['n-2', 'n-10', 'a', 'b'])
})

it('gives disabled buttons no hover style', () => {
  const css = readFileSync('src/ui/components.css', 'utf8')
  const hover = css.indexOf(".button[aria-disabled='true']:hover")
  // Among equally specific rules, the last one wins.
  expect(hover).toBeGreaterThan(
    Math.max(...['.button.primary:hover', '.button.quiet:hover', '.button:hover'].map((rule) => css.indexOf(rule))),
  )
})

it.each([
  ['1.0.0', '1.0.1', true],
  ['1.10.0', '1.9.0', false],
  ['1.0.0', '1.0.0', false],
  ['1.0.0-rc.2', '1.0.0-rc.10', true],
  ['1.0.0-rc.1', '1.0.0', true],
  ['1.0.0', '1.0.0-rc.1', false],
  ['1.0.0-1', '1.0.0-a', true],
  ['1.0.0-a', '1.0.0-a.1', true],
  ['v0.9.0', '1.0.0+b', true],
  ['latest', '1.0.0', false],
])('%s is older than %s: %s', (a, b, want) => {
  expect(isOlder(a, b)).toBe(want)
})

it('explains how to register an http:// address', () => {
  expect(parseReference('http://my-addon', '')).toMatchObject({
    field: 'ref',
    invalid: expect.stringContaining('under Address') as string,
  })
})
