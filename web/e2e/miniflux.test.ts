import { expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { testbed } from './testbed'

// The real Miniflux on the real node, from an empty installation: make test-node RUN=TestMiniflux_InBrowser
// Each test continues from the previous one.

const visit = browserFixture()
const miniflux = 'https://miniflux.apps.zae.test'
const entry = 'The ferry is back'
const ready = (v: Visitor) => v.page.locator('.badge.good', { hasText: 'Ready' })

/** Signs in to Miniflux's start page, and returns to it after reading the user's name from the settings. */
async function expectSignedIn(v: Visitor, user: string): Promise<void> {
  await v.link('Sign in with zae').click()
  await v.page.waitForURL(`${miniflux}/unread`)
  await v.page.goto(`${miniflux}/keys`)
  expect(await v.page.locator('.panel li', { hasText: 'Username' }).locator('strong').innerText()).toBe(user)
  await v.page.goto(`${miniflux}/unread`)
}

test('adds Miniflux from the catalog with a database of its own', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.page.getByText('No addons yet'))
  await v.button('Add an addon').click()
  await v.link('Miniflux').click()
  await v.page.getByLabel('Version').selectOption('9.0.0')
  await v.button('Review plan').click()
  await (await v.input('feeds.allowPrivateNetworks')).check()
  await waitVisible(v.page.getByText(miniflux))
  await waitVisible(v.page.getByText('postgres/miniflux'))
  await (await v.enabledButton('Install')).click()
  await waitVisible(ready(v), 540_000)
  await waitVisible(v.link(/^Open/))
})

test('signs an ordinary user in from the home page, who subscribes to a feed', async () => {
  const v = await visit()
  await v.signIn('viewer', '/home')
  await v.link('Miniflux').click()
  await expectSignedIn(v, 'viewer')
  await v.page.goto(`${miniflux}/subscribe`)
  await v.page.getByLabel('URL', { exact: true }).fill('http://feed.zaentrum.svc.cluster.local/feed.xml')
  await v.button('Find a feed').click()
  await waitVisible(v.link(entry))
})

test('upgrades', async () => {
  const v = await visit()
  await v.signIn()
  await v.button('Check for updates').click()
  await v.button('9.0.1 available: review upgrade of miniflux').click()
  await (await v.enabledButton('Upgrade')).click()
  await waitVisible(v.heading(/^miniflux$/i))
  await waitVisible(ready(v), 300_000)
})

test('opens from a bookmark after the upgrade, shows the entry, and serves its API with its own key', async () => {
  const v = await visit()
  await v.page.goto(`${miniflux}/unread`)
  await v.button('Sign in as viewer').click()
  await expectSignedIn(v, 'viewer')
  await v.link(entry).click()
  await waitVisible(v.page.getByText('It leaves at seven.'))

  await v.page.goto(`${miniflux}/keys/create`)
  await v.page.getByLabel('API Key Label').fill('reader')
  await v.button('Save').click()
  const key = await v.page.getByRole('alert').locator('code').innerText()
  // These requests do not come from the browser, so they have no session.
  const get = (path: string, headers: Record<string, string>) => fetch(miniflux + path, { headers, redirect: 'manual' })
  expect(await (await get('/v1/entries', { 'X-Auth-Token': key })).json()).toMatchObject({
    total: 1,
    entries: [{ title: entry }],
  })
  expect(await (await get('/v1/entries', { 'Remote-User': 'viewer' })).json()).toEqual({
    error_message: 'access unauthorized',
  })
  expect((await get('/unread', { 'X-Auth-Token': key })).status).toBe(401)
})

test('does not show the account to the next user of the browser', async () => {
  const v = await visit()
  await v.signIn('viewer', '/home')
  await v.link('Miniflux').click()
  await expectSignedIn(v, 'viewer')
  await v.page.goto(`${testbed.url}/home`)
  await v.button('Sign out').click()
  await waitVisible(v.heading('Signed out'))

  await v.page.goto(miniflux)
  await v.button('Sign in as auditor').click()
  await expectSignedIn(v, 'auditor')
})
