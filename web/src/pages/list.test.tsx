import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { fakeClock } from '../testing/clock'
import { FakeServer, json, pending, problem } from '../testing/fake-server'
import { healthProblem } from '../testing/problems'
import { click, waitForPage, visit } from '../testing/visit'

let instance: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  instance = new FakeServer()
})

const row = (name: string) => screen.getByRole('link', { name }).closest('li') as HTMLElement
const spoken = () => [...document.querySelectorAll('[aria-live="polite"]')].map((e) => e.textContent).join(' ')

describe('addon list', () => {
  it('shows chart and address addons', async () => {
    instance.put('alpha')
    instance.put('beta', {
      phase: 'Degraded',
      chart: { ref: 'oci://registry.example.org/charts/beta', version: '1.1.0' },
      components: [
        { name: 'beta-worker', kind: 'Deployment', ready: 0, desired: 2, reason: 'ImagePullBackOff: not found' },
        { name: 'beta', kind: 'Deployment', ready: 1, desired: 1 },
      ],
    })
    instance.put('gamma', { registered: false, registrationError: 'the manifest names another service' })
    instance.addresses = [
      {
        name: 'delta',
        address: 'http://delta',
        access: 'anyone (shared)',
        suspended: false,
        registered: true,
        components: [],
      },
    ]
    instance.problems = [
      healthProblem('addon', 'beta', { detail: 'beta-worker: ImagePullBackOff: not found' }),
      healthProblem('addon', 'gamma', { detail: 'the manifest names another service' }),
    ]
    visit(instance, { page: 'list' })
    await waitForPage('Addons')
    await screen.findByRole('link', { name: 'alpha' })
    expect(row('alpha').textContent).toContain('Ready')
    expect(row('alpha').textContent).toContain('1/1 pods ready')
    expect(row('alpha').textContent).toContain('1.0.0')
    expect(row('beta').textContent).toContain('1/3 pods ready')
    expect(row('beta').textContent).toContain('1.0.0 deployed, 1.1.0 desired')
    await waitFor(() => expect(row('beta').textContent).toContain('beta-worker: ImagePullBackOff: not found'))
    expect(row('gamma').textContent).toContain('The manifest names another service')
    expect(screen.getByText('By address')).toBeTruthy()
    expect(row('delta').textContent).toContain('Access: anyone (shared)')
    // The addons are not polled.
    expect(
      instance.requests
        .filter((a) => a.path !== '/problems')
        .map((a) => `${a.method} ${a.path}`)
        .sort(),
    ).toEqual([
      'GET /addon-charts',
      'GET /addons/events',
      'GET /me',
      'GET /services', // for its tab
      'GET /template-instances',
    ])
  })

  it('names the cause that a rollout waits for, rather than the progress of another component', async () => {
    const component = { kind: 'Deployment', ready: 1, desired: 1 }
    instance.put('shop', {
      phase: 'Installing',
      components: [
        { ...component, name: 'web', reason: 'old pods left: 1', rollingOut: true },
        { ...component, name: 'worker', reason: 'the new pod is running but not ready', code: 'NotReady' },
      ],
    })
    visit(instance, { page: 'list' })
    await screen.findByRole('link', { name: 'shop' })
    expect(row('shop').textContent).toContain('worker: the new pod is running but not ready')
  })

  it('tells two copies of a chart apart by their names', async () => {
    instance.addresses = ['shop', 'shop-staging'].map((name) => ({
      name,
      title: 'Shop',
      chart: { ref: 'oci://registry.example.org/charts/shop' },
      suspended: false,
      registered: true,
      components: [],
    }))
    visit(instance, { page: 'list' })
    await waitForPage('Addons')
    const links = await screen.findAllByRole('link', { name: 'Shop' })
    expect(links.map((link) => link.parentElement?.textContent)).toEqual(['Shop', 'Shopshop-staging'])
  })

  it('shows the newest revision as the last change', async () => {
    instance.put('alpha')
    instance.put('beta')
    instance.addresses = [
      { name: 'delta', address: 'http://delta', suspended: false, registered: true, components: [] },
    ]
    const time = new Date(Date.now() - 3 * 86_400_000).toISOString()
    const { addons } = instance.list()
    instance.always('GET /addons/events', () => problem(404, 'not-found', 'there is no such call'))
    const revision = { changes: ['version 1.3.0 to 1.0.0', 'values: level'], changedBy: 'kubectl-patch' }
    const listed = addons.map((a) => ({ ...a, changedAt: time, ...(a.name === 'alpha' ? revision : {}) }))
    instance.always('GET /addons', () => json({ addons: listed }))
    visit(instance, { page: 'list' })
    await screen.findByRole('link', { name: 'alpha' })
    expect(row('alpha').textContent).toContain('Version 1.3.0 to 1.0.0; values: level3 d ago by kubectl-patch')
    expect(row('beta').textContent).toContain('Installed3 d ago')
    expect(row('delta').textContent).toContain('Registered3 d ago')
  })

  it('updates live and announces changes', async () => {
    instance.put('alpha')
    visit(instance, { page: 'list' })
    await screen.findByRole('link', { name: 'alpha' })
    act(() => instance.put('alpha', { phase: 'Degraded' }))
    await waitFor(() => expect(row('alpha').textContent).toContain('Degraded'))
    expect(row('alpha').textContent).toContain('Ready → Degraded')
    await waitFor(() => expect(spoken()).toContain('alpha: Ready → Degraded'))
    act(() => instance.put('omega'))
    await screen.findByRole('link', { name: 'omega' })
    act(() => instance.drop('alpha'))
    await waitFor(() => expect(screen.queryByRole('link', { name: 'alpha' })).toBeNull())
  })

  it('filters and keeps the filter in the URL', async () => {
    instance.put('alpha')
    instance.put('beta', { phase: 'Failed' })
    instance.problems = [healthProblem('addon', 'beta')]
    instance.put('gamma', { suspended: true, phase: 'Planned' })
    visit(instance, { page: 'list' })
    await screen.findByRole('link', { name: 'alpha' })
    fireEvent.change(screen.getByRole('searchbox'), { target: { value: 'charts/ BET' } })
    await waitFor(() => expect(screen.queryByRole('link', { name: 'alpha' })).toBeNull())
    expect(screen.getByText('1 of 3 addons')).toBeTruthy()
    expect(window.location.search).toBe('?q=charts%2F+BET')
    fireEvent.change(screen.getByRole('searchbox'), { target: { value: '' } })
    await click('Needs attention 1')
    await waitFor(() =>
      expect(screen.getAllByRole('link', { name: /^(alpha|beta|gamma)$/ }).map((a) => a.textContent)).toEqual(['beta']),
    )
    await click('Suspended 1')
    await waitFor(() =>
      expect(screen.getAllByRole('link', { name: /^(alpha|beta|gamma)$/ }).map((a) => a.textContent)).toEqual([
        'gamma',
      ]),
    )
    fireEvent.change(screen.getByRole('searchbox'), { target: { value: 'nothing' } })
    fireEvent.click(await screen.findByRole('button', { name: 'Show all' }))
    await waitFor(() => expect(screen.getAllByRole('link', { name: /^(alpha|beta|gamma)$/ }).length).toBe(3))
  })

  it('counts the updates of 100 addons, sorts them first and shows them with one click', async () => {
    const names = Array.from({ length: 100 }, (_, i) => `addon-${String(i).padStart(2, '0')}`)
    const outdated = names.slice(-7)
    for (const name of names) instance.put(name)
    for (const name of outdated) instance.updates.set(name, { version: '2.0.0', latest: '2.0.0', state: 'Available' })
    visit(instance, { page: 'list' })
    const rows = () => [...document.querySelectorAll<HTMLElement>('.list-row')].map((e) => e.dataset.name)
    await waitFor(() => expect(rows().slice(0, 7)).toEqual(outdated))
    const buttons = [...document.querySelectorAll('.filter')]
    await waitFor(() =>
      expect(buttons.map((e) => e.textContent)).toEqual(['All 100', 'Needs attention 0', 'Updates 7', 'Suspended 0']),
    )
    fireEvent.click(buttons[2] as HTMLElement)
    expect([rows(), window.location.search]).toEqual([outdated, '?show=updates'])
    expect(buttons.map((e) => e.getAttribute('aria-pressed'))).toEqual(['false', 'false', 'true', 'false'])
  })

  it.each([
    ['any signed-in user', false],
    ['any signed-in user; anyone at /api', true],
    ['any signed-in user; anyone can send requests', true],
    ['anyone, without sign-in', true],
    ['anyone (shared)', true],
    ['users with the role staff', true],
  ])('omits only the default access and the registry: %s', async (access, shown) => {
    instance.put('alpha')
    const addons = instance.list().addons.map((addon) => ({ ...addon, access }))
    instance.always('GET /addons/events', () => problem(404, 'not-found', 'there is no such call'))
    instance.always('GET /addons', () => json({ addons }))
    visit(instance, { page: 'list' })
    await screen.findByRole('link', { name: 'alpha' })
    expect(row('alpha').querySelector('.cell-name')?.textContent).toBe(shown ? `alphaAccess: ${access}` : 'alpha')
  })

  it('does not offer a restore while backups are off', async () => {
    instance.put('alpha')
    instance.problems = [healthProblem('addon', 'alpha', { reason: 'BackupsOff' })]
    visit(instance, { page: 'list' })
    await screen.findByText(/^Backups are off/)
    expect(screen.queryByText('Restore from a backup')).toBeNull()
  })

  it('shows and searches failure reasons', async () => {
    const message = 'chart oci://registry.example.org/charts/beta 9.9.9 not found: check reference and version'
    instance.put('alpha')
    instance.put('beta', { phase: 'PlanFailed', suspended: true, message, components: [] })
    instance.put('gamma', {
      phase: 'Degraded',
      message: 'Deployment/gamma: ImagePullBackOff',
      components: [{ name: 'gamma', kind: 'Deployment', ready: 0, desired: 1, reason: 'ImagePullBackOff' }],
    })
    instance.problems = [
      healthProblem('addon', 'beta', { detail: message }),
      healthProblem('addon', 'gamma', { detail: 'ImagePullBackOff' }),
    ]
    visit(instance, { page: 'list' })
    expect((await screen.findByText(/^Chart oci.* 9.9.9 not found/)).closest('li')).toBe(row('beta'))
    expect(within(row('gamma')).getAllByText(/ImagePullBackOff/).length).toBe(1)
    fireEvent.change(screen.getByRole('searchbox'), { target: { value: 'not found' } })
    await waitFor(() => expect(screen.queryByRole('link', { name: 'alpha' })).toBeNull())
    expect(screen.getByRole('link', { name: 'beta' })).toBeTruthy()
  })

  it('updates only the changed row out of 500', async () => {
    for (let i = 0; i < 500; i++) instance.put(`addon-${String(i).padStart(3, '0')}`)
    visit(instance, { page: 'list' })
    // Role queries are too slow for 500 rows.
    const one = (name: string) => document.querySelector(`[data-name="${name}"]`)
    await waitFor(() => expect(one('addon-499')).toBeTruthy())
    const touched = new Set<Element | null>()
    const observer = new MutationObserver((records) => {
      for (const r of records)
        touched.add((r.target instanceof Element ? r.target : r.target.parentElement)?.closest('.list-row') ?? null)
    })
    observer.observe(screen.getByRole('list', { name: 'addons' }), {
      subtree: true,
      childList: true,
      characterData: true,
      attributes: true,
    })
    act(() => instance.put('addon-250', { phase: 'Installing' }))
    await waitFor(() => expect(one('addon-250')?.textContent).toContain('Installing'))
    observer.disconnect()
    expect([...touched]).toEqual([one('addon-250')])
  })

  it('puts other objects’ problems above the list, and addons with problems at its top', async () => {
    instance.updates.set('held', {
      version: '2.0.0',
      latest: '2.0.0',
      state: 'NeedsReview',
      message: 'it deletes data',
    })
    for (const name of ['healthy', 'held', 'draft']) instance.put(name)
    instance.problems = [
      healthProblem('addon', 'held', {
        next: { text: 'Review its plan', command: 'zae addon upgrade held', view: 'upgrade' },
      }),
      healthProblem('addon', 'draft', { severity: 'info' }),
      healthProblem('service', 'postgres/main'),
      ...['a', 'b', 'c', 'd', 'e'].map((name) => healthProblem('template', name)),
    ]
    visit(instance, { page: 'list' })
    const section = await screen.findByRole('region', { name: 'Needs attention' })
    fireEvent.click(screen.getByRole('button', { name: 'Show 3 more problems' }))
    const links = ['services/postgres/main', ...['a', 'b', 'c', 'd', 'e'].map((name) => `templates/${name}`)]
    await waitFor(() =>
      expect(
        within(section)
          .getAllByRole('link')
          .map((a) => a.getAttribute('href')?.replace('/portal/settings/addons/', '')),
      ).toEqual(links),
    )
    expect(document.querySelector('.list-row')).toBe(row('held'))
    expect(within(row('held')).getByRole('link', { name: 'Versions of held' })).toBeTruthy()
    expect(row('held').textContent).toContain('2.0.0 is waiting for reviewit deletes data')
  })

  it('lists the data that removed addons kept', async () => {
    instance.always('GET /addon-kept-objects', () =>
      json({
        objects: [
          {
            addon: 'notes',
            kind: 'PersistentVolumeClaim',
            name: 'notes-data',
            size: '1Gi',
            chartName: 'memos',
            version: '1.2.0',
          },
        ],
      }),
    )
    visit(instance, { page: 'list' })
    fireEvent.click(await screen.findByRole('link', { name: 'Data kept by removed addons' }))
    await screen.findByRole('row', {
      name: 'notes PersistentVolumeClaim/notes-data memos 1.2.0 1Gi Add an addon named notes',
    })
  })

  it('explains kept keys, and the kept data of an installed addon', async () => {
    const objects = [
      { addon: 'notes', kind: 'PersistentVolumeClaim', name: 'old', namespace: 'apps', installed: true },
      { addon: 'wiki', kind: 'Secret', name: 'keys', namespace: 'apps', keptFor: ['postgres/wiki'] },
    ]
    instance.always('GET /addon-kept-objects', () => json({ objects }))
    visit(instance, { page: 'kept' })
    const command = await screen.findByText('kubectl -n apps delete secret keys')
    expect(command.closest('.command')?.previousSibling?.textContent).toContain(
      'The keys of wiki are deleted with postgres/wiki',
    )
    expect(screen.getByText('Revert the change after which notes no longer renders it')).toBeTruthy()
    expect(screen.queryByText('Add an addon named notes')).toBeNull()
  })

  it('names the namespace of kept data, and links to the services', async () => {
    const objects = [{ addon: 'notes', kind: 'PersistentVolumeClaim', name: 'notes-data', namespace: 'apps' }]
    instance.always('GET /addon-kept-objects', () => json({ objects }))
    instance.always('GET /services', () => json({ services: [] }))
    visit(instance, { page: 'kept' })
    await screen.findByText('kubectl -n apps delete OBJECT')
    const link = await within(screen.getByRole('main')).findByRole('link', { name: 'Services' })
    expect(link.getAttribute('href')).toMatch(/\/services$/)
  })

  it('does not claim that no data is left, since a database may remain', async () => {
    instance.always('GET /addon-kept-objects', () => json({ objects: [] }))
    instance.always('GET /services', () => json({ services: [] }))
    visit(instance, { page: 'kept' })
    await screen.findByText('Removed addons left no volumes or secrets.')
    await screen.findByText(/database is not listed here/)
  })

  it('shows an update as one button', async () => {
    instance.put('alpha')
    instance.updates.set('alpha', { version: '1.1.0', latest: '1.1.0', state: 'Available' })
    visit(instance, { page: 'list' })
    await screen.findByRole('button', { name: '1.1.0 available: review upgrade of alpha' })
    expect(row('alpha').querySelector('.cell-update')?.textContent).toBe('1.0.01.1.0 available')
  })

  it('shows an empty state', async () => {
    visit(instance, { page: 'list' })
    await screen.findByRole('heading', { name: 'No addons yet' })
    fireEvent.click(screen.getByRole('button', { name: 'Add an addon' }))
    await waitForPage('Add an addon')
  })

  it('retries after a load error', async () => {
    instance.always('GET /addons/events', () => problem(404, 'not-found', 'there is no such call'))
    instance.once('GET /addons', () => problem(502, 'cluster-failed', 'the cluster did not answer', { trace: 'abc' }))
    instance.put('alpha')
    visit(instance, { page: 'list' })
    const alert = await screen.findByRole('alert')
    expect(alert.textContent).toContain('The cluster did not answer')
    expect(alert.textContent).toContain('abc')
    fireEvent.click(within(alert).getByRole('button', { name: 'Try again' }))
    await screen.findByRole('link', { name: 'alpha' })
    await screen.findByText('No live updates')
  })

  it('reconnects automatically', async () => {
    instance.put('alpha')
    visit(instance, { page: 'list' })
    await screen.findByRole('link', { name: 'alpha' })
    act(() => instance.disconnect())
    instance.put('beta')
    await screen.findByRole('link', { name: 'beta' })
  })

  it('reports that charts cannot be installed', async () => {
    instance.availability = { available: false, note: 'it runs outside of a cluster' }
    visit(instance, { page: 'list' })
    expect(await screen.findByText('It runs outside of a cluster')).toBeTruthy()
  })
})

