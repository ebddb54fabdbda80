import { readFile } from 'node:fs/promises'
import type { Locator } from 'playwright-core'
import { beforeAll, expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { api, control, testbed } from './testbed'

// An admin can review a change, and tell a failed rollout from an outage. site is healthy, the new pods of shop crash, and
// store has no ready pod.

const visit = browserFixture()

const desktop = { width: 1440, height: 900 }
const phone = { width: 390, height: 664 }

const crash = 'container app exited'
const missingImage = 'not found: check its name'

/** Values whose type changes if they lose their quotes. */
const extra = {
  strings: ['no', 'on', 'y', '1.20', '010', '1_000', '2026-01-01'],
  list: [null],
  '<<': { merged: false },
  text: 'a = 1\nb = 2\n',
}

async function zae(...args: string[]): Promise<string> {
  const { exit, stdout = '', stderr } = await control({ do: 'zae', args })
  if (exit !== 0) throw new Error(stderr)
  return stdout
}

const add = (name: string, ...flags: string[]) =>
  zae(
    'addon',
    'add',
    `${testbed.registry}${name}:1.0.0`,
    '--set-secret',
    'password=env:DATABASE_URL',
    '--yes',
    ...flags,
  )

beforeAll(async () => {
  await add('site', '--wait', '--set', 'timeout=30', '--set-json', `extra=${JSON.stringify(extra)}`)
  await add('shop', '--wait', '--public-path', '/api')
  await zae('addon', 'upgrade', 'shop', '--set', 'fault=crash-loop', '--yes')
  await add('store', '--set', 'fault=image-pull')
})

/** Checks the page at both widths and in both themes, and saves it to the gallery. */
async function checkLayouts(v: Visitor, name: string): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    for (const viewport of [phone, desktop]) {
      await v.page.emulateMedia({ colorScheme })
      await v.page.setViewportSize(viewport)
      await v.expectAccessible(['minor', 'moderate', 'serious', 'critical'])
      await v.expectNoOverflow()
    }
  }
  await v.screenshot(name)
}

async function open(path: string): Promise<Visitor> {
  const v = await visit({ viewport: desktop })
  await v.signIn('admin', path)
  return v
}

const occurrences = async (v: Visitor, text: string) =>
  (await v.page.getByRole('main').innerText()).split(text).length - 1

test('shows one changed line of a file and no secret, and changes no other value', async () => {
  const v = await open('/addon/site/values')
  const values = v.editor('YAML or JSON')
  const edited = (await v.editorText('YAML or JSON')).replace('timeout: 30', 'timeout: 60 # seconds')
  await values.fill(edited)
  await v.button('Replace: password').click()
  await (await v.input('password')).fill(`${testbed.canary}-2`)
  await v.page.keyboard.press('Enter')
  await expect.poll(() => v.focused()).toBe('input-password')
  await waitVisible(v.page.getByRole('list', { name: 'Fields of Secret/site' }).getByText('(masked)'))
  expect(await v.page.locator('.diff-line').allTextContents()).toEqual([
    ' option_27 = on',
    ' option_28 = on',
    ' option_29 = on',
    '-timeout = 30',
    '+timeout = 60',
    ' banner = <b>welcome</b>',
    ' limit_0 = 100',
    ' limit_1 = 100',
  ])
  expect(await v.editorText('YAML or JSON')).toBe(edited)
  await v.expectNoLeak()
  await checkLayouts(v, 'file-diff')
  await (await v.enabledButton('Apply changes')).click()
  await waitVisible(v.page.getByText('Ready and registered'))
  expect((await api('GET', '/addon-charts/site')).body?.values).toEqual({ timeout: 60, extra })
})

