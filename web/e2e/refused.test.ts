import { expect, test } from 'vitest'
import { waitVisible, browserFixture, type Visitor } from './browser'
import { api, control, eventually, testbed } from './testbed'

// Refused plans, pasted documents, keyboard navigation and small screens.

const visit = browserFixture()

async function add(v: Visitor, chart: string, version: string, name = ''): Promise<void> {
  await v.textbox('Chart').fill(chart)
  await v.textbox('Version').fill(version)
  await v.textbox('Name').fill(name)
  await v.button('Review plan').click()
}

async function gone(name: string): Promise<void> {
  await eventually(`${name} is gone`, async () => (await api('GET', `/addon-charts/${name}`)).status === 404)
}

test('explains guardrail violations', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await add(v, `${testbed.registry}violation`, '1.0.0')
  await waitVisible(v.heading('Plan for violation'))
  const lines = v.page.getByRole('list', { name: 'blocking problems' }).getByRole('listitem')
  await waitVisible(lines.filter({ hasText: 'hostPath' }))
  await waitVisible(lines.filter({ hasText: 'privileged' }))
  const n = await lines.count()
  await waitVisible(v.page.getByText(`The plan is refused (${String(n)})`).first())
  expect(await v.button('Install').getAttribute('aria-disabled')).toBe('true')
  await v.checkPage()
  // Each violation links to a page that matches zae addon explain.
  const rules = await lines.getByRole('link').allTextContents()
  expect(rules.length).toBe(n)
  const rule = rules[0] ?? ''
  await lines.getByRole('link', { name: rule, exact: true }).first().click()
  await waitVisible(v.heading(rule))
  const explained = await control({ do: 'zae', args: ['addon', 'explain', rule] })
  const why =
    (await v.page.locator('dt', { hasText: 'why' }).locator('xpath=following-sibling::dd[1]').textContent()) ?? ''
  expect(why).not.toBe('')
  expect(explained.stdout?.replace(/\s+/g, ' ')).toContain(why.replace(/\s+/g, ' '))
  await v.checkPage()
  await v.link('Rules').first().click()
  await waitVisible(v.heading('Rules'))
  await v.checkPage()
  // A preview creates no addon.
  await gone('violation')
})

test('reports a missing chart and a duplicate name', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await add(v, `${testbed.registry}nothere`, '1.0.0')
  await waitVisible(v.heading('Plan for nothere'))
  await waitVisible(v.link('Change chart or version'))
  await waitVisible(v.page.getByText(/not found|no such|does not/i))
  await v.checkPage()
  await api('POST', '/addon-charts', { chart: `${testbed.registry}nothere`, version: '1.0.0' })
  await v.go('/add')
  await add(v, `${testbed.registry}nothere`, '2.0.0')
  await waitVisible(v.page.getByText('Addon nothere already exists'))
  await v.checkPage()
  expect((await api('GET', '/addon-charts/nothere')).body).toMatchObject({ chart: { version: '1.0.0' } })
  await v.link('Change chart or version').click()
  await waitVisible(v.heading('Chart for nothere'))
  await api('DELETE', '/addon-charts/nothere?keepValues=false')
  // Both a live deletion and a fresh load show "not found".
  await waitVisible(v.page.getByText('Addon nothere not found'))
  await v.go('/addon/nothere')
  await waitVisible(v.page.getByText('Addon nothere not found'))
  await v.checkPage()
  await v.go('/nowhere/at/all')
  await v.checkPage()
})

