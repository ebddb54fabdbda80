import type { Route } from 'playwright-core'
import { afterEach, expect, test } from 'vitest'
import { waitVisible, browserFixture, type Visitor } from './browser'
import { api, control, eventually, testbed } from './testbed'

// Concurrent users, proxies, operator outages and network failures.

const visit = browserFixture()

afterEach(async () => {
  // Reset faults that a failed test may have left behind.
  await control({ do: 'ingress', mode: 'pass' })
  await control({ do: 'operator-start' })
})

interface Chart {
  phase: string
  registered: boolean
  suspended: boolean
  generation: number
  observedGeneration: number
  values: { worker?: { replicas?: number; logLevel?: string } }
}

async function addon(name = 'example'): Promise<Chart> {
  return (await api('GET', `/addon-charts/${name}`)).body as unknown as Chart
}

const replicas = (v: Visitor) => v.input('worker.replicas')
const logLevel = (v: Visitor) => v.input('worker.logLevel')
const conflictNotice = (v: Visitor) => v.page.getByText('example was changed by another user')

async function planned(): Promise<void> {
  await eventually('it is planned', async () => {
    const now = await addon()
    return now.phase === 'Planned' && now.observedGeneration === now.generation
  })
}

test('does not lose concurrent edits', async () => {
  const created = await api('POST', '/addon-charts', {
    chart: `${testbed.registry}example`,
    version: '1.2.0',
    secretValues: { 'database.url': testbed.canary },
  })
  expect(created.status).toBe(202)
  const v = await visit()
  await v.signIn('admin', '/addon/example/plan')
  await v.enabledButton('Install')
  // A page without edits follows the change.
  await api('PATCH', '/addon-charts/example', { values: { worker: { replicas: 2 } } })
  await expect.poll(async () => (await replicas(v)).inputValue()).toBe('2')
  await (await logLevel(v)).selectOption({ label: 'debug' })
  await v.enabledButton('Discard edits')
  await api('PATCH', '/addon-charts/example', { values: { worker: { replicas: 3 } } })
  await waitVisible(conflictNotice(v))
  await v.checkPage()
  expect(await v.button('Install').getAttribute('aria-disabled')).toBe('true')
  await v.page.setViewportSize({ width: 1280, height: 500 })
  await v.page.evaluate(() => window.scrollTo(0, document.documentElement.scrollHeight))
  await v.expectInView(v.button('Install'), v.button('Load latest changes'))
  await v.capture('conflict')
  await v.button('Load latest changes').click()
  await v.enabledButton('Install')
  expect(await (await replicas(v)).inputValue()).toBe('3')
  expect(await (await logLevel(v)).locator('option:checked').textContent()).toBe('debug')
  expect((await addon()).values.worker).toEqual({ replicas: 3 })
})

test('does not install a stale plan', async () => {
  const v = await visit()
  await v.signIn('admin', '/addon/example/plan')
  await v.enabledButton('Install')
  // Change the addon right after the click, before the stream can report it.
  await v.waitForIdle()
  const moves = async (route: Route) => {
    expect((await api('PATCH', '/addon-charts/example', { values: { worker: { replicas: 1 } } })).status).toBe(202)
    await route.continue()
  }
  await v.context.route('**/api/portal/addon-charts/example', moves, { times: 1 })
  await v.button('Install').click()
  await waitVisible(v.page.getByText('The plan has changed'))
  expect(v.requests('POST /api/portal/addon-charts/example/install')).toBe(0)
  expect((await addon()).suspended).toBe(true)
  await planned()
})

test('stays live behind a buffering proxy and after disconnects', async () => {
  await control({ do: 'ingress', mode: 'buffer' })
  const v = await visit()
  await v.signIn()
  await waitVisible(v.row('example').filter({ hasText: 'Planned' }))
  await waitVisible(v.page.getByText('Live updates are on'))
  expect((await control({ do: 'cut' })).cut).toBe(1)
  // Changes made while disconnected appear after reconnecting.
  await api('POST', '/addon-charts', { chart: `${testbed.registry}tiny`, version: '1.0.0' })
  await waitVisible(v.row('tiny').filter({ hasText: 'Planned' }))
  await control({ do: 'cut' })
  await api('POST', '/addon-charts/tiny/install')
  await waitVisible(v.row('tiny').filter({ hasText: 'Ready' }))
  await waitVisible(v.page.getByText('Live updates are on'))
  // Also disconnect the stream of a single addon.
  await v.link('tiny').click()
  await waitVisible(v.heading('tiny'))
  await eventually('the stream opens', () =>
    Promise.resolve(v.requests('GET /api/portal/addon-charts/tiny/events') > 0),
  )
  await control({ do: 'cut' })
  await api('DELETE', '/addon-charts/tiny?keepValues=false')
  await waitVisible(v.page.getByText('Addon tiny not found'))
  await v.waitForIdle()
  expect(v.requests('GET /api/portal/addons/events')).toBeLessThan(7)
  await control({ do: 'ingress', mode: 'pass' })
})

