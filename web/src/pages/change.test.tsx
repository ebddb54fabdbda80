import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { Input, Plan } from '../api/types'
import { fakeClock } from '../testing/clock'
import { FakeServer, problem } from '../testing/fake-server'
import { waitForPage, allPageText, visit } from '../testing/visit'

const secret = 'postgres://example:canary-93@db/x'

const inputs: Input[] = [
  { path: 'database.url', type: 'string', title: 'Connection URL', required: true, requiredInGroup: true, secret: true, order: 0, group: 'database' },
  { path: 'worker.replicas', type: 'integer', title: 'Replicas', required: false, requiredInGroup: false, secret: false, order: 1, group: 'worker', minimum: 0, maximum: 4 },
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
  changes: { modified: [{ kind: 'Deployment', name: 'example', fields: ['spec.replicas'] }], images: [{ kind: 'Deployment', name: 'example', container: 'main', from: 'ghcr.io/example/example:4.1.0', to: 'ghcr.io/example/example:4.2.0' }] },
  effects: ['Deployment/example rolls: 1 pod'],
  warnings: ['Deployment/example: spec.template.spec.containers[main] has no limits'],
  findings: [{ id: 'resource-limits', level: 'warn', object: { kind: 'Deployment', name: 'example' }, path: 'spec.template.spec.containers[main]', title: 'x' }],
}

let instance: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  instance = new FakeServer()
  instance.put('example', { inputs, groups })
})

/** Sets up a pending change. */
function planned(plan: Plan = clean) {
  instance.put('example', { suspended: true, generation: 5, observedGeneration: 5, chart: { ref: 'oci://registry.example.org/charts/example', version: '1.3.0' } })
  instance.setPlan('example', plan)
}

const install = () => screen.getByRole('button', { name: 'Install' })
const installBlocker = () => document.getElementById(install().getAttribute('aria-describedby') ?? '')?.textContent
const ready = () => waitFor(() => expect(install().getAttribute('aria-disabled')).toBeNull())

describe('plan', () => {
  it('shows workloads, changes, effects and warnings', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await waitForPage('Plan for example')
    await ready()
    const workloads = screen.getByRole('region', { name: 'Images and ports' })
    expect(within(workloads).getByText('ghcr.io/example/example:4.2.0')).toBeTruthy()
    expect(within(workloads).getByText('8080')).toBeTruthy()
    const changes = within(screen.getByRole('region', { name: 'Objects that change' }))
    expect(changes.getByText('image 4.1.0 → 4.2.0, replicas')).toBeTruthy()
    expect(screen.getByText('Plan: 0 add, 1 update, 0 delete, 1 keep, 0 refused')).toBeTruthy()
    expect(screen.getByText('Deployment/example rolls: 1 pod')).toBeTruthy()
    const warning = within(screen.getByRole('list', { name: 'warnings' })).getByRole('link')
    expect(warning.getAttribute('href')).toBe('/portal/settings/addons/rules/resource-limits')
  })

  it('shows one warning per rule with its objects', async () => {
    const finding = (id: string, name: string) => ({ id, level: 'warn', object: { kind: 'Job', name }, path: 'spec', title: `title of ${id}` })
    const warnings = ['output is not deterministic', 'Job/a: no limits (spec)', 'Job/a: no probe (spec)', 'Job/b: no limits (spec)']
    planned({ ...clean, warnings, findings: [finding('limits', 'a'), finding('probes', 'a'), finding('limits', 'b')] })
    visit(instance, { page: 'plan', name: 'example' })
    const list = await screen.findByRole('list', { name: 'warnings' })
    expect([...list.children].map((li) => [li.firstChild?.textContent, li.querySelector('a')?.textContent])).toEqual([
      ['output is not deterministic', undefined],
      ['Job/a, Job/b: no limits', 'limits'],
      ['Job/a: no probe (spec)', 'probes'],
    ])
    expect([...list.querySelectorAll('details p')].map((p) => p.textContent)).toEqual([warnings[1], warnings[3]])
  })

  it('collapses long tables but not deletions', async () => {
    const many = Array.from({ length: 13 }, (_, i) => ({ kind: 'Secret', name: `number-${13 - i}` }))
    planned({ ...clean, objects: [...many, { kind: 'Deployment', name: 'example' }], changes: { added: many, removed: [{ kind: 'Service', name: 'old' }] } })
    visit(instance, { page: 'plan', name: 'example' })
    const summary = await screen.findByText('13 other objects that change: 13 Secret')
    expect((summary.parentElement as HTMLDetailsElement).open).toBe(false)
    expect(screen.getByRole('region', { name: 'Objects that change' }).textContent).toContain('Service/old')
    const names = [...(summary.parentElement?.querySelectorAll('.cell-object') ?? [])].map((e) => e.textContent)
    expect(names.slice(0, 3)).toEqual(['Secret/number-1', 'Secret/number-2', 'Secret/number-3'])
    expect(names.at(-1)).toBe('Secret/number-13')
    expect(screen.getByRole('region', { name: 'Images and ports' }).compareDocumentPosition(summary) & Node.DOCUMENT_POSITION_FOLLOWING).toBeTruthy()
  })

  it('labels cells for narrow screens', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports' })
    for (const table of document.querySelectorAll('table')) {
      const columns = [...table.querySelectorAll('th')].map((e) => e.textContent)
      for (const row of table.querySelectorAll('tbody tr')) expect([...row.querySelectorAll('td')].map((e) => e.dataset.label)).toEqual(columns)
    }
  })

  it('does not color refused operations', async () => {
    planned({ ...clean, changes: { added: [{ kind: 'Secret', name: 'example-env' }] }, violations: ['the cluster has no room'] })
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
    act(() => instance.setPlan('example', { ...clean, valuesErrors: ['database.url: is required', 'worker.replicas: is more than 4'] }))
    expect((await screen.findByText('The plan is refused (2)')).closest('.notice')?.className).toBe('notice bad')
    expect(screen.getByText('PlanFailed')).toBeTruthy()
  })

  it('links violations to rules and blocks Install', async () => {
    planned({ ...clean, violations: ['Deployment/example: spec.template.spec.hostNetwork: the host’s network is not an addon’s'], findings: [{ id: 'no-host-network', level: 'refuse', object: { kind: 'Deployment', name: 'example' }, path: 'spec.template.spec.hostNetwork', title: 'x' }] })
    visit(instance, { page: 'plan', name: 'example' })
    const blockers = await screen.findByRole('list', { name: 'blocking problems' })
    expect(installBlocker()).toBe('The plan is refused (1)')
    fireEvent.click(install())
    fireEvent.click(within(blockers).getByRole('link', { name: 'no-host-network' }))
    await waitForPage('no-host-network')
    expect(document.querySelector('.back')?.textContent).toBe('Plan for example')
    fireEvent.click(document.querySelector('.back') as HTMLElement)
    await waitForPage('Plan for example')
    expect(instance.writes()).toEqual([])
  })

  it('links values errors to fields', async () => {
    planned({ ...clean, valuesErrors: ['database.url: is required'] })
    visit(instance, { page: 'plan', name: 'example' })
    const blockers = await screen.findByRole('list', { name: 'blocking problems' })
    expect(installBlocker()).toBe('1 input missing')
    fireEvent.click(within(blockers).getByRole('link', { name: 'database.url' }))
    expect(document.activeElement?.id).toBe('input-database.url')
    expect(document.activeElement?.getAttribute('aria-invalid')).toBe('true')
  })

  it('installs the displayed plan and shows progress', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports' })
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
    await screen.findByRole('region', { name: 'Images and ports' })
    await ready()
    instance.charts.set('example', { ...instance.get('example'), plan: { ...clean, effects: ['another one'] } })
    fireEvent.click(install())
    expect(await screen.findByText('The plan has changed. Review it again before installing.')).toBeTruthy()
    expect(instance.writes()).toEqual([])
  })

  it('shows install errors', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports' })
    await ready()
    instance.once('POST /addon-charts/example/install', () => problem(409, 'plan-blocked', 'the plan of example is refused', { hint: 'look at it again' }))
    fireEvent.click(install())
    const alert = await screen.findByRole('alert')
    expect(alert.textContent).toContain('the plan of example is refused')
    expect(alert.textContent).toContain('look at it again')
  })

  it('confirms deletions, defaulting to No', async () => {
    planned({ ...clean, changes: { removed: [{ kind: 'PersistentVolumeClaim', name: 'data' }] } })
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports' })
    await ready()
    fireEvent.click(install())
    const dialog = screen.getByRole('dialog', { name: 'Install this plan for example?' })
    expect(dialog.textContent).toContain('PersistentVolumeClaim/data: its data may be deleted')
    expect(within(dialog).getAllByRole('button').map((b) => b.textContent)).toEqual(['No', 'Install'])
    fireEvent.click(within(dialog).getByRole('button', { name: 'No' }))
    expect(instance.writes()).toEqual([])
    fireEvent.click(install())
    fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Install' }))
    await waitForPage('example')
    expect(instance.get('example').suspended).toBe(false)
  })
})

