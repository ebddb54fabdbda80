import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import type { Install, RemovalImpact } from '../api/types'
import { fakeClock } from '../testing/clock'
import { FakeServer, json, pending, problem } from '../testing/fake-server'
import { click, waitForPage, visit, selectAction } from '../testing/visit'
import { safeLink } from '../ui/link'

let instance: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  instance = new FakeServer()
})

describe('objects that the chart no longer renders', () => {
  it('separates a kept PVC from those that are deleted', async () => {
    const kept = { kind: 'PersistentVolumeClaim', name: 'files' }
    const note = 'PersistentVolumeClaim/files is no longer rendered, but is kept'
    instance.put('example', {
      pendingPrune: [kept, { kind: 'ConfigMap', name: 'files' }],
      protectedClaims: [kept],
      protectedClaimsNote: note,
    })
    visit(instance, { page: 'addon', name: 'example' })
    await waitForPage('example')
    expect(await screen.findByText(note)).toBeTruthy()
    expect(screen.getByRole('list', { name: 'objects pending deletion' }).textContent).toBe('ConfigMap/files')

    act(() => instance.put('example', { pendingPrune: [kept], protectedClaims: [kept], protectedClaimsNote: note }))
    await waitFor(() => expect(screen.queryByText('Pending deletion')).toBeNull())
    expect(screen.getByText(note)).toBeTruthy()
  })
})

