import { fireEvent, screen, waitFor } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import { fakeClock } from '../testing/clock'
import { FakeServer, json, problem } from '../testing/fake-server'
import { click, fill, waitForPage, allPageText, visit } from '../testing/visit'

const secret = 'postgres://example:canary-93@db/x'

let instance: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  instance = new FakeServer()
})

async function open() {
  visit(instance, { page: 'add' })
  await waitForPage('Add an addon')
}

const field = (label: string) => screen.getByLabelText<HTMLInputElement>(label, { selector: 'input' })
const type = (label: string, value: string) => fireEvent.change(field(label), { target: { value } })
const plan = () => fireEvent.click(screen.getByRole('button', { name: 'Review plan' }))

/** Installs the previewed addon and returns the request that created it. */
async function install() {
  await waitForPage('Plan for example')
  expect(instance.writes()).toEqual([])
  await click('Install')
  await waitForPage('example')
  expect(instance.get('example').suspended).toBe(false)
  return instance.writes()[0]?.[1]
}

const created = { name: 'example', chart: 'oci://registry.example.org/charts/example', version: '1.2.0', generation: 0 }

describe('adding a chart', () => {
  it('uses the tag as the version', async () => {
    await open()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    expect(field('Name').getAttribute('placeholder')).toBe('example')
    plan()
    expect(await install()).toEqual(created)
  })

  it('installs the previewed version if none is entered', async () => {
    await open()
    type('Chart', created.chart)
    plan()
    await screen.findByText('2.0.0')
    instance.latest = '3.0.0'
    expect(await install()).toEqual({ ...created, version: '2.0.0' })
  })

  it('shows the stored plan if it differs from the preview', async () => {
    await open()
    type('Chart', created.chart)
    plan()
    await screen.findByText('2.0.0')
    instance.plan = { effects: ['an unexpected effect'] }
    await click('Install')
    await screen.findByText('An unexpected effect')
    expect(screen.getByText(/The plan has changed/)).toBeTruthy()
    expect(instance.get('example').suspended).toBe(true)
  })

  it.each(['during the write', 'never'])('watches the saved addon if the first read ends %s', async (when) => {
    const missing = () => problem(404, 'not-found', 'addon example not found')
    let endRead = () => {}
    instance.once('GET /addon-charts/example/events', missing)
    instance.once('GET /addon-charts/example', missing) // the form checks that the name is free
    instance.once('GET /addon-charts/example', () => new Promise((resolve) => (endRead = () => resolve(missing()))))
    instance.always('POST /addon-previews', () => problem(503, 'unavailable', 'the CRD is not installed'))
    instance.once('POST /addon-charts', async (request) => {
      if (when !== 'never') endRead()
      await new Promise((resolve) => setTimeout(resolve, 10))
      return instance.handle(request)
    })
    await open()
    type('Chart', `${created.chart}:1.2.0`)
    plan()
    await click('Save and plan')
    await screen.findByRole('button', { name: (text, el) => text === 'Install' && !el.hasAttribute('aria-disabled') })
    instance.setPlan('example', { effects: ['a later effect'] })
    await screen.findByText('A later effect')
  })

  it.each([
    ['Chart', 'ftp://x', 'add-ref'],
    ['Version', '1/2', 'add-version'],
    ['Digest', 'sha256:zz', 'add-digest'],
    ['Name', 'Not_One', 'add-name'],
  ])('rejects an invalid %s without a request', async (label, value, id) => {
    await open()
    type('Chart', 'oci://registry.example.org/charts/example')
    if (label !== 'Version') type('Version', '1.0.0')
    type(label, value)
    const before = instance.requests.length
    plan()
    await waitFor(() => expect(document.activeElement?.id).toBe(id))
    expect(document.activeElement?.getAttribute('aria-invalid')).toBe('true')
    expect(instance.requests.slice(before).filter((a) => a.path.startsWith('/addon-charts'))).toEqual([])
  })

  it('does not overwrite an existing addon', async () => {
    instance.put('example')
    const before = instance.charts.get('example')?.generation
    await open()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    plan()
    expect((await screen.findByRole('link', { name: 'Change chart or version' })).getAttribute('href')).toBe(
      '/portal/settings/addons/addon/example/upgrade',
    )
    expect(instance.charts.get('example')?.generation).toBe(before)
  })

  it('shows server errors', async () => {
    instance.once('POST /addon-previews', () =>
      problem(409, 'name-taken', 'the name example belongs to an app that was registered by hand', {
        hint: 'give it another name',
      }),
    )
    await open()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    plan()
    const alert = await screen.findByRole('alert')
    expect(alert.textContent).toContain('registered by hand')
    expect(alert.textContent).toContain('Give it another name')
    fireEvent.click(screen.getByRole('link', { name: 'Change chart or version' }))
    await waitForPage('Add an addon')
    expect([field('Chart').value, field('Version').value]).toEqual([created.chart, '1.2.0'])
  })

  it('is disabled if the server cannot install charts', async () => {
    instance.availability = { available: false, note: 'it runs outside of a cluster' }
    await open()
    expect((await screen.findAllByText('This server cannot install charts')).length).toBe(2)
    expect(screen.getByText('It runs outside of a cluster')).toBeTruthy()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    plan()
    expect(instance.writes()).toEqual([])
  })
})