test('tells a failed rollout from an outage, like the CLI', async () => {
  const serving = 'pods fail; the previous pods still serve'
  const v = await open('')
  await waitVisible(v.row('shop').filter({ hasText: serving }).filter({ hasText: '1/1 pods ready' }))
  await waitVisible(v.row('store').filter({ hasText: 'Down' }).filter({ hasText: '0/1 pods ready' }))
  expect([await occurrences(v, crash), await occurrences(v, missingImage)]).toEqual([1, 1])
  expect(await v.page.getByText(/^Access:/).allInnerTexts()).toEqual(['Access: any signed-in user; anyone at /api'])
  await waitVisible(v.page.getByText('Addon store is down'))
  const stripe = (locator: Locator) => locator.evaluate((e) => getComputedStyle(e).borderLeftColor)
  const amber = 'rgb(138, 82, 0)'
  expect(await stripe(v.row('shop').getByRole('group', { name: 'addon-degraded/shop' }))).toBe(amber)
  await checkLayouts(v, 'failures')

  for (const { name, cause, verdict, down } of [
    { name: 'shop', cause: crash, verdict: serving, down: 0 },
    { name: 'store', cause: missingImage, verdict: 'cannot use the application', down: 1 },
  ]) {
    await v.go(`/addon/${name}`)
    await waitVisible(v.page.getByText(verdict))
    await waitVisible(v.page.getByRole('region', { name: 'Events' }).getByRole('listitem'))
    // The newest warning among the events may repeat the cause.
    const inEvents = (await v.page.getByRole('region', { name: 'Events' }).innerText()).split(cause).length - 1
    expect(inEvents).toBeLessThanOrEqual(1)
    // The problem and the failing pod each show it once.
    await waitVisible(v.page.getByRole('list', { name: `Pods of ${name}` }).getByText(cause))
    expect((await occurrences(v, cause)) - inEvents).toBe(2)
    expect(await v.page.locator('.badge.bad', { hasText: 'Down' }).count()).toBe(down)
    await checkLayouts(v, `failure-${name}`)
    expect(await zae('addon', 'status', name)).toContain(verdict)
    expect(await zae('problem', 'list')).toContain(verdict)
  }
})

test('reaches the older events and the access by keyboard', async () => {
  const v = await open('/addon/site')
  const more = v.page.getByText(/^\d+ more events?$/)
  await waitVisible(more)
  await checkLayouts(v, 'healthy')
  await v.tabTo(await more.innerText())
  await v.page.keyboard.press('Enter')
  expect(await v.page.locator('details[open] .events').count()).toBe(1)
  await v.tabTo('Change access')
  await v.page.setViewportSize(phone)
  await v.page.keyboard.press('Enter')
  await expect.poll(() => v.focused()).toMatch(/^Address and access/)
  await v.expectInView(v.page.getByLabel('Access', { exact: true }))
})

test('shows the public paths under Change access, and their error in the closed section', async () => {
  const v = await open('/addon/shop')
  await v.link('Change access').click()
  const paths = v.textbox('Public paths')
  await waitVisible(paths)
  expect(await paths.inputValue()).toBe('/api')
  await paths.fill('/api/*')
  const title = v.page.locator('summary', { hasText: 'Public paths and sign-in' })
  await title.click()
  await waitVisible(title.getByText('/api/* is not a path prefix'))
  await v.screenshot('invalid-path')
})

test('shows an upgrade’s objects before the form on a phone', async () => {
  const v = await open('/addon/site/upgrade')
  await v.button('Review plan').click()
  await v.enabledButton('Upgrade')
  await checkLayouts(v, 'upgrade-plan')
  await v.page.setViewportSize(phone)
  await v.expectChangesBeforeForm()
  await v.tabTo('inputs-rest')
})

