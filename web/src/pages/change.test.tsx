import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Input, Plan } from '../api/types'
import { fakeClock } from '../testing/clock'
import { FakeServer, pending, problem, type RecordedRequest } from '../testing/fake-server'
import { click, waitForPage, allPageText, visit } from '../testing/visit'

const secret = 'postgres://example:canary-93@db/x'

const inputs: Input[] = [
  {
    path: 'database.url',
    type: 'string',
    title: 'Connection URL',
    required: true,
    requiredInGroup: true,
    secret: true,
    order: 0,
    group: 'database',
  },
  {
    path: 'worker.replicas',
    type: 'integer',
    title: 'Replicas',
    required: false,
    requiredInGroup: false,
    secret: false,
    order: 1,
    group: 'worker',
    minimum: 0,
    maximum: 4,
  },
]
const groups = [
  { path: 'database', title: 'Database', required: true },
  { path: 'worker', title: 'Worker', required: true },
]

const clean: Plan = {
  chart: { name: 'example', version: '1.3.0', description: 'an example', digest: `sha256:${'b'.repeat(64)}` },
  objects: [
    { kind: 'Deployment', name: 'example' },
    { kind: 'Secret', name: 'example-env' },
  ],
  workloads: [{ kind: 'Deployment', name: 'example', images: ['ghcr.io/example/example:4.2.0'], ports: [8080] }],
  changes: {
    modified: [{ kind: 'Deployment', name: 'example', fields: ['spec.replicas'] }],
    images: [
      {
        kind: 'Deployment',
        name: 'example',
        container: 'main',
        from: 'ghcr.io/example/example:4.1.0',
        to: 'ghcr.io/example/example:4.2.0',
      },
    ],
  },
  effects: ['Deployment/example rolls its pods: containers[main].image'],
  warnings: ['Deployment/example: spec.template.spec.containers[main] has no limits'],
  findings: [
    {
      id: 'resource-limits',
      level: 'warn',
      object: { kind: 'Deployment', name: 'example' },
      path: 'spec.template.spec.containers[main]',
      title: 'x',
    },
  ],
}

const cleanSummary = {
  rows: [
    {
      op: 'update',
      object: { kind: 'Deployment', name: 'example' },
      change: 'image 4.1.0 → 4.2.0, replicas',
      waitsFor: 'rollout',
      effects: ['rolls its pods'],
    },
  ],
  entries: [
    {
      kind: 'warning',
      place: 'warning',
      id: 'guardrail',
      subject: 'resource-limits',
      message: 'resource-limits: no limits (Deployment/example)',
      problem: 'no limits (Deployment/example)',
    },
  ],
}

let instance: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  instance = new FakeServer()
  instance.plan = clean
  instance.summary = cleanSummary
  instance.put('example', { inputs, groups })
})

/** Sets up a pending change. */
function planned(plan: Plan = clean) {
  instance.put('example', {
    suspended: true,
    pending,
    generation: 5,
    observedGeneration: 5,
    chart: { ref: 'oci://registry.example.org/charts/example', version: '1.3.0' },
  })
  instance.setPlan('example', plan)
}

const install = () =>
  within(screen.getByRole('group', { name: 'plan actions' })).getByRole('button', {
    name: /^(Install|Upgrade|Apply changes|Resume)$/,
  })
const installBlocker = () => document.getElementById(install().getAttribute('aria-describedby') ?? '')?.textContent
const ready = () => waitFor(() => expect(install().getAttribute('aria-disabled')).toBeNull())

async function apply() {
  await ready()
  fireEvent.click(install())
}

