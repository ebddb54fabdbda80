import { fireEvent, screen, waitFor } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import type { CatalogEntry } from '../../api/types'
import { fakeClock } from '../../testing/clock'
import { FakeServer, json, problem } from '../../testing/fake-server'
import { click, fill, visit, waitForPage } from '../../testing/visit'

const notes: CatalogEntry = {
  id: 'main/notes',
  source: 'main',
  name: 'notes',
  chart: 'notes',
  repo: 'https://charts.example.org',
  version: '2.0.0',
}

let server: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  server = new FakeServer()
  server.catalog = {
    charts: [notes],
    matched: 1,
    sources: [
      { name: 'main', url: '', charts: 1 },
      { name: 'other', url: '', charts: 0, error: 'connection refused' },
    ],
  }
  server.always('GET /addon-catalog/chart', () =>
    json({
      ...notes,
      versions: ['2.0.0', '1.0.0'],
      inputs: [],
      signature: { verified: false, enforced: true, message: 'no signature' },
    }),
  )
})

it('installs the chosen version from a repository while another source is down', async () => {
  visit(server, { page: 'add' })
  await screen.findByText('Connection refused')
  await fill('Search the catalog', 'not')
  await waitFor(() => expect(server.requests.at(-1)?.query).toBe('?q=not&limit=12'))
  fireEvent.click(screen.getByRole('link', { name: 'notes' }))
  await screen.findByText('Not verified, so it cannot be installed: no signature')
  await fill('Chart version', '1.0.0')
  await click('Review plan')
  // The choice survives a step back.
  fireEvent.click(await screen.findByRole('link', { name: 'Change chart or version' }))
  expect((await screen.findByLabelText<HTMLSelectElement>('Chart version')).value).toBe('1.0.0')
  await click('Review plan')
  await click('Install')
  await waitForPage('notes')
  expect(server.writes()[0]).toEqual([
    'POST /addon-charts',
    { name: 'notes', chart: 'notes', repo: notes.repo, version: '1.0.0', generation: 0 },
  ])
})

it('says once why charts cannot be installed', async () => {
  server.catalog.charts = ['notes', 'wiki'].map((name) => ({
    ...notes,
    id: name,
    name,
    unavailable: 'a domain is missing',
  }))
  visit(server, { page: 'add' })
  await screen.findByText('A domain is missing', { selector: '.notice p' })
  expect(screen.getByRole('button', { name: 'Review plan for wiki' }).getAttribute('aria-disabled')).toBe('true')
})

describe('with kept data', () => {
  const values = { memory: '2Gi' }
  const secretRefs = { password: { name: 'zaentrum-addon-notes-values-a', key: 'password' } }
  const route = { mode: 'Isolated', access: 'Roles', roles: ['staff'] }
  beforeEach(() => {
    server.plan = { chart: { name: 'notes', digest: 'sha256:1' } }
  })

  async function install() {
    await click('Install')
    await waitForPage('notes')
    return server.writes()[0]?.[1]
  }

  it('asks the server once, and installs what it inherits', async () => {
    server.inherited = { version: '1.5.0', values, secretRefs, route }
    visit(server, { page: 'add' })
    await click('Review plan for notes')
    expect(await install()).toMatchObject({ version: '1.5.0', values, secretRefs, route })
    const everything = { version: true, values: true, secrets: true, route: true }
    expect(server.previews().map((request) => request.inherit)).toEqual([everything, undefined])
  })

  it('does not ask for a version if the user chose one', async () => {
    server.inherited = { values }
    visit(server, { page: 'catalog', source: 'main', name: 'notes' })
    await fill('Chart version', '1.0.0')
    await click('Review plan')
    expect(await install()).toMatchObject({ version: '1.0.0', values })
    expect(server.previews()[0]?.inherit?.version).toBe(false)
  })

  it('shows why the kept version is not used', async () => {
    server.inherited = { values, notes: ['cannot use the kept version 1.5.0: version not found'] }
    visit(server, { page: 'add' })
    await click('Review plan for notes')
    await screen.findByText('Cannot use the kept version 1.5.0: version not found')
    expect(await install()).toMatchObject({ version: '2.0.0', values })
  })

  it('takes neither its secrets nor its access to another name', async () => {
    server.inherited = { secretRefs, route }
    visit(server, { page: 'add' })
    await click('Review plan for notes')
    await waitFor(() => expect(server.previews()).toHaveLength(2))
    server.inherited = undefined
    fireEvent.click(await screen.findByRole('link', { name: 'Change chart or version' }))
    await fill('Name', 'other')
    await click('Review plan')
    await waitFor(() => expect(server.previews()).toHaveLength(3))
    expect(server.previews()[2]?.create).toEqual({
      name: 'other',
      chart: notes.chart,
      repo: notes.repo,
      version: '2.0.0',
    })
  })
})

const otherWays = () => screen.getByText('Other ways to add an addon').closest('details')

it('marks installed charts, filters by category and folds the other forms', async () => {
  server.catalog = {
    ...server.catalog,
    charts: [{ ...notes, installedAs: 'notes' }],
    categories: ['Office', 'Reading'],
  }
  visit(server, { page: 'add' })
  await screen.findByText('Installed')
  expect(otherWays()?.open).toBe(false)
  expect(screen.getByLabelText('Chart').closest('details')).toBeNull()
  await click('Office')
  await waitFor(() => expect(server.requests.at(-1)?.query).toContain('category=Office'))
})

it('unfolds the other forms without a catalog', async () => {
  server.catalog = { charts: [], matched: 0, sources: [] }
  visit(server, { page: 'add' })
  await waitFor(() => expect(otherWays()?.open).toBe(true))
})

it('opens the plan of an update from the list', async () => {
  server.updates.set('notes', { version: '1.1.0', latest: '2.0.0', state: 'NeedsReview' })
  server.put('notes')
  visit(server, { page: 'list' })
  await click('1.1.0 is waiting for review: review upgrade of notes')
  await click('Upgrade')
  await waitForPage('notes')
  expect(server.get('notes').chart.version).toBe('1.1.0')
})

it('edits automatic updates and keeps the timeout', async () => {
  server.put('notes', { autoUpdate: { range: '^1', timeoutSeconds: 900 } })
  server.once('PUT', () => problem(400, 'invalid', 'invalid window'))
  server.always('PUT', () => json({}))
  visit(server, { page: 'addon', name: 'notes' })
  await click('Edit automatic updates')
  await fill('Time window', 'soon')
  await click('Save')
  await screen.findByText('Invalid window')
  await fill('Time window', 'Sat 02:00-05:00')
  await click('Save')
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(server.writes()[1]).toEqual([
    'PUT /addon-charts/notes/auto-update',
    { range: '^1', window: 'Sat 02:00-05:00', timeoutSeconds: 900 },
  ])
})
