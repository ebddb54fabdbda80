import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { AddonRoute, CreateRequest, Input, Service } from '../api/types'
import { fakeClock } from '../testing/clock'
import { FakeServer, json, problem } from '../testing/fake-server'
import { healthProblem } from '../testing/problems'
import { allPageText, click, fill, visit, waitForPage } from '../testing/visit'

// Adding, opening and changing an addon that has its own host and its own service.

const chart = 'oci://registry.example.org/charts/feeds'
const suggestedRoute: AddonRoute = { mode: 'Isolated', access: 'SignedIn', publicPaths: ['/v1'] }
const input = (path: string, more: Partial<Input> = {}): Input => ({
  path,
  type: 'string',
  required: true,
  requiredInGroup: true,
  secret: true,
  order: 0,
  ...more,
})
const binding = { name: 'zaentrum-addon-feeds-bind.postgres.feeds', key: 'uri' }

let server: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  server = new FakeServer()
  server.availability = { available: true, appsDomain: 'apps.example.org' }
  server.plan = { chart: { name: 'feeds', version: '1.0.0', digest: 'sha256:1' } }
  server.inherited = { route: suggestedRoute }
  server.inputs = []
})

async function add() {
  visit(server, { page: 'add' })
  fireEvent.change(await screen.findByLabelText('Chart', { selector: 'input' }), {
    target: { value: `${chart}:1.0.0` },
  })
  await click('Review plan')
  await waitForPage('Plan for feeds')
}

/** Installs, and returns the request that created the addon. */
async function install() {
  await click('Install')
  await waitForPage('feeds')
  return server.writes().find(([what]) => what === 'POST /addon-charts')?.[1] as CreateRequest
}

const plan = () => within(screen.getByRole('group', { name: 'plan' }))