describe('plan', () => {
  it('shows workloads, changes, effects and warnings', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await waitForPage(/^Plan for example/)
    await ready()
    const workloads = screen.getByRole('region', { name: 'Images and ports table' })
    expect(within(workloads).getByText('ghcr.io/example/example:4.2.0')).toBeTruthy()
    expect(within(workloads).getByText('8080')).toBeTruthy()
    const changes = within(screen.getByRole('list', { name: 'Objects that change' }))
    expect(changes.getByText('image 4.1.0 → 4.2.0, replicas; rolls its pods')).toBeTruthy()
    expect(screen.getByText('1 update, 1 keep')).toBeTruthy()
    const warning = within(screen.getByRole('list', { name: 'warnings' })).getByRole('link')
    expect(warning.getAttribute('href')).toBe('/portal/settings/addons/rules/resource-limits')
  })

  it('starts with the versions and alerts, opens the objects, and shows each entry once', async () => {
    instance.summary = {
      ...cleanSummary,
      entries: [
        { kind: 'data', place: 'alert', alert: 'Data at risk', message: 'PVC data moves to <b>/srv</b>' },
        { kind: 'access', place: 'alert', alert: 'Wider access', message: 'anyone can open it' },
        { kind: 'downtime', place: 'alert', alert: 'Downtime', message: 'example stops first' },
        { kind: 'other', place: 'row', message: 'rolls its pods' },
        { kind: 'other', place: 'from-a-newer-server', message: 'generates config.key' },
        { kind: 'warning', place: 'unchanged', message: 'no probe' },
      ],
    }
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await waitForPage('Plan for example 1.0.0 → 1.3.0')
    expect(
      [...document.querySelectorAll('.plan-alerts :is(.notice-title, li)')].map((e) => e.textContent.trim()),
    ).toEqual([
      'Data at risk',
      'PVC data moves to <b>/srv</b>',
      'Wider access',
      'Anyone can open it',
      'Downtime',
      'example stops first',
      'example has a pending change',
    ])
    expect(screen.getByText('Generates config.key').closest('details')).toBeNull()
    expect(screen.getByText(/rolls its pods/i).closest('details')?.open).toBe(true)
    for (const text of ['No probe', /^sha256:/]) expect(screen.getByText(text).closest('details')?.open).toBe(false)
  })

  it.each([
    ['Upgrade', { version: '1.3.0' }, ['chart']],
    ['Downgrade', { version: '0.9.0' }, ['chart']],
    ['Apply changes', { version: '1.0.0' }, ['values']],
  ])('offers %s', async (name, chart, changes) => {
    planned({ ...clean, chart })
    instance.put('example', { pending: { ...pending, changes } })
    visit(instance, { page: 'plan', name: 'example' })
    await click(name)
    await waitForPage('example')
  })

  it('names the signer and lists the release notes', async () => {
    planned({
      ...clean,
      chart: { ...clean.chart, signature: { verified: true, method: 'cosign-key', signer: 'release-key' } },
    })
    instance.put('example', { releaseNotes: [{ kind: 'fixed', description: 'A crash at startup' }] })
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByText('release-key (cosign-key)')
    expect(screen.getByRole('list', { name: 'release notes' }).textContent).toBe('Fixed A crash at startup')
  })

  it('lists deletions first, and the other objects in natural order', async () => {
    const many = Array.from({ length: 13 }, (_, i) => ({ kind: 'Secret', name: `number-${13 - i}` }))
    instance.summary = {
      rows: [
        ...many.map((object) => ({ op: 'add', object })),
        { op: 'delete', object: { kind: 'Service', name: 'old' } },
      ],
    }
    planned({
      ...clean,
      objects: [...many, { kind: 'Deployment', name: 'example' }],
      changes: { added: many, removed: [{ kind: 'Service', name: 'old' }] },
    })
    visit(instance, { page: 'plan', name: 'example' })
    const objects = await screen.findByRole('list', { name: 'Objects that change' })
    const names = [...objects.querySelectorAll('.change-object')].map((e) => e.textContent)
    expect(names.slice(0, 3)).toEqual(['Service/old', 'Secret/number-1', 'Secret/number-2'])
    expect(names.at(-1)).toBe('Secret/number-13')
  })

  it('labels cells for narrow screens', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports table' })
    for (const table of document.querySelectorAll('table')) {
      const columns = [...table.querySelectorAll('th')].map((e) => e.textContent)
      for (const row of table.querySelectorAll('tbody tr'))
        expect([...row.querySelectorAll('td')].map((e) => e.dataset.label)).toEqual(columns)
    }
  })

  it('does not color refused operations', async () => {
    instance.summary = { rows: [{ op: 'add', object: { kind: 'Secret', name: 'example-env' } }] }
    planned({
      ...clean,
      changes: { added: [{ kind: 'Secret', name: 'example-env' }] },
      violations: ['the cluster has no room'],
    })
    visit(instance, { page: 'plan', name: 'example' })
    expect((await screen.findByText('add', { selector: '.op' })).className).toBe('op op-inactive')
  })

  it('does not present missing first-install inputs as a failure', async () => {
    planned({ ...clean, valuesErrors: ['database.url: is required', 'worker.replicas: is required'] })
    delete instance.get('example').lastAppliedChart
    visit(instance, { page: 'plan', name: 'example' })
    const notice = (await screen.findByText('2 inputs needed to plan')).closest('.notice')
    expect(notice?.className).toBe('notice info')
    expect(screen.getByText('Inputs needed')).toBeTruthy()
    expect(screen.queryByText('PlanFailed')).toBeNull()
    expect(document.querySelector('[aria-invalid], .field-error, .badge.bad')).toBeNull()
    act(() =>
      instance.setPlan('example', {
        ...clean,
        valuesErrors: ['database.url: is required', 'worker.replicas: is more than 4'],
      }),
    )
    expect((await screen.findByText('The plan is refused (2)')).closest('.notice')?.className).toBe('notice bad')
    expect(screen.getByText('PlanFailed')).toBeTruthy()
  })

  it('links violations to rules and blocks Install', async () => {
    const text = 'Deployment/example: spec.template.spec.hostNetwork: the host’s network is not an addon’s'
    instance.summary = { violations: [{ text, rule: 'no-host-network' }] }
    planned({ ...clean, violations: [text] })
    visit(instance, { page: 'plan', name: 'example' })
    const blockers = await screen.findByRole('list', { name: 'blocking problems' })
    expect(installBlocker()).toBe('The plan is refused (1)')
    fireEvent.click(install())
    fireEvent.click(within(blockers).getByRole('link', { name: 'no-host-network' }))
    await waitForPage('no-host-network')
    expect(document.querySelector('.back')?.textContent).toBe('Plan for example')
    fireEvent.click(document.querySelector('.back') as HTMLElement)
    await waitForPage(/^Plan for example/)
    expect(instance.writes()).toEqual([])
  })

  it('links values errors to fields', async () => {
    planned({ ...clean, valuesErrors: ['database.url: is too short'] })
    visit(instance, { page: 'plan', name: 'example' })
    const blockers = await screen.findByRole('list', { name: 'blocking problems' })
    expect(installBlocker()).toBe('1 values error')
    fireEvent.click(within(blockers).getByRole('link', { name: 'database.url' }))
    expect(document.activeElement?.id).toBe('input-database.url')
    expect(document.activeElement?.getAttribute('aria-invalid')).toBe('true')
  })

  it('installs the displayed plan and shows progress', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports table' })
    await ready()
    fireEvent.click(install())
    await waitForPage('example')
    const sent = instance.requests.find((a) => a.path.endsWith('/install'))
    expect(sent?.body).toEqual({ generation: 5 })
    expect(sent?.headers.get('If-Match')).toBeTruthy()
    expect(sent?.headers.get('Idempotency-Key')).toMatch(/^[0-9a-f]{32}$/)
  })

  it('does not install a plan that changed', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports table' })
    await ready()
    instance.charts.set('example', { ...instance.get('example'), planDigest: 'another' })
    fireEvent.click(install())
    expect(await screen.findByText('The plan has changed. Review it again.')).toBeTruthy()
    expect(instance.writes()).toEqual([])
  })

  it('shows install errors', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports table' })
    await ready()
    instance.once('POST /addon-charts/example/install', () =>
      problem(409, 'plan-blocked', 'the plan of example is refused', { hint: 'look at it again' }),
    )
    fireEvent.click(install())
    const alert = await screen.findByRole('alert')
    expect(alert.textContent).toContain('The plan of example is refused')
    expect(alert.textContent).toContain('Look at it again')
  })

  it.each(['the button', 'Enter'])('asks for the name if the plan deletes a PVC, with %s', async (control) => {
    const message = 'PersistentVolumeClaim/data is deleted with its data'
    instance.summary = {
      entries: [{ kind: 'data', place: 'alert', alert: 'Data at risk', confirm: true, message }],
      rows: [{ op: 'delete', object: { kind: 'PersistentVolumeClaim', name: 'data' }, deletesData: true }],
    }
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports table' })
    await ready()
    fireEvent.click(install())
    const dialog = within(screen.getByRole('dialog'))
    const confirm = (name: string) => {
      fireEvent.change(dialog.getByLabelText(/^This permanently deletes data/), { target: { value: name } })
      fireEvent.click(dialog.getByRole('button', { name: 'Apply changes' }))
    }
    confirm('exampel')
    expect(screen.getByRole('dialog')).toBeTruthy()
    expect(instance.writes()).toEqual([])
    const field = screen.getByLabelText(/^This permanently deletes data/)
    fireEvent.submit(field)
    expect(instance.writes()).toEqual([])
    if (control === 'the button') confirm('example')
    else {
      fireEvent.change(field, { target: { value: 'example' } })
      fireEvent.submit(field)
    }
    await waitForPage('example')
    expect(instance.get('example').suspended).toBe(false)
  })

  it('confirms a risk to data, defaulting to Cancel', async () => {
    const message = 'PVC data is no longer mounted'
    instance.summary = { entries: [{ kind: 'data', place: 'alert', alert: 'Data at risk', confirm: true, message }] }
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports table' })
    await ready()
    fireEvent.click(install())
    const dialog = screen.getByRole('dialog', { name: 'Confirm the plan for example' })
    expect(dialog.textContent).toContain(message)
    expect(
      within(dialog)
        .getAllByRole('button')
        .map((b) => b.textContent),
    ).toEqual(['Cancel', 'Apply changes'])
    fireEvent.click(within(dialog).getByRole('button', { name: 'Cancel' }))
    expect(instance.writes()).toEqual([])
    fireEvent.click(install())
    fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Apply changes' }))
    await waitForPage('example')
    expect(instance.get('example').suspended).toBe(false)
  })
})