describe('install progress', () => {
  const component = (name: string, ready: number, reason?: string) => ({
    name,
    kind: 'Deployment',
    ready,
    desired: 1,
    ...(reason ? { reason } : {}),
  })

  it('follows components until Ready and registered', async () => {
    instance.put('example', {
      phase: 'Installing',
      registered: false,
      components: [component('example', 0), component('worker', 0, 'ImagePullBackOff: not found')],
      jobs: [{ name: 'migrate', state: 'Running' }],
    })
    instance.always('GET /addon-charts/example/event-log', () =>
      json({
        name: 'example',
        events: [
          {
            at: new Date().toISOString(),
            count: 2,
            type: 'Warning',
            reason: 'NotReady',
            note: 'worker cannot pull its image',
          },
        ],
      }),
    )
    visit(instance, { page: 'addon', name: 'example' })
    await waitForPage('example')
    expect(await screen.findByText('Applied, waiting for 2 components')).toBeTruthy()
    expect(screen.getByText('ImagePullBackOff: not found')).toBeTruthy()
    expect(screen.getByRole('progressbar', { name: 'worker: 0 of 1 ready' })).toBeTruthy()
    expect(screen.getByText('Job migrate')).toBeTruthy()
    expect(await screen.findByText('worker cannot pull its image', { exact: false })).toBeTruthy()
    expect(screen.queryByRole('link', { name: 'Open' })).toBeNull()
    act(() =>
      instance.put('example', {
        phase: 'Ready',
        components: [component('example', 1), component('worker', 1)],
        jobs: [{ name: 'migrate', state: 'Complete' }],
      }),
    )
    expect(await screen.findByText('Running, waiting for registration')).toBeTruthy()
    act(() => instance.put('example', { registered: true, url: '/apps/example/' }))
    const console = await screen.findByRole('link', { name: 'Open' })
    expect(console.getAttribute('href')).toBe('/apps/example/')
    await waitFor(() =>
      expect([...document.querySelectorAll('[aria-live="polite"]')].map((e) => e.textContent).join()).toContain(
        'example: Ready and registered',
      ),
    )
  })

  it('shows a rollout as progress', async () => {
    instance.put('example', {
      phase: 'Installing',
      registered: true,
      components: [
        { name: 'example', kind: 'Deployment', ready: 1, desired: 1, reason: 'the rollout has not started' },
      ],
    })
    visit(instance, { page: 'addon', name: 'example' })
    const reason = await screen.findByText('The rollout has not started')
    const line = reason.closest('li') as HTMLElement
    expect(line.querySelector('.warn-text')).toBeNull()
    expect(within(line).getByText('Rolling out')).toBeTruthy()
    expect(within(line).getByRole('progressbar').hasAttribute('value')).toBe(false)
    act(() =>
      instance.put('example', {
        phase: 'Degraded',
        components: [{ name: 'example', kind: 'Deployment', ready: 0, desired: 1, reason: 'ImagePullBackOff' }],
      }),
    )
    expect((await screen.findByText('ImagePullBackOff', { selector: 'span' })).className).toContain('warn-text')
    act(() =>
      instance.put('example', {
        phase: 'Ready',
        registered: false,
        components: [{ name: 'example', kind: 'Deployment', ready: 1, desired: 1 }],
      }),
    )
    await waitFor(() => expect(screen.getAllByText('Ready').map((e) => e.className)).toEqual(['badge good']))
  })

  it('shows deployed health next to a pending change', async () => {
    instance.put('example', { suspended: true, phase: 'Planned', pending })
    visit(instance, { page: 'addon', name: 'example' })
    expect((await screen.findAllByText('Ready'))[0]?.className).toBe('badge good')
    expect(screen.getAllByText('Change planned').length).toBeGreaterThan(0)
    act(() =>
      instance.put('example', {
        phase: 'PlanFailed',
        components: [{ name: 'example', kind: 'Deployment', ready: 0, desired: 1, reason: 'ImagePullBackOff' }],
      }),
    )
    expect((await screen.findAllByText('Degraded'))[0]?.className).toBe('badge warn')
    expect(screen.getAllByText('Change refused')[0]?.className).toBe('badge bad')
  })

  it('shows no green badge for a failing addon', async () => {
    instance.put('example', { phase: 'Degraded' })
    visit(instance, { page: 'addon', name: 'example' })
    await screen.findByText('Live updates are on')
    expect(document.querySelector('.badge.good')).toBeNull()
  })

  it('shows what an install waits for if no component is the cause', async () => {
    const message = "waiting for the addon's OpenID Connect issuer: no such host"
    instance.put('example', { phase: 'Installing', components: [], message })
    visit(instance, { page: 'addon', name: 'example' })
    const about = await screen.findByRole('region', { name: 'About' })
    expect(about.textContent).toContain("Waiting for the addon's OpenID Connect issuer: no such host")
  })

  it('shows a healthy addon without bars, and folds all events but warnings and the last three', async () => {
    const at = new Date().toISOString()
    const event = (reason: string) => ({ at, count: 1, type: reason === 'B' ? 'Warning' : 'Normal', reason, note: '' })
    instance.put('example')
    instance.always('GET /addon-charts/example/event-log', () => json({ events: 'A B C D E F'.split(' ').map(event) }))
    visit(instance, { page: 'addon', name: 'example' })
    await screen.findByText('2 more events')
    expect([...document.querySelectorAll('.events')].map((list) => list.textContent.match(/[A-F](?=:)/g))).toEqual([
      ['F', 'E', 'D', 'B'],
      ['C', 'A'],
    ])
    expect(screen.queryByRole('progressbar')).toBeNull()
  })

  it('links the address, and Change access focuses its card', async () => {
    const url = 'https://example.apps.example.org/'
    instance.availability = { available: true, appsDomain: 'apps.example.org' }
    instance.put('example', { url })
    visit(instance, { page: 'addon', name: 'example' })
    const address = await screen.findByText(url)
    expect(address.getAttribute('href')).toBe(screen.getByRole('link', { name: 'Open' }).getAttribute('href'))
    fireEvent.click(screen.getByRole('link', { name: 'Change access' }))
    const card = await screen.findByRole('region', { name: 'Address and access' })
    await waitFor(() => expect(document.activeElement).toBe(card))
  })

  it('suspends an addon', async () => {
    instance.put('example')
    visit(instance, { page: 'addon', name: 'example' })
    await selectAction('example', 'Suspend')
    await screen.findByText('example is suspended')
    expect(instance.writes()).toEqual([['POST /addon-charts/example/suspend', { generation: 1 }]])
  })

  it('resumes an addon that is suspended without a change', async () => {
    instance.put('example', { suspended: true, phase: 'Planned' })
    visit(instance, { page: 'addon', name: 'example' })
    await screen.findAllByText('Suspended')
    expect(screen.queryByText('Change planned')).toBeNull()
    await click('Resume')
    await waitFor(() => expect(instance.writes()).toEqual([['POST /addon-charts/example/resume', { generation: 1 }]]))
  })

  it('offers a button instead of the command that skips a backup', async () => {
    const operations = [{ kind: 'BackupHold', state: 'waits for a backup', exit: 'zae addon backup example --skip' }]
    instance.put('example', { operations, backups: {}, backupWait: 'WaitingForBackup' })
    visit(instance, { page: 'addon', name: 'example' })
    await screen.findByRole('button', { name: 'Skip backup' })
    expect(screen.queryByText(/--skip/)).toBeNull()
  })

  it('says what the addon waits for, and how to end that', async () => {
    instance.put('example', {
      operations: [{ kind: 'BackupHold', state: 'waits for a backup', exit: 'to continue: skip it' }],
    })
    visit(instance, { page: 'addon', name: 'example' })
    expect(await screen.findByText('example waits for a backup')).toBeTruthy()
    expect(screen.getByText('To continue: skip it')).toBeTruthy()
  })

  it('shows registration errors', async () => {
    instance.put('example', { registered: false, registrationError: 'the manifest names the service other' })
    visit(instance, { page: 'addon', name: 'example' })
    expect((await screen.findAllByText(/the manifest names the service other/)).length).toBeGreaterThan(0)
    expect(screen.queryByRole('link', { name: 'Setup' })).toBeNull()
  })

  it('shows an unobserved generation', async () => {
    instance.put('example', { generation: 2, observedGeneration: 1 })
    visit(instance, { page: 'addon', name: 'example' })
    expect(await screen.findByText('Accepted, waiting for the operator')).toBeTruthy()
  })
})