describe('the route of a new addon', () => {
  it('is the chart’s suggestion, which the plan shows', async () => {
    await add()
    await waitFor(() => plan().getByText('/v1'))
    expect(plan().getByText('Any signed-in user')).toBeTruthy()
    expect((await install()).route).toEqual(suggestedRoute)
  })

  it('is not reported as missing while its plan is computed', async () => {
    const plan = { ...server.plan, valuesErrors: ['this chart needs the isolated mode'] }
    const addon = {
      name: 'feeds',
      chart: { ref: chart },
      generation: 0,
      observedGeneration: 0,
      phase: 'PlanFailed',
      plan,
    }
    server.once('POST /addon-previews', () => json({ addon, inherited: server.inherited }))
    server.once('POST /addon-previews', () => new Promise(() => undefined))
    await add()
    await waitFor(() => expect(server.previews()).toHaveLength(2))
    expect(allPageText()).not.toContain('The plan is refused')
  })

  it('follows the suggestion of a warning on request', async () => {
    const restricted: AddonRoute = { mode: 'Isolated', access: 'Roles', roles: ['staff'] }
    server.summary = {
      entries: [
        { kind: 'warning', place: 'warning', message: 'a suggestion is not applied', suggestedRoute: restricted },
      ],
    }
    await add()
    await waitFor(() => plan().getByText('/v1'))
    await click('Use the suggestion')
    await waitFor(() => plan().getByText('Users with the role staff'))
    expect((await install()).route).toEqual(restricted)
  })

  it('is omitted on a server without a domain', async () => {
    server.availability = { available: true }
    server.inherited = undefined
    await add()
    expect((await install()).route).toBeUndefined()
    expect(server.previews()).toHaveLength(1)
  })

  it('is isolated if it cannot be previewed', async () => {
    server.always('POST /addon-previews', () => problem(503, 'unavailable', 'the CRD is not installed'))
    await add()
    await click('Save and plan')
    await waitFor(() => expect(server.charts.get('feeds')?.route).toEqual({ mode: 'Isolated' }))
  })

  it('has no access rule until the user chooses one', async () => {
    server.inherited = { route: { mode: 'Isolated' } }
    server.plan = { ...server.plan, violations: ['choose who may use the addon'] }
    const previewed = () => server.previews().at(-1)?.create?.route
    await add()
    await waitFor(() => plan().getByText('Not chosen'))
    expect(screen.getByLabelText<HTMLSelectElement>('Access').value).toBe('')
    await fill('Public paths', '/v1')
    fireEvent.click(screen.getByLabelText(/^Let users create passwords/))
    await waitFor(() => expect(previewed()).toEqual({ mode: 'Isolated', publicPaths: ['/v1'], passwords: true }))
    await fill('Access', 'SignedIn')
    await waitFor(() => expect(previewed()?.access).toBe('SignedIn'))
  })

  it('can be shared, with a warning', async () => {
    await add()
    await fill('Mode', 'Shared')
    await waitFor(() => plan().getByText(/can act as its users/))
    expect((await install()).route).toEqual({ mode: 'Shared' })
  })

  it('is not installed while a field is invalid', async () => {
    await add()
    await fill('Access', 'Roles')
    await fill('Public paths', '/v1, /api/*')
    await click('Install')
    await screen.findByText('Enter at least one role')
    await screen.findByText(/\/api\/\* is not a path prefix/, { selector: '.field-error span' })
    expect(server.writes()).toEqual([])
    await fill('Roles', 'cn=readers,ou=groups\n editors \n')
    await fill('Public paths', '')
    await waitFor(() => plan().getByText('Users with the role "cn=readers,ou=groups" or editors'))
    expect((await install()).route).toEqual({
      mode: 'Isolated',
      access: 'Roles',
      roles: ['cn=readers,ou=groups', 'editors'],
    })
  })

  it('can offer OpenID Connect and let all requests through', async () => {
    await add()
    await fill('OpenID Connect callbacks', 'https://example.org/callback')
    await screen.findByText(/is not a path such as/, { selector: '.field-error span' })
    await fill('OpenID Connect callbacks', '/callback, org.example:/done')
    fireEvent.click(screen.getByLabelText('Let all requests through'))
    await waitFor(() => plan().getByText('All requests, without sign-in'))
    expect((await install()).route).toMatchObject({
      passThrough: true,
      oidcCallbacks: ['/callback', 'org.example:/done'],
    })
  })

  it('comes from a pasted resource instead of the suggestion', async () => {
    const route = { mode: 'Isolated', access: 'Roles', roles: ['readers'] }
    visit(server, { page: 'add' })
    await fill('Document', JSON.stringify({ kind: 'ZaentrumAddon', spec: { chart: { ref: chart }, route } }))
    await click('Import')
    await click('Review plan')
    expect((await install()).route).toEqual(route)
  })
})