function enter(label: string, value: string, leave = true) {
  const control = screen.getByLabelText(label)
  act(() => control.focus())
  fireEvent.input(control, { target: { value } })
  if (leave) act(() => control.blur())
}

async function editReplicas(value = '3') {
  visit(instance, { page: 'values', name: 'example' })
  await screen.findByLabelText('Replicas')
  enter('Replicas', value)
}

async function confirm() {
  await apply()
  await waitForPage('example')
}

/** Delays the next matching request until the returned function is called. */
function hold(at: string, response?: Response) {
  let release = () => {}
  const released = new Promise<void>((done) => (release = done))
  instance.once(at, (request) => released.then(() => response ?? instance.handle(request)))
  return release
}

const settle = () => act(() => vi.advanceTimersByTimeAsync(1000))
const three = { worker: { replicas: 3 } }

describe('editing', () => {
  it('previews edits and writes them only on Install', async () => {
    instance.diff = [
      {
        kind: 'Deployment',
        name: 'example',
        action: 'update',
        fields: [{ path: 'spec.replicas', old: '1', new: '3' }],
      },
    ]
    await editReplicas()
    enter('Connection URL', secret)
    expect(installBlocker()).toBe('Planning in progress')
    await ready()
    const patch = { values: three, secretValues: { 'database.url': secret } }
    expect(instance.previews().at(-1)).toEqual({ name: 'example', patch })
    expect(screen.getByRole('list', { name: 'Fields of Deployment/example' }).textContent).toBe('replicas: 1 → 3')
    expect(allPageText()).not.toContain('canary-93')
    expect(instance.writes()).toEqual([])
    await confirm()
    expect(instance.writes()).toEqual([
      ['PATCH /addon-charts/example', { ...patch, suspend: true, generation: 1 }],
      ['POST /addon-charts/example/install', { generation: 2 }],
    ])
  })

  it('says why a changed field is omitted, outside any fold', async () => {
    instance.diff = [{ kind: 'Deployment', name: 'example', action: 'update', omitted: 1 }]
    await editReplicas()
    const note = await screen.findByText('1 field omitted: the diff is too large')
    expect(note.closest('details:not([open])')).toBeNull()
  })

  it('leaves nothing behind when the user walks away', async () => {
    const mayUnload = () => window.dispatchEvent(new Event('beforeunload', { cancelable: true }))
    await editReplicas('0')
    await ready()
    expect(mayUnload()).toBe(false)
    fireEvent.click(screen.getByRole('link', { name: 'example' }))
    await click('Discard and leave')
    await click('Edit values')
    await screen.findByText('No changes yet')
    expect(mayUnload()).toBe(true)
    expect(screen.getByLabelText<HTMLInputElement>('Replicas').value).toBe('')
    expect(instance.writes()).toEqual([])
  })

  it('keeps edits while the user reads a rule, until they are discarded', async () => {
    await editReplicas()
    fireEvent.click(await screen.findByRole('link', { name: 'resource-limits' }))
    fireEvent.click(await screen.findByRole('link', { name: 'Values for example' }))
    const replicas = await screen.findByLabelText<HTMLInputElement>('Replicas')
    expect(replicas.value).toBe('3')
    act(() => screen.getByRole('button', { name: 'Discard edits' }).focus())
    await click('Discard edits')
    expect(replicas.value).toBe('')
    await waitForPage('Values for example')
  })

  it.each([
    ['an edit', 'example', '3', true],
    ['an edit', 'Rules', '3', true],
    ['text that is being typed', 'example', '3', false],
    ['invalid text', 'example', '9', true],
  ])('asks before it discards %s for the link %s', async (_, link, value, leavesField) => {
    visit(instance, { page: 'values', name: 'example' })
    const replicas = await screen.findByLabelText<HTMLInputElement>('Replicas')
    enter('Replicas', value, leavesField)
    fireEvent.click(screen.getByRole('link', { name: link }))
    await click('Keep editing')
    expect([screen.queryByRole('dialog'), replicas.isConnected, replicas.value]).toEqual([null, true, value])

    fireEvent.click(screen.getByRole('link', { name: link }))
    await click('Discard and leave')
    await waitForPage(link)
    expect(screen.queryByRole('dialog')).toBeNull()
  })

  it('leaves an upgrade’s plan without asking if no input was edited', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    await click('Review plan')
    await screen.findByRole('region', { name: 'Images and ports table' })
    fireEvent.click(screen.getByRole('link', { name: 'example' }))
    await waitForPage('example')
  })

  it.each([true, false])('orders the plan’s sections as they are shown (single column: %s)', async (matches) => {
    const query = Object.assign(window.matchMedia(''), { matches })
    const media = vi.spyOn(window, 'matchMedia').mockReturnValue(query)
    onTestFinished(() => media.mockRestore())
    await editReplicas()
    await ready()
    const parts = ['What changes', 'Inputs', 'Workloads']
    const titles = [...document.querySelectorAll('h2, summary')].map((e) => e.textContent)
    const order = titles.flatMap((title) => parts.filter((part) => title.startsWith(part)))
    expect(order).toEqual(matches ? parts : ['What changes', 'Workloads', 'Inputs'])
  })

  it('shows the objects of a rollback or a stored change before the form in a single column', async () => {
    const media = vi
      .spyOn(window, 'matchMedia')
      .mockReturnValue(Object.assign(window.matchMedia(''), { matches: true }))
    onTestFinished(() => media.mockRestore())
    planned({ ...clean, chart: { ...clean.chart, version: instance.get('example').lastAppliedChart?.version } })
    visit(instance, { page: 'plan', name: 'example' })
    const objects = await screen.findByRole('list', { name: 'Objects that change' })
    expect(objects.compareDocumentPosition(screen.getByText('Inputs'))).toBe(Node.DOCUMENT_POSITION_FOLLOWING)
  })

  it('ignores the preview of an earlier edit', async () => {
    const [first, second] = [hold('POST /addon-previews'), hold('POST /addon-previews')]
    await editReplicas('2')
    enter('Replicas', '3')
    first()
    await settle()
    expect(installBlocker()).toBe('Planning in progress')
    second()
    await ready()
  })

  it.each([
    ['Replicas', '2'],
    ['Replicas', '9'],
    ['Connection URL', secret],
  ])('does not install before %s %s is previewed', async (label, value) => {
    await editReplicas()
    await ready()
    enter(label, value, false)
    fireEvent.click(install())
    await settle()
    expect(instance.previews().length).toBe(value === '9' ? 1 : 2)
    expect(instance.writes()).toEqual([])
  })

  it('asks again if the stored plan differs from the preview', async () => {
    await editReplicas()
    await ready()
    instance.plan = { ...clean, effects: ['an unexpected effect'] }
    instance.summary = {}
    fireEvent.click(install())
    await screen.findByText('An unexpected effect')
    expect(screen.getByText(/The plan has changed/)).toBeTruthy()
    expect(instance.get('example').suspended).toBe(true)
    await confirm()
    expect(instance.get('example')).toMatchObject({ suspended: false, generation: 3, values: three })
  })

  it.each([
    ['another write follows', { generation: 3, observedGeneration: 3 }, /The plan has changed/],
    ['the operator does not plan', { observedGeneration: 1 }, /saved but not installed/],
  ])('does not install if %s', async (_, after, message) => {
    instance.once('PATCH', (request) => {
      const response = instance.handle(request)
      instance.put('example', after)
      return response
    })
    await editReplicas()
    await apply()
    await act(() => vi.advanceTimersByTimeAsync(31_000))
    await screen.findByText(message)
    expect(install().getAttribute('aria-disabled')).toBe('true')
    expect(instance.writes().length).toBe(1)
  })

  it('keeps edits after a failed preview and a failed write', async () => {
    instance.once('POST /addon-previews', () => problem(429, 'rate-limited', 'too many previews'))
    instance.once('PATCH', () => problem(422, 'cluster-refused', 'quota exceeded'))
    await editReplicas()
    await screen.findByText('Too many previews')
    expect(installBlocker()).toBe('No plan available')
    await click('Try again')
    await apply()
    await screen.findByText('Quota exceeded')
    await confirm()
    expect(instance.get('example').values).toEqual(three)
  })

  it('saves only on request if the cluster has no previews', async () => {
    instance.always('POST /addon-previews', () => problem(503, 'unavailable', 'the CRD is not installed'))
    await editReplicas()
    await screen.findByText('The CRD is not installed')
    expect(instance.writes()).toEqual([])
    await click('Save and plan')
    await ready()
    expect(instance.get('example')).toMatchObject({ suspended: true, values: three })
    await confirm()
  })

  it.each([true, false])('keeps another user’s change (streamed: %s)', async (streamed) => {
    await editReplicas()
    await ready()
    instance.charts.set('example', {
      ...instance.get('example'),
      generation: 9,
      observedGeneration: 9,
      values: { theirs: 1 },
    })
    if (streamed) act(() => instance.notify('example'))
    else fireEvent.click(install())
    await click('Load latest changes')
    expect(instance.get('example').generation).toBe(9)
    await confirm()
    expect(instance.get('example').values).toEqual({ ...three, theirs: 1 })
  })

  it.each([true, false])('does not redirect after the user navigated away (write fails: %s)', async (fails) => {
    const release = hold('PATCH', fails ? problem(422, 'cluster-refused', 'quota exceeded') : undefined)
    await editReplicas()
    await apply()
    fireEvent.click(screen.getByRole('link', { name: 'Rules' }))
    await waitForPage('Rules')
    release()
    await screen.findAllByText(fails ? 'example was not installed: quota exceeded' : /example is being installed/)
    expect(window.location.pathname).toBe('/portal/settings/addons/rules')
  })

  it.each(['values', 'upgrade', 'remove'] as const)('warns about GitOps on the %s page', async (page) => {
    instance.put('example', { managedBy: 'Flux' })
    visit(instance, { page, name: 'example' })
    expect(await screen.findByText('example is managed by Flux')).toBeTruthy()
  })
})