test('imports secrets in pasted YAML as secret inputs', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  const area = v.editor('Document')
  await area.fill('{"chart": ')
  await v.button('Import').click()
  await waitVisible(v.page.locator('.field-error'))
  await v.checkPage()
  await area.fill(`name: pasted
chart: ${testbed.registry}example
version: 1.2.0
values:
  worker: {replicas: 2}
  database:
    url: ${JSON.stringify(`postgres://example:secret@db/${testbed.canary}`)}`)
  await v.button('Import').click()
  await waitVisible(v.page.getByText('worker.replicas, database.url'))
  await v.checkPage()
  expect(await v.textbox('Version').inputValue()).toBe('1.2.0')
  await v.button('Review plan').click()
  await waitVisible(v.heading('Plan for pasted'))
  await waitVisible((await v.field('database.url')).getByText('never shown'))
  await v.expectNoLeak()
  expect(await (await v.input('worker.replicas')).inputValue()).toBe('2')
  await (await v.enabledButton('Install')).click()
  await v.page.waitForURL('**/addon/pasted')
  const now = (await api('GET', '/addon-charts/pasted')).body as unknown as {
    values: unknown
    secretRefs: Record<string, unknown>
  }
  expect(now.values).toEqual({ worker: { replicas: 2 } })
  expect(Object.keys(now.secretRefs)).toEqual(['database.url'])
  await api('DELETE', '/addon-charts/pasted?keepValues=false')
  await gone('pasted')
})

test('shows values errors on their fields', async () => {
  const created = await api('POST', '/addon-charts', {
    chart: `${testbed.registry}example`,
    version: '1.2.0',
    name: 'wrong',
    values: { worker: { replicas: 9, logLevel: 'loud' }, other: [1, { two: 3 }] },
    secretValues: { 'database.url': testbed.canary },
  })
  expect(created.status).toBe(202)
  const v = await visit()
  await v.signIn('admin', '/addon/wrong/plan')
  await waitVisible(v.page.getByText('2 values errors'))
  await waitVisible((await v.field('worker.replicas')).locator('.field-error'))
  await waitVisible((await v.field('worker.logLevel')).locator('.field-error'))
  await v.checkPage()
  await v.link('worker.replicas').click()
  const replicas = await v.input('worker.replicas')
  await expect.poll(async () => replicas.evaluate((e) => e === document.activeElement)).toBe(true)
  await replicas.fill('0')
  await (await v.input('worker.logLevel')).selectOption({ label: 'debug' })
  await (await v.enabledButton('Install')).click()
  await v.page.waitForURL('**/addon/wrong')
  // Extra values are preserved, and numbers keep their type.
  const now = (await api('GET', '/addon-charts/wrong')).body as unknown as { values: unknown }
  expect(now.values).toEqual({ worker: { replicas: 0, logLevel: 'debug' }, other: [1, { two: 3 }] })
  await api('DELETE', '/addon-charts/wrong?keepValues=false')
  await gone('wrong')
})

test('supports keyboard-only use', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.heading('Addons'))
  const { keyboard } = v.page
  await v.tabTo('Skip to content')
  await v.tabTo('Add')
  await keyboard.press('Enter')
  await waitVisible(v.heading('Add an addon'))
  // The heading gets focus so that screen readers announce it.
  await expect.poll(async () => v.focused()).toBe('Add an addon')
  await v.tabTo('add-ref')
  await keyboard.type(`${testbed.registry}example`)
  await v.tabTo('add-version')
  await keyboard.type('1.2.0')
  await keyboard.press('Enter')
  await waitVisible(v.heading('Plan for example'))
  await waitVisible(v.page.getByText('1 input missing'))
  // The error summary links to the field.
  await v.tabTo('database.url')
  await keyboard.press('Enter')
  await expect.poll(async () => v.page.evaluate(() => document.activeElement?.getAttribute('type'))).toBe('password')
  await keyboard.type(testbed.canary)
  // The first Tab reaches the Multiline button; the second leaves the field.
  await keyboard.press('Tab')
  await keyboard.press('Tab')
  await v.enabledButton('Install')
  await v.waitForIdle()
  await v.tabTo('Install')
  await keyboard.press('Enter')
  await waitVisible(v.heading('example'))
  await expect.poll(async () => v.focused()).toBe('example')
  await waitVisible(v.page.getByText('Ready and registered'))
  await v.tabTo('Edit values')
  await keyboard.press('Enter')
  await waitVisible(v.heading('Values for example'))
  await waitVisible(v.page.locator('summary', { hasText: 'Worker' }))
  await v.tabTo('WorkerReplicas, Log level')
  await keyboard.press('Enter')
  await v.tabTo('input-worker.replicas')
  await keyboard.press('ControlOrMeta+A')
  await keyboard.type('2')
  await v.enabledButton('Apply changes')
  await v.tabTo('Discard edits')
  await keyboard.press('Enter')
  await waitVisible(v.page.getByText('No changes yet'))
  // Escape closes a dialog and restores focus.
  await api('PATCH', '/addon-charts/example', { values: { worker: { replicas: 0 } }, suspend: true })
  await v.enabledButton('Discard pending change')
  await v.tabTo('Discard pending change', 'Shift+Tab')
  await keyboard.press('Enter')
  await waitVisible(v.page.getByRole('dialog'))
  await keyboard.press('Escape')
  await v.page.getByRole('dialog').waitFor({ state: 'detached' })
  await expect.poll(async () => v.focused()).toBe('Discard pending change')
  await keyboard.press('Enter')
  await v.tabTo('Discard')
  await keyboard.press('Enter')
  await waitVisible(v.page.getByText('The pending change to example was discarded'))
})

