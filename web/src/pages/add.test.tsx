import { fireEvent, screen, waitFor } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import { fakeClock } from '../testing/clock'
import { FakeServer, problem } from '../testing/fake-server'
import { waitForPage, allPageText, visit } from '../testing/visit'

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
const plan = () => fireEvent.click(screen.getByRole('button', { name: 'Plan' }))

describe('adding a chart', () => {
  it('uses the tag as the version', async () => {
    await open()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    expect(field('Name').getAttribute('placeholder')).toBe('example')
    plan()
    await waitForPage('Plan for example')
    expect(instance.writes()).toEqual([['POST /addon-charts', { chart: 'oci://registry.example.org/charts/example', version: '1.2.0', generation: 0 }]])
    expect(await screen.findByText('Waiting for the operator to plan example')).toBeTruthy()
  })

  it.each([
    ['Chart', 'ftp://x', 'add-ref'],
    ['Version', '', 'add-version'],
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

  it('shows a server version error on its field', async () => {
    await open()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    instance.once('POST /addon-charts', () => problem(400, 'invalid', 'invalid version "1.2.0"', { trace: 'f00' }))
    plan()
    await waitFor(() => expect(document.activeElement?.id).toBe('add-version'))
    expect(field('Version').getAttribute('aria-invalid')).toBe('true')
    expect(screen.queryByRole('alert')).toBeNull()
    expect(allPageText()).not.toContain('f00')
  })

  it('does not overwrite an existing addon', async () => {
    instance.put('example')
    const before = instance.charts.get('example')?.generation
    await open()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    plan()
    expect((await screen.findByRole('link', { name: 'Change chart or version' })).getAttribute('href')).toBe('/portal/settings/addons/addon/example/upgrade')
    expect(instance.charts.get('example')?.generation).toBe(before)
  })

  it('shows server errors', async () => {
    instance.once('POST /addon-charts', () => problem(409, 'name-taken', 'the name example belongs to an app that was registered by hand', { hint: 'give it another name' }))
    await open()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    plan()
    const alert = await screen.findByRole('alert')
    expect(alert.textContent).toContain('registered by hand')
    expect(alert.textContent).toContain('give it another name')
    expect(field('Chart').value).toContain('example:1.2.0')
  })

  it('reuses the idempotency key after a lost response', async () => {
    await open()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    let lost = 3
    instance.always('POST /addon-charts', (asked) => {
      const answer = instance.handle(asked)
      if (lost-- > 0) throw new TypeError('no answer')
      return answer
    })
    plan()
    expect((await screen.findByRole('alert')).textContent).toContain('The server did not respond')
    expect(instance.charts.get('example')?.generation).toBe(1)
    plan()
    await waitForPage('Plan for example')
    const keys = () => instance.requests.filter((a) => a.method === 'POST').map((a) => a.headers.get('Idempotency-Key'))
    expect([keys().length, new Set(keys()).size]).toEqual([4, 1])
  })

  it('uses a new key if the request changed', async () => {
    await open()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    instance.always('POST /addon-charts', () => {
      throw new TypeError('no answer')
    })
    plan()
    await screen.findByRole('alert')
    type('Name', 'other')
    plan()
    await waitFor(() => expect(instance.requests.filter((a) => a.method === 'POST').length).toBe(6), { timeout: 30_000 })
    expect(new Set(instance.requests.filter((a) => a.method === 'POST').map((a) => a.headers.get('Idempotency-Key'))).size).toBe(2)
  })

  it('is disabled if the server cannot install charts', async () => {
    instance.availability = { available: false, note: 'it runs outside of a cluster' }
    await open()
    expect((await screen.findAllByText('This server cannot install charts')).length).toBe(2)
    expect(screen.getByText('it runs outside of a cluster')).toBeTruthy()
    type('Chart', 'oci://registry.example.org/charts/example:1.2.0')
    plan()
    expect(instance.writes()).toEqual([])
  })
})

describe('pasting a document', () => {
  const paste = (doc: unknown) => {
    const area = screen.getByLabelText<HTMLTextAreaElement>('Document')
    area.value = typeof doc === 'string' ? doc : JSON.stringify(doc)
    fireEvent.paste(area)
    return area
  }

  it('fills the form and extracts secrets', async () => {
    await open()
    const area = paste({ chart: 'oci://registry.example.org/charts/example', version: '1.2.0', values: { worker: { replicas: 2 }, database: { password: secret } } })
    const list = await screen.findByRole('list', { name: 'from the document' })
    expect(area.value).toBe('')
    expect(list.textContent).toContain('Values: worker.replicas')
    expect(list.textContent).toContain('Moved to secret inputs: database.password')
    expect(allPageText()).not.toContain('canary-93')
    plan()
    await waitForPage('Plan for example')
    expect(instance.writes()).toEqual([
      ['POST /addon-charts', { chart: 'oci://registry.example.org/charts/example', version: '1.2.0', values: { worker: { replicas: 2 } }, secretValues: { 'database.password': secret }, generation: 0 }],
    ])
    expect(allPageText()).not.toContain('canary-93')
  })

  it('lists every imported path', async () => {
    await open()
    paste({ values: Object.fromEntries(Array.from({ length: 22 }, (_, i) => [`v${i}`, i])) })
    const list = await screen.findByRole('list', { name: 'from the document' })
    expect(list.querySelector('details summary')?.textContent).toBe('and 10 more')
    expect(list.querySelector('details code')?.textContent).toBe(Array.from({ length: 10 }, (_, i) => `v${i + 12}`).join(', '))
  })

  it('requires confirmation to send secrets as plain values', async () => {
    await open()
    paste({ chart: 'oci://registry.example.org/charts/example', version: '1.2.0', values: { accounts: [{ password: secret }] } })
    await screen.findByRole('list', { name: 'from the document' })
    plan()
    await waitFor(() => expect(document.activeElement?.id).toBe('add-plain'))
    expect(instance.writes()).toEqual([])
    fireEvent.click(screen.getByLabelText('Send them as plain values anyway'))
    plan()
    await waitForPage('Plan for example')
    expect(instance.writes().length).toBe(1)
  })

  it('reports syntax errors and keeps the text', async () => {
    await open()
    const area = paste('{"chart": oops')
    await waitFor(() => expect(area.getAttribute('aria-invalid')).toBe('true'))
    expect(document.getElementById(`${area.id}-error`)?.textContent).toContain('line 1, column 11')
    expect(area.value).toBe('{"chart": oops')
  })

  it('can discard imported values', async () => {
    await open()
    paste({ chart: 'oci://registry.example.org/charts/example', version: '1.2.0', values: { a: 1 } })
    await screen.findByRole('list', { name: 'from the document' })
    fireEvent.click(screen.getByRole('button', { name: 'Discard imported values' }))
    plan()
    await waitForPage('Plan for example')
    expect(instance.writes()).toEqual([['POST /addon-charts', { chart: 'oci://registry.example.org/charts/example', version: '1.2.0', generation: 0 }]])
  })
})