describe('a pasted document', () => {
  async function importDocument(text: string) {
    visit(instance, { page: 'values', name: 'example' })
    fireEvent.click(await screen.findByText('Import a values file'))
    fireEvent.change(screen.getByLabelText('Document'), { target: { value: text } })
    await click('Import')
  }

  it('is merged with the addon’s values, and its secrets become secret inputs', async () => {
    const secretRefs = { phrase: { name: 'stored', key: 'phrase' } }
    instance.put('example', { values: { worker: { level: 'info' }, database: { url: 'plain' } }, secretRefs })
    instance.pasted = { values: { worker: { replicas: 3 } }, secrets: ['database.url', 'phrase'] }
    await importDocument('worker: {replicas: 3}\ndatabase: {url: canary-93}\nphrase: 012345')
    await screen.findByText('database.url, phrase')
    expect(screen.getByLabelText<HTMLInputElement>('Replicas').value).toBe('3')
    expect(allPageText()).not.toContain('canary-93')
    await confirm()
    expect(instance.writes()[0]?.[1]).toEqual({
      values: { worker: { level: 'info', replicas: 3 } },
      secretValues: { 'database.url': 'canary-93', phrase: '012345' },
      suspend: true,
      generation: 1,
    })
  })

  it('gets the types that the chart expects', async () => {
    instance.pasted = { values: { image: { tag: '7.40' } } }
    await importDocument('image: {tag: 7.40}')
    await screen.findByRole('list', { name: 'from the document' })
    expect(instance.previews()[0]).toMatchObject({ name: 'example', pasted: { written: { image: { tag: '7.40' } } } })
    await confirm()
    expect(instance.writes()[0]?.[1]).toMatchObject({ values: { image: { tag: '7.40' } } })
  })

  it('changes nothing if it does not fit the chart', async () => {
    const problem = { message: 'the chart has no key wroker', hint: 'did you mean worker?' }
    instance.pasted = { values: { wroker: 1 }, problems: [problem] }
    await importDocument('wroker: 1')
    await screen.findByText(/the chart has no key wroker/)
    expect(screen.getByLabelText<HTMLTextAreaElement>('Document').value).toBe('wroker: 1')
    expect(screen.queryByRole('button', { name: 'Discard edits' })).toBeNull()
  })

  it('reports that it changes nothing, and leaves nothing to import', async () => {
    instance.put('example', { values: three })
    await importDocument('worker: {replicas: 3}')
    await screen.findByText(/^Nothing changed/)
    await expect(
      screen.findByRole('button', { name: 'Import', description: /^Paste a document/ }),
    ).resolves.toBeTruthy()
  })

  it('keeps an edit that is made during its check', async () => {
    const release = hold('POST /addon-previews')
    await importDocument('worker: {replicas: 1, level: debug}')
    enter('Replicas', '3')
    await ready()
    release()
    await screen.findByRole('list', { name: 'from the document' })
    await confirm()
    expect(instance.get('example').values).toEqual({ worker: { replicas: 3, level: 'debug' } })
  })

  it('replaces the invalid text of a field that it sets', async () => {
    await editReplicas('x')
    fireEvent.change(screen.getByLabelText('Document'), { target: { value: 'worker: {replicas: 3}' } })
    await click('Import')
    await screen.findByRole('list', { name: 'from the document' })
    expect(screen.getByLabelText<HTMLInputElement>('Replicas').value).toBe('3')
  })

  it('sends a suspected secret as a plain value only on request', async () => {
    instance.pasted = { values: {}, plainSecrets: ['users[0].password'] }
    await importDocument('users: [{password: hunter2-hunter2}]')
    await screen.findByText(/These look like secrets but/)
    expect(JSON.stringify(instance.previews().map((request) => request.patch))).not.toContain('hunter2')
    instance.pasted = undefined
    await click('Send them as plain values anyway')
    await screen.findByRole('button', { name: 'Discard edits' })
    await click('Discard edits')
    expect(screen.queryByRole('list', { name: 'from the document' })).toBeNull()
  })
})