test('survives an operator restart', async () => {
  const v = await visit()
  await v.signIn('admin', '/addon/example/plan')
  await v.enabledButton('Install')
  await control({ do: 'operator-stop' })
  await (await replicas(v)).fill('2')
  await waitVisible(v.page.getByText('Planning in progress'))
  expect(await v.button('Install').getAttribute('aria-disabled')).toBe('true')
  await v.checkPage()
  await control({ do: 'operator-start' })
  await v.enabledButton('Install')
  // Stop it again during an install.
  await v.waitForIdle()
  await control({ do: 'operator-stop' })
  await v.button('Install').click()
  await waitVisible(v.page.getByText('Saving the change and checking its plan'))
  await control({ do: 'operator-start' })
  await waitVisible(v.page.getByText('Ready and registered'))
  expect((await addon()).values.worker).toMatchObject({ replicas: 2 })
})

test('reports a server outage and keeps edits', async () => {
  const v = await visit()
  // Block preloading, so that this chunk is still missing when the server stops.
  const part = /\/assets\/addon-[^/]*\.js$/
  await v.context.route(part, (route) => route.abort())
  await v.signIn()
  await waitVisible(v.row('example').filter({ hasText: 'Ready' }))
  await control({ do: 'ingress', mode: 'down' })
  await v.context.unroute(part)
  await control({ do: 'cut' })
  await waitVisible(v.page.getByText('Live updates interrupted'))
  await v.checkPage()
  // The lazy page fails to load.
  v.expected.push(/dynamically imported module/)
  await v.link('example').click()
  await waitVisible(v.page.getByText('This page failed to load'))
  await v.checkPage()
  await control({ do: 'ingress', mode: 'pass' })
  await v.button('Reload').click()
  await waitVisible(v.page.getByText('Live updates are on'))
  await v.button('Edit values').click()
  await waitVisible(v.heading('Values for example'))
  await waitVisible(v.page.getByText('Live updates are on'))
  await control({ do: 'ingress', mode: 'down' })
  await (await replicas(v)).fill('3')
  await waitVisible(v.page.getByText('The preview failed'))
  expect(await (await replicas(v)).inputValue()).toBe('3')
  await v.checkPage()
  await control({ do: 'ingress', mode: 'pass' })
  await v.button('Try again').last().click()
  await v.enabledButton('Apply changes')
})

test('shows an offline banner', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.row('example'))
  await v.context.setOffline(true)
  await waitVisible(v.page.getByText('You are offline'))
  await v.checkPage()
  await v.context.setOffline(false)
  await v.page.getByText('You are offline').waitFor({ state: 'detached' })
  await waitVisible(v.page.getByText('Live updates are on'))
})

test('reports a stalled rollout and its recovery', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await v.textbox('Chart').fill(`${testbed.registry}stalling`)
  await v.textbox('Version').fill('1.0.0')
  await v.button('Review plan').click()
  const secret = await v.input('database.url')
  await secret.fill(testbed.canary)
  await secret.press('Enter')
  await (await v.enabledButton('Install')).click()
  await waitVisible(v.page.getByText('ImagePullBackOff: image example.org/web:1 not found').first())
  await waitVisible(v.component('stalling').getByText('0/1 pods ready'))
  await waitVisible(v.page.locator('.badge', { hasText: 'Down' }))
  await v.checkPage()
  for (const name of ['example', 'stalling'])
    await api('POST', '/problems/silence', { id: `no-backup/${name}`, forever: true })
  await v.go('')
  await waitVisible(v.row('stalling').filter({ hasText: 'Down' }))
  await waitVisible(v.page.getByRole('group', { name: /\/stalling$/ }).getByText('stalling: ImagePullBackOff'))
  await v.filter('Needs attention').click()
  await waitVisible(v.row('stalling'))
  expect(await v.row('example').count()).toBe(0)
  await v.checkPage()
  await control({
    do: 'kubectl',
    args: ['annotate', 'pod', '-l', 'zaentrum.io/addon=stalling', 'testbed.zaentrum.io/fault-'],
  })
  await v.row('stalling').waitFor({ state: 'detached', timeout: 120_000 })
  await v.filter('All').click()
  await waitVisible(v.row('stalling').locator('.badge.good', { hasText: 'Ready' }))
  // Unregistered addons also need attention, so wait for the registration.
  await eventually('it is registered', async () => (await addon('stalling')).registered)
  await v.filter('Needs attention').click()
  await v.row('stalling').waitFor({ state: 'detached' })
  await api('DELETE', '/addon-charts/stalling?keepValues=false')
})