describe('the route of an installed addon', () => {
  const route: AddonRoute = {
    mode: 'Isolated',
    access: 'Roles',
    roles: ['readers'],
    peers: [{ namespace: 'monitoring' }],
  }

  it('keeps its peers and takes no suggestion', async () => {
    server.put('feeds', { route })
    visit(server, { page: 'values', name: 'feeds' })
    await fill('Mode', 'Shared')
    await fill('Mode', 'Isolated')
    await screen.findByText('No changes yet')
    await fill('Access', 'Public')
    await waitFor(() => plan().getByText('Anyone, without sign-in'))
    await click('Apply changes')
    await waitForPage('feeds')
    expect(server.writes()[0]?.[1]).toEqual({
      route: { mode: 'Isolated', access: 'Public', peers: route.peers },
      suspend: true,
      generation: 1,
    })
  })

  it('keeps the deployed roles if its spec omits the access, until the user chooses', async () => {
    server.put('feeds', { route: { mode: 'Isolated' }, deployedRoute: route })
    const previewed = () => server.previews().at(-1)?.patch?.route
    visit(server, { page: 'values', name: 'feeds' })
    await fill('User header', 'X-User')
    await waitFor(() => expect(previewed()).toEqual({ mode: 'Isolated', userHeader: 'X-User' }))
    await click('Discard edits')
    await fill('Access', 'SignedIn')
    await waitFor(() => expect(previewed()).toEqual({ mode: 'Isolated', access: 'SignedIn' }))
  })

  it('is shown with the address, the network warning and the bound services', async () => {
    const url = 'https://feeds.apps.example.org/'
    const secrets = { secretKeys: ['database.url'], secretRefs: { 'database.url': binding } }
    server.put('feeds', { route: { mode: 'Shared' }, deployedRoute: route, url, ...secrets })
    server.problems = [healthProblem('addon', 'feeds', { detail: 'the cluster does not enforce NetworkPolicies' })]
    const services = [{ kind: 'postgres', name: 'feeds', state: 'Ready' }]
    server.always('GET /addon-charts/feeds/topology', () => json({ workloads: [], volumes: [], services }))
    visit(server, { page: 'addon', name: 'feeds' })
    const open = await screen.findByRole('link', { name: 'Open' })
    expect(open.getAttribute('href')).toBe('/portal/settings/addons/open/feeds?to=%2F')
    expect(open.previousElementSibling).toBeNull()
    const about = within(screen.getByRole('region', { name: 'About' }))
    for (const text of ['Users with the role readers', 'monitoring']) expect(about.getByText(text)).toBeTruthy()
    const overview = within(screen.getByRole('region', { name: 'Overview' }))
    expect(overview.getByText(url)).toBeTruthy()
    expect((await overview.findByRole('link', { name: 'postgres/feeds' })).getAttribute('href')).toMatch(
      /\/services\/postgres\/feeds$/,
    )
    expect(await screen.findByText('The cluster does not enforce NetworkPolicies')).toBeTruthy()
    expect(screen.queryByRole('link', { name: 'Setup' })).toBeNull()
  })
})