describe('editing', () => {
  it('blocks Install until the new plan arrives', async () => {
    visit(instance, { page: 'values', name: 'example' })
    const replicas = await screen.findByLabelText('Replicas')
    expect(screen.queryByRole('button', { name: 'Install' })).toBeNull()
    fireEvent.focus(replicas)
    fireEvent.change(replicas, { target: { value: '3' } })
    fireEvent.blur(replicas)
    await waitFor(() => expect(instance.writes()).toEqual([['PATCH /addon-charts/example', { values: { worker: { replicas: 3 } }, suspend: true, generation: 1 }]]))
    await screen.findByRole('button', { name: 'Install' })
    await waitFor(() => expect(installBlocker()).toBe('Planning in progress'))
    act(() => instance.setPlan('example', clean))
    await ready()
    fireEvent.click(install())
    await waitForPage('example')
    expect(instance.get('example')).toMatchObject({ suspended: false, generation: 3, values: { worker: { replicas: 3 } } })
  })

  it('merges edits made during a write', async () => {
    visit(instance, { page: 'values', name: 'example' })
    const replicas = await screen.findByLabelText('Replicas')
    let go: (() => void) | undefined
    const held = new Promise<void>((done) => (go = done))
    instance.once('GET /addon-charts/example', async () => {
      await held
      return new Response(JSON.stringify(instance.get('example')), { headers: { 'Content-Type': 'application/json' } })
    })
    for (const value of ['2', '3', '4']) {
      fireEvent.focus(replicas)
      fireEvent.change(replicas, { target: { value } })
      fireEvent.blur(replicas)
    }
    expect(instance.writes()).toEqual([])
    go?.()
    await waitFor(() => expect(instance.get('example').values).toEqual({ worker: { replicas: 4 } }))
    expect(instance.writes().length).toBe(2)
  })

  it('sends a secret on blur and erases it', async () => {
    visit(instance, { page: 'values', name: 'example' })
    const url = await screen.findByLabelText<HTMLInputElement>('Connection URL')
    expect(url.type).toBe('password')
    expect(url.autocomplete).toBe('new-password')
    fireEvent.focus(url)
    fireEvent.change(url, { target: { value: secret } })
    await act(() => vi.advanceTimersByTimeAsync(900)) // longer than the debounce
    expect(instance.writes()).toEqual([])
    fireEvent.blur(url)
    await waitFor(() => expect(instance.writes()).toEqual([['PATCH /addon-charts/example', { secretValues: { 'database.url': secret }, suspend: true, generation: 1 }]]))
    await waitFor(() => expect(allPageText()).not.toContain('canary-93'))
  })

  it('detects a conflict before writing', async () => {
    visit(instance, { page: 'values', name: 'example' })
    const replicas = await screen.findByLabelText('Replicas')
    instance.charts.set('example', { ...instance.get('example'), generation: 9, values: { worker: { replicas: 1 } } })
    fireEvent.focus(replicas)
    fireEvent.change(replicas, { target: { value: '3' } })
    fireEvent.blur(replicas)
    expect(await screen.findByText('example was changed by another user')).toBeTruthy()
    expect(instance.writes()).toEqual([])
    act(() => instance.notify('example'))
    fireEvent.click(screen.getByRole('button', { name: 'Load latest changes' }))
    await waitFor(() => expect(screen.queryByText('example was changed by another user')).toBeNull())
  })

  it('detects a conflict while writing', async () => {
    visit(instance, { page: 'values', name: 'example' })
    const replicas = await screen.findByLabelText('Replicas')
    instance.once('PATCH /addon-charts/example', () => {
      instance.put('example', { generation: 2, observedGeneration: 2, values: { worker: { replicas: 4 } } })
      return problem(409, 'conflict', 'addon example is of generation 2, not 1')
    })
    fireEvent.focus(replicas)
    fireEvent.change(replicas, { target: { value: '3' } })
    fireEvent.blur(replicas)
    expect(await screen.findByText('example was changed by another user')).toBeTruthy()
    expect(instance.get('example').values).toEqual({ worker: { replicas: 4 } })
  })

  it('recognizes its own write after lost responses', async () => {
    visit(instance, { page: 'values', name: 'example' })
    const url = await screen.findByLabelText<HTMLInputElement>('Connection URL')
    const lost = () => Promise.reject(new TypeError('lost'))
    instance.once('PATCH /addon-charts/example', () => {
      instance.put('example', { generation: 2, suspended: true, secretKeys: ['database.url'], secretRefs: { 'database.url': { name: 's-1', key: 'database.url' } } })
      return lost()
    })
    instance.once('PATCH /addon-charts/example', lost)
    instance.once('PATCH /addon-charts/example', lost)
    fireEvent.focus(url)
    fireEvent.change(url, { target: { value: secret } })
    fireEvent.blur(url)
    await waitFor(() => expect(allPageText()).not.toContain('canary-93'))
    expect(screen.queryByText('example was changed by another user')).toBeNull()
    expect(screen.queryByRole('alert')).toBeNull()
    act(() => instance.setPlan('example', clean))
    await ready()
  })

  it('retries a rejected write', async () => {
    visit(instance, { page: 'values', name: 'example' })
    const replicas = await screen.findByLabelText('Replicas')
    instance.once('PATCH /addon-charts/example', () => problem(422, 'cluster-refused', 'the cluster refused the addon', { hint: 'see its quota' }))
    fireEvent.focus(replicas)
    fireEvent.change(replicas, { target: { value: '3' } })
    fireEvent.blur(replicas)
    expect((await screen.findByRole('alert')).textContent).toContain('see its quota')
    fireEvent.click(await screen.findByRole('button', { name: 'Retry' }))
    await waitFor(() => expect(instance.get('example').values).toEqual({ worker: { replicas: 3 } }))
  })

  it('blocks Install while a field is invalid', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    const replicas = await screen.findByLabelText('Replicas')
    await ready()
    fireEvent.focus(replicas)
    fireEvent.change(replicas, { target: { value: '9' } })
    fireEvent.blur(replicas)
    await waitFor(() => expect(replicas.getAttribute('aria-invalid')).toBe('true'))
    fireEvent.click(install())
    expect(document.activeElement).toBe(replicas)
    expect(instance.writes()).toEqual([])
  })
})