test('registers, sets up and removes an address addon', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.row('example'))
  await v.button('Add').click()
  await v.textbox('Address').fill('http://radio')
  await v.button('Review').click()
  await waitVisible(v.page.getByRole('dialog').getByText('radio 4.0.0'))
  await v.checkPage()
  expect(JSON.stringify((await api('GET', '/addons')).body)).not.toContain('radio')
  await v.button('Register').click()
  // The manifest's title must be rendered as text.
  const row = v.page.getByRole('list', { name: 'addons' }).getByRole('listitem').filter({ hasText: 'http://radio' })
  await waitVisible(
    row.filter({ hasText: 'By address' }).filter({ hasText: 'registered' }).filter({ hasText: 'Radio <b>4</b>' }),
  )
  await v.checkPage()
  const actions = row.getByRole('button', { name: /^Actions for/ })
  await actions.click()
  await v.link('Setup').click()
  await waitVisible(v.page.getByText('None is chosen'))
  expect(await v.link('Choose stations').getAttribute('href')).toBe('/portal/app/radio/stations')
  await v.go('')
  await actions.click()
  await v.link('Remove').click()
  await waitVisible(v.page.getByText('The service at http://radio is not affected'))
  await v.checkPage()
  await v.button('Remove radio').click()
  await waitVisible(v.heading('Addons'))
  await waitVisible(v.row('example'))
  await row.waitFor({ state: 'detached' })
  expect(JSON.stringify((await api('GET', '/addons')).body)).not.toContain('radio')
})

test('stays responsive with 500 addons', async () => {
  const some = (await api('GET', '/addons')).body as unknown as { addons: { name: string }[] }
  const [one] = some.addons
  const addons = Array.from({ length: 500 }, (_, i) => ({
    ...one,
    name: `addon-${String(i)}`,
    title: `Addon ${String(i)}`,
  }))
  const v = await visit()
  await v.context.route('**/api/portal/addons/events', (route) =>
    route.fulfill({
      contentType: 'text/event-stream',
      body: `event: addons\nid: 1\ndata: ${JSON.stringify({ addons })}\n\n`,
    }),
  )
  await v.context.route('**/api/portal/addons', (route) => route.fulfill({ json: { addons } }))
  await v.signIn()
  await waitVisible(v.button('All 500'))
  await v.page.evaluate(() => {
    const kept = window as unknown as { keys: number[] }
    kept.keys = []
    new PerformanceObserver((list) => {
      for (const e of list.getEntries()) kept.keys.push(e.duration)
    }).observe({ type: 'event', durationThreshold: 16 } as PerformanceObserverInit)
  })
  const search = v.page.getByRole('searchbox', { name: 'Search addons' })
  await search.pressSequentially('addon-49', { delay: 60 })
  await waitVisible(v.page.getByText('11 of 500 addons'))
  await v.expectAccessible()
  // Use the median input latency: it catches quadratic work but ignores a brief stall of the machine.
  const keys = await v.page.evaluate(() => (window as unknown as { keys: number[] }).keys.sort((a, b) => a - b))
  const longest = keys.at(-1) ?? 0
  expect(keys[Math.floor(keys.length / 2)] ?? 0).toBeLessThan(2000)
  // Measure frame times while scrolling through the list.
  await search.fill('')
  await expect.poll(async () => v.page.getByRole('list', { name: 'addons' }).getByRole('listitem').count()).toBe(500)
  await v.page.mouse.move(640, 500)
  await v.page.evaluate(() => {
    const kept = window as unknown as { frames: number[]; last: number }
    kept.frames = []
    const frame = (at: number) => {
      if (kept.last > 0) kept.frames.push(at - kept.last)
      kept.last = at
      requestAnimationFrame(frame)
    }
    kept.last = 0
    requestAnimationFrame(frame)
  })
  for (let i = 0; i < 60; i++) await v.page.mouse.wheel(0, 700)
  await expect
    .poll(async () => {
      await v.page.mouse.wheel(0, 700)
      return v.page.evaluate(() => window.scrollY + window.innerHeight >= document.documentElement.scrollHeight - 2)
    })
    .toBe(true)
  const frames = await v.page.evaluate(() => (window as unknown as { frames: number[] }).frames.sort((a, b) => a - b))
  const slow = frames[Math.floor(frames.length * 0.95)] ?? Infinity
  process.stderr.write(
    `measured: 500 rows: ${String(Math.round(longest))} ms from a key to its frame; scrolling, 95 of 100 frames within ${String(Math.round(slow))} ms\n`,
  )
  expect(frames[Math.floor(frames.length / 2)]).toBeLessThan(1000)
  // The search is kept in the URL so that it can be shared.
  await search.fill('addon-49')
  await expect.poll(() => new URL(v.page.url()).searchParams.get('q')).toBe('addon-49')
  await search.fill('no such thing')
  await waitVisible(v.page.getByText('No matching addons'))
  await v.checkPage()
  await v.filter('Needs attention').click()
  await v.button('Show all').click()
  await waitVisible(v.button('All 500'))
})