describe('a write whose responses are lost', () => {
  /** Applies an edit. The server runs `handle` for the first attempt, and no response arrives. */
  async function applyWithoutResponse(handle: (request: RecordedRequest) => void) {
    const lose = () => Promise.reject(new TypeError('Failed to fetch'))
    instance.once('PATCH', (request) => {
      handle(request)
      return lose()
    })
    instance.always('PATCH', lose)
    await editReplicas()
    await apply()
    await act(() => vi.advanceTimersByTimeAsync(5000))
  }

  it('is reported once while offline', async () => {
    await editReplicas()
    await ready()
    for (const method of ['GET', 'PATCH'])
      instance.always(method, () => Promise.reject(new TypeError('Failed to fetch')))
    fireEvent.click(install())
    await screen.findByText('The server did not respond')
    await ready()
    expect(screen.getAllByText('The server did not respond')).toHaveLength(1)
  })

  it('can be installed if it was saved', async () => {
    await applyWithoutResponse((request) => instance.handle(request))
    await screen.findByText('Your change was saved, but not installed')
    expect(screen.queryByText(/another user/)).toBeNull()
    await confirm()
    expect(instance.get('example')).toMatchObject({ suspended: false, values: three })
  })

  it('can be discarded if it is found to be saved later', async () => {
    let save = () => {}
    await applyWithoutResponse((request) => (save = () => instance.handle(request)))
    await screen.findByText('The server did not respond')
    save()
    await screen.findByText('Your change was saved, but not installed')
    await click('Discard pending change')
    await click('Discard')
    await screen.findByText('No changes yet')
    expect(screen.queryByText(/saved, but not installed/)).toBeNull()
    expect(instance.get('example')).toMatchObject({ suspended: false, values: {} })
  })

  it.each([
    ['other values', { values: { theirs: 1 } }],
    ['another secret', { secretRefs: { 'database.url': { name: 'theirs' } } }],
    ['another author', { pending: { ...pending, changedBy: 'grace' } }],
    ['a later generation', { generation: 3 }],
  ])('is a conflict if the stored change has %s', async (_, theirs) => {
    instance.always('GET /me', () => Response.json({ isAdmin: true, username: 'ada' }))
    await applyWithoutResponse(() =>
      instance.put('example', { generation: 2, suspended: true, pending, values: three, ...theirs }),
    )
    await screen.findByText('example was changed by another user')
    expect(screen.queryByText(/saved, but not installed/)).toBeNull()
  })
})

