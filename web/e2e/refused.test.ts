import { expect, test } from 'vitest'
import { shows, visits, type Visitor } from './browser'
import { api, ask, eventually, world } from './world'

// Refused plans, pasted documents, keyboard navigation and small screens.

const visit = visits()

async function add(v: Visitor, chart: string, version: string, name = ''): Promise<void> {
  await v.box('Chart').fill(chart)
  await v.box('Version').fill(version)
  await v.box('Name').fill(name)
  await v.button('Plan').click()
}

async function gone(name: string): Promise<void> {
  await eventually(`${name} is gone`, async () => (await api('GET', `/addon-charts/${name}`)).status === 404)
}

test('explains guardrail violations', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await add(v, `${world.registry}violation`, '1.0.0')
  await shows(v.heading('Plan for violation'))
  const lines = v.page.getByRole('list', { name: 'blocking problems' }).getByRole('listitem')
  await shows(lines.filter({ hasText: 'hostPath' }))
  await shows(lines.filter({ hasText: 'privileged' }))
  const n = await lines.count()
  await shows(v.page.getByText(`The plan is refused (${String(n)})`).first())
  expect(await v.button('Install').getAttribute('aria-disabled')).toBe('true')
  await v.looked()
  // Each violation links to a page that matches zae addon explain.
  const rules = await lines.getByRole('link').allTextContents()
  expect(rules.length).toBe(n)
  const rule = rules[0] ?? ''
  await lines.getByRole('link', { name: rule, exact: true }).first().click()
  await shows(v.heading(rule))
  const told = await ask({ do: 'zae', args: ['addon', 'explain', rule] })
  const why = (await v.page.locator('dt', { hasText: 'why' }).locator('xpath=following-sibling::dd[1]').textContent()) ?? ''
  expect(why).not.toBe('')
  expect(told.stdout?.replace(/\s+/g, ' ')).toContain(why.replace(/\s+/g, ' '))
  await v.looked()
  await v.link('Rules').first().click()
  await shows(v.heading('Rules'))
  await v.looked()
  // Cancelling deletes the addon.
  await v.go('/addon/violation/plan')
  await (await v.able('Cancel')).click()
  await v.looked()
  await v.page.getByRole('dialog').getByRole('button', { name: 'Cancel violation' }).click()
  await shows(v.page.getByText('violation was cancelled; nothing was installed'))
  await gone('violation')
})

test('reports a missing chart and a duplicate name', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await add(v, `${world.registry}nothere`, '1.0.0')
  await shows(v.heading('Plan for nothere'))
  await shows(v.page.getByText('PlanFailed'))
  await shows(v.page.getByText(/not found|no such|does not/i))
  await v.looked()
  await v.go('/add')
  await add(v, `${world.registry}nothere`, '2.0.0')
  await shows(v.page.getByText('Addon nothere already exists'))
  await v.looked()
  expect((await api('GET', '/addon-charts/nothere')).body).toMatchObject({ chart: { version: '1.0.0' } })
  await v.link('Change chart or version').click()
  await shows(v.heading('Chart for nothere'))
  await api('DELETE', '/addon-charts/nothere?keepValues=false')
  // Both a live deletion and a fresh load show "not found".
  await shows(v.page.getByText('Addon nothere not found'))
  await v.go('/addon/nothere')
  await shows(v.page.getByText('Addon nothere not found'))
  await v.looked()
  await v.go('/nowhere/at/all')
  await v.looked()
})

test('imports pasted secrets as secret inputs', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  const area = v.box('Document')
  await area.fill('{"chart": ')
  await v.button('Import').click()
  await shows(v.page.locator('.field-error'))
  await v.looked()
  const document = { name: 'pasted', chart: `${world.registry}example`, version: '1.2.0', values: { database: { url: `postgres://example:secret@db/${world.canary}` }, worker: { replicas: 2 } } }
  await area.fill(JSON.stringify(document))
  await v.button('Import').click()
  await shows(v.page.getByText('moved to secret inputs'))
  await v.looked()
  expect(await v.box('Version').inputValue()).toBe('1.2.0')
  await v.button('Plan').click()
  await shows(v.heading('Plan for pasted'))
  await shows((await v.field('database.url')).getByText('never shown'))
  await v.keepsSecret()
  const now = (await api('GET', '/addon-charts/pasted')).body as unknown as { values: unknown; secretRefs: Record<string, unknown> }
  expect(now.values).toEqual({ worker: { replicas: 2 } })
  expect(Object.keys(now.secretRefs)).toEqual(['database.url'])
  expect(await (await v.input('worker.replicas')).inputValue()).toBe('2')
  await api('DELETE', '/addon-charts/pasted?keepValues=false')
})