describe('scroll restoration', () => {
  const scrolled = (y: number) => {
    Object.defineProperty(window, 'scrollY', { value: y, configurable: true })
    window.dispatchEvent(new Event('scroll'))
  }
  const leave = async () => {
    for (const name of ['alpha', 'beta', 'gamma']) instance.put(name)
    visit(instance, { page: 'list' })
    await screen.findByRole('link', { name: 'beta' })
    fireEvent.change(screen.getByRole('searchbox'), { target: { value: 'a' } })
    scrolled(1234)
    fireEvent.click(screen.getByRole('link', { name: 'beta' }))
    scrolled(0)
    await waitForPage('beta')
  }
  const to = () => vi.spyOn(window, 'scrollTo').mockImplementation((_, y?: number) => scrolled(y ?? 0))

  afterEach(() => {
    vi.restoreAllMocks()
    scrolled(0)
  })

  it.each([
    ['by the browser', () => act(() => window.history.back())],
    ['by the link', () => fireEvent.click(document.querySelector('.back') as HTMLElement)],
  ])('restores the position on going back %s', async (_, back) => {
    const scrollTo = to()
    await leave()
    scrollTo.mockClear()
    back()
    await screen.findByRole('link', { name: 'gamma' })
    await waitFor(() => expect(scrollTo).toHaveBeenLastCalledWith(0, 1234))
    expect(screen.getByRole<HTMLInputElement>('searchbox').value).toBe('a')
    expect(window.location.search).toBe('?q=a')
  })

  it('starts at the top on forward navigation', async () => {
    const scrollTo = to()
    await leave()
    fireEvent.click(document.querySelector('.brand') as HTMLElement)
    await screen.findByRole('link', { name: 'gamma' })
    expect(scrollTo).toHaveBeenLastCalledWith(0, 0)
    expect(screen.getByRole<HTMLInputElement>('searchbox').value).toBe('')
  })
})

