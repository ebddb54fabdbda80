import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { HealthProblem } from '../api/types'
import { fakeClock } from '../testing/clock'
import { FakeServer, json, problem } from '../testing/fake-server'
import { healthProblem } from '../testing/problems'
import { click, visit } from '../testing/visit'

let instance: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  instance = new FakeServer()
  instance.put('notes')
})

const attention = () => screen.queryByRole('region', { name: 'Needs attention' })

it('finds a problem that changes no addon, and copies its command', async () => {
  const writeText = vi.fn<(text: string) => Promise<void>>(() => Promise.resolve())
  Object.defineProperty(navigator, 'clipboard', { value: { writeText }, configurable: true })
  visit(instance, { page: 'list' })
  await screen.findByRole('link', { name: 'notes' })
  await waitFor(() => expect(instance.requests.filter((r) => r.path === '/problems').length).toBe(2))
  instance.problems = [healthProblem('zae', 'zae-dex', { next: { text: 'Look', command: 'kubectl get pods' } })]
  await act(() => vi.advanceTimersByTimeAsync(30_000))
  fireEvent.click(await screen.findByRole('button', { name: 'Copy', description: 'kubectl get pods' }))
  await screen.findByRole('button', { name: 'Copied' })
  expect(writeText).toHaveBeenCalledWith('kubectl get pods')
})

it('keeps a silenced problem visible, outside Needs attention', async () => {
  instance.problems = [healthProblem('addon', 'notes', { outage: true })]
  instance.once('POST /problems/silence', () => {
    instance.problems = [healthProblem('addon', 'notes', { outage: true, silencedUntil: '2030-01-01T00:00:00Z' })]
    return json({})
  })
  visit(instance, { page: 'list' })
  fireEvent.click(await screen.findByRole('button', { name: 'Silence for a week' }))
  await screen.findByRole('button', { name: 'Unsilence' })
  expect(attention()).toBeNull()
  expect(instance.writes()).toEqual([['POST /problems/silence', { id: 'addon-failed/notes', seconds: 604_800 }]])
})

it('shows an addon that is down during a change, and offers neither a silence nor a rollback', async () => {
  instance.put('wiki', { phase: 'Installing' })
  const next = { text: 'Wait for its new pods, or read their logs', command: 'zae addon logs wiki', view: 'logs' }
  instance.problems = [healthProblem('addon', 'wiki', { outage: true, severity: 'info', next })]
  visit(instance, { page: 'list' })
  await screen.findByRole('button', { name: 'Needs attention 1' })

  const first = document.querySelector('.list-row') as HTMLElement
  expect(first.dataset.name).toBe('wiki')
  expect(within(first).getByText('Down')).toBeTruthy()
  expect(within(first).getByRole('link', { name: 'Logs of wiki' })).toBeTruthy()
  expect(screen.queryByRole('button', { name: /^(Silence|Roll back)/ })).toBeNull()
})

it('keeps every outage open, and folds the other problems', async () => {
  const outages = ['a', 'b', 'c', 'd'].map((name) => healthProblem('service', `postgres/${name}`, { outage: true }))
  instance.problems = [...['e', 'f', 'g', 'h', 'i'].map((name) => healthProblem('template', name)), ...outages]
  visit(instance, { page: 'list' })
  await screen.findByRole('button', { name: 'Show 2 more problems' })
  const folded = [...document.querySelectorAll('.problem')].map((e) => e.querySelector('details:not([open])') !== null)
  expect(folded).toEqual([false, false, false, false, true, true, true])
})

it('states when a problem began', async () => {
  const since = new Date(Date.now() - 120_000).toISOString()
  instance.problems = [healthProblem('addon', 'notes', { summary: 'addon notes is down', since })]
  visit(instance, { page: 'addon', name: 'notes' })
  const summary = await screen.findByText('Addon notes is down')
  expect(summary.parentElement?.textContent).toContain('is down · began 2 min ago')
})

it.each([true, false])('reports a kept PVC once, with its command (listed as a problem: %s)', async (listed) => {
  const command = 'kubectl delete -n zaentrum pvc files'
  const note = `PersistentVolumeClaim/files is kept; to delete it, run: ${command}`
  instance.put('notes', { protectedClaimsNote: note })
  instance.problems = [healthProblem('addon', 'notes', listed ? { kind: 'volume-unused', detail: note } : {})]
  visit(instance, { page: 'addon', name: 'notes' })
  await screen.findByText('Addon notes has failed')
  await screen.findByRole('button', { name: 'Copy', description: command })
  expect(screen.getAllByText(/files is kept/)).toHaveLength(1)
})

it('reports a list that cannot be read', async () => {
  instance.always('GET /problems', () => problem(500, 'internal', 'it broke'))
  visit(instance, { page: 'list' })
  expect(await screen.findByText('Cannot check for problems')).toBeTruthy()
})