describe('unsaved edits', () => {
  const type = (control: HTMLElement, value: string) => {
    act(() => control.focus())
    fireEvent.change(control, { target: { value } })
  }
  const refuse = () => instance.once('PATCH /addon-charts/example', () => problem(422, 'cluster-refused', 'the cluster refused the addon'))
  /** Disconnects the stream and waits for it to reconnect. */
  const back = async () => {
    await screen.findByText('Live')
    instance.disconnect()
    await waitFor(() => expect(screen.queryByText('Live')).toBeNull())
    await waitFor(() => expect(screen.queryByText('Live')).toBeTruthy())
  }
  const opened = async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    const replicas = await screen.findByLabelText('Replicas')
    await ready()
    return replicas
  }

  it('block Install after a failed write', async () => {
    const replicas = await opened()
    refuse()
    type(replicas, '3')
    act(() => replicas.blur())
    await waitFor(() => expect(installBlocker()).toBe('You have unsaved edits'))
    fireEvent.click(install())
    expect(instance.writes().length).toBe(1)
    fireEvent.click(screen.getByRole('button', { name: 'Discard edits' }))
    await ready()
  })

  it('are retried once on reconnect', async () => {
    const replicas = await opened()
    // Fail the pre-write read, so that nothing is written.
    const lost = () => Promise.reject(new TypeError('lost'))
    instance.once('GET /addon-charts/example', lost)
    type(replicas, '3')
    act(() => replicas.blur())
    const field = replicas.closest('.form-field')
    await waitFor(() => expect(field?.textContent).toContain('Value was not saved: The server did not respond'))
    expect(screen.getByRole('button', { name: 'Retry: Replicas' })).toBeTruthy()
    expect(instance.writes()).toEqual([])
    await back()
    await waitFor(() => expect(instance.get('example').values).toEqual({ worker: { replicas: 3 } }))
    await waitFor(() => expect(field?.textContent).not.toContain('not saved'))
    expect(instance.writes().length).toBe(1)
  })

  it('are not retried after a rejection', async () => {
    const replicas = await opened()
    refuse()
    type(replicas, '3')
    act(() => replicas.blur())
    const field = replicas.closest('.form-field')
    await waitFor(() => expect(field?.textContent).toContain('Value was not saved: the cluster refused the addon. Select Retry to save it.'))
    await back()
    expect(field?.textContent).toContain('not saved')
    expect(instance.writes().length).toBe(1)
    fireEvent.click(screen.getByRole('button', { name: 'Retry: Replicas' }))
    await waitFor(() => expect(instance.get('example').values).toEqual({ worker: { replicas: 3 } }))
    await waitFor(() => expect(field?.textContent).not.toContain('not saved'))
  })

  it('clear their error when undone', async () => {
    const replicas = await opened()
    refuse()
    type(replicas, '3')
    act(() => replicas.blur())
    await screen.findByRole('alert')
    type(replicas, '')
    act(() => replicas.blur())
    await waitFor(() => expect(screen.queryByRole('alert')).toBeNull())
  })

  it('show progress when saving is slow', async () => {
    const replicas = await opened()
    let answer: (r: Response) => void = () => undefined
    instance.once('PATCH /addon-charts/example', () => new Promise((done) => (answer = done)))
    type(replicas, '3')
    act(() => replicas.blur())
    const field = replicas.closest('.form-field')
    expect(field?.textContent).not.toContain('Saving')
    await waitFor(() => expect(field?.textContent).toContain('Saving'))
    act(() => answer(problem(422, 'cluster-refused', 'the cluster refused the addon')))
    await waitFor(() => expect(field?.textContent).toContain('not saved'))
  })

  it('can be retried for secrets', async () => {
    await opened()
    const url = screen.getByLabelText<HTMLInputElement>('Connection URL')
    refuse()
    type(url, secret)
    act(() => url.blur())
    await waitFor(() => expect(installBlocker()).toBe('You have unsaved edits'))
    expect(screen.getByText('Value was not saved: the cluster refused the addon. Leave the field again to retry, or press Escape to discard it.')).toBeTruthy()
    fireEvent.click(install())
    expect(instance.writes().length).toBe(1)
    fireEvent.click(screen.getByRole('button', { name: 'Retry' }))
    await waitFor(() => expect(instance.get('example').secretKeys).toEqual(['database.url']))
    await waitFor(() => expect(allPageText()).not.toContain('canary-93'))
    act(() => instance.setPlan('example', clean))
    await ready()
  })

  it('can be discarded for secrets', async () => {
    await opened()
    const url = screen.getByLabelText<HTMLInputElement>('Connection URL')
    refuse()
    type(url, secret)
    act(() => url.blur())
    await waitFor(() => expect(installBlocker()).toBe('You have unsaved edits'))
    fireEvent.click(screen.getByRole('button', { name: 'Discard edits' }))
    expect(url.value).toBe('')
    await ready()
  })

  it('survive loading another user’s changes', async () => {
    const replicas = await opened()
    instance.charts.set('example', { ...instance.get('example'), generation: 9, observedGeneration: 9 })
    type(replicas, '3')
    act(() => replicas.blur())
    await screen.findByText('example was changed by another user')
    act(() => instance.notify('example'))
    fireEvent.click(screen.getByRole('button', { name: 'Load latest changes' }))
    await waitFor(() => expect(installBlocker()).toBe('You have unsaved edits'))
    fireEvent.click(install())
    expect(instance.writes()).toEqual([])
  })

  it.each([
    ['Replicas', '3', { values: { worker: { replicas: 3 } } }],
    ['Connection URL', secret, { secretValues: { 'database.url': secret } }],
  ])('are sent before installing: %s', async (label, value, change) => {
    await opened()
    type(screen.getByLabelText(label), value)
    fireEvent.click(install())
    await waitFor(() => expect(instance.writes()).toEqual([['PATCH /addon-charts/example', { ...change, suspend: true, generation: 5 }]]))
    await waitFor(() => expect(installBlocker()).toBe('Planning in progress'))
    act(() => instance.setPlan('example', clean))
    await ready()
    fireEvent.click(install())
    await waitForPage('example')
    expect(instance.get('example')).toMatchObject({ suspended: false, generation: 7 })
  })

  it.each([
    ['Replicas', '3', { values: { worker: { replicas: 3 } } }],
    ['Connection URL', secret, { secretValues: { 'database.url': secret } }],
  ])('are sent on back navigation: %s', async (label, value, change) => {
    await opened()
    type(screen.getByLabelText(label), value)
    window.history.pushState(null, '', '/portal/settings/addons/')
    act(() => void window.dispatchEvent(new PopStateEvent('popstate')))
    await waitForPage('Addons')
    await waitFor(() => expect(instance.writes()).toEqual([['PATCH /addon-charts/example', { ...change, suspend: true, generation: 5 }]]))
    expect(allPageText()).not.toContain('canary-93')
  })

  it('report failures on the next page', async () => {
    await opened()
    refuse()
    type(screen.getByLabelText('Replicas'), '3')
    window.history.pushState(null, '', '/portal/settings/addons/')
    act(() => void window.dispatchEvent(new PopStateEvent('popstate')))
    expect(await screen.findByText('Your last edit to example was not saved: the cluster refused the addon')).toBeTruthy()
  })

  it('warn before unload and flush on pagehide', async () => {
    await opened()
    const leaves = () => {
      const e = new Event('beforeunload', { cancelable: true })
      window.dispatchEvent(e)
      return !e.defaultPrevented
    }
    expect(leaves()).toBe(true)
    type(screen.getByLabelText('Replicas'), '3')
    expect(leaves()).toBe(false)
    type(screen.getByLabelText('Connection URL'), secret)
    const asked = instance.requests.length
    let kept: unknown
    instance.once('PATCH /addon-charts/example', (asked) => {
      kept = asked.keepalive
      return instance.handle(asked)
    })
    act(() => void window.dispatchEvent(new Event('pagehide')))
    // Sent synchronously, without the pre-write read.
    expect(instance.requests.slice(asked).map((a) => [a.method, a.body])).toEqual([['PATCH', { values: { worker: { replicas: 3 } }, secretValues: { 'database.url': secret }, suspend: true, generation: 5 }]])
    await waitFor(() => expect(instance.get('example').generation).toBe(6))
    expect(kept).toBe(true)
    await waitFor(() => expect(leaves()).toBe(true))
    expect(instance.writes().length).toBe(1)
  })

  it('are not sent after discarding', async () => {
    await opened()
    const replicas = screen.getByLabelText('Replicas')
    refuse()
    type(replicas, '3')
    act(() => replicas.blur())
    await waitFor(() => expect(installBlocker()).toBe('You have unsaved edits'))
    fireEvent.click(screen.getByRole('button', { name: 'Discard changes' }))
    await screen.findByText(/reverts to the previous pending change/)
    fireEvent.click(within(screen.getByRole('dialog', { name: 'Discard changes to example?' })).getByRole('button', { name: 'Revert' }))
    await waitForPage('example')
    await screen.findByText(/example is unchanged/)
    expect(instance.writes().length).toBe(1)
    expect(screen.queryByText(/not saved|unsaved/)).toBeNull()
  })

  it('are validated on Install', async () => {
    const replicas = await opened()
    type(replicas, '9')
    act(() => replicas.focus())
    fireEvent.click(install())
    await waitFor(() => expect(replicas.getAttribute('aria-invalid')).toBe('true'))
    expect(instance.writes()).toEqual([])
  })
})