describe('a pending change', () => {
  const undecided = 'Include or discard the pending change first'
  beforeEach(() => {
    planned()
    instance.put('example', { values: { abandoned: 0 } })
  })

  it('is installed with another edit only on request', async () => {
    instance.always('GET /addon-charts/example/history', () =>
      Response.json({ installs: [{ chart: {}, values: { worker: { replicas: 1 } }, secretRefs: {} }] }),
    )
    await editReplicas()
    await screen.findByText('Current: 1 · New: 3')
    expect(installBlocker()).toBe(undecided)
    fireEvent.click(screen.getByLabelText('Include the pending change'))
    await confirm()
    expect(instance.get('example').values).toEqual({ ...three, abandoned: 0 })
  })

  it('can be discarded without losing the edit', async () => {
    await editReplicas()
    await click('Discard pending change')
    await click('Discard')
    await confirm()
    expect(instance.writes()[0]).toEqual(['POST /addon-charts/example/discard', { generation: 5 }])
    expect([instance.get('example').values, instance.get('example').chart.version]).toEqual([three, '1.0.0'])
  })

  it('moves the focus to the heading once it is discarded', async () => {
    visit(instance, { page: 'addon', name: 'example' })
    const button = await screen.findByRole('button', { name: 'Discard pending change' })
    act(() => button.focus())
    fireEvent.click(button)
    await click('Discard')
    await waitForPage('example')
  })

  it('is neither discarded nor installed after another user replaced it', async () => {
    visit(instance, { page: 'plan', name: 'example' })
    await click('Discard pending change')
    act(() => instance.put('example', { generation: 6, observedGeneration: 6 }))
    await screen.findByText(/The plan has changed/)
    await click('Discard')
    await screen.findByText('The pending change was not discarded')
    expect(installBlocker()).toBe(undecided)
    expect(instance.get('example').generation).toBe(6)
  })
})