describe('previous revisions', () => {
  const ref = 'oci://registry.example.org/charts/example'
  const at = (digest: string) => `sha256:${digest.repeat(64)}`
  const installed = (version: string, digest: string, more: Partial<Install> = {}): Install => ({
    chart: { ref, version, digest: at(digest) },
    values: {},
    secretRefs: {},
    installedAt: '2026-01-02T00:00:00Z',
    ready: true,
    ...more,
  })
  const had = (...installs: Install[]) =>
    instance.always('GET /addon-charts/example/history', () => json({ name: 'example', installs }))

  it('previews and installs a rollback', async () => {
    instance.put('example', { values: { size: 2 } })
    had(installed('1.0.0', 'a'), installed('0.9.0', 'b', { revision: 7 }), installed('0.8.0', 'c', { ready: false }))
    const patch = { suspend: true, generation: 1, chart: ref, version: '0.9.0', digest: at('b'), values: { size: 1 } }
    instance.once('GET /addon-charts/example/rollback', (request) =>
      json({ patch, notes: [`a note for ${request.query}`] }),
    )
    visit(instance, { page: 'addon', name: 'example' })
    await screen.findByText('never became Ready')
    await click('Roll back to 0.9.0 (revision 7)')
    await screen.findByText('A note for ?revision=7')
    expect(instance.writes()).toEqual([])
    await click('Roll back')
    await waitForPage('example')
    expect(instance.writes()).toEqual([
      ['PATCH /addon-charts/example', patch],
      ['POST /addon-charts/example/install', { generation: 2 }],
    ])
  })

  it('is hidden with a single revision', async () => {
    instance.put('example')
    had(installed('1.0.0', 'a'))
    visit(instance, { page: 'addon', name: 'example' })
    await waitFor(() => expect(instance.requests.some((a) => a.path.endsWith('/history'))).toBe(true))
    expect(screen.queryByText('Previous revisions')).toBeNull()
  })
})

it('reports a live deletion', async () => {
  instance.put('example')
  visit(instance, { page: 'addon', name: 'example' })
  await waitForPage('example')
  await screen.findByText('Ready and registered', { selector: '.head-sub' })
  act(() => instance.drop('example'))
  await screen.findByText('Addon example not found')
})

it.each(['addon', 'plan', 'values'] as const)('clears the status on the %s page after deletion', async (page) => {
  instance.put('example', { phase: 'Planned', suspended: true, pending })
  visit(instance, { page, name: 'example' })
  expect((await screen.findAllByText('Change planned')).length).toBeGreaterThan(0)
  await screen.findByText('Live updates are on')
  act(() => instance.drop('example'))
  await screen.findByText('Addon example not found')
  for (const badge of ['Change planned', 'Ready', 'Live updates are on', 'Live updates interrupted'])
    expect(screen.queryByText(badge)).toBeNull()
})

it('watches a recreated addon', async () => {
  visit(instance, { page: 'addon', name: 'example' })
  const again = await screen.findByRole('button', { name: 'Check again' })
  expect(screen.queryByText('Connecting')).toBeNull()
  fireEvent.click(again)
  instance.put('example', { phase: 'Installing', registered: false })
  document.dispatchEvent(new Event('visibilitychange'))
  expect((await screen.findAllByText('Installing')).length).toBeGreaterThan(0)
  await screen.findByText('Live updates are on')
  act(() => instance.put('example', { phase: 'Ready', registered: true }))
  expect((await screen.findAllByText('Ready and registered')).length).toBeGreaterThan(0)
})