describe('upgrade', () => {
  const upgrade = async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    const version = await screen.findByLabelText('Version')
    fireEvent.change(version, { target: { value: '1.3.0' } })
    fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
    await waitForPage('Plan for example')
    act(() => instance.setPlan('example', clean))
    await ready()
  }
  const revert = async () => {
    fireEvent.click(screen.getByRole('button', { name: 'Discard changes' }))
    const button = within(screen.getByRole('dialog', { name: 'Discard changes to example?' })).getByRole('button', { name: 'Revert' })
    await waitFor(() => expect(button.getAttribute('aria-disabled')).toBeNull()) // the history may still be loading
    fireEvent.click(button)
  }

  it('plans and installs', async () => {
    await upgrade()
    expect(instance.writes()).toEqual([['PATCH /addon-charts/example', { suspend: true, generation: 1, version: '1.3.0' }]])
    fireEvent.click(install())
    await waitForPage('example')
    expect(instance.get('example')).toMatchObject({ suspended: false, chart: { version: '1.3.0' } })
  })

  describe('newer versions', () => {
    const versions = 'GET /addon-charts/example/versions'
    const opened = async () => {
      visit(instance, { page: 'upgrade', name: 'example' })
      return screen.findByLabelText<HTMLSelectElement>('Newer versions')
    }

    it('can be selected or typed', async () => {
      instance.always(versions, () => Response.json({ name: 'example', chart: instance.get('example').chart, versions: ['1.10.0', '1.2.0', '1.0.0'], newer: ['1.10.0', '1.2.0'] }))
      const newer = await opened()
      await waitFor(() => expect([...newer.options].map((o) => o.text)).toEqual(['2 versions available', '1.10.0', '1.2.0']))
      const version = screen.getByLabelText<HTMLInputElement>('Version')
      fireEvent.change(newer, { target: { value: '1.10.0' } })
      expect([version.value, newer.value]).toEqual(['1.10.0', '1.10.0'])
      fireEvent.change(version, { target: { value: '1.1.0' } })
      expect(newer.value).toBe('')
      fireEvent.change(newer, { target: { value: '1.2.0' } })
      fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
      await waitForPage('Plan for example')
      expect(instance.get('example').chart.version).toBe('1.2.0')
    })

    it('reports that there are none', async () => {
      const newer = await opened()
      expect(await screen.findByText('No versions newer than 1.0.0')).toBeTruthy()
      expect(newer.disabled).toBe(true)
    })

    it('reports registry errors', async () => {
      instance.always(versions, () => problem(502, 'registry', 'the registry r cannot be reached', { hint: 'name the version that is wanted' }))
      const newer = await opened()
      expect(await screen.findByText('the registry r cannot be reached. name the version that is wanted')).toBeTruthy()
      expect(newer.disabled).toBe(true)
    })

    it('are hidden for a different chart', async () => {
      await opened()
      fireEvent.change(screen.getByLabelText('Chart', { selector: 'input' }), { target: { value: 'oci://registry.example.org/charts/other' } })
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
    fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
    await waitForPage('Plan for example')
    act(() => instance.setPlan('example', { ...clean, chart: { name: 'example', version: '0.9.0' } }))
    expect(await screen.findByText('(downgrade)')).toBeTruthy()
  })

  it('reverts on discard', async () => {
    await upgrade()
    await revert()
    expect(await screen.findByText('example was reverted to 1.0.0; nothing was installed')).toBeTruthy()
    expect(instance.get('example')).toMatchObject({ suspended: false, chart: { version: '1.0.0' }, values: {} })
  })

  it('does not revert another user’s change', async () => {
    await upgrade()
    instance.charts.set('example', { ...instance.get('example'), generation: 7, chart: { ref: 'oci://registry.example.org/charts/example', version: '2.0.0' } })
    await revert()
    expect(await screen.findByText('example was changed by another user, so your request was not applied')).toBeTruthy()
    expect(instance.writes().length).toBe(1)
    expect(instance.get('example').chart.version).toBe('2.0.0')
  })

  it('compares edits with the deployed revision', async () => {
    planned()
    const runs = { ref: 'oci://registry.example.org/charts/example', version: '1.0.0', digest: `sha256:${'a'.repeat(64)}` }
    instance.put('example', { values: { worker: { replicas: 2 } } })
    instance.always('GET /addon-charts/example/history', () => Response.json({ name: 'example', installs: [{ chart: runs, values: { worker: { replicas: 1 } }, secretRefs: {}, installedAt: '2026-01-01T00:00:00Z', ready: true }] }))
    visit(instance, { page: 'values', name: 'example' })
    const replicas = await screen.findByLabelText('Replicas')
    const field = replicas.closest('.form-field')
    await waitFor(() => expect(field?.textContent).toContain('Current: 1 · New: 2'))
    for (const n of ['3', '4']) {
      fireEvent.focus(replicas)
      fireEvent.change(replicas, { target: { value: n } })
      fireEvent.blur(replicas)
      await waitFor(() => expect(instance.get('example').values).toEqual({ worker: { replicas: Number(n) } }))
      await waitFor(() => expect(field?.textContent).toContain(`Current: 1 · New: ${n}`))
    }
  })

  it('reverts from the history', async () => {
    planned()
    const runs = { ref: 'oci://registry.example.org/charts/example', version: '1.0.0', digest: `sha256:${'a'.repeat(64)}` }
    instance.always('GET /addon-charts/example/history', () => Response.json({ name: 'example', installs: [{ chart: runs, values: { worker: { replicas: 2 } }, secretRefs: {}, installedAt: '2026-01-01T00:00:00Z', ready: true }] }))
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports' })
    await ready()
    await revert()
    expect(await screen.findByText(/example was reverted to 1.0.0/)).toBeTruthy()
    expect(instance.get('example')).toMatchObject({ suspended: false, chart: { version: '1.0.0' }, values: { worker: { replicas: 2 } } })
  })

  describe('reverting a secret', () => {
    const kept = { name: 'zaentrum-addon-example-values-0', keys: ['database.url'], kept: false, generated: false, referenced: [], seen: true }
    const list = (secrets: (typeof kept)[]) => instance.always('GET /addon-charts/example/values-secrets', () => Response.json({ name: 'example', secrets }))
    const replaced = async () => {
      instance.put('example', { secretKeys: ['database.url'], secretRefs: { 'database.url': { name: kept.name, key: 'database.url' } } })
      visit(instance, { page: 'values', name: 'example' })
      fireEvent.click(await screen.findByRole('button', { name: 'Replace: Connection URL' }))
      const url = await screen.findByLabelText('Connection URL')
      act(() => url.focus())
      fireEvent.change(url, { target: { value: secret } })
      act(() => url.blur())
      await waitFor(() => expect(instance.get('example').generation).toBe(2))
      act(() => instance.setPlan('example', clean))
      await screen.findByRole('button', { name: 'Install' })
      await ready()
    }
    const dialog = () => screen.getByRole('dialog', { name: 'Discard changes to example?' })

    it('restores an existing Secret', async () => {
      list([kept])
      await replaced()
      await revert()
      expect(await screen.findByText(/example was reverted/)).toBeTruthy()
      expect(instance.get('example').secretRefs).toEqual({ 'database.url': { name: kept.name, key: 'database.url' } })
    })

    it.each([
      ['is gone', []],
      ['has no such key any more', [{ ...kept, keys: ['other'] }]],
    ])('asks for a new value if the Secret %s', async (_, secrets) => {
      list(secrets)
      await replaced()
      await revert()
      expect(await within(dialog()).findByText(`Secret ${kept.name}, which held database.url, no longer exists`)).toBeTruthy()
      expect(screen.queryByText(/was reverted/)).toBeNull()
      expect(instance.writes().length).toBe(1)
      fireEvent.click(within(dialog()).getByRole('button', { name: 'Set the secret' }))
      await waitFor(() => expect(document.activeElement?.id).toBe('input-database.url'))
      expect(screen.queryByRole('dialog')).toBeNull()
    })

    it('reports a server-side failure', async () => {
      list([kept])
      await replaced()
      instance.once('PATCH /addon-charts/example', () => problem(409, 'conflict', 'a Secret is gone'))
      await revert()
      expect(await within(dialog()).findByText('a Secret is gone')).toBeTruthy()
      expect(within(dialog()).getByRole('button', { name: 'Set the secret' })).toBeTruthy()
      expect(screen.queryByText(/was reverted/)).toBeNull()
    })
  })

  describe('on top of a pending change', () => {
    const runs = { ref: 'oci://registry.example.org/charts/example', version: '1.0.0', digest: `sha256:${'a'.repeat(64)}` }
    const history = (more = {}) =>
      instance.always('GET /addon-charts/example/history', () => Response.json({ name: 'example', installs: [{ chart: runs, values: { worker: { replicas: 1 } }, secretRefs: {}, installedAt: '2026-01-01T00:00:00Z', ready: true, ...more }] }))
    const overAnother = async () => {
      instance.put('example', { suspended: true, phase: 'Planned', generation: 5, observedGeneration: 5, values: { worker: { replicas: 4 } } })
      visit(instance, { page: 'upgrade', name: 'example' })
      expect(await screen.findByText('example already has a pending change')).toBeTruthy()
      fireEvent.change(await screen.findByLabelText('Version'), { target: { value: '9.9.9' } })
      fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
      await waitForPage('Plan for example')
      act(() => instance.put('example', { phase: 'PlanFailed', message: 'no chart 9.9.9', observedGeneration: instance.get('example').generation }))
      fireEvent.click(await screen.findByRole('button', { name: 'Discard changes' }))
      return screen.getByRole('dialog', { name: 'Discard changes to example?' })
    }

    it('reverts both changes', async () => {
      history()
      const dialog = await overAnother()
      expect(await within(dialog).findByText(/revert to the deployed revision \(1.0.0\)/)).toBeTruthy()
      fireEvent.click(within(dialog).getByRole('button', { name: 'Revert' }))
      expect(await screen.findByText('example was reverted to 1.0.0; nothing was installed')).toBeTruthy()
      expect(instance.get('example')).toMatchObject({ suspended: false, chart: { version: '1.0.0' }, values: { worker: { replicas: 1 } } })
    })

    it('reverts several edits', async () => {
      history()
      instance.put('example', { suspended: true, phase: 'Planned', generation: 5, observedGeneration: 5, values: { worker: { replicas: 4 } } })
      visit(instance, { page: 'plan', name: 'example' })
      const replicas = await screen.findByLabelText('Replicas')
      for (const [i, value] of ['2', '3'].entries()) {
        fireEvent.focus(replicas)
        fireEvent.change(replicas, { target: { value } })
        fireEvent.blur(replicas)
        await waitFor(() => expect(instance.get('example').generation).toBe(6 + i))
        act(() => instance.setPlan('example', clean))
        await ready()
      }
      await revert()
      expect(await screen.findByText('example was reverted to 1.0.0; nothing was installed')).toBeTruthy()
      expect(instance.get('example')).toMatchObject({ suspended: false, values: { worker: { replicas: 1 } } })
    })

    it('falls back to the pending change without recorded values', async () => {
      history({ valuesLeftOut: true })
      const dialog = await overAnother()
      expect(await within(dialog).findByText(/reverts to the previous pending change \(1.0.0, suspended\)/)).toBeTruthy()
      fireEvent.click(within(dialog).getByRole('button', { name: 'Revert' }))
      expect(await screen.findByText('example was reverted to 1.0.0, suspended; nothing was installed')).toBeTruthy()
      expect(instance.get('example')).toMatchObject({ suspended: true, chart: { version: '1.0.0' }, values: { worker: { replicas: 4 } } })
    })

    it('disables Revert without a target', async () => {
      history({ valuesLeftOut: true })
      planned()
      visit(instance, { page: 'plan', name: 'example' })
      fireEvent.click(await screen.findByRole('button', { name: 'Discard changes' }))
      const dialog = screen.getByRole('dialog', { name: 'Discard changes to example?' })
      expect(await within(dialog).findByText(/The deployed values of example were not recorded/)).toBeTruthy()
      fireEvent.click(within(dialog).getByRole('button', { name: 'Revert' }))
      expect(instance.writes()).toEqual([])
    })
  })

  it('rejects an invalid digest', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    fireEvent.change(await screen.findByLabelText('Digest'), { target: { value: 'sha256:12' } })
    fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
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
    await screen.findByRole('region', { name: 'Images and ports' })
    fireEvent.click(screen.getByRole('button', { name: 'Cancel' }))
    fireEvent.click(within(screen.getByRole('dialog', { name: 'Cancel new?' })).getByRole('button', { name: 'Cancel new' }))
    await waitForPage('Addons')
    expect(screen.getByText('new was cancelled; nothing was installed')).toBeTruthy()
    expect(instance.writes()).toEqual([['DELETE /addon-charts/new?keepValues=false&generation=1', undefined]])
  })

  it('keeps it if another user installed it', async () => {
    instance.put('new', { suspended: true, registered: false, components: [], inputs, groups })
    delete instance.get('new').lastAppliedChart
    instance.setPlan('new', clean)
    visit(instance, { page: 'plan', name: 'new' })
    await screen.findByRole('region', { name: 'Images and ports' })
    fireEvent.click(screen.getByRole('button', { name: 'Cancel' }))
    const installed = { ...instance.get('new'), suspended: false, generation: 2, observedGeneration: 2, phase: 'Ready' as const, lastAppliedChart: instance.get('example').chart }
    instance.charts.set('new', installed) // without a stream event
    fireEvent.click(within(screen.getByRole('dialog', { name: 'Cancel new?' })).getByRole('button', { name: 'Cancel new' }))
    expect(await screen.findByText('new was changed by another user')).toBeTruthy()
    expect(instance.get('new')).toEqual(installed)
    expect(screen.queryByText(/was cancelled/)).toBeNull()
  })

  it('closes the dialog on a concurrent change', async () => {
    instance.put('new', { suspended: true, registered: false, components: [], inputs, groups })
    delete instance.get('new').lastAppliedChart
    instance.setPlan('new', clean)
    visit(instance, { page: 'plan', name: 'new' })
    await screen.findByRole('region', { name: 'Images and ports' })
    fireEvent.click(screen.getByRole('button', { name: 'Cancel' }))
    act(() => instance.put('new', { suspended: false, generation: 2, observedGeneration: 2, phase: 'Ready', lastAppliedChart: instance.get('example').chart }))
    expect(await screen.findByText('new was changed by another user')).toBeTruthy()
    expect(screen.queryByRole('dialog')).toBeNull()
    expect(instance.writes()).toEqual([])
  })
})

