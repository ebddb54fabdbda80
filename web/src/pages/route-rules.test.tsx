import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import type { AddonRoute } from '../api/types'
import { fakeClock } from '../testing/clock'
import { FakeServer } from '../testing/fake-server'
import { click, fill, visit, waitForPage } from '../testing/visit'

// The rules by which no omission in a route widens access.

let server: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  server = new FakeServer()
  server.availability = { available: true, appsDomain: 'apps.example.org' }
  server.plan = { chart: { name: 'blog', version: '1.0.0', digest: 'sha256:1' } }
  server.inputs = []
})

const plan = () => within(screen.getByRole('group', { name: 'plan' }))
const previewed = () => server.previews().at(-1)?.patch?.route
const staff: AddonRoute = { mode: 'Isolated', access: 'Roles', roles: ['staff'] }

describe('a chart that relies on the sign-in, without a route', () => {
  beforeEach(() => {
    const text = 'the chart relies on zae’s sign-in'
    server.plan = { ...server.plan, violations: [text] }
    server.summary = { violations: [{ rule: 'chart-restriction', text }] }
  })

  it('is shared without a domain only if the user chooses that', async () => {
    server.availability = { available: true }
    visit(server, { page: 'add' })
    fireEvent.change(await screen.findByLabelText('Chart', { selector: 'input' }), {
      target: { value: 'oci://registry.example.org/charts/blog:1.0.0' },
    })
    await click('Review plan')
    await screen.findByText('zae install --set apps.domain=DOMAIN')
    expect(server.previews().at(-1)?.create?.route).toBeUndefined()

    server.plan = { ...server.plan, violations: [] }
    server.summary = {}
    await click('Use the shared mode')
    await waitFor(() => plan().getByText('Anyone can read its pages, without sign-in'))
    await click('Install')
    await waitForPage('blog')
    expect(server.charts.get('blog')?.route).toEqual({ mode: 'Shared' })
  })

  it('can state the shared mode of an installed addon', async () => {
    server.put('blog', { plan: server.plan, planSummary: server.summary })
    visit(server, { page: 'values', name: 'blog' })
    await click('Use the shared mode')
    await waitFor(() => expect(previewed()).toEqual({ mode: 'Shared' }))
  })
})

describe('a shared addon that becomes isolated', () => {
  beforeEach(() => {
    server.plan = { ...server.plan, suggestedRoute: staff }
    server.put('blog')
    visit(server, { page: 'values', name: 'blog' })
  })

  it('starts from its chart’s suggestion, which the user can change', async () => {
    await fill('Mode', 'Isolated')
    await waitFor(() => expect(previewed()).toEqual(staff))
    await fill('Access', 'SignedIn')
    await waitFor(() => expect(previewed()).toEqual({ mode: 'Isolated', access: 'SignedIn' }))
  })

  it('has no change once it is shared again', async () => {
    await fill('Mode', 'Isolated')
    await waitFor(() => expect(previewed()).toEqual(staff))
    await fill('Mode', 'Shared')
    expect(await screen.findByText('No changes yet')).toBeTruthy()
  })
})

it('keeps the roles of an addon that becomes public for its sign-in paths, until they are cleared', async () => {
  const published = { mode: 'Isolated', access: 'Public', signInPaths: ['/admin'] }
  server.put('blog', { route: staff })
  visit(server, { page: 'values', name: 'blog' })
  await fill('Access', 'Public')
  await waitFor(() => expect(previewed()).toEqual({ mode: 'Isolated', access: 'Public' }))

  await fill('Sign-in paths', '/admin')
  await waitFor(() => expect(previewed()).toEqual({ ...published, roles: ['staff'] }))
  await waitFor(() => plan().getByText('Users with the role staff'))

  await fill('Roles', '')
  await waitFor(() => expect(previewed()).toEqual({ ...published, roles: [] }))
  await waitFor(() => plan().getByText('Any signed-in user'))
})