it.each(['/apps/example/', '/apps/example/a%20b?x=y#z', '/äpp/', 'https://example.apps.example.org/'])(
  'accepts the link %s',
  (path) => {
    expect(safeLink(path)).toBe(path)
  },
)

it.each([
  '//evil.example.org/',
  '/\t/evil.example.org/',
  '/\n/evil.example.org/',
  '/\\evil.example.org/',
  '/a\\b',
  '\t//evil.example.org/',
  'https:/evil.example.org/',
  'ftp://example.org/',
  'apps/example',
  '',
  '/a b',
  '/a\u0000',
  '/\u202egro',
  '/\u00a0',
  'javascript:alert(1)',
])('rejects the link %j', (path) => {
  expect(safeLink(path)).toBeUndefined()
})

describe('address addons', () => {
  it('shows details', async () => {
    instance.addresses = [
      {
        name: 'far',
        title: 'Far away',
        address: 'http://far',
        url: '/apps/far/',
        hasSetup: true,
        suspended: false,
        registered: true,
        components: [],
      },
    ]
    visit(instance, { page: 'list' })
    fireEvent.click(await screen.findByRole('link', { name: 'Far away' }))
    await screen.findByText('http://far')
    await waitForPage('Far away')
    expect((await screen.findByRole('link', { name: 'Open' })).getAttribute('href')).toBe('/apps/far/')
    expect(screen.getByRole('link', { name: 'Setup' })).toBeTruthy()
    expect(screen.queryByText(/not found/)).toBeNull()
    await selectAction('far', 'Remove')
    await waitForPage('Remove far')
  })

  it('shows a registration error and no links', async () => {
    instance.addresses = [
      {
        name: 'far',
        address: 'http://far',
        suspended: false,
        registered: false,
        registrationError: 'connection refused',
        components: [],
      },
    ]
    visit(instance, { page: 'addon', name: 'far' })
    expect((await screen.findByText('connection refused')).className).toContain('bad-text')
    expect(screen.queryByRole('link', { name: 'Setup' })).toBeNull()
  })
})