describe('pasting a document', () => {
  const paste = (doc: unknown) => {
    const area = screen.getByLabelText<HTMLTextAreaElement>('Document')
    fireEvent.paste(area)
    fireEvent.change(area, { target: { value: typeof doc === 'string' ? doc : JSON.stringify(doc) } })
    return area
  }

  it('fills the form and extracts secrets', async () => {
    await open()
    instance.pasted = { values: { worker: { replicas: 2 } }, secrets: ['database.password'] }
    const area = paste(`kind: ZaentrumAddon
spec:
  chart: {ref: ${created.chart}, version: 1.2.0}
  values:
    worker: {replicas: 2}
    database:
      password: ${secret}`)
    const list = await screen.findByRole('list', { name: 'from the document' })
    expect(area.value).toBe('')
    expect(list.textContent).toContain('Values: worker.replicas, database.password')
    expect(allPageText()).not.toContain('canary-93')
    plan()
    expect(await install()).toEqual({
      ...created,
      values: { worker: { replicas: 2 } },
      secretValues: { 'database.password': secret },
    })
    expect(instance.previews()[0]?.create?.values).toBeUndefined()
    expect(allPageText()).not.toContain('canary-93')
  })

  it('installs the values with the types that the server returns', async () => {
    await open()
    const values = { image: { tag: '7.40' } }
    instance.pasted = { values }
    paste(`chart: ${created.chart}\nversion: 1.2.0\nvalues:\n  image: {tag: 7.40}`)
    await screen.findByRole('list', { name: 'from the document' })
    plan()
    expect(await install()).toEqual({ ...created, values })
    expect(instance.previews()[0]?.pasted).toMatchObject({ values: { image: { tag: 7.4 } }, written: values })
  })

  it('shows why the server refuses the values, and opens no plan', async () => {
    await open()
    instance.pasted = { values: {}, problems: [{ message: 'storage has no value', hint: 'delete the line' }] }
    paste(`chart: ${created.chart}\nversion: 1.2.0\nvalues:\n  storage:`)
    await screen.findByRole('list', { name: 'from the document' })
    plan()
    await screen.findByText(/storage has no value/)
    expect(instance.previews()).toHaveLength(1)
    fireEvent.click(screen.getByRole('button', { name: 'Discard imported values' }))
    expect(screen.queryByText(/storage has no value/)).toBeNull()
  })

  it('carries the document over to an addon that has the name', async () => {
    instance.put('example', { values: { kept: 1 } })
    instance.pasted = { values: { level: 'debug' }, secrets: ['password'] }
    await open()
    paste({ chart: created.chart, version: '1.2.0', values: { level: 'debug', password: secret } })
    await screen.findByRole('list', { name: 'from the document' })
    plan()
    fireEvent.click(await screen.findByRole('link', { name: 'Edit values' }))
    await waitForPage('Values for example')
    const patch = { values: { kept: 1, level: 'debug' }, secretValues: { password: secret } }
    await waitFor(() => expect(instance.previews().at(-1)).toEqual({ name: 'example', patch }))
    expect(allPageText()).not.toContain('canary-93')
  })

  it('moves the focus to the heading when the document is discarded', async () => {
    await open()
    paste({ level: 'debug' })
    fireEvent.click(await screen.findByRole('button', { name: 'Discard imported values' }))
    await waitForPage('Add an addon')
  })

  it('lists every imported path', async () => {
    await open()
    paste({ values: Object.fromEntries(Array.from({ length: 22 }, (_, i) => [`v${i}`, i])) })
    const list = await screen.findByRole('list', { name: 'from the document' })
    expect(list.querySelector('details summary')?.textContent).toBe('and 10 more')
    expect(list.querySelector('li details code')?.textContent).toBe(
      Array.from({ length: 10 }, (_, i) => `v${i + 12}`).join(', '),
    )
  })

  it('requires confirmation to send secrets as plain values', async () => {
    await open()
    paste({
      chart: 'oci://registry.example.org/charts/example',
      version: '1.2.0',
      values: { accounts: [{ password: secret }] },
    })
    await screen.findByRole('list', { name: 'from the document' })
    instance.pasted = { values: {}, plainSecrets: ['accounts[0].password'] }
    plan()
    await screen.findByText('accounts[0].password')
    instance.pasted = undefined
    await click('Send them as plain values anyway')
    expect(await install()).toEqual({ ...created, values: { accounts: [{ password: secret }] } })
    expect(
      instance
        .previews()
        .slice(0, 2)
        .map((request) => request.pasted?.allowPlainSecrets),
    ).toEqual([false, true])
  })

  it('reports syntax errors and keeps the text', async () => {
    await open()
    const area = paste('{"chart": oops')
    await waitFor(() => expect(area.getAttribute('aria-invalid')).toBe('true'))
    expect(document.getElementById(`${area.id}-error`)?.textContent).toContain('line 1, column 11')
    expect(area.value).toBe('{"chart": oops')
  })

  it('merges with the values that were entered on the plan', async () => {
    await open()
    type('Chart', `${created.chart}:1.2.0`)
    plan()
    await fill('YAML or JSON', 'greeting: hello')
    await waitFor(() => expect(instance.previews().at(-1)?.create?.values).toEqual({ greeting: 'hello' }))
    window.history.back()
    await waitForPage('Add an addon')
    paste({ replicas: 2 })
    plan()
    expect(await install()).toEqual({ ...created, values: { greeting: 'hello', replicas: 2 } })
  })

  it('is offered on a new addon’s plan', async () => {
    await open()
    type('Chart', `${created.chart}:1.2.0`)
    plan()
    await screen.findByText('Import a values file')
    paste({ replicas: 2 })
    await screen.findByRole('list', { name: 'from the document' })
    expect(await install()).toEqual({ ...created, values: { replicas: 2 } })
  })

  it('asks before an imported document is replaced or left', async () => {
    await open()
    paste({ first: 1 })
    fireEvent.click(screen.getByRole('link', { name: 'Services' }))
    await click('Keep editing')
    paste({ second: 2 })
    const imported = screen.getByRole('list', { name: 'from the document' })
    expect(imported.textContent).toBe('Values: first')
    await click('Replace')
    expect(imported.textContent).toBe('Values: second')
  })

  it('opens no plan while the box has text that was not imported', async () => {
    await open()
    type('Chart', `${created.chart}:1.2.0`)
    await fill('Document', 'replicas: 2')
    plan()
    await screen.findByText('Import this document, or delete its text')
    expect(instance.previews()).toEqual([])
  })

  it('can discard imported values', async () => {
    await open()
    paste({ chart: 'oci://registry.example.org/charts/example', version: '1.2.0', values: { a: 1 } })
    await screen.findByRole('list', { name: 'from the document' })
    fireEvent.click(screen.getByRole('button', { name: 'Discard imported values' }))
    plan()
    expect(await install()).toEqual(created)
  })
})

it('registers an address after a dry run', async () => {
  instance.always('POST /addons', () =>
    json({ name: 'radio', address: 'http://radio', tiles: [{ title: 'Stations' }], slots: [], components: [] }),
  )
  await open()
  type('Address', ' http://radio ')
  await click('Review')
  await screen.findByText('Stations')
  const request = { proxyUrl: 'http://radio', replaceAddress: false }
  expect(instance.writes()).toEqual([['POST /addons', { ...request, dryRun: true }]])
  await click('Register')
  await screen.findByText('radio was registered')
  expect(instance.writes()[1]).toEqual(['POST /addons', request])
})
