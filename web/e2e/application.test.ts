import { expect, test } from 'vitest'
import { browserFixture, waitVisible } from './browser'
import { api, control, testbed } from './testbed'

// An isolated addon with a database of its own. CloudNativePG is a fake. Each test continues from the previous one.

const visit = browserFixture()

const clusters = async () => (await control({ do: 'kubectl', args: ['get', 'postgresclusters', '-o', 'name'] })).out

test('creates the addon’s database, binds it and installs, in one step', async () => {
  const v = await visit()
  await v.signIn('admin', '/home')
  await waitVisible(v.page.getByText('No applications yet'))
  await v.checkPage()
  await v.screenshot('home-empty')
  await v.link('Add an addon').click()
  await v.textbox('Chart').fill(`${testbed.registry}feeds:1.0.0`)
  await v.button('Review plan').click()
  await waitVisible(v.page.getByText('Create postgres/feeds for this addon'))
  await v.page.reload()
  await waitVisible(v.page.getByRole('list', { name: 'Steps for postgres/feeds' }).getByText(/cloudnative-pg/))
  await v.unfold('Public paths')
  await v.textbox('Public paths').fill('/v1')
  // The secret counts although its field keeps the focus.
  await (await v.input('admin.password')).fill(testbed.canary)
  await v.enabledButton('Install')
  await v.waitForIdle()
  await v.expectAccessible()
  await v.expectNoOverflow()
  await v.screenshot('install-application')
  expect(await v.page.getByText(/does not exist|Missing/).count()).toBe(0)
  expect(await clusters()).toBe('')

  await v.button('Install').click()
  await waitVisible(v.page.getByText(/postgres\/feeds is starting/))
  await v.screenshot('service-progress')
  await waitVisible(v.link('Open'), 300_000)
  await waitVisible(v.link('postgres/feeds'))
  await v.checkPage()
  await v.screenshot('application')
  expect(await v.page.getByText('PlanFailed').count()).toBe(0)
  expect((await control({ do: 'secret-holds', name: 'feeds', path: 'admin.password' })).holds).toBe(true)
  expect((await api('GET', '/addon-charts/feeds')).body).toMatchObject({
    deployedRoute: { mode: 'Isolated', publicPaths: ['/v1'] },
  })
  const { out = '' } = await control({ do: 'kubectl', args: ['get', 'secret/feeds', '-o', 'jsonpath={.data.url}'] })
  expect(new URL(atob(out)).hostname).toMatch(/^feeds-rw/)
})

test('opens it for a user without a role, until they sign out', async () => {
  expect((await api('POST', '/addons', { proxyUrl: 'http://office' })).status).toBeLessThan(300)
  const url = String((await api('GET', '/addon-charts/feeds')).body?.url)
  const v = await visit()
  // A link into the addon keeps its query and fragment across both sign-ins.
  const link = new URL('/unread?page=2#top', url).href
  await v.page.goto(link)
  await v.button('Sign in as viewer').click()
  await waitVisible(v.page.getByText('no unread entries'))
  expect(v.page.url()).toBe(link)

  await v.page.goto(new URL('/', testbed.url).href)
  await waitVisible(v.link('Feeds'))
  expect(await v.link('Settings').count()).toBe(0)
  await v.checkPage()
  await v.screenshot('home')
  await v.link('Feeds').click()
  await v.page.waitForURL(url)

  await v.go('/home')
  await v.button('Sign out').click()
  await waitVisible(v.heading('Signed out'))
  await v.page.goto(link)
  await waitVisible(v.button('Sign in as viewer'))
})

test('hides its tile once the admin requires a role', async () => {
  const admin = await visit()
  await admin.signIn()
  await waitVisible(admin.row('Feeds').getByRole('link', { name: 'Open' }))
  await admin.checkPage()
  await admin.screenshot('application-list')
  expect(await admin.link('Templates').count()).toBe(0)
  await admin.link('Feeds').click()
  await admin.link('Change access').click()
  await admin.page.getByLabel('Access', { exact: true }).selectOption('Roles')
  await admin.textbox('Roles').fill('zaentrum-admin')
  await admin.unfold('Details')
  await waitVisible(admin.page.getByText('Users with the role zaentrum-admin'))
  await (await admin.enabledButton('Apply changes')).click()
  await waitVisible(admin.page.getByRole('region', { name: 'About' }).getByText('Users with the role zaentrum-admin'))
  const url = new URL((await admin.link('Open').getAttribute('href')) ?? '', testbed.url).href

  const v = await visit()
  await v.signIn('viewer', '/home')
  await waitVisible(v.link('Calendar'))
  expect(await v.link('Feeds').count()).toBe(0)
  await v.page.goto(url)
  await waitVisible(v.heading('You do not have access to feeds'))
  await v.checkPage()
  await v.screenshot('refused')

  await admin.selectAction('feeds', 'Remove')
  await waitVisible(admin.page.getByText(/Kept: postgres\/feeds/))
})