describe('missing chart', () => {
  const message = 'chart oci://registry.example.org/charts/example 9.9.9 not found: check reference and version'
  const mistyped = (parts = {}) => {
    instance.put('example', { suspended: true, phase: 'PlanFailed', message, chart: { ref: 'oci://registry.example.org/charts/example', version: '9.9.9' }, ...parts })
    delete instance.get('example').plan
  }

  it('lets a new addon change its version', async () => {
    mistyped({ components: [], registered: false })
    delete instance.get('example').lastAppliedChart
    visit(instance, { page: 'plan', name: 'example' })
    fireEvent.click(await screen.findByRole('link', { name: 'Change chart or version' }))
    await waitForPage('Chart for example')
    fireEvent.change(await screen.findByLabelText('Version'), { target: { value: '1.0.0' } })
    fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
    await waitForPage('Plan for example')
    expect(instance.get('example')).toMatchObject({ suspended: true, chart: { version: '1.0.0' } })
  })

  it('shows the error once for a deployed addon', async () => {
    mistyped()
    visit(instance, { page: 'plan', name: 'example' })
    expect((await screen.findByRole('link', { name: 'Change chart or version' })).getAttribute('href')).toBe('/portal/settings/addons/addon/example/upgrade')
    expect(screen.getAllByText(message).length).toBe(1)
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
    expect(screen.getAllByText(message).length).toBe(1)
  })
})