describe('row actions', () => {
  const actions = async (name: string) => {
    fireEvent.click(await screen.findByRole('button', { name: `Actions for ${name}` }))
    const menu = document.getElementById(
      screen.getByRole('button', { name: `Actions for ${name}` }).getAttribute('aria-controls') ?? '',
    )
    return within(menu as HTMLElement)
      .getAllByRole('listitem')
      .map((a) => a.textContent)
  }

  it('depend on the addon’s state', async () => {
    instance.put('runs', { hasSetup: true })
    instance.put('changed', { suspended: true, phase: 'Planned', pending })
    instance.put('paused', { suspended: true, phase: 'Planned' })
    instance.put('planned', { suspended: true, phase: 'Planned', registered: false })
    delete instance.get('planned').lastAppliedChart
    instance.addresses = [
      {
        name: 'address',
        address: 'http://address',
        hasSetup: true,
        suspended: false,
        registered: true,
        components: [],
      },
    ]
    visit(instance, { page: 'list' })
    expect(await actions('runs')).toEqual(['Upgrade', 'Edit values', 'Logs', 'Setup', 'Roll back', 'Suspend', 'Remove'])
    expect(await actions('paused')).toContain('Resume')
    expect(await actions('changed')).toEqual(['Review plan', 'Upgrade', 'Edit values', 'Logs', 'Roll back', 'Remove'])
    expect(await actions('planned')).toEqual([
      'Review plan',
      'Change chart or version',
      'Edit values',
      'Cancel install',
    ])
    expect(await actions('address')).toEqual(['Setup', 'Remove'])
  })

  it('open upwards at the bottom of the screen', async () => {
    instance.put('runs')
    visit(instance, { page: 'list' })
    const button = await screen.findByRole('button', { name: 'Actions for runs' })
    button.getBoundingClientRect = () => new DOMRect(0, window.innerHeight - 40, 80, 30)
    await actions('runs')
    expect(document.querySelector('.menu')?.className).toBe('menu up')
    fireEvent.click(button)
    button.getBoundingClientRect = () => new DOMRect(0, 40, 80, 30)
    await actions('runs')
    expect(document.querySelector('.menu')?.className).toBe('menu')
  })

  it('move with the arrow keys', async () => {
    instance.put('runs')
    visit(instance, { page: 'list' })
    await actions('runs')
    const items = [...document.querySelectorAll('.menu a, .menu button')]
    const reached = ['ArrowDown', 'ArrowDown', 'Home', 'ArrowUp', 'ArrowDown'].map((key) => {
      fireEvent.keyDown(document, { key })
      return items.findIndex((item) => item === document.activeElement)
    })
    expect(reached).toEqual([0, 1, 0, items.length - 1, 0])
  })

  it('close on Escape and restore focus', async () => {
    instance.put('runs')
    visit(instance, { page: 'list' })
    await actions('runs')
    fireEvent.keyDown(document, { key: 'Escape' })
    const button = screen.getByRole('button', { name: 'Actions for runs' })
    expect(button.getAttribute('aria-expanded')).toBe('false')
    expect(document.activeElement).toBe(button)
  })

  it('navigate to their page', async () => {
    instance.put('runs')
    visit(instance, { page: 'list' })
    await actions('runs')
    fireEvent.click(screen.getByRole('link', { name: 'Remove' }))
    await waitForPage('Remove runs')
  })
})

it('shows an offline banner', async () => {
  visit(instance, { page: 'list' })
  await waitForPage('Addons')
  Object.defineProperty(navigator, 'onLine', { value: false, configurable: true })
  act(() => void window.dispatchEvent(new Event('offline')))
  expect(screen.getByText(/You are offline/)).toBeTruthy()
  Object.defineProperty(navigator, 'onLine', { value: true, configurable: true })
  act(() => void window.dispatchEvent(new Event('online')))
  expect(screen.queryByText(/You are offline/)).toBeNull()
})

it('renders chart text without markup', async () => {
  instance.always(
    'GET /addons/events',
    () =>
      new Response(
        `event: addons\ndata: ${JSON.stringify({ addons: [{ name: 'a', title: '<img src=x onerror=alert(1)>', chart: { ref: 'oci://r/a' }, suspended: false, registered: true, phase: 'Ready', components: [] }] })}\n\n`,
        { headers: { 'Content-Type': 'text/event-stream' } },
      ),
  )
  instance.always('GET /addons', () => json({ addons: [] }))
  visit(instance, { page: 'list' })
  await screen.findByText('<img src=x onerror=alert(1)>')
  expect(document.querySelector('img')).toBeNull()
})
