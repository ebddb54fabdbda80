import { fireEvent, screen } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import type { AddonChart, Install } from '../api/types'
import { fakeClock } from '../testing/clock'
import { FakeServer, pending, problem } from '../testing/fake-server'
import { click, visit, waitForPage, selectAction } from '../testing/visit'

let instance: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  instance = new FakeServer()
})

const revision = (number: number, more: Partial<Install> = {}): Install => ({
  revision: number,
  chart: { ref: 'oci://registry.example.org/charts/example', version: `1.${number}.0` },
  values: {},
  secretRefs: {},
  installedAt: '2026-01-02T00:00:00Z',
  ready: true,
  ...more,
})

it('shows what each revision changed, and a rollback that would change nothing', async () => {
  instance.put('example')
  instance.always('GET /addon-charts/example/history', () =>
    Response.json({ installs: [revision(2, { changes: ['values: level'], changedBy: 'ada' }), revision(1)] }),
  )
  instance.once('GET /addon-charts/example/rollback', () =>
    Response.json({ patch: {}, unchanged: true, notes: ['ConfigMap/old no longer exists'] }),
  )
  visit(instance, { page: 'addon', name: 'example' })
  await screen.findByText('Values: level; by ada')
  await click('Roll back to 1.1.0 (revision 1)')
  await screen.findByText('The rollback would change nothing')
  expect(screen.getByText('ConfigMap/old no longer exists')).toBeTruthy()
  expect(instance.writes()).toEqual([])
})

it("shows each revision's application version", async () => {
  instance.put('example')
  instance.always('GET /addon-charts/example/history', () =>
    Response.json({ installs: [revision(2, { appVersion: 'v7.1' }), revision(1)] }),
  )
  visit(instance, { page: 'addon', name: 'example' })
  expect((await screen.findByText(/^1.2.0 \(revision 2\)/)).textContent).toContain('(app v7.1)')
  expect(screen.getByText(/^1.1.0 \(revision 1\)/).textContent).not.toContain('(app')
})

it.each([
  ['Degraded', false, 'deployed, but never became Ready'],
  ['Degraded', true, 'deployed'],
  ['Installing', false, 'deployed'],
] as const)('describes the deployed revision of a %s addon if ready is %s', async (phase, ready, state) => {
  instance.put('example', { phase })
  instance.always('GET /addon-charts/example/history', () =>
    Response.json({ installs: [revision(2, { ready }), revision(1)] }),
  )
  visit(instance, { page: 'addon', name: 'example' })
  const line = await screen.findByText(/^1.2.0 \(revision 2\)/)
  expect(line.textContent).toMatch(new RegExp(` ${state}$`))
})

it('lets the server choose the revision to roll back to', async () => {
  instance.put('example')
  instance.once('GET /addon-charts/example/rollback', () =>
    problem(400, 'invalid', 'addon example has no previous healthy revision'),
  )
  instance.once('GET /addon-charts/example/rollback', () =>
    Response.json({ patch: { version: '0.9.0' }, notes: [], target: revision(1) }),
  )
  visit(instance, { page: 'addon', name: 'example' })
  await selectAction('example', 'Roll back')
  await screen.findByText('Addon example has no previous healthy revision')
  await click('Close')
  await selectAction('example', 'Roll back')
  await waitForPage('Plan for revision 1 of example')
  await click('Roll back')
  await waitForPage('example')
  expect(instance.requests.filter((r) => r.path.endsWith('/rollback')).map((r) => r.query)).toEqual(['', ''])
  expect(instance.get('example').chart.version).toBe('0.9.0')
})