describe('upgrade', () => {
  it('defaults to the latest version and installs the one that was previewed', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    await click('Review plan')
    await screen.findByRole('region', { name: 'Images and ports table' })
    expect([instance.previews(), instance.writes()]).toEqual([[{ name: 'example', patch: { version: '*' } }], []])
    instance.latest = '3.0.0'
    await confirm()
    expect(instance.get('example')).toMatchObject({ suspended: false, chart: { version: '2.0.0' } })
  })

  it.each([
    { Version: '1.3.0', Digest: `sha256:${'b'.repeat(64)}`, Chart: 'oci://registry.example.org/other/example' },
    { Version: '', Digest: '', Chart: 'oci://registry.example.org/charts/example' },
  ])('shows the draft again after going back from its plan: %j', async (fields) => {
    const field = (label: string) => screen.getByLabelText<HTMLInputElement>(label, { selector: 'input' })
    visit(instance, { page: 'upgrade', name: 'example' })
    await screen.findByLabelText('Version')
    for (const [label, value] of Object.entries(fields)) fireEvent.change(field(label), { target: { value } })
    await click('Review plan')
    await screen.findByRole('region', { name: 'Images and ports table' })

    window.history.back()
    await waitForPage('Upgrade example')
    await screen.findByLabelText('Version')
    for (const [label, value] of Object.entries(fields)) expect(field(label).value).toBe(value)
    await click('Review plan')
    await screen.findByRole('region', { name: 'Images and ports table' })
    const [first, second] = instance.previews()
    expect(second).toEqual(first)
  })

  describe('newer versions', () => {
    const versions = 'GET /addon-charts/example/versions'
    const opened = async () => {
      visit(instance, { page: 'upgrade', name: 'example' })
      return screen.findByLabelText<HTMLSelectElement>('Newer versions')
    }

    it('can be selected or typed', async () => {
      instance.always(versions, () =>
        Response.json({
          name: 'example',
          chart: instance.get('example').chart,
          versions: ['1.10.0', '1.2.0', '1.0.0'],
          newer: ['1.10.0', '1.2.0'],
        }),
      )
      const newer = await opened()
      await waitFor(() =>
        expect([...newer.options].map((o) => o.text)).toEqual(['2 versions available', '1.10.0', '1.2.0']),
      )
      const version = screen.getByLabelText<HTMLInputElement>('Version')
      fireEvent.change(newer, { target: { value: '1.10.0' } })
      expect([version.value, newer.value]).toEqual(['1.10.0', '1.10.0'])
      fireEvent.change(version, { target: { value: '1.1.0' } })
      expect(newer.value).toBe('')
      fireEvent.change(newer, { target: { value: '1.2.0' } })
      fireEvent.click(screen.getByRole('button', { name: 'Review plan' }))
      await confirm()
      expect(instance.get('example').chart.version).toBe('1.2.0')
    })

    it('reports that there are none', async () => {
      const newer = await opened()
      expect(await screen.findByText('No versions newer than 1.0.0')).toBeTruthy()
      expect(newer.disabled).toBe(true)
    })

    it('reports registry errors', async () => {
      instance.always(versions, () =>
        problem(502, 'registry', 'the registry r cannot be reached', { hint: 'name the version that is wanted' }),
      )
      const newer = await opened()
      expect(await screen.findByText('the registry r cannot be reached. name the version that is wanted')).toBeTruthy()
      expect(newer.disabled).toBe(true)
    })

    it('are hidden for a different chart', async () => {
      await opened()
      fireEvent.change(screen.getByLabelText('Chart', { selector: 'input' }), {
        target: { value: 'oci://registry.example.org/charts/other' },
      })
      expect(screen.queryByLabelText('Newer versions')).toBeNull()
    })
  })

  it('warns about a downgrade', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    const version = await screen.findByLabelText<HTMLInputElement>('Version')
    expect(version.value).toBe('')
    expect(screen.getByText('oci://registry.example.org/charts/example')).toBeTruthy()
    fireEvent.change(version, { target: { value: '1.0.1' } })
    expect(screen.queryByText(/downgrade/)).toBeNull()
    fireEvent.change(version, { target: { value: '0.9.0' } })
    expect(screen.getByText(/This is a downgrade: 0.9.0 is older than the deployed version, 1.0.0/)).toBeTruthy()
    instance.plan = { chart: { version: '0.9.0' } }
    await click('Review plan')
    expect(await screen.findByText('1.0.0 → 0.9.0 (downgrade)')).toBeTruthy()
  })

  it('rejects an invalid digest', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    fireEvent.change(await screen.findByLabelText('Digest'), { target: { value: 'sha256:12' } })
    fireEvent.click(screen.getByRole('button', { name: 'Review plan' }))
    await waitFor(() => expect(document.activeElement?.id).toBe('up-digest'))
    expect(instance.writes()).toEqual([])
  })
})

describe('cancelling a new addon', () => {
  it('deletes it', async () => {
    instance.put('new', { suspended: true, registered: false, components: [], inputs, groups })
    instance.charts.set('new', { ...instance.get('new') })
    delete instance.get('new').lastAppliedChart
    instance.setPlan('new', clean)
    visit(instance, { page: 'plan', name: 'new' })
    await screen.findByRole('region', { name: 'Images and ports table' })
    fireEvent.click(screen.getByRole('button', { name: 'Cancel install' }))
    await screen.findByText('The planned addon; nothing was installed')
    await click('Cancel install')
    await waitForPage('Addons')
    expect(screen.getByText('new was cancelled; nothing was installed')).toBeTruthy()
    expect(instance.writes()).toEqual([['DELETE /addon-charts/new?keepValues=false&generation=1', undefined]])
  })
})

