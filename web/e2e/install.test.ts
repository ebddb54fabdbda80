import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { waitVisible, browserFixture, type Visitor } from './browser'
import { api, control, eventually, testbed } from './testbed'

// The life cycle of one addon. Each test continues from the previous one.

const visit = browserFixture()
const name = 'example'

interface Chart {
  phase: string
  suspended: boolean
  registered: boolean
  values: { worker?: { replicas?: number; logLevel?: string } }
  secretRefs: Record<string, { name: string }>
  chart: { version: string }
  generation: number
  pendingPrune?: unknown[]
}

async function addon(): Promise<Chart> {
  return (await api('GET', `/addon-charts/${name}`)).body as unknown as Chart
}

/** The password input, which exists only while the secret is being edited. */
const secret = (v: Visitor): Locator => v.page.locator('input[id="input-database.url"]')

const secretField = (v: Visitor): Locator =>
  v.page.locator('.form-field').filter({ has: v.page.locator('[id="input-database.url"]') })

/** Types the secret and submits it. */
async function enterSecret(v: Visitor): Promise<void> {
  await secret(v).fill(testbed.canary)
  await secret(v).press('Enter')
  await expect.poll(async () => secret(v).count()).toBe(0)
  await v.expectNoLeak()
}

async function previewAdd(v: Visitor, version: string, status = '1 input missing'): Promise<void> {
  await v.signIn('admin', '/add')
  await v.textbox('Chart').fill(testbed.registry + name)
  await v.textbox('Version').fill(version)
  await v.button('Review plan').click()
  await waitVisible(v.page.getByText(status))
}

async function paste(v: Visitor, text: string): Promise<void> {
  await v.editor('Document').fill(text)
  await v.button('Import').click()
}

async function waitInstalled(v: Visitor): Promise<void> {
  await waitVisible(v.heading(name))
  await waitVisible(v.page.getByText('Ready and registered'))
}

test('validates the add form', async () => {
  const v = await visit()
  await v.signIn()
  await v.button('Add').click()
  await waitVisible(v.heading('Add an addon'))
  await v.checkPage()
  const invalid = v.page.locator('.field-error')
  await v.button('Review plan').click()
  await waitVisible(invalid)
  await expect.poll(async () => v.focused()).toBe('add-ref')
  await v.checkPage()
  await v.textbox('Chart').fill(testbed.registry + name)
  await v.textbox('Version').fill('1.2.0')
  await v.textbox('Digest').fill('sha256:12')
  await v.textbox('Name').fill('No Name')
  await v.button('Review plan').click()
  await expect.poll(async () => invalid.count()).toBe(2)
  expect(v.requests('POST /api/portal')).toBe(0)
})

test('links missing inputs to their fields and disables Install', async () => {
  const v = await visit()
  await previewAdd(v, '1.2.0')
  await waitVisible(v.page.getByText('1 input needed to plan'))
  await waitVisible(v.page.getByText('1 input missing'))
  await v.checkPage()
  await v.screenshot('install-form')
  expect(await v.page.locator('.field-error, .badge.bad, [aria-invalid]').count()).toBe(0)
  // The error links to its field, and the disabled button does nothing.
  await v.link('database.url').click()
  await expect.poll(async () => v.page.evaluate(() => document.activeElement?.getAttribute('type'))).toBe('password')
  expect(await secret(v).getAttribute('autocomplete')).toBe('new-password')
  await v.button('Install').click({ force: true })
  expect(v.requests('POST /api/portal/addon-charts/example/install')).toBe(0)
  // An out-of-range number is rejected without a request.
  const replicas = await v.input('worker.replicas')
  await replicas.fill('9')
  await replicas.press('Tab')
  await waitVisible((await v.field('worker.replicas')).locator('.field-error'))
  await v.checkPage()
  expect(v.requests('POST /api/portal/addon-previews')).toBe(1)
  expect((await api('GET', `/addon-charts/${name}`)).status).toBe(404)
})