describe('a service of its own', () => {
  let services: Service[]
  let losesResponses: boolean
  let steps: { action: string; kind: string; name: string }[]
  const service = (status: Service['status']): Service => ({
    kind: 'postgres',
    name: 'feeds',
    generation: 1,
    spec: {},
    status,
  })
  const ready = () => service({ phase: 'Ready', binding: { name: 'feeds-postgres-connection' } })
  const create = 'POST /services?confirm=token'
  const changes = () => server.writes().flatMap(([what]) => (String(what).includes('dryRun') ? [] : [what]))
  const choice = () => document.getElementById('input-url')?.textContent

  beforeEach(() => {
    services = []
    losesResponses = false
    steps = [{ action: 'install', kind: 'operator', name: 'cloudnative-pg' }]
    server.inputs = [input('url', { service: 'postgres' })]
    server.always('GET /services/postgres/feeds', () => json(services[0]))
    server.always('GET /services', () => json({ services }))
    server.always('POST /services', ({ query }) => {
      if (losesResponses && query.includes('confirm')) {
        services = [ready()]
        return new Response('', { status: 502 })
      }
      if (services.length > 0) return problem(409, 'name-taken', 'service postgres/feeds already exists')
      const created = service({ phase: 'Progressing', message: 'waiting for Cluster/feeds' })
      if (!query.includes('dryRun')) services = [created]
      return json({ service: created, plan: { steps, deletesData: false }, fields: [], confirm: 'token' })
    })
  })

  it('is preselected, created on Install, awaited and bound', async () => {
    await add()
    await screen.findByText('operator/cloudnative-pg')
    expect(choice()).toBe('Create postgres/feeds for this addon')
    expect(changes()).toEqual([])
    await click('Install')
    await screen.findByText('postgres/feeds is starting: waiting for Cluster/feeds')
    expect(changes()).toEqual([create])
    services = [ready()]
    await waitForPage('feeds')
    expect(changes()).toEqual([create, 'POST /addon-charts', 'POST /addon-charts/feeds/install'])
    expect(server.get('feeds')).toMatchObject({ secretRefs: { url: binding }, route: suggestedRoute })
    act(() => server.put('feeds', { phase: 'Ready', registered: true, url: 'https://feeds.apps.example.org/' }))
    await screen.findByRole('link', { name: 'Open' })
  })

  it('continues after a failure without creating it again', async () => {
    server.once('POST /addon-charts', () => problem(503, 'busy', 'try later'))
    await add()
    await click('Install')
    await click('Stop waiting')
    await screen.findByText('postgres/feeds is not ready yet')
    services = [ready()]
    await click('Install')
    await screen.findByText('Try later')
    expect(screen.getByText('postgres/feeds was created')).toBeTruthy()
    await install()
    expect(changes().filter((what) => what === create).length).toBe(1)
  })

  it('continues after the response to its creation was lost', async () => {
    await add()
    await screen.findByText('operator/cloudnative-pg')
    losesResponses = true
    await click('Install')
    await screen.findByText(/HTTP 502/)
    const attempts = changes()
    expect((await install()).secretRefs).toEqual({ url: binding })
    expect(changes()).toEqual([...attempts, 'POST /addon-charts', 'POST /addon-charts/feeds/install'])
  })

  it('is not created if its plan has grown', async () => {
    await add()
    await screen.findByText('operator/cloudnative-pg')
    steps = [...steps, { action: 'install', kind: 'operator', name: 'cert-manager' }]
    await click('Install')
    await screen.findByText('operator/cert-manager')
    expect(changes()).toEqual([])
  })

  it.each(['before', 'during'])('is offered as existing if it was created %s the review', async (when) => {
    if (when === 'before') services = [ready()]
    await add()
    if (when === 'during') {
      await screen.findByText('operator/cloudnative-pg')
      services = [ready()]
      await click('Install')
      await screen.findByText('Service postgres/feeds already exists')
    }
    const offer = await screen.findByRole('button', { name: 'Use existing postgres/feeds: url' })
    expect(server.previews().at(-1)?.create?.secretRefs).toBeUndefined()
    expect(changes()).toEqual([])
    fireEvent.click(offer)
    expect((await install()).secretRefs).toEqual({ url: binding })
    expect(changes()).not.toContain(create)
  })

  it('can be declined', async () => {
    await add()
    await click('Unbind: url')
    await screen.findByRole('button', { name: 'Create postgres/feeds for this addon: url' })
    expect((await install()).secretRefs).toBeUndefined()
    expect(changes()).not.toContain(create)
  })

  it('follows a change of the addon’s name', async () => {
    await add()
    await screen.findByText('operator/cloudnative-pg')
    fireEvent.click(screen.getByRole('link', { name: 'Change chart or version' }))
    await fill('Name', 'news')
    await click('Review plan')
    await waitFor(() => expect(choice()).toBe('Create postgres/news for this addon'))
  })

  it('is not offered if services are unavailable, and neither is their tab', async () => {
    server = Object.assign(new FakeServer(), { inputs: server.inputs })
    server.always('GET /services', () => problem(503, 'unavailable', 'services are not available'))
    server.always('GET /template-instances', () => json({ instances: [], matched: 0, failed: 0 }))
    await add()
    await screen.findByRole('link', { name: 'Templates' })
    expect(screen.queryByRole('link', { name: 'Services' })).toBeNull()
    expect((await install()).secretRefs).toBeUndefined()
  })
})