describe('missing chart', () => {
  const message = 'chart oci://registry.example.org/charts/example 9.9.9 not found: check reference and version'
  const mistyped = (parts = {}) => {
    instance.put('example', {
      suspended: true,
      phase: 'PlanFailed',
      message,
      chart: { ref: 'oci://registry.example.org/charts/example', version: '9.9.9' },
      ...parts,
    })
    delete instance.get('example').plan
  }

  it('lets a new addon change its version', async () => {
    mistyped({ components: [], registered: false })
    delete instance.get('example').lastAppliedChart
    visit(instance, { page: 'plan', name: 'example' })
    fireEvent.click(await screen.findByRole('link', { name: 'Change chart or version' }))
    await waitForPage('Chart for example')
    fireEvent.change(await screen.findByLabelText('Version'), { target: { value: '1.0.0' } })
    fireEvent.click(screen.getByRole('button', { name: 'Review plan' }))
    await confirm()
    expect(instance.get('example')).toMatchObject({ suspended: false, chart: { version: '1.0.0' } })
  })

  it('shows the error once for a deployed addon', async () => {
    mistyped()
    visit(instance, { page: 'plan', name: 'example' })
    expect((await screen.findByRole('link', { name: 'Change chart or version' })).getAttribute('href')).toBe(
      '/portal/settings/addons/addon/example/upgrade',
    )
    expect(screen.getAllByText(/9.9.9 not found/).length).toBe(1)
    expect(installBlocker()).toBe('No plan available')
  })

  it('shows the error once on the addon page', async () => {
    mistyped({ components: [], registered: false })
    delete instance.get('example').lastAppliedChart
    visit(instance, { page: 'addon', name: 'example' })
    fireEvent.click(await screen.findByRole('button', { name: 'Change chart or version' }))
    await waitForPage('Chart for example')
    act(() => window.history.back())
    await waitForPage('example')
    await screen.findByRole('button', { name: 'Change chart or version' })
    expect(screen.getAllByText(/9.9.9 not found/).length).toBe(1)
  })
})

describe('chart URL query string', () => {
  const link = 'https://charts.example.org/example-1.0.0.tgz?sig=canary-94'
  beforeEach(() => {
    instance.put('example', {
      suspended: true,
      chart: { ref: link },
      lastAppliedChart: { ref: link, digest: `sha256:${'a'.repeat(64)}` },
    })
  })

  it('is hidden on the list page', async () => {
    visit(instance, { page: 'list' })
    await screen.findByRole('link', { name: 'example' })
    expect(allPageText()).not.toContain('canary-94')
  })

  it.each(['addon', 'plan', 'upgrade'] as const)('is hidden on the %s page', async (page) => {
    visit(instance, { page, name: 'example' })
    await screen.findAllByText((_, el) => el?.textContent.includes('example-1.0.0.tgz?…') ?? false)
    expect(allPageText()).not.toContain('canary-94')
  })

  it('is preserved if the URL is unchanged', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    fireEvent.click(await screen.findByRole('button', { name: 'Review plan' }))
    await waitFor(() => expect(instance.previews()).toEqual([{ name: 'example', patch: {} }]))
  })

  it('must be entered in full for a new URL', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    const other = 'https://charts.example.org/example-2.0.0.tgz?sig=x'
    const field = await screen.findByLabelText('Chart', { selector: 'input' })
    fireEvent.change(field, { target: { value: 'https://charts.example.org/example-2.0.0.tgz?…' } })
    fireEvent.click(screen.getByRole('button', { name: 'Review plan' }))
    await waitFor(() => expect(field.getAttribute('aria-invalid')).toBe('true'))
    expect(instance.writes()).toEqual([])
    fireEvent.change(field, { target: { value: other } })
    fireEvent.click(screen.getByRole('button', { name: 'Review plan' }))
    await waitFor(() => expect(instance.previews()).toEqual([{ name: 'example', patch: { chart: other } }]))
  })
})

it('offers Secrets kept from a previous install', async () => {
  instance.put('again', { suspended: true, phase: 'Planned', inputs, groups })
  const { lastAppliedChart, ...doc } = instance.get('again')
  expect(lastAppliedChart).toBeTruthy()
  instance.charts.set('again', doc)
  const made = (name: string, createdAt: string, keys: string[]) => ({
    name: `zaentrum-addon-again-values-${name}`,
    keys,
    createdAt,
    kept: true,
    generated: false,
    referenced: [],
    seen: true,
  })
  const secrets = [
    made('a', '2026-01-01T00:00:00Z', ['database.url']),
    made('b', '2026-02-01T00:00:00Z', ['database.url', 'mail.password']),
  ]
  instance.always('GET /addon-charts/again/values-secrets', () => Response.json({ name: 'again', secrets }))
  visit(instance, { page: 'plan', name: 'again' })
  await click('Use existing Secret: Connection URL')
  const options = [...screen.getByLabelText<HTMLSelectElement>(/^Secret to read/).options].map((o) => o.text)
  expect(options[0]).toBe(
    `${new Date('2026-02-01T00:00:00Z').toLocaleString()} · has database.url, mail.password · kept · zaentrum-addon-again-values-b`,
  )
  expect(options[1]).toBe(`${new Date('2026-01-01T00:00:00Z').toLocaleString()} · kept · zaentrum-addon-again-values-a`)
  fireEvent.click(screen.getByRole('button', { name: 'Use Secret' }))
  const ref = { name: 'zaentrum-addon-again-values-b' }
  await waitFor(() => expect(instance.previews().at(-1)?.patch?.secretRefs).toMatchObject({ 'database.url': ref }))
})