test('saves a secret once without leaking it, then installs', async () => {
  const v = await visit()
  await previewAdd(v, '~1.2')
  await enterSecret(v)
  await v.enabledButton('Install')
  await v.checkPage()
  await v.unfold('Workloads')
  await v.unfold('Objects')
  await waitVisible(
    v.page.getByRole('region', { name: 'Images and ports table' }).getByText('ghcr.io/example/example-worker:4.1.0'),
  )
  await waitVisible(v.page.getByRole('list', { name: 'Objects that change' }).getByText('Deployment/example-worker'))
  await v.button('Install').click()
  await waitInstalled(v)
  expect((await control({ do: 'secret-holds', name, path: 'database.url' })).holds).toBe(true)
  for (const component of ['example', 'example-worker']) {
    await waitVisible(v.component(component).getByText('1/1 pods ready'))
  }
  await v.checkPage()
  expect(await v.link('Open').getAttribute('href')).toMatch(/^\//)
  const now = await addon()
  expect([now.phase, now.suspended, now.registered]).toEqual(['Ready', false, true])
})

test('shows the setup checklist', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}`)
  await v.link('Setup').click()
  await waitVisible(v.heading(`Set up ${name}`))
  await waitVisible(
    v
      .heading(`Set up ${name}`)
      .locator('..')
      .getByText(/Ready|Needs setup/),
  )
  await expect.poll(async () => v.page.getByRole('main').getByRole('listitem').count()).toBeGreaterThan(0)
  await v.checkPage()
  await v.screenshot('setup')
  // An unknown addon has no checklist.
  await v.go('/addon/unknown/setup')
  await waitVisible(v.page.getByText('unknown has no checklist'))
})

test('leaves the addon unchanged if the user types Replicas 0 and walks away', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}/values`)
  await waitVisible(v.page.getByText('No changes yet'))
  const before = await addon()
  await v.checkPage()
  const replicas = await v.input('worker.replicas')
  await replicas.fill('0')
  await waitVisible(v.page.getByText('replicas: 1 → 0'))
  await waitVisible(v.page.getByRole('list', { name: 'Objects that change' }).getByText('Deployment/example-worker'))
  await v.enabledButton('Apply changes')
  await v.button('Clear: Connection URL').click()
  await waitVisible(v.page.getByText('1 input missing'))
  await v.button('Revert: Connection URL').click()
  await v.enabledButton('Apply changes')
  await v.button('Replace: Connection URL').click()
  await enterSecret(v)
  await waitVisible(secretField(v).getByText('New: replaced'))
  await v.enabledButton('Apply changes')
  await v.checkPage()
  await v.go('')
  await waitVisible(v.row(name).filter({ hasText: 'Ready' }))
  expect(await addon()).toMatchObject({ generation: before.generation, suspended: false, phase: 'Ready' })
  await eventually(
    'no preview is left',
    async () =>
      (await control({ do: 'kubectl', args: ['get', 'zaentrumaddonpreviews,secrets', '-o', 'name'] })).out?.includes(
        'preview',
      ) === false,
  )
})

test('loses no edit to an import, a reload or a failed request', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}/values`)
  const replicas = await v.input('worker.replicas')
  await v.unfold('Import a values file')
  await replicas.fill('x')
  await paste(v, 'worker: {replicas: 3}')
  await expect.poll(() => replicas.inputValue()).toBe('3')

  // The field is edited while the check of a document is held.
  const edited = Promise.withResolvers<undefined>()
  await v.page.route('**/api/portal/**', async (route) => {
    if (route.request().postData()?.includes('"pasted"')) await edited.promise
    await route.continue()
  })
  await paste(v, 'worker: {logLevel: warn}')
  await replicas.fill('2')
  await waitVisible(v.page.getByText('replicas: 1 → 2'))
  edited.resolve(undefined)
  await waitVisible(v.page.getByText('Values: worker.logLevel'))
  await v.enabledButton('Apply changes')
  expect(await replicas.inputValue()).toBe('2')
  await v.page.unrouteAll()

  const asked = v.page.waitForEvent('dialog')
  await v.page.evaluate(() => void setTimeout(() => location.reload()))
  await (await asked).dismiss()
  expect(await replicas.inputValue()).toBe('2')

  const apply = await v.enabledButton('Apply changes')
  await v.context.setOffline(true)
  await apply.click()
  const error = v.page.getByRole('main').getByText('The server did not respond')
  await waitVisible(error)
  await v.enabledButton('Apply changes')
  expect([await error.count(), await replicas.inputValue()]).toEqual([1, '2'])
})

test('reports an upgrade to a missing version', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}/upgrade`)
  await v.textbox('Version').fill('9.9.9')
  await v.button('Review plan').click()
  await waitVisible(v.link('Change chart or version'))
  await v.checkPage()
  expect(await v.button('Upgrade').getAttribute('aria-disabled')).toBe('true')
  expect(await addon()).toMatchObject({ chart: { version: '1.2.0' }, suspended: false })
})

test('rotates a secret without installing an abandoned plan', async () => {
  const before = await addon()
  await api('PATCH', `/addon-charts/${name}`, { version: '1.3.0', values: { worker: { replicas: 0 } }, suspend: true })
  const v = await visit()
  await v.signIn()
  await waitVisible(v.row(name).filter({ hasText: 'Suspended' }).filter({ hasText: '1.2.0 deployed, 1.3.0 desired' }))
  await v.checkPage()
  await v.go(`/addon/${name}/values`)
  await v.button('Replace: Connection URL').click()
  await enterSecret(v)
  await waitVisible(v.page.getByText('Include or discard the pending change first'))
  await v.checkPage()
  await v.button('Discard pending change').click()
  await v.button('Discard').click()
  await v.waitForIdle()
  await (await v.enabledButton('Apply changes')).click()
  await waitInstalled(v)
  const after = await addon()
  expect([after.chart.version, after.values]).toEqual(['1.2.0', before.values])
  expect(after.secretRefs).not.toEqual(before.secretRefs)
})