describe('removal', () => {
  const plan = {
    valuesSchema: '{}',
    inputs: [{ path: 'config.key', state: 'generated' as const }],
    objects: [
      { kind: 'Deployment', name: 'example' },
      { kind: 'PersistentVolumeClaim', name: 'data' },
    ],
  }

  function answerRemoval(pvcs: string[], impact: Partial<RemovalImpact>, uid?: string) {
    const defaults = {
      keepData: false,
      losesVolumes: pvcs.length > 0,
      losesKeys: false,
      secretInputs: [],
      generatedValues: [],
      keptSecrets: [],
    }
    instance.always('GET /addon-charts/example/removal', () =>
      json({
        name: 'example',
        generation: 1,
        uid,
        objects: [],
        pvcs,
        valuesSecrets: [],
        rows: [],
        impact: { ...defaults, ...impact },
      }),
    )
  }

  it('keeps data and values without asking for the name', async () => {
    instance.put('example', { plan })
    visit(instance, { page: 'remove', name: 'example' })
    fireEvent.click(await screen.findByLabelText('Keep data'))
    expect(screen.getByText('PersistentVolumeClaim/data').closest('p')?.textContent).toBe(
      'Kept: PersistentVolumeClaim/data',
    )
    expect(screen.queryByLabelText(/Type "example"/)).toBeNull()
    fireEvent.click(screen.getByRole('button', { name: 'Remove example' }))
    await waitForPage('Addons')
    expect(instance.writes()).toEqual([
      ['DELETE /addon-charts/example?keepValues=true&generation=1&keepData=true', undefined],
    ])
  })

  it('follows the keep-data annotation until it is unchecked', async () => {
    answerRemoval(['data'], { keepData: true })
    instance.put('example', { plan })
    visit(instance, { page: 'remove', name: 'example' })
    const keep = await screen.findByLabelText<HTMLInputElement>('Keep data')
    expect(keep.checked).toBe(true)
    fireEvent.click(keep)
    fireEvent.change(screen.getByLabelText(/Type "example"/), { target: { value: 'example' } })
    fireEvent.click(screen.getByRole('button', { name: 'Remove example' }))
    await waitForPage('Addons')
    expect(instance.writes()).toEqual([
      ['DELETE /addon-charts/example?keepValues=false&generation=1&keepData=false', undefined],
    ])
  })

  it('removes only the addon whose objects it listed', async () => {
    answerRemoval([], {}, 'first')
    instance.put('example')
    visit(instance, { page: 'remove', name: 'example' })
    await click('Remove example')
    await waitForPage('Addons')
    expect(instance.writes()).toEqual([
      ['DELETE /addon-charts/example?keepValues=false&generation=1&uid=first', undefined],
    ])
  })

  it('excludes kept Secrets', async () => {
    answerRemoval([], { keptSecrets: ['zaentrum-addon-example-generated'] })
    instance.put('example', { plan: { ...plan, objects: [{ kind: 'Deployment', name: 'example' }] } })
    visit(instance, { page: 'remove', name: 'example' })
    await waitForPage('Remove example')
    expect((await screen.findByText('zaentrum-addon-example-generated')).closest('p')?.textContent).toContain(
      'Secrets kept from a previous install',
    )
    expect(screen.queryByText(/becomes unreadable/)).toBeNull()
    expect(screen.queryByLabelText(/Type "example"/)).toBeNull()
  })

  it('lists the keys of a remaining database, and an unused PVC, as kept', async () => {
    answerRemoval([], {
      keptSecrets: ['zaentrum-addon-example-generated'],
      keysKeptFor: ['postgres/main'],
      keptPVCs: ['unused'],
    })
    instance.put('example')
    visit(instance, { page: 'remove', name: 'example' })
    await screen.findByText('Kept: generated values, for as long as the data of postgres/main exists')
    expect(screen.getByText('PersistentVolumeClaim/unused').closest('p')?.textContent).toMatch(/^Kept: /)
    expect(screen.getByLabelText('Keep values')).toBeTruthy()
    expect(screen.queryByText(/previous install|becomes unreadable/)).toBeNull()
  })

  it.each([
    ['always', 'the values and access'],
    [undefined, 'the values'],
  ])('says what a new addon inherits from kept Secrets if the access is kept %s', async (keptAccess, what) => {
    answerRemoval([], { keptSecrets: ['zaentrum-addon-example-values-1'], keptAccess })
    instance.put('example')
    visit(instance, { page: 'remove', name: 'example' })
    expect((await screen.findByText(/^A new addon named/)).textContent).toBe(
      `A new addon named example inherits ${what}. To add it without the values, run:`,
    )
    expect(document.querySelector('.command code')?.textContent).toBe('zae addon add REF --name example --reset-values')
  })

  it.each([false, true])('names the command for the kept Secrets unless Keep values is checked: %s', async (keep) => {
    const secret = { addon: 'example', kind: 'Secret', name: 'kept-1', namespace: 'zae', onlySecrets: true }
    instance.always('GET /addon-kept-objects', () => json({ objects: [secret] }))
    answerRemoval([], { keptSecrets: ['kept-1'], secretInputs: ['token'] })
    instance.put('example')
    visit(instance, { page: 'remove', name: 'example' })
    const checkbox = await screen.findByLabelText('Keep values')
    if (keep) fireEvent.click(checkbox)
    await click('Remove example')
    await screen.findByText('No addons yet')
    if (keep) expect(instance.requests.map((request) => request.path)).not.toContain('/addon-kept-objects')
    else await screen.findByText('kubectl delete secret kept-1 -n zae')
  })

  it('lists deletions and requires the name', async () => {
    instance.put('example', {
      plan,
      secretKeys: ['database.url'],
      secretRefs: { 'database.url': { name: 'zaentrum-addon-example-values-1' } },
    })
    visit(instance, { page: 'remove', name: 'example' })
    await waitForPage('Remove example')
    const list = (await screen.findByText('PersistentVolumeClaim/data')).closest('ul') as HTMLElement
    expect(list.textContent).toContain('its data may be deleted')
    expect(list.textContent).toContain('Secret inputs: database.url')
    expect(list.textContent).toContain('Generated values: config.key (data encrypted with them becomes unreadable)')
    fireEvent.click(screen.getByRole('button', { name: 'Remove example' }))
    fireEvent.change(screen.getByLabelText(/Type "example"/), { target: { value: 'exampl' } })
    fireEvent.click(screen.getByRole('button', { name: 'Remove example' }))
    expect(instance.writes()).toEqual([])
    fireEvent.click(screen.getByLabelText('Keep values'))
    expect(list.textContent).not.toContain('config.key')
    expect(screen.getByText('Kept: secrets and generated values')).toBeTruthy()
    fireEvent.change(screen.getByLabelText(/Type "example"/), { target: { value: 'example' } })
    fireEvent.click(screen.getByRole('button', { name: 'Remove example' }))
    await waitForPage('Addons')
    expect(screen.getByText('example was removed; its secrets and generated values were kept')).toBeTruthy()
    expect(instance.writes()).toEqual([['DELETE /addon-charts/example?keepValues=true&generation=1', undefined]])
    // The flash message survives only one navigation.
    fireEvent.click(screen.getByRole('link', { name: 'Rules' }))
    await waitForPage('Rules')
    expect(screen.queryByText(/example was removed/)).toBeNull()
  })

  it('deletes nothing after a concurrent change', async () => {
    instance.put('example', { plan })
    visit(instance, { page: 'remove', name: 'example' })
    const typed = await screen.findByLabelText<HTMLInputElement>(/Type "example"/)
    fireEvent.change(typed, { target: { value: 'example' } })
    const now = {
      ...instance.get('example'),
      generation: 2,
      observedGeneration: 2,
      plan: { ...plan, objects: [...plan.objects, { kind: 'PersistentVolumeClaim', name: 'more' }] },
    }
    instance.charts.set('example', now) // without a stream event
    fireEvent.click(screen.getByRole('button', { name: 'Remove example' }))
    expect(await screen.findByText('example was changed by another user')).toBeTruthy()
    expect(await screen.findByText('PersistentVolumeClaim/more')).toBeTruthy()
    expect(typed.value).toBe('')
    expect(instance.get('example')).toBe(now)
  })

  it('can be retried after an error', async () => {
    instance.put('example')
    visit(instance, { page: 'remove', name: 'example' })
    const remove = await screen.findByRole('button', { name: 'Remove example' })
    instance.once('DELETE /addon-charts/example', () => problem(502, 'cluster-failed', 'the cluster did not answer'))
    fireEvent.click(remove)
    expect((await screen.findByRole('alert')).textContent).toContain('The cluster did not answer')
    fireEvent.click(remove)
    await waitForPage('Addons')
  })

  it('only unregisters an address addon', async () => {
    instance.addresses = [{ name: 'far', address: 'http://far', suspended: false, registered: true, components: [] }]
    visit(instance, { page: 'remove', name: 'far' })
    expect(await screen.findByText(/The service at http:\/\/far/)).toBeTruthy()
    fireEvent.click(screen.getByRole('button', { name: 'Remove far' }))
    await waitForPage('Addons')
    expect(instance.writes()).toEqual([['DELETE /addons/far', undefined]])
  })
})