it('counts the addons that need attention only once the problems have loaded', async () => {
  instance.problems = [healthProblem('addon', 'notes', { outage: true })]
  let respond = () => {}
  const loaded = new Promise<void>((resolve) => (respond = resolve))
  instance.always('GET /problems', async () => {
    await loaded
    return json({ problems: instance.problems })
  })
  visit(instance, { page: 'list' })
  await screen.findByRole('button', { name: 'All 1' })
  expect(screen.getByRole('button', { name: /^Needs attention/ }).textContent.trim()).toBe('Needs attention')
  respond()
  await screen.findByRole('button', { name: 'Needs attention 1' })
})

it('keeps the newest warning among the events, and folds its repetitions', async () => {
  const cause = 'ImagePullBackOff'
  const event = (type: string, reason: string, note: string) => ({
    at: new Date().toISOString(),
    count: 1,
    type,
    reason,
    note,
  })
  const events = [
    event('Warning', 'Earlier', cause),
    event('Normal', 'Installing', 'the rollout has not started'),
    event('Warning', 'Degraded', cause),
  ]
  const components = [{ name: 'notes', kind: 'Deployment', ready: 0, desired: 1, failing: true, cause }]
  instance.put('notes', { phase: 'Degraded', components })
  instance.always('GET /addon-charts/notes/event-log', () => json({ name: 'notes', events }))
  visit(instance, { page: 'addon', name: 'notes' })
  await screen.findByText('1 more event')
  const reasons = [...document.querySelectorAll('.events')].map((list) =>
    [...list.querySelectorAll('strong')].map((e) => e.textContent),
  )
  expect(reasons).toEqual([['Degraded:', 'Installing:'], ['Earlier:']])
})

it('names the installation and a built-in chart', async () => {
  instance.put('notes', { chart: { ref: 'oci://zae.alt/builtin/gitea', version: '1.0.0' } })
  visit(instance, { page: 'addon', name: 'notes' })
  await screen.findByText('gitea (built-in)')
  expect(document.querySelector('.brand')?.textContent).toBe(`zae ${window.location.hostname}`)
})

it('shows an addon’s own problems and its usage', async () => {
  instance.problems = [healthProblem('addon', 'notes'), healthProblem('addon', 'other')]
  instance.put('notes', {
    features: ['usage'],
    usage: [
      {
        resource: 'disk',
        name: 'data',
        usedBytes: 2 ** 29,
        limitBytes: 2 ** 30,
        measuredAt: new Date(Date.now() - 120_000).toISOString(),
      },
      { resource: 'memory', name: 'notes/app', limitBytes: 2 ** 28, unknown: 'the cluster has no metrics-server' },
    ],
  })
  visit(instance, { page: 'addon', name: 'notes' })
  await screen.findByRole('group', { name: 'addon-failed/notes' })
  expect(screen.queryByRole('group', { name: 'addon-failed/other' })).toBeNull()
  const usage = await screen.findByRole('region', { name: 'Usage' })
  await waitFor(() => expect(usage.textContent).toContain('512.0 MiB of 1.0 GiB, measured 2 min ago'))
  expect(within(usage).getByText('Limit 256.0 MiB, use unknown: the cluster has no metrics-server')).toBeTruthy()
})

const rollback = { text: 'Roll it back', command: 'zae addon rollback wiki', action: 'rollback' }

it('shows an outage first, and a notice about several addons once', async () => {
  instance.put('wiki', { phase: 'Degraded' })
  const outage = healthProblem('addon', 'wiki', { outage: true, next: rollback })
  const noBackup = (name: string) => healthProblem('addon', name, { id: `no-backup/${name}`, reason: 'BackupsOff' })
  instance.problems = [noBackup('notes'), noBackup('wiki'), outage]
  const ids = ['no-backup/notes', 'no-backup/wiki']
  instance.groups = [
    { ...outage, ids: [outage.id] },
    { ...noBackup('notes'), ids },
  ]
  instance.always('POST /problems/silence', () => json({}))
  visit(instance, { page: 'list' })
  await screen.findByRole('button', { name: 'Roll back wiki' })
  await screen.findByRole('link', { name: 'wiki' })
  const order = () =>
    [...document.querySelectorAll<HTMLElement>('.problem, .list-row')].map(
      (e) => e.dataset.name ?? e.getAttribute('aria-label'),
    )
  expect(order()).toEqual([outage.id, 'no-backup/notes', 'wiki', 'notes'])
  expect(screen.queryByText(rollback.command)).toBeNull()
  await click('Needs attention 1')
  await waitFor(() => expect(order()).not.toContain('notes'))
  fireEvent.click(
    within(screen.getByRole('group', { name: 'no-backup/notes' })).getByRole('button', { name: 'Silence for a week' }),
  )
  await waitFor(() => expect(instance.writes().map(([, body]) => body)).toMatchObject(ids.map((id) => ({ id }))))
})

