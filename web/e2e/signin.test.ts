import { expect, test } from 'vitest'
import { waitVisible, browserFixture, type Visitor } from './browser'
import { api, control, eventually, testbed } from './testbed'

const visit = browserFixture()

/** Counts token requests. */
const tokens = (v: Visitor) => v.requestLog.filter((a) => a === `POST ${testbed.issuer}/token`).length

test('shows the live list after sign-in', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.heading('Addons'))
  await waitVisible(v.page.getByText('No addons yet'))
  await v.checkPage()
  // Another user's addon appears without a reload.
  const created = await api('POST', '/addon-charts', { chart: testbed.registry + 'tiny', version: '1.0.0' })
  expect(created.status).toBe(202)
  await waitVisible(v.row('tiny').filter({ hasText: 'Planned' }))
  await v.checkPage()
  // The list uses only the stream, with no polling.
  await v.waitForIdle()
  expect(v.requests('GET /api/portal/addons')).toBe(v.requests('GET /api/portal/addons/events'))
  // At most one connection per token.
  expect(v.requests('GET /api/portal/addons/events')).toBeLessThanOrEqual(tokens(v))
})

test('returns to the requested page', async () => {
  const v = await visit()
  await v.signIn('admin', '/addon/tiny')
  await waitVisible(v.heading('tiny'))
  expect(new URL(v.page.url()).pathname).toBe('/portal/settings/addons/addon/tiny')
})

test('refreshes silently and keeps tokens per tab', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.row('tiny'))
  const before = [tokens(v), v.requests('GET /api/portal/addons/events')] as const
  // The stream closes when the token expires and reconnects with a new one.
  await eventually('the token is renewed', () => Promise.resolve(tokens(v) > before[0]), 60_000)
  await eventually(
    'the stream reconnects',
    () => Promise.resolve(v.requests('GET /api/portal/addons/events') > before[1]),
    60_000,
  )
  await waitVisible(v.page.getByText('Live updates are on'))
  await waitVisible(v.row('tiny'))
  const kept = await v.page.evaluate(() => JSON.stringify([Object.entries(localStorage), document.cookie]))
  expect(kept).not.toMatch(/token|eyJ/)
  // A second tab has to be signed in by the provider.
  const another = await v.context.newPage()
  await another.goto(testbed.url)
  await waitVisible(another.getByRole('button', { name: /^sign in/i }))
  await another.close()
})

test('signs a duplicated tab in separately', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.row('tiny'))
  // Like duplicating a tab, window.open copies sessionStorage.
  const [copy] = await Promise.all([
    v.context.waitForEvent('page'),
    v.page.evaluate(() => void window.open(location.href)),
  ])
  await waitVisible(copy.getByRole('button', { name: /^sign in/i }).first())
  expect(await copy.evaluate(() => JSON.stringify(Object.entries(sessionStorage)))).not.toContain('refresh_token')
  await copy.close()
  const before = tokens(v)
  await eventually('the first one is renewed', () => Promise.resolve(tokens(v) > before), 60_000)
  await v.waitForIdle(6000) // the token is then due for a refresh, which the unloading page must not start
  await waitVisible(v.row('tiny'))
  // A reload is not a duplicate.
  await v.page.reload()
  await waitVisible(v.row('tiny'))
})

test('lets a non-admin switch users', async () => {
  const v = await visit()
  await v.signIn('viewer', '/addon/tiny/values')
  await waitVisible(v.heading('Home'))
  await waitVisible(v.page.getByText('You do not have access to the settings'))
  expect(await v.page.getByText('tiny').count()).toBe(0)
  await v.checkPage()
  // Switching users returns to the requested page.
  await v.button('Sign in as another user').click()
  await v.button('Sign in as admin').click()
  await waitVisible(v.heading('Values for tiny'))
})

test('signs out locally and at the provider', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.row('tiny'))
  await v.button('Sign out').click()
  await waitVisible(v.heading('Signed out'))
  await v.checkPage()
  expect(v.requestLog.some((a) => a.startsWith(`GET ${testbed.issuer}/end_session`))).toBe(true)
  expect(await v.page.evaluate(() => Object.keys(sessionStorage).length)).toBe(0)
  // The Back button does not restore the session.
  await v.page.goBack()
  await waitVisible(v.button(/^sign in/i))
  expect(await v.page.getByText('tiny').count()).toBe(0)
})

test('keeps form input while reauthenticating', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await waitVisible(v.heading('Add an addon'))
  await v.textbox('Chart').fill(testbed.registry + 'tiny')
  await v.textbox('Version').fill('1.0.0')
  await v.textbox('Name').fill('kept-over')
  await control({ do: 'end-sessions', user: 'admin' })
  // The page notices at its next refresh, 30 seconds before the token expires.
  await new Promise((resolve) => setTimeout(resolve, 6000))
  await v.button('Review plan').click()
  const dialog = v.page.getByRole('dialog', { name: 'Your session has expired' })
  await waitVisible(dialog)
  await v.checkPage()
  const [other] = await Promise.all([
    v.context.waitForEvent('page'),
    dialog.getByRole('button', { name: 'Sign in again' }).click(),
  ])
  await other.getByRole('button', { name: 'Sign in as admin', exact: true }).click()
  await dialog.waitFor({ state: 'detached' })
  if (!other.isClosed()) await other.close()
  expect(await v.textbox('Name').inputValue()).toBe('kept-over')
  await v.button('Review plan').click()
  await waitVisible(v.heading('Plan for kept-over'))
})

test('reports denied and unsolicited responses', async () => {
  const v = await visit()
  await v.go('/signed-in?error=access_denied&error_description=no+%3Cb%3Eentry%3C%2Fb%3E&state=none')
  await waitVisible(v.heading('Not signed in'))
  expect(await v.page.locator('b').count()).toBe(0)
  await v.go('/signed-in?code=stolen&state=none')
  await waitVisible(v.page.getByText('This sign-in has expired or was started in another tab'))
  await v.checkPage()
  // The user can recover by signing in.
  await v.button('Sign in').click()
  await v.button('Sign in as admin').click()
  await waitVisible(v.row('tiny'))
})

test('reports an unreachable provider', async () => {
  const v = await visit()
  await v.context.route(`${testbed.issuer}/**`, (route) => route.abort())
  await v.go('')
  await waitVisible(v.page.getByText('Cannot reach the sign-in provider'))
  await v.checkPage()
  await v.context.unroute(`${testbed.issuer}/**`)
  await v.button('Sign in').click()
  await v.button('Sign in as admin').click()
  await waitVisible(v.row('tiny'))
})
