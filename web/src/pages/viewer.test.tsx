import { fireEvent, screen, waitFor } from '@testing-library/react'
import { beforeEach, expect, it } from 'vitest'
import type { Route } from '../router'
import { fakeClock } from '../testing/clock'
import { FakeServer, json, pending } from '../testing/fake-server'
import { click, fill, visit } from '../testing/visit'

let server: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  server = new FakeServer()
  server.isViewer = true
  server.updates.set('notes', { version: '2.0.0', latest: '2.0.0', state: 'Available' })
  server.put('notes', {
    phase: 'Degraded',
    url: '/portal/app/notes/',
    hasSetup: true,
    suspended: true,
    pending,
    plan: { valuesErrors: ['url: is required'] },
    planSummary: { valuesErrors: [{ path: 'url', message: 'is required', missing: true }] },
  })
  const revision = (number: number) => ({
    revision: number,
    chart: { version: '1.0.0' },
    installedAt: '2026-01-02T00:00:00Z',
    ready: true,
  })
  const service = {
    kind: 'postgres',
    name: 'main',
    spec: {},
    status: { phase: 'Ready', backup: { archive: 'main-1' } },
  }
  server.always('GET /addon-charts/notes/history', () => json({ installs: [revision(2), revision(1)] }))
  server.always('GET /services/postgres/main', () => json(service))
  server.always('GET /services', () => json({ services: [service] }))
  server.always('GET /capabilities', () => json({ capabilities: [] }))
  server.always('GET /backups', () => json({ archives: [] }))
})

const filters = ['All 1', 'Needs attention 0', 'Updates 1', 'Suspended 1']

it.each<[Route, string, string[]]>([
  [{ page: 'list' }, '2.0.0 available', ['Check for updates', ...filters, 'notes', 'Open']],
  [{ page: 'addon', name: 'notes' }, 'Revisions', ['Addons', 'Open', 'View plan', '/portal/app/notes/']],
  [{ page: 'plan', name: 'notes' }, '1 input needed to plan', ['notes']],
  [{ page: 'values', name: 'notes' }, 'Admin access required', ['Addons']],
  [{ page: 'services' }, 'None yet', ['postgres/main']],
  [{ page: 'service', kind: 'postgres', name: 'main' }, 'None yet', ['Services']],
])('shows a viewer no control that writes on %j', async (route, text, controls) => {
  visit(server, route)
  await screen.findByText(text)
  const shown = () => [...screen.getByRole('main').querySelectorAll('a, button')].map((e) => e.textContent)
  await waitFor(() => expect(shown()).toEqual(controls))
  expect(server.requests.filter((r) => r.method !== 'GET')).toEqual([])
})

it('pages through the audit log', async () => {
  const entry = {
    time: new Date().toISOString(),
    subject: 's',
    client: 'c',
    user: 'ada',
    target: 'notes',
    outcome: 'done',
  }
  const newest = {
    entries: [{ ...entry, id: 2, verb: 'patchAddonChart', action: 'change addon', summary: 'changed: a.b' }],
    next: 2,
  }
  server.always('GET /audit', ({ query }) =>
    json(
      query.includes('before=2')
        ? { entries: [{ ...entry, id: 1, verb: 'createAddonChart', action: 'create addon' }] }
        : newest,
    ),
  )
  visit(server, { page: 'audit' })
  await screen.findByRole('row', { name: /ada Change addon notes Done Changed: a.b/ })
  await click('Older')
  await screen.findByText('Create addon')
  await click('Newer')
  await screen.findByText('Change addon')
})

it('searches the audit log, without dry runs unless they are asked for', async () => {
  server.always('GET /audit', () => json({ entries: [] }))
  const lastQuery = () => server.requests.filter((r) => r.path === '/audit').at(-1)?.query
  visit(server, { page: 'audit' })
  await fill('Search', 'postgres/main')
  await waitFor(() => expect(lastQuery()).toBe('?limit=50&search=postgres%2Fmain&dryRuns=false'))
  fireEvent.click(screen.getByLabelText('Show dry runs'))
  await waitFor(() => expect(lastQuery()).toBe('?limit=50&search=postgres%2Fmain&dryRuns=true'))
})

it('calls the second step of a change Apply change', async () => {
  const entry = { id: 1, time: new Date().toISOString(), subject: 's', client: 'c', target: 'notes', outcome: 'done' }
  server.always('GET /audit', () =>
    json({ entries: [{ ...entry, verb: 'installAddonChart', action: 'install addon' }] }),
  )
  visit(server, { page: 'audit' })
  await screen.findByRole('row', { name: /Apply change notes Done/ })
})

it('says that the outputs of a template instance are hidden', async () => {
  server.always('GET /template-instances/acme', () =>
    json({ name: 'acme', namespace: 'zaentrum', template: 'keys', phase: 'Ready', outputs: [], outputsOmitted: 2 }),
  )
  server.always('GET /template-instances', () => json({ instances: [], matched: 0, failed: 0 }))
  visit(server, { page: 'template', name: 'acme' })
  await screen.findByText('2 values hidden from viewers')
  expect(screen.queryByText(/did not fit/)).toBeNull()
})