it.each([
  ['Open', {}, []],
  ['Resume', { suspended: true }, []],
  ['Logs', {}, [healthProblem('addon', 'wiki', { outage: true })]],
  ['Roll back', {}, [healthProblem('addon', 'wiki', { outage: true, next: rollback })]],
])('has %s as the only primary action', async (text, state, problems) => {
  instance.put('wiki', { url: '/portal/app/wiki', ...state })
  instance.problems = problems
  visit(instance, { page: 'addon', name: 'wiki' })
  await waitFor(() => expect([...document.querySelectorAll('.primary')].map((e) => e.textContent)).toEqual([text]))
  expect(screen.queryByText('Remove')).toBeNull()
})

describe.each([{ page: 'list' }, { page: 'addon', name: 'notes' }] as const)(
  'a failing addon on the page $page',
  (to) => {
    const cause = 'CrashLoopBackOff: container app exited with code 1 repeatedly'
    const message = `Deployment/notes: ${cause}: run zae addon logs notes notes`
    const badges = () =>
      [...document.querySelectorAll('.badge:not(.plain)')].map((e) => `${e.className}: ${e.textContent}`)

    async function show(phase: 'Installing' | 'Degraded', ready: number, verdict: Partial<HealthProblem>) {
      const reason = `${cause}: run zae addon logs notes notes`
      const components = [{ name: 'notes', kind: 'Deployment', ready, desired: 1, failing: true, cause, reason }]
      const events = [{ at: new Date().toISOString(), count: 1, type: 'Warning', reason: 'Degraded', note: message }]
      instance.put('notes', { phase, message, components })
      instance.always('GET /addon-charts/notes/event-log', () => json({ name: 'notes', events }))
      instance.problems = [
        healthProblem('addon', 'notes', { kind: 'addon-degraded', detail: `notes: ${cause}`, ...verdict }),
      ]
      visit(instance, to)
      await screen.findByText(`notes: ${cause}`)
      await screen.findByText(to.page === 'addon' ? 'Degraded:' : `${ready}/1 pods ready`)
      // The newest warning stays among the events.
      const visible = screen
        .getAllByText(cause, { exact: false })
        .filter((e) => !e.closest('details:not([open]), .sr-only, .events'))
      expect(visible).toHaveLength(1)
    }

    it.each(['Installing', 'Degraded'] as const)(
      'is not down while it is %s and its previous pods serve',
      async (phase) => {
        await show(phase, 1, { impact: 'new pods fail; the previous pods still serve' })
        expect(screen.getByText('New pods fail; the previous pods still serve')).toBeTruthy()
        expect(screen.getByText('1/1 pods ready')).toBeTruthy()
        expect(badges()).toEqual([expect.stringMatching(/^badge warn/)])
        expect(screen.queryByRole('progressbar')).toBeNull()
      },
    )

    it.each([undefined, '2030-01-01T00:00:00Z'])(
      'is down in an outage that is silenced until %s',
      async (silencedUntil) => {
        await show('Degraded', 0, { outage: true, silencedUntil })
        expect(badges()).toEqual(['badge bad: Down'])
      },
    )

    it('is down only if the server reports that', async () => {
      await show('Degraded', 0, { impact: 'the addon is still running' })
      expect(badges()).toEqual(['badge warn: Degraded'])
    })
  },
)

it('starts the backup that a problem asks for', async () => {
  instance.problems = [
    healthProblem('addon', 'notes', {
      next: { text: 'Back it up', command: 'zae addon backup notes', action: 'backup' },
    }),
  ]
  instance.once('POST', () => json({ name: 'task' }))
  visit(instance, { page: 'list' })
  await click('Back up notes')
  await screen.findByRole('heading', { level: 1, name: 'notes' })
  expect(instance.writes()).toEqual([['POST /addon-backups/backup', { addon: 'notes' }]])
})

it('backs up every addon of a group, instead of showing a command', async () => {
  const next = { text: 'Back it up', command: 'zae addon backup notes' }
  instance.problems = ['notes', 'wiki'].map((name) =>
    healthProblem('addon', name, { next: { ...next, action: 'backup' } }),
  )
  instance.groups = [{ ...healthProblem('addon', 'notes', { next }), ids: instance.problems.map(({ id }) => id) }]
  instance.always('POST /addon-backups/backup', () => json({ name: 'task' }))
  visit(instance, { page: 'list' })
  await click('Back up 2 addons')
  await screen.findAllByText('Backing up 2 addons')
  expect(instance.writes().map(([, body]) => body)).toEqual([{ addon: 'notes' }, { addon: 'wiki' }])
  expect(screen.queryByText(next.command)).toBeNull()
})
