import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { waitVisible, browserFixture, type Visitor } from './browser'
import { api, control, eventually, slowTest, testbed } from './testbed'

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
}

async function addon(): Promise<Chart> {
  return (await api('GET', `/addon-charts/${name}`)).body as unknown as Chart
}

/** The password input, which exists only while the secret is being edited. */
const secret = (v: Visitor): Locator => v.page.locator('input[id="input-database.url"]')

const secretField = (v: Visitor): Locator => v.page.locator('.form-field').filter({ has: v.page.locator('[id="input-database.url"]') })

/** Types the secret and submits it. */
async function enterSecret(v: Visitor): Promise<void> {
  await secret(v).fill(testbed.canary)
  await secret(v).press('Enter')
  await expect.poll(async () => secret(v).count()).toBe(0)
  await v.expectNoLeak()
}

async function revert(v: Visitor): Promise<void> {
  await (await v.enabledButton('Discard changes')).click()
  await v.page.getByRole('dialog').getByRole('button', { name: 'Revert' }).click()
  await waitVisible(v.heading(name))
}

test('validates the add form', async () => {
  const v = await visit()
  await v.signIn()
  await v.button('Add').click()
  await waitVisible(v.heading('Add an addon'))
  await v.checkPage()
  const invalid = v.page.locator('.field-error')
  await v.button('Plan').click()
  await waitVisible(invalid)
  await expect.poll(async () => v.focused()).toBe('add-ref')
  await v.checkPage()
  await v.textbox('Chart').fill(testbed.registry + name)
  await v.button('Plan').click()
  await expect.poll(async () => v.focused()).toBe('add-version')
  await v.textbox('Version').fill('1.2.0')
  await v.textbox('Digest').fill('sha256:12')
  await v.textbox('Name').fill('No Name')
  await v.button('Plan').click()
  await expect.poll(async () => invalid.count()).toBe(2)
  expect(v.requests('POST /api/portal')).toBe(0)
})

test('links missing inputs to their fields and disables Install', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await v.textbox('Chart').fill(testbed.registry + name)
  await v.textbox('Version').fill('1.2.0')
  await v.button('Plan').click()
  await waitVisible(v.heading(`Plan for ${name}`))
  await waitVisible(v.page.getByText('1 input needed to plan'))
  await waitVisible(v.page.getByText('1 input missing'))
  await v.checkPage()
  await v.screenshot('install-form')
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
  expect(v.requests('PATCH')).toBe(0)
  await replicas.fill('')
  await replicas.press('Tab')
})

test('saves a secret once without leaking it, then installs', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}/plan`)
  await waitVisible(v.page.getByText('1 input missing'))
  await enterSecret(v)
  await v.enabledButton('Install')
  await v.checkPage()
  expect((await control({ do: 'secret-holds', name, path: 'database.url' })).holds).toBe(true)
  expect(v.requests('PATCH')).toBe(1)
  await waitVisible(v.page.getByRole('region', { name: 'Workloads' }).getByText('ghcr.io/example/example-worker:4.1.0'))
  await waitVisible(v.page.getByRole('region', { name: 'Objects that change' }).getByText('Deployment/example-worker'))
  // Let the plan settle before installing it.
  await v.waitForIdle()
  await v.button('Install').click()
  await waitVisible(v.heading(name))
  await waitVisible(v.page.getByText('Ready and registered'))
  for (const component of ['example', 'example-worker']) {
    await waitVisible(v.page.getByRole('progressbar', { name: `${component}: 1 of 1 ready` }))
  }
  await v.checkPage()
  expect(await v.link('Open console').getAttribute('href')).toMatch(/^\//)
  const now = await addon()
  expect([now.phase, now.suspended, now.registered]).toEqual(['Ready', false, true])
})

test('shows the setup checklist', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}`)
  await v.link('Setup').click()
  await waitVisible(v.heading(`Set up ${name}`))
  await waitVisible(v.heading(`Set up ${name}`).locator('..').getByText(/Ready|Needs setup/))
  await expect.poll(async () => v.page.getByRole('main').getByRole('listitem').count()).toBeGreaterThan(0)
  await v.checkPage()
  // An unknown addon has no checklist.
  await v.go('/addon/unknown/setup')
  await waitVisible(v.page.getByText('unknown has no checklist'))
})

test('plans edited values and reverts them', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}/values`)
  await waitVisible(v.page.getByText('No changes yet'))
  const before = await addon()
  await v.checkPage()
  const replicas = await v.input('worker.replicas')
  await replicas.fill('2')
  await waitVisible(v.page.getByRole('region', { name: 'Objects that change' }).getByText('Deployment/example-worker'))
  await v.enabledButton('Install')
  await v.button('Clear: Connection URL').click()
  await waitVisible(v.page.getByText('1 input missing'))
  await v.button('Revert: Connection URL').click()
  await v.enabledButton('Install')
  await v.button('Replace: Connection URL').click()
  await enterSecret(v)
  await waitVisible(secretField(v).getByText('New: replaced'))
  await v.enabledButton('Install')
  await v.checkPage()
  expect(v.requests('PATCH')).toBe(4)
  const changed = await addon()
  expect(changed.values.worker).toEqual({ replicas: 2 })
  expect(changed.secretRefs['database.url']).not.toEqual(before.secretRefs['database.url'])
  // The change is only pending, and discarding it restores the previous spec.
  expect(changed.suspended).toBe(true)
  await revert(v)
  await waitVisible(v.page.getByText(`${name} was reverted to 1.2.0; nothing was installed`))
  await v.checkPage()
  const after = await addon()
  expect([after.values, after.secretRefs, after.suspended]).toEqual([before.values, before.secretRefs, false])
})

test('reverts an upgrade to a missing version', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}/upgrade`)
  await v.textbox('Version').fill('9.9.9')
  await v.button('Plan').click()
  await waitVisible(v.heading(`Plan for ${name}`))
  await waitVisible(v.page.getByText('Change refused'))
  await waitVisible(v.link('Change chart or version'))
  await v.checkPage()
  expect(await v.button('Install').getAttribute('aria-disabled')).toBe('true')
  await revert(v)
  expect((await addon()).chart.version).toBe('1.2.0')
})