test('upgrades to the latest version and rolls back', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}/upgrade`)
  await waitVisible(v.textbox('Version'))
  await v.checkPage()
  await v.button('Review plan').click()
  await v.enabledButton('Upgrade')
  await v.expectInView(v.heading('Plan for example 1.2.0 → 1.3.0'))
  await v.screenshot('upgrade')
  await (await v.input('worker.replicas')).fill('3')
  await waitVisible(v.page.getByText('replicas: 1 → 3'))
  await v.checkPage()
  expect(v.requests('PATCH')).toBe(0)
  await v.button('Upgrade').click()
  await waitInstalled(v)
  await waitVisible(v.component('example-worker').getByText('3/3 pods ready'))
  expect((await addon()).chart.version).toBe('1.3.0')
  // The obsolete ConfigMap is pruned once the Job has completed, which would change the plan under review.
  await eventually('the obsolete ConfigMap is pruned', async () => ((await addon()).pendingPrune ?? []).length === 0)

  await v.selectAction(name, 'Roll back')
  await waitVisible(v.page.getByText('replicas: 3 → 1'))
  await v.applyConfirmed('Roll back', 'Downgrade')
  await waitInstalled(v)
  expect((await addon()).chart.version).toBe('1.2.0')
})

test('suspends and resumes', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}`)
  await v.selectAction(name, 'Suspend')
  await waitVisible(v.page.getByText(`${name} is suspended`))
  expect((await addon()).suspended).toBe(true)
  await v.link('Addons').first().click()
  await v
    .row(name)
    .getByRole('button', { name: `Actions for ${name}` })
    .click()
  await v.button('Resume').click()
  await eventually('it is resumed', async () => !(await addon()).suspended)
})

test('confirms removal and keeps values on request', async () => {
  const v = await visit()
  await v.signIn()
  await v
    .row(name)
    .getByRole('button', { name: `Actions for ${name}` })
    .click()
  await v.checkPage()
  await v.page.keyboard.press('ArrowUp')
  expect(await v.focused()).toBe('Remove')
  await v.page.keyboard.press('Enter')
  await waitVisible(v.heading(`Remove ${name}`))
  await waitVisible(v.page.getByText(/PersistentVolumeClaim\/.*: its data may be deleted/))
  await waitVisible(v.page.getByText('data encrypted with them becomes unreadable'))
  await v.page.getByLabel(/^This permanently deletes data/).fill('exampel')
  await v.button(`Remove ${name}`).click({ force: true })
  expect(v.requests('DELETE')).toBe(0)
  await v.page.getByLabel('Keep values').check()
  await waitVisible(v.page.getByText('Kept: secrets and generated values'))
  await v.checkPage()
  await v.page.getByLabel(/^This permanently deletes data/).fill(name)
  await (await v.enabledButton(`Remove ${name}`)).click()
  await waitVisible(v.heading('Addons'))
  await waitVisible(v.page.getByText(`${name} was removed; its secrets and generated values were kept`))
  await waitVisible(v.page.getByText('No addons yet'))
  expect(
    v.requestLog.filter((a) => a.startsWith('DELETE ')).every((a) => a.includes('?keepValues=true&generation=')),
  ).toBe(true)
  await v.link('Data kept by removed addons').click()
  await waitVisible(v.page.getByRole('row', { name: /Secret\/zaentrum-addon-example-/ }))
  await v.checkPage()
  await v.screenshot('kept')
  await v.checkScreen()
})

test('merges a paste into a new addon’s edits, and asks before it replaces a kept key', async () => {
  const v = await visit()
  await previewAdd(v, '', 'Plan for example')
  await (await v.input('worker.replicas')).fill('2')
  await v.unfold('Import a values file')
  await paste(v, 'worker: {logLevel: warn}')
  await waitVisible(v.page.getByText('Values: worker.logLevel'))
  await v.link('Add an addon').click()
  await waitVisible(v.heading('Add an addon'))
  await paste(v, 'config: {key: 0123456789abcdef0123456789abcdef}')
  await v.button('Review plan').click()
  const alert = 'the stored generated value is no longer used'
  await waitVisible(v.page.getByRole('list', { name: 'Data at risk' }).getByText(alert))
  expect(await (await v.input('worker.replicas')).inputValue()).toBe('2')
  await (await v.enabledButton('Install')).click()
  await waitVisible(v.page.getByRole('dialog').getByText(alert))
})

test('reuses a kept secret without being asked to', async () => {
  const v = await visit()
  await previewAdd(v, '', 'Plan for example')
  await v.enabledButton('Install')
  await waitVisible(v.page.getByRole('group', { name: 'plan', exact: true }).getByText(/kept.*database\.url/))
  await v.checkPage()
  await (await v.enabledButton('Install')).click()
  await waitVisible(v.heading(name))
  expect((await control({ do: 'secret-holds', name, path: 'database.url' })).holds).toBe(true)
})