test('fits a phone in dark mode with reduced motion', async () => {
  const v = await visit({
    viewport: { width: 360, height: 740 },
    colorScheme: 'dark',
    reducedMotion: 'reduce',
    hasTouch: true,
  })
  await v.signIn()
  await waitVisible(v.row('example'))
  await v.checkPage()
  await v.row('example').getByRole('button', { name: 'Actions for example' }).tap()
  await v.link('Edit values').tap()
  await waitVisible(v.heading('Values for example'))
  await (await v.input('worker.replicas')).fill('2')
  await v.enabledButton('Apply changes')
  await v.checkPage()
  for (const [path, heading] of [
    ['/add', 'Add an addon'],
    ['/addon/example', 'example'],
    ['/addon/example/upgrade', 'Upgrade example'],
    ['/addon/example/remove', 'Remove example'],
    ['/addon/example/plan', 'Plan for example'],
    ['/audit', 'Audit log'],
    ['/rules', 'Rules'],
  ] as const) {
    await v.go(path)
    await waitVisible(v.heading(heading))
    await v.page.locator('[aria-busy="true"], .skeleton').first().waitFor({ state: 'detached' })
    await v.checkPage()
  }
})

/** Removes the API server's permissions for a resource. */
async function revoke(resource: string): Promise<void> {
  const { out = '' } = await control({ do: 'kubectl', args: ['get', 'role', 'zae-api', '-o', 'jsonpath={.rules}'] })
  const rules = (JSON.parse(out) as { resources: string[] }[]).filter((rule) => !rule.resources.includes(resource))
  await control({ do: 'kubectl', args: ['patch', 'role', 'zae-api', '--type=merge', '-p', JSON.stringify({ rules })] })
}

test('installs through a saved plan if previews are unavailable', async () => {
  await revoke('zaentrumaddonpreviews')
  const v = await visit()
  await v.signIn('admin', '/add')
  await add(v, `${testbed.registry}tiny`, '1.0.0')
  await waitVisible(v.page.getByText('This change cannot be previewed'))
  await v.checkPage()
  await v.button('Save and plan').click()
  await (await v.enabledButton('Install')).click()
  await waitVisible(v.component('tiny').getByText('1/1 pods ready'))
})

test('lists addons when the server cannot install charts', async () => {
  await revoke('secrets')
  const v = await visit()
  await eventually(
    'the API reports that charts are unavailable',
    async () => (await api('GET', '/addon-charts')).body?.available === false,
  )
  await v.signIn()
  await waitVisible(v.page.getByText('This server cannot install charts').first())
  await waitVisible(v.row('example'))
  await v.checkPage()
  await v.button('Add').click()
  await waitVisible(v.heading('Add an addon'))
  await v.textbox('Chart').fill(`${testbed.registry}tiny`)
  await v.textbox('Version').fill('1.0.0')
  await v.button('Review plan').click({ force: true })
  expect(v.requests('POST /api/portal')).toBe(0)
  await v.checkPage()
})