slowTest('reverts stacked changes to the deployed revision', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}/values`)
  await waitVisible(v.page.getByText('No changes yet'))
  const before = await addon()
  await (await v.input('worker.replicas')).fill('2')
  await v.enabledButton('Install')
  // After a reload, the page no longer knows the original spec.
  await v.go(`/addon/${name}/upgrade`)
  await waitVisible(v.page.getByText(`${name} already has a pending change`))
  await v.checkPage()
  await v.textbox('Version').fill('9.9.9')
  await v.button('Plan').click()
  await waitVisible(v.heading(`Plan for ${name}`))
  await waitVisible(v.page.getByText('Change refused'))
  await revert(v)
  await waitVisible(v.page.getByText(`${name} was reverted to 1.2.0; nothing was installed`))
  const after = await addon()
  expect([after.values, after.secretRefs, after.suspended, after.chart.version]).toEqual([before.values, before.secretRefs, false, '1.2.0'])
})

test('discards an upgrade unless another user changed it', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}/upgrade`)
  const before = await addon()
  await v.textbox('Version').fill('1.3.0')
  await v.checkPage()
  await v.button('Plan').click()
  await waitVisible(v.page.getByText('ConfigMap/example-legacy').or(v.page.getByText(/ConfigMap\/example-/)))
  await v.enabledButton('Install')
  await v.checkPage()
  await v.screenshot('plan')
  // The plan deletes an object, so it needs confirmation.
  await v.button('Install').click()
  const dialog = v.page.getByRole('dialog')
  await waitVisible(dialog.getByText('This deletes 1 object'))
  await v.checkPage()
  await dialog.getByRole('button', { name: 'No' }).click()
  expect((await addon()).suspended).toBe(true)
  await revert(v)
  const after = await addon()
  expect([after.chart, after.values, after.suspended]).toEqual([before.chart, before.values, false])

  // Repeat with a concurrent change by another user.
  await v.button('Upgrade').click()
  await v.textbox('Version').fill('1.3.0')
  await v.button('Plan').click()
  await v.enabledButton('Install')
  // The page does not adopt changes while a dialog is open.
  await v.button('Discard changes').click()
  await waitVisible(v.page.getByRole('dialog'))
  const theirs = await api('PATCH', `/addon-charts/${name}`, { values: { worker: { replicas: 3 } }, suspend: true })
  expect(theirs.status).toBe(202)
  await waitVisible(v.page.getByText(`${name} was changed by another user`))
  await v.checkPage()
  // Both actions stay disabled until the user loads the changes.
  for (const name of ['Install', 'Discard changes']) {
    expect(await v.button(name).getAttribute('aria-disabled')).toBe('true')
    await v.button(name).click({ force: true })
  }
  expect(await v.page.getByRole('dialog').count()).toBe(0)
  const left = await addon()
  expect([left.chart.version, left.values.worker, left.suspended]).toEqual(['1.3.0', { replicas: 3 }, true])
})

test('installs a reviewed upgrade', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}`)
  await v.button('Review and install').click()
  await v.enabledButton('Install')
  await v.waitForIdle()
  await v.button('Install').click()
  await v.page.getByRole('dialog').getByRole('button', { name: 'Install' }).click()
  await waitVisible(v.heading(name))
  await eventually('the addon is Ready', async () => {
    const now = await addon()
    return now.phase === 'Ready' && now.registered && !now.suspended
  })
  await waitVisible(v.page.getByText('Ready and registered'))
  await waitVisible(v.page.getByRole('progressbar', { name: 'example-worker: 3 of 3 ready' }))
})

test('confirms removal and keeps values on request', async () => {
  const v = await visit()
  await v.signIn()
  await v.row(name).getByRole('button', { name: `Actions for ${name}` }).click()
  await v.checkPage()
  await v.link('Remove').click()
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
  expect(v.requestLog.filter((a) => a.startsWith('DELETE ')).every((a) => a.includes('?keepValues=true&generation='))).toBe(true)
})

test('reuses a kept secret and cancels the plan', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await v.textbox('Chart').fill(testbed.registry + name)
  await v.textbox('Version').fill('1.3.0')
  await v.button('Plan').click()
  await waitVisible(v.page.getByText('1 input missing'))
  await v.button('Use existing Secret: Connection URL').click()
  await v.checkPage()
  await v.button('Use Secret').click()
  await v.enabledButton('Install')
  expect((await control({ do: 'secret-holds', name, path: 'database.url' })).holds).toBe(true)
  await (await v.enabledButton('Cancel')).click()
  await v.page.getByRole('dialog').getByRole('button', { name: `Cancel ${name}` }).click()
  await waitVisible(v.heading('Addons'))
  await waitVisible(v.page.getByText(`${name} was cancelled; nothing was installed`))
  await eventually('the addon is deleted', async () => (await api('GET', `/addon-charts/${name}`)).status === 404)
})
