import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { LogLine } from '../api/types'
import { FakeServer, json, problem } from '../testing/fake-server'
import { healthProblem } from '../testing/problems'
import { click, fill, visit, waitForPage } from '../testing/visit'

let instance: FakeServer

const line = (text: string, fraction = '1'): LogLine => ({
  time: `2026-01-02T03:04:05.${fraction}Z`,
  workload: 'crash',
  pod: 'crash-1',
  container: 'app',
  text,
})
const queries = (path: string) =>
  instance.requests.filter((r) => r.path === `/addon-charts/crash/${path}`).map((r) => r.query)
const crashing = {
  name: 'crash',
  kind: 'Deployment',
  ready: 0,
  desired: 1,
  reason: 'CrashLoopBackOff: container app exited',
  failing: true,
}

beforeEach(() => {
  instance = new FakeServer()
  instance.put('crash', { phase: 'Installing', components: [crashing], jobs: [{ name: 'migrate', state: 'Failed' }] })
  instance.always('GET /addon-charts/crash/pods', () =>
    json({ name: 'crash', pods: [{ name: 'crash-1', workload: 'crash', containers: ['init', 'app'] }] }),
  )
})

describe('a crash loop', () => {
  it('needs attention, with its logs one click away', async () => {
    instance.put('starting', {
      phase: 'Installing',
      components: [{ ...crashing, reason: '0 of 1 pods available', failing: false }],
    })
    instance.always('GET /addon-charts/crash/logs', () =>
      json({ lines: [line('<b>panic</b>')], notes: ['crash-2/app has not started'] }),
    )
    instance.problems = [
      healthProblem('addon', 'crash', {
        detail: crashing.reason,
        next: { text: 'Read its logs', command: 'zae addon logs crash', view: 'logs' },
      }),
    ]
    visit(instance, { page: 'list' })
    await screen.findByRole('link', { name: 'starting' })
    await click('Needs attention 1')
    expect(screen.queryByRole('link', { name: 'starting' })).toBeNull()
    await screen.findByText(crashing.reason)

    fireEvent.click(screen.getByRole('link', { name: 'Logs of crash' }))
    expect(await screen.findByText('<b>panic</b>')).toBeTruthy()
    expect(screen.getByText('crash-2/app has not started')).toBeTruthy()
    await screen.findByRole('option', { name: 'init' })
    fireEvent.change(screen.getByLabelText('Container'), { target: { value: 'init' } })
    fireEvent.click(screen.getByLabelText('Previous run'))
    await waitFor(() => expect(queries('logs').at(-1)).toBe('?container=init&tail=200&previous=true'))
  })
})

describe('logs', () => {
  it('shows the kubectl command if they are turned off', async () => {
    instance.always('GET /addon-charts/crash/logs', () =>
      problem(503, 'unavailable', 'logs are turned off', { hint: 'run kubectl logs' }),
    )
    visit(instance, { page: 'logs', name: 'crash' })
    expect((await screen.findByRole('alert')).textContent).toMatch(/kubectl logs/)
  })

  it('shows each day once, filters the lines and downloads those that match', async () => {
    const nextDay = { ...line('ERROR late'), time: '2026-01-03T03:04:05Z' }
    instance.always('GET /addon-charts/crash/logs', () => json({ lines: [line('error early'), line('fine'), nextDay] }))
    const createObjectURL = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:logs')
    const save = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue()
    visit(instance, { page: 'logs', name: 'crash' })
    await screen.findByText('fine')
    expect(document.querySelectorAll('.log-date')).toHaveLength(2)

    await fill('Filter the loaded lines', 'Error')
    await screen.findByText('2 of 3 lines')
    expect(screen.queryByText('fine')).toBeNull()
    await click('Download')
    expect(save.mock.contexts).toMatchObject([{ download: 'crash.log' }])
    const file = createObjectURL.mock.calls[0]?.[0] as Blob
    expect(await file.text()).toBe(
      '2026-01-02T03:04:05.1Z crash-1/app error early\n2026-01-03T03:04:05Z crash-1/app ERROR late\n',
    )

    await fill('Filter the loaded lines', '.*')
    await screen.findByText('No line matches the filter')
    expect(queries('logs')).toHaveLength(1)
  })

  it('follows across a reconnect without repeating lines', async () => {
    const stream = (...events: [string, unknown][]) =>
      new Response(events.map(([kind, data]) => `event: ${kind}\ndata: ${JSON.stringify(data)}\n\n`).join(''), {
        headers: { 'Content-Type': 'text/event-stream' },
      })
    instance.once('GET /addon-charts/crash/logs', () => json({ lines: [] }))
    visit(instance, { page: 'logs', name: 'crash', workload: 'migrate' })
    await screen.findByText('No log lines found')
    instance.once('GET /addon-charts/crash/logs/events', () =>
      stream(['logs', { lines: [line('one')] }], ['end', { reason: 'shutdown' }]),
    )
    instance.once('GET /addon-charts/crash/logs/events', () =>
      stream(['logs', { lines: [line('one'), line('two', '100000001')] }], ['end', { reason: 'finished' }]),
    )
    fireEvent.click(screen.getByLabelText('Follow'))
    await screen.findByText('The Job has finished', {}, { timeout: 30_000 })
    expect(screen.getAllByText(/^(one|two)$/).map((e) => e.textContent)).toEqual(['one', 'two'])
  })
})

describe('restart and rerun', () => {
  it('ask first, and are disabled with a reason while suspended', async () => {
    instance.always('POST /addon-charts/crash/re', () => json({ name: 'crash' }, {}, 202))
    visit(instance, { page: 'addon', name: 'crash' })
    await waitForPage('crash')
    expect((await screen.findByText(crashing.reason)).className).toContain('warn-text')
    for (const [verb, target] of [
      ['Restart', 'crash'],
      ['Rerun', 'migrate'],
    ] as const) {
      await click(`${verb} ${target}`)
      fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: verb }))
      await screen.findAllByText(`${verb} of ${target} requested`)
    }
    expect(instance.writes()).toEqual([
      ['POST /addon-charts/crash/restart', { component: 'crash' }],
      ['POST /addon-charts/crash/rerun', { job: 'migrate' }],
    ])
    act(() => instance.put('crash', { suspended: true }))
    expect(
      await screen.findByRole('button', { name: 'Restart crash', description: 'The addon is suspended' }),
    ).toBeTruthy()
  })

  it.each([
    ['app', /^app will be down/],
    ['proxy', /causes no downtime/],
    ['all components', /^app and worker will be down/],
  ])('state the downtime of %s', async (target, text) => {
    const running = { kind: 'Deployment', ready: 1, desired: 1 }
    const components = [
      { ...running, name: 'app', restartDowntime: true },
      { ...running, name: 'proxy' },
      { ...running, name: 'worker', restartDowntime: true },
    ]
    instance.put('notes', { components })
    visit(instance, { page: 'addon', name: 'notes' })
    await click(`Restart ${target}`)
    expect(within(screen.getByRole('dialog')).getByText(text)).toBeTruthy()
  })
})