describe('a typed secret', () => {
  const typed = () => server.previews().at(-1)?.create?.secretValues
  const type = async (value: string) => {
    const control = await screen.findByLabelText<HTMLInputElement>('password')
    fireEvent.input(control, { target: { value } })
    return control
  }

  beforeEach(() => {
    server.inputs = [input('password', { state: 'missing', minLength: 4 })]
  })

  it('is planned after a pause, and installed with one click', async () => {
    await add()
    await screen.findByText('Missing')
    const control = await type('canary')
    expect(screen.queryByText(/^(Missing|Not set)/)).toBeNull()
    await waitFor(() => expect(typed()).toEqual({ password: 'canary' }))
    await type('canary-93')
    await waitFor(() => expect(typed()).toEqual({ password: 'canary-93' }))
    expect([control.isConnected, control.value]).toEqual([true, 'canary-93'])
    const previews = server.previews().length
    fireEvent.blur(control)
    expect(allPageText()).not.toContain('canary')
    expect((await install()).secretValues).toEqual({ password: 'canary-93' })
    expect(server.previews().length).toBe(previews)
  })

  it.each(['emptied', 'invalid', 'cancelled'])('is taken back when it is %s', async (how) => {
    await add()
    const control = await type('canary')
    await waitFor(() => expect(typed()).toBeDefined())
    if (how === 'cancelled') fireEvent.keyDown(control, { key: 'Escape' })
    else await type(how === 'emptied' ? '' : 'ca')
    await waitFor(() => expect(typed()).toBeUndefined())
  })

  it('is lost in a reload, which keeps the chart', async () => {
    await add()
    await type('canary')
    await waitFor(() => expect(typed()).toBeDefined())
    const state: unknown = window.history.state
    expect(JSON.stringify(state)).not.toContain('canary')
    cleanup()
    vi.spyOn(window.history, 'state', 'get').mockReturnValue(state)
    visit(server, { page: 'plan', name: 'feeds' })
    expect(await install()).toEqual({ name: 'feeds', chart, version: '1.0.0', route: suggestedRoute, generation: 0 })
  })
})

it('states the chart’s version before the application’s', async () => {
  server.plan = { chart: { ...server.plan.chart, appVersion: '4.1.0' } }
  await add()
  await waitFor(() => expect(plan().getByText('Version').nextElementSibling?.textContent).toBe('1.0.0 (app 4.1.0)'))
})

it('says that a removal keeps the bound services', async () => {
  server.put('feeds')
  const note = 'the addon’s data stays in it'
  server.always('GET /addon-charts/feeds/removal', async (request) =>
    json({
      ...((await server.handle(request).json()) as object),
      services: [{ service: 'postgres/feeds', note, deleteCommand: 'zae service delete postgres/feeds' }],
    }),
  )
  visit(server, { page: 'remove', name: 'feeds' })
  const link = await screen.findByRole('link', { name: 'postgres/feeds' })
  expect(link.closest('p')?.textContent).toBe(
    `Kept: postgres/feeds; ${note}. Nothing else uses it, so you can delete it afterwards.`,
  )
})

it('requires the name if a removal lets a service lose its data', async () => {
  server.put('feeds')
  server.always('GET /addon-charts/feeds/removal', async (request) => {
    const removal = (await server.handle(request).json()) as { impact: object }
    return json({
      ...removal,
      impact: { ...removal.impact, losesVolumes: false, losesKeys: false },
      deletedServices: ['postgres/feeds'],
    })
  })
  visit(server, { page: 'remove', name: 'feeds' })
  const link = await screen.findByRole('link', { name: 'postgres/feeds' })
  expect(link.closest('li')?.textContent).toContain('loses its data')
  expect(screen.queryByLabelText(/permanently deletes data/)).not.toBeNull()
})

it('offers Open first in the list, and Setup only with a checklist', async () => {
  server.put('feeds', { url: 'https://feeds.apps.example.org/' })
  server.always('GET /template-instances', () => problem(503, 'unavailable', 'templates are not available'))
  server.always('GET /services', () => json({ services: [] }))
  visit(server, { page: 'list' })
  const open = await screen.findByRole('link', { name: 'Open' })
  expect([open.getAttribute('href'), open.previousElementSibling]).toEqual([
    '/portal/settings/addons/open/feeds?to=%2F',
    null,
  ])
  await click('Actions for feeds')
  expect(screen.queryByRole('link', { name: 'Setup' })).toBeNull()
  act(() => server.put('feeds', { hasSetup: true }))
  await screen.findByRole('link', { name: 'Setup' })
  await screen.findByRole('link', { name: 'Services' })
  expect(screen.queryByRole('link', { name: 'Templates' })).toBeNull()
})