test('shows the updates among 100 addons with one key, and loads less than 135 kB', async () => {
  const listed = (await api('GET', '/addons')).body as { addons: { name: string }[] }
  const site = listed.addons.find((addon) => addon.name === 'site')
  const update = { version: '1.1.0', latest: '1.1.0', state: 'Available' }
  const addons = Array.from({ length: 100 }, (_, i) => ({
    ...site,
    name: `addon-${i}`,
    title: `Addon ${i}`,
    appVersion: i === 0 ? '3f786850e387550fdab836ed7e6dc881de23001b' : '4.1.0',
    update: i % 15 === 0 ? update : undefined,
  }))
  const v = await visit({ viewport: desktop })
  // Routes also disable the browser's cache.
  await v.context.route('**/api/portal/addons/events', (route) =>
    route.fulfill({ contentType: 'text/event-stream', body: `event: addons\ndata: ${JSON.stringify({ addons })}\n\n` }),
  )
  await v.context.route('**/api/portal/addons', (route) => route.fulfill({ json: { addons } }))
  await v.signIn()
  await waitVisible(v.button('All 100'))
  const bytes = await v.page.evaluate(() => {
    const entries = [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')]
    // Other pages are preloaded two seconds after the first request to the API.
    const preloadStart = (entries.find((entry) => entry.name.includes('/api/portal/'))?.startTime ?? 0) + 2000
    const first = entries.filter(
      (entry) => entry.startTime < preloadStart - 100 && !entry.name.includes('/api/portal/'),
    )
    return first.reduce((sum, entry) => sum + (entry as PerformanceResourceTiming).transferSize, 0)
  })
  process.stderr.write(`measured: the first load transfers ${bytes} bytes\n`)
  expect(bytes).toBeGreaterThan(50_000)
  expect(bytes).toBeLessThan(135_000)

  const height = async (name: string) => (await v.page.locator(`[data-name="${name}"]`).boundingBox())?.height
  expect(await height('addon-15')).toBe(await height('addon-1'))

  await v.tabTo('Updates 7')
  await v.page.keyboard.press('Space')
  await expect.poll(() => v.page.locator('.list-row').count()).toBe(7)
  await checkLayouts(v, 'updates')
})

test('filters and downloads logs by keyboard', async () => {
  // The testbed's pods have no logs, so these lines are fake.
  const lines = ['starting', 'error: <img src=x>', 'listening', 'error: timeout'].map((text, i) => ({
    time: `2026-01-0${i < 2 ? 1 : 2}T12:00:0${i}Z`,
    workload: 'site',
    pod: 'site-1',
    container: 'app',
    text,
  }))
  const v = await visit({ viewport: desktop })
  await v.context.route(/\/addon-charts\/site\/logs\?/, (route) => route.fulfill({ json: { lines } }))
  await v.signIn('admin', '/addon/site/logs')
  await waitVisible(v.page.getByText('listening'))
  await v.page.getByLabel('Previous run').focus()
  await v.page.keyboard.press('Tab')
  await v.page.keyboard.type('error')
  await waitVisible(v.page.getByText('2 of 4 lines'))
  await waitVisible(v.page.getByText('error: <img src=x>'))
  await checkLayouts(v, 'logs')
  await v.tabTo('Download', 'Shift+Tab')
  const [download] = await Promise.all([v.page.waitForEvent('download'), v.page.keyboard.press('Enter')])
  expect(await readFile(await download.path(), 'utf8')).toBe(
    '2026-01-01T12:00:01Z site-1/app error: <img src=x>\n2026-01-02T12:00:03Z site-1/app error: timeout\n',
  )
})

test('names the paths that stay public, and quotes a role with a comma, like the CLI', async () => {
  await zae('addon', 'upgrade', 'site', '--public-path', '/feed', '--yes', '--wait')
  const kept = 'public paths stay open to anyone: /feed'
  expect(await zae('addon', 'diff', 'site', '--role', 'editors')).toMatch(new RegExp(kept.replaceAll(' ', '\\s+')))

  const v = await open('/addon/site/values')
  await v.page.getByLabel('Access', { exact: true }).selectOption('Roles')
  await v.textbox('Roles').fill('editors, staff')
  await waitVisible(v.page.getByText(`users with the role "editors, staff"; ${kept}`))
  await checkLayouts(v, 'role-plan')
})

test('explains invalid YAML, unknown values and a file that is too large to compare', async () => {
  const v = await open('/addon/site/values')
  const values = v.editor('YAML or JSON')
  await values.fill('cron: */5 * * * *')
  await values.blur()
  await waitVisible(v.page.getByText('quote the value'))
  await checkLayouts(v, 'yaml-error')

  await values.fill(`---\nold: {a: 1, b: {c: 2, d: 3}}\ntimeout: ${'x'.repeat(70_000)}\n---\n`)
  await waitVisible(v.page.getByText('(too large)'))
  await waitVisible(v.page.getByText("3 values under old are not in the chart's schema"))
  await checkLayouts(v, 'large-file')
})

test('prints a command that deletes kept data, and names the steps of a change', async () => {
  await zae('addon', 'remove', 'site', '--keep-values', '--yes', '--wait')
  const v = await visit({ viewport: desktop })
  // This installation has no services.
  await v.context.route('**/api/portal/services', (route) => route.fulfill({ json: { services: [] } }))
  await v.signIn('admin', '/kept')
  await waitVisible(v.page.getByRole('main').getByRole('link', { name: 'Services' }))
  const command = await v.page.getByText(/^kubectl -n/).innerText()
  const object = await v.page
    .getByText(/^Secret\//)
    .first()
    .innerText()
  await checkLayouts(v, 'kept')
  const { out } = await control({ do: 'kubectl', args: command.replace('OBJECT', object).split(' ').slice(1) })
  expect(out).toContain('deleted')

  await v.go('/audit')
  await waitVisible(v.page.getByRole('row', { name: /Apply change site Done/ }))
  await checkLayouts(v, 'audit-steps')
})