it('blocks Install while the stream lags the last write', async () => {
  planned()
  visit(instance, { page: 'plan', name: 'example' })
  const replicas = await screen.findByLabelText('Replicas')
  await ready()
  const old = instance.get('example')
  instance.notify = () => undefined // suppress stream events
  fireEvent.focus(replicas)
  fireEvent.change(replicas, { target: { value: '3' } })
  fireEvent.blur(replicas)
  await waitFor(() => expect(instance.get('example').generation).toBe(6))
  act(() => instance.emit('/addon-charts/example/events', 'addon', old))
  await waitFor(() => expect(installBlocker()).toBe('Planning in progress'))
  fireEvent.click(install())
  expect(instance.writes().length).toBe(1)
})

describe('after navigating away', () => {
  const elsewhere = () => {
    window.history.pushState(null, '', '/portal/settings/addons/rules')
    act(() => void window.dispatchEvent(new PopStateEvent('popstate')))
  }
  const held = (at: string, then: () => Response) => {
    let release: () => void = () => undefined
    instance.once(at, () => new Promise<Response>((done) => (release = () => done(then()))))
    return () => act(() => release())
  }

  it('an install does not redirect', async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    await screen.findByRole('region', { name: 'Images and ports' })
    await ready()
    const release = held('POST /addon-charts/example/install', () => Response.json({ name: 'example', generation: 6, observedGeneration: 5, chart: {} }))
    fireEvent.click(install())
    await waitFor(() => expect(instance.writes().length).toBe(1))
    elsewhere()
    await waitForPage('Rules')
    release()
    await act(() => vi.advanceTimersByTimeAsync(100))
    expect(window.location.pathname).toBe('/portal/settings/addons/rules')
  })

  it('a failed upgrade is reported without redirecting', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    fireEvent.change(await screen.findByLabelText('Version'), { target: { value: '1.3.0' } })
    const release = held('PATCH /addon-charts/example', () => problem(422, 'cluster-refused', 'the cluster refused the addon'))
    fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
    await waitFor(() => expect(instance.writes().length).toBe(1))
    elsewhere()
    await waitForPage('Rules')
    release()
    expect(await screen.findByText('Could not plan the change to example: the cluster refused the addon')).toBeTruthy()
    expect(window.location.pathname).toBe('/portal/settings/addons/rules')
  })

  it('a failed add is reported without redirecting', async () => {
    visit(instance, { page: 'add' })
    fireEvent.change(await screen.findByLabelText('Chart', { selector: 'input' }), { target: { value: 'oci://registry.example.org/charts/more' } })
    fireEvent.change(screen.getByLabelText('Version'), { target: { value: '1.0.0' } })
    const release = held('POST /addon-charts', () => problem(409, 'conflict', 'there is one already'))
    fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
    await waitFor(() => expect(instance.writes().length).toBe(1))
    elsewhere()
    await waitForPage('Rules')
    release()
    expect(await screen.findByText('Addon more already exists; nothing was added')).toBeTruthy()
    expect(window.location.pathname).toBe('/portal/settings/addons/rules')
  })
})