test('shows values errors on their fields', async () => {
  const made = await api('POST', '/addon-charts', {
    chart: `${world.registry}example`, version: '1.2.0', name: 'wrong', values: { worker: { replicas: 9, logLevel: 'loud' }, other: [1, { two: 3 }] },
    secretValues: { 'database.url': world.canary },
  })
  expect(made.status).toBe(202)
  const v = await visit()
  await v.signIn('admin', '/addon/wrong/plan')
  await shows(v.page.getByText('2 values errors'))
  await shows((await v.field('worker.replicas')).locator('.field-error'))
  await shows((await v.field('worker.logLevel')).locator('.field-error'))
  await v.looked()
  await v.link('worker.replicas').click()
  const replicas = (await v.input('worker.replicas'))
  await expect.poll(async () => replicas.evaluate((e) => e === document.activeElement)).toBe(true)
  await replicas.fill('0')
  await (await v.input('worker.logLevel')).selectOption({ label: 'debug' })
  await v.able('Install')
  // Extra values are preserved, and numbers keep their type.
  const now = (await api('GET', '/addon-charts/wrong')).body as unknown as { values: unknown }
  expect(now.values).toEqual({ worker: { replicas: 0, logLevel: 'debug' }, other: [1, { two: 3 }] })
  await api('DELETE', '/addon-charts/wrong?keepValues=false')
  await gone('wrong')
})

test('supports keyboard-only use', async () => {
  const v = await visit()
  await v.signIn()
  await shows(v.heading('Addons'))
  const { keyboard } = v.page
  await v.tabTo('Skip to content')
  await v.tabTo('Add')
  await keyboard.press('Enter')
  await shows(v.heading('Add an addon'))
  // The heading gets focus so that screen readers announce it.
  await expect.poll(async () => v.focused()).toBe('Add an addon')
  await v.tabTo('add-ref')
  await keyboard.type(`${world.registry}example`)
  await v.tabTo('add-version')
  await keyboard.type('1.2.0')
  await keyboard.press('Enter')
  await shows(v.heading('Plan for example'))
  await shows(v.page.getByText('1 input missing'))
  // The error summary links to the field.
  await v.tabTo('database.url')
  await keyboard.press('Enter')
  await expect.poll(async () => v.page.evaluate(() => document.activeElement?.getAttribute('type'))).toBe('password')
  await keyboard.type(world.canary)
  // The first Tab reaches the Multiline button; the second leaves the field.
  await keyboard.press('Tab')
  await keyboard.press('Tab')
  await v.able('Install')
  await v.settles()
  await v.tabTo('Install')
  await keyboard.press('Enter')
  await shows(v.heading('example'))
  await expect.poll(async () => v.focused()).toBe('example')
  await shows(v.page.getByText('Ready and registered'))
  // Escape closes the dialog and restores focus.
  await v.tabTo('Values')
  await keyboard.press('Enter')
  await shows(v.heading('Values for example'))
  await shows(v.page.locator('summary', { hasText: 'Worker' }))
  await v.tabTo('WorkerOptional, not set')
  await keyboard.press('Enter')
  await v.tabTo('input-worker.replicas')
  await keyboard.press('ControlOrMeta+A')
  await keyboard.type('2')
  await v.able('Discard changes')
  await v.able('Install')
  await v.tabTo('Discard changes')
  await keyboard.press('Enter')
  await shows(v.page.getByRole('dialog'))
  await keyboard.press('Escape')
  await v.page.getByRole('dialog').waitFor({ state: 'detached' })
  await expect.poll(async () => v.focused()).toBe('Discard changes')
  await keyboard.press('Enter')
  await v.tabTo('Revert')
  await keyboard.press('Enter')
  await shows(v.page.getByText('example was reverted to 1.2.0; nothing was installed'))
})

test('fits a phone in dark mode with reduced motion', async () => {
  const v = await visit({ viewport: { width: 360, height: 740 }, colorScheme: 'dark', reducedMotion: 'reduce', hasTouch: true })
  await v.signIn()
  await shows(v.row('example'))
  await v.looked()
  await v.row('example').getByRole('button').tap()
  await v.link('Values').tap()
  await shows(v.heading('Values for example'))
  await shows((await v.input('worker.replicas')))
  await v.looked()
  for (const [path, heading] of [
    ['/add', 'Add an addon'],
    ['/addon/example', 'example'],
    ['/addon/example/upgrade', 'Upgrade example'],
    ['/addon/example/remove', 'Remove example'],
    ['/addon/example/plan', 'Plan for example'],
    ['/rules', 'Rules'],
  ] as const) {
    await v.go(path)
    await shows(v.heading(heading))
    await v.page.locator('[aria-busy="true"], .skeleton').first().waitFor({ state: 'detached' })
    await v.looked()
  }
})

test('lists addons when the server cannot install charts', async () => {
  await ask({ do: 'kubectl', args: ['patch', 'role', 'zae-api', '--type=json', '-p', '[{"op":"remove","path":"/rules/1"}]'] })
  const v = await visit()
  await eventually('the API reports that charts are unavailable', async () => (await api('GET', '/addon-charts')).body?.available === false)
  await v.signIn()
  await shows(v.page.getByText('This server cannot install charts').first())
  await shows(v.row('example'))
  await v.looked()
  await v.button('Add').click()
  await shows(v.heading('Add an addon'))
  await v.box('Chart').fill(`${world.registry}tiny`)
  await v.box('Version').fill('1.0.0')
  await v.button('Plan').click({ force: true })
  expect(v.requests('POST /api/portal')).toBe(0)
  await v.looked()
})