describe('setup checklist', () => {
  it('links only to the same origin', async () => {
    instance.put('example')
    const section = (key: string, target: string) => ({
      key,
      title: `do ${key}`,
      required: key === 'a',
      target,
      state: 'needs-setup' as const,
    })
    instance.always('GET /addons/example/setup', () =>
      json({
        name: 'example',
        state: 'needs-setup',
        sections: [
          section('a', '/apps/example/setup'),
          section('b', 'https://evil.example.org/'),
          section('c', '//evil.example.org/'),
        ],
      }),
    )
    visit(instance, { page: 'setup', name: 'example' })
    const link = await screen.findByRole('link', { name: 'do a' })
    expect(link.getAttribute('href')).toBe('/apps/example/setup')
    const items = within(link.closest('ul') as HTMLElement)
    expect(items.getAllByRole('link').length).toBe(1)
    expect(items.getByText('do c')).toBeTruthy()
    expect(items.getAllByText('Required').length).toBe(1)
  })

  it('reports a missing checklist', async () => {
    instance.once('GET /addons/example/setup', () => problem(404, 'not-found', 'example declares no checklist'))
    visit(instance, { page: 'setup', name: 'example' })
    expect(await screen.findByText('example has no checklist')).toBeTruthy()
  })
})

describe('rules', () => {
  it('explains a rule', async () => {
    visit(instance, { page: 'rules' })
    fireEvent.click(await screen.findByRole('link', { name: 'no-host-path' }))
    await waitForPage('no-host-path')
    expect(screen.getByText('zae addon explain no-host-path')).toBeTruthy()
    expect(screen.getByText(/the operator refuses the plan/)).toBeTruthy()
  })

  it('reports an unknown rule', async () => {
    visit(instance, { page: 'rule', id: 'no-such-rule' })
    expect(await screen.findByText('Rule no-such-rule not found')).toBeTruthy()
  })
})