describe('chart URL query string', () => {
  const link = 'https://charts.example.org/example-1.0.0.tgz?sig=canary-94'
  beforeEach(() => {
    instance.put('example', { chart: { ref: link }, lastAppliedChart: { ref: link, digest: `sha256:${'a'.repeat(64)}` } })
  })

  it.each(['list', 'addon', 'plan', 'upgrade'] as const)('is hidden on the %s page', async (page) => {
    visit(instance, page === 'list' ? { page } : { page, name: 'example' })
    await screen.findAllByText((_, el) => el?.textContent.includes('example-1.0.0.tgz?…') ?? false)
    expect(allPageText()).not.toContain('canary-94')
  })

  it('is preserved if the URL is unchanged', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    fireEvent.click(await screen.findByRole('button', { name: 'Plan' }))
    await waitFor(() => expect(instance.writes()).toEqual([['PATCH /addon-charts/example', { suspend: true, generation: 1 }]]))
  })

  it('must be entered in full for a new URL', async () => {
    visit(instance, { page: 'upgrade', name: 'example' })
    const other = 'https://charts.example.org/example-2.0.0.tgz?sig=x'
    const field = await screen.findByLabelText('Chart', { selector: 'input' })
    fireEvent.change(field, { target: { value: 'https://charts.example.org/example-2.0.0.tgz?…' } })
    fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
    await waitFor(() => expect(field.getAttribute('aria-invalid')).toBe('true'))
    expect(instance.writes()).toEqual([])
    fireEvent.change(field, { target: { value: other } })
    fireEvent.click(screen.getByRole('button', { name: 'Plan' }))
    await waitFor(() => expect(instance.writes()).toEqual([['PATCH /addon-charts/example', { suspend: true, generation: 1, chart: other }]]))
  })
})