describe('a rollback to a revision with other secrets', () => {
  const current = { name: 'zaentrum-addon-example-values-new', key: 'password' }
  const earlier = { name: 'zaentrum-addon-example-values-old', key: 'password' }

  async function open(parts: Partial<AddonChart> = {}, outdated = false) {
    instance.put('example', { secretRefs: { password: current }, ...parts })
    const keepSecrets = { patch: { version: '0.9.0' }, notes: [], outdated }
    const patch = { version: '0.9.0', secretRefs: { password: earlier } }
    instance.once('GET /addon-charts/example/rollback', () =>
      Response.json({ patch, notes: [], target: revision(1), keepSecrets }),
    )
    visit(instance, { page: 'addon', name: 'example' })
    await selectAction('example', 'Roll back')
    return screen.findByRole('checkbox', { name: 'Keep the current secrets and bindings' })
  }

  it.each([
    ['keeps the current ones by default', 0, current],
    ['restores them on request', 1, earlier],
    ['keeps the current ones if the user changes their mind', 2, current],
  ])('%s', async (_, clicks, password) => {
    const keep = await open()
    for (let i = 0; i < clicks; i++) fireEvent.click(keep)
    await click('Roll back')
    await waitForPage('example')
    expect(instance.get('example')).toMatchObject({ chart: { version: '0.9.0' }, secretRefs: { password } })
  })

  it('restores them by default if the current ones are outdated', async () => {
    await open({}, true)
    await click('Roll back')
    await waitForPage('example')
    expect(instance.get('example').secretRefs).toEqual({ password: earlier })
  })

  it('does not install a pending secret unasked', async () => {
    const keep = await open({ suspended: true, pending: { ...pending, changes: ['secrets'] } })
    await screen.findByRole('checkbox', { name: 'Include the pending change' })
    fireEvent.click(keep)
    await screen.findByText('The rollback replaces it.')
  })
})

it('applies the route that the server derives for the retry of a failed first install', async () => {
  const route = { mode: 'Isolated', access: 'Roles', roles: ['staff'] }
  instance.put('example', { phase: 'Degraded', neverHealthy: true, route: { mode: 'Isolated' } })
  instance.plan = { chart: { digest: 'sha256:2' } }
  instance.inherited = { route }
  visit(instance, { page: 'upgrade', name: 'example' })
  await click('Review plan')
  await click('Upgrade')
  await waitForPage('example')
  expect(instance.previews()[0]?.inherit).toEqual({ route: true })
  expect(instance.get('example').route).toEqual(route)
})

it('requests an atomic install', async () => {
  instance.put('example', {
    suspended: true,
    phase: 'Planned',
    pending,
    features: ['atomic'],
    planDigest: 'sha256:1',
    plan: { chart: { name: 'example', version: '1.3.0' } },
  })
  visit(instance, { page: 'plan', name: 'example' })
  fireEvent.click(await screen.findByRole('checkbox', { name: 'Roll back if it fails' }))
  await click('Apply changes')
  await waitForPage('example')
  expect(instance.writes()).toEqual([['POST /addon-charts/example/install', { generation: 1, atomic: {} }]])
})

it('reports an automatic rollback with its reason', async () => {
  instance.put('example', {
    atomic: {
      state: 'RolledBack',
      generation: 3,
      revision: 4,
      deadline: '2026-01-02T00:00:00Z',
      reason: 'failed: Job migrate failed',
    },
  })
  visit(instance, { page: 'addon', name: 'example' })
  await screen.findByText('The install failed and was rolled back to revision 4')
  expect(screen.getByText('example failed: Job migrate failed')).toBeTruthy()
})

it('names the author of a pending change, and the restriction that a discard keeps', async () => {
  const changedAt = new Date(Date.now() - 2 * 3600_000).toISOString()
  instance.put('example', {
    suspended: true,
    pending: { ...pending, changedBy: 'ada', changedAt, restrictions: ['public paths: none'] },
  })
  visit(instance, { page: 'addon', name: 'example' })
  expect((await screen.findByText(/Saved by/)).textContent).toBe('Saved by ada 2 h ago')
  await click('Discard pending change')
  await screen.findByText('A restriction that is already in force stays (public paths: none).')
})