it('offers Secrets kept from a previous install', async () => {
  instance.put('again', { suspended: true, phase: 'Planned', inputs, groups })
  const { lastAppliedChart, ...doc } = instance.get('again')
  expect(lastAppliedChart).toBeTruthy()
  instance.charts.set('again', doc)
  const made = (name: string, createdAt: string, keys: string[]) => ({ name: `zaentrum-addon-again-values-${name}`, keys, createdAt, kept: true, generated: false, referenced: [], seen: true })
  const secrets = [made('a', '2026-01-01T00:00:00Z', ['database.url']), made('b', '2026-02-01T00:00:00Z', ['database.url', 'mail.password'])]
  instance.always('GET /addon-charts/again/values-secrets', () => Response.json({ name: 'again', secrets }))
  visit(instance, { page: 'plan', name: 'again' })
  expect(await screen.findByText('Secrets were kept from a previous install of again')).toBeTruthy()
  fireEvent.click(screen.getByRole('button', { name: 'Use existing Secret: Connection URL' }))
  const options = [...screen.getByLabelText<HTMLSelectElement>(/^Secret to read/).options].map((o) => o.text)
  expect(options[0]).toBe(`${new Date('2026-02-01T00:00:00Z').toLocaleString()} · has database.url, mail.password · kept · zaentrum-addon-again-values-b`)
  expect(options[1]).toBe(`${new Date('2026-01-01T00:00:00Z').toLocaleString()} · kept · zaentrum-addon-again-values-a`)
  fireEvent.click(screen.getByRole('button', { name: 'Use Secret' }))
  await waitFor(() => expect(screen.queryByText('Secrets were kept from a previous install of again')).toBeNull())
})

describe('concurrent changes', () => {
  const theirs = (replicas: number) => {
    const doc = instance.get('example')
    act(() => instance.put('example', { values: { worker: { replicas } }, suspended: true, generation: doc.generation + 1, observedGeneration: doc.generation + 1 }))
  }
  const opened = async () => {
    planned()
    visit(instance, { page: 'plan', name: 'example' })
    const replicas = await screen.findByLabelText<HTMLInputElement>('Replicas')
    await ready()
    return replicas
  }
  const elsewhere = () => screen.queryByText('example was changed by another user')

  it('are adopted without unsaved edits', async () => {
    const replicas = await opened()
    theirs(2)
    await waitFor(() => expect(replicas.value).toBe('2'))
    expect(elsewhere()).toBeNull()
    expect(await screen.findByText('The plan has changed. Review it again before installing.')).toBeTruthy()
    await ready()
    act(() => replicas.focus())
    fireEvent.change(replicas, { target: { value: '3' } })
    await waitFor(() => expect(instance.get('example').values).toEqual({ worker: { replicas: 3 } }))
    act(() => instance.setPlan('example', clean))
    await ready()
    expect(document.activeElement).toBe(replicas)
    theirs(4)
    await waitFor(() => expect(replicas.value).toBe('4'))
    expect(elsewhere()).toBeNull()
    expect(screen.queryByText(/not saved/)).toBeNull()
    expect(instance.writes().map(([, body]) => (body as { generation: number }).generation)).toEqual([6])
  })

  it('are not overwritten by unsaved edits', async () => {
    const replicas = await opened()
    act(() => replicas.focus())
    fireEvent.change(replicas, { target: { value: '3' } })
    theirs(2)
    await waitFor(() => expect(elsewhere()).toBeTruthy())
    expect(replicas.value).toBe('3')
    act(() => replicas.blur())
    expect(instance.get('example').values).toEqual({ worker: { replicas: 2 } })
    expect(instance.writes()).toEqual([])
  })

  it('are not adopted while a dialog is open', async () => {
    await opened()
    fireEvent.click(screen.getByRole('button', { name: 'Discard changes' }))
    theirs(2)
    await waitFor(() => expect(elsewhere()).toBeTruthy())
    expect(screen.queryByRole('dialog')).toBeNull()
  })
})
