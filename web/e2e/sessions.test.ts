// Signing in to an addon's host, renewing the session and signing out.
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import type { User, UserSession } from '../src/api/types'
import { openTile, originOf, signOutOfPortal, zae } from './addon-hosts'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { testbed } from './testbed'

const visit = browserFixture()
const [pad, offline] = [originOf('pad'), originOf('offline')]
const shows = (page: Page, name: string) => waitVisible(page.getByRole('heading', { name, exact: true }))
const status = (page: Page) => page.evaluate(async () => (await fetch('/api/me')).status)
const signOutAtProvider = (v: Visitor) => v.context.clearCookies({ name: 'provider-user' })

async function signedIn(v: Visitor): Promise<Visitor> {
  await zae('user', 'sign-out', 'admin')
  await v.page.goto(`${pad}/start?a=b#c`)
  await v.button('Sign in as admin').click()
  await shows(v.page, 'Hello admin')
  expect(v.page.url()).toBe(`${pad}/start?a=b#c`)
  return v
}

/** Opens a URL in a tab that has none of the portal's tokens, and requires that it arrives there without a prompt. */
async function openInNewTab(v: Visitor, url: string): Promise<void> {
  const tab = await v.context.newPage()
  await tab.goto(url, { waitUntil: 'commit' })
  await shows(tab, 'Hello admin')
  expect(tab.url()).toBe(url)
}

async function sessions(): Promise<UserSession[]> {
  return (JSON.parse(await zae('user', 'show', 'admin', '-o', 'json')) as User).sessions
}

async function hoursLeft(): Promise<number[]> {
  return (await sessions()).map(({ expiresAt }) => Math.round((Date.parse(expiresAt) - Date.now()) / 3_600_000))
}

/** Ends the sessions on addons, but not the sign-in to the portal. */
async function endAddonSessions(): Promise<void> {
  for (const { id } of await sessions()) await zae('user', 'sign-out', 'admin', '--session', id)
}

/** Signs in to the portal after an admin's sign-out. */
async function signInAgain(v: Visitor): Promise<void> {
  await v.go('/home')
  await waitVisible(v.page.getByRole('dialog', { name: 'Your session has expired' }))
  await v.signIn('admin', '/home')
}

test('a browser signs in, renews an ageing session and signs out', async () => {
  const v = await signedIn(await visit())
  expect(await hoursLeft()).toEqual([8])
  await openInNewTab(v, `${pad}/page?late#part`)
  expect(await hoursLeft()).toEqual([24])
  const cookie = (await v.context.cookies()).find(({ name }) => name === '__Host-zae-session')
  expect(cookie?.expires).toBeGreaterThan(Date.now() / 1000 + 23 * 3600)

  await v.page.bringToFront()
  await v.link('Leave').click()
  await shows(v.page, 'Signed out of pad')
  expect([await status(v.page), await hoursLeft()]).toEqual([401, []])
  await v.link('Sign in again').click()
  await shows(v.page, 'Hello admin')
  await signOutOfPortal(v)
  await v.page.goto(pad)
  await waitVisible(v.button('Sign in as admin'))
})

test('a browser keeps a session that the provider does not renew', async () => {
  const v = await signedIn(await visit())
  await signOutAtProvider(v)
  await openInNewTab(v, `${pad}/page?late`)
  expect(v.requestLog.some((request) => request.includes('prompt=none'))).toBe(true)
  expect(await hoursLeft()).toEqual([8])
})

test("a browser opens a tile as the portal's user, also with a service worker", async () => {
  const v = await visit()
  await v.signIn('admin', '/home')
  await openTile(v, 'offline')
  await shows(v.page, 'Hello admin')
  await v.page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await zae('user', 'sign-out', 'admin')
  await v.page.goto(`${offline}/cached`)
  await shows(v.page, 'status 401')
  await signInAgain(v)
  for (const addon of ['offline', 'pad']) {
    await v.go('/home')
    await openTile(v, addon)
    await shows(v.page, 'Hello admin')
  }

  await signOutAtProvider(v)
  const tab = await v.context.newPage()
  await tab.goto(`${testbed.url}/home`)
  await tab.getByRole('button', { name: 'Sign in as viewer' }).click()
  await expect.poll(() => status(v.page)).toBe(401)
  await tab.getByRole('link', { name: 'offline' }).click()
  await shows(tab, 'Hello viewer')
  expect(await tab.evaluate(() => caches.keys())).toEqual(['v1'])
})

test('a service worker cannot intercept an OpenID Connect sign-in', async () => {
  const v = await visit()
  await v.signIn('admin', '/home')
  await openTile(v, 'offline')
  await v.page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await endAddonSessions()
  for (const state of ['without-session', 'with-session']) {
    const query = new URLSearchParams({
      client_id: 'offline',
      response_type: 'code',
      scope: 'openid',
      redirect_uri: `${offline}/api/me`,
      state,
    })
    await v.page.evaluate(
      (url) => location.assign(url),
      new URL(`/api/portal/authorize/offline?${query.toString()}`, testbed.url).href,
    )
    await v.page.waitForURL(
      (url) => url.pathname === '/api/me' && url.searchParams.has('code') && url.searchParams.get('state') === state,
    )
    expect(await v.page.innerText('body')).toBe('Hello admin')
  }
})

test('a session outlasts a renewal while the provider is unreachable', async () => {
  const v = await signedIn(await visit())
  await v.context.route(`${testbed.issuer}/**`, (route) => route.abort())
  await openInNewTab(v, `${pad}/page?late`)
  expect(await hoursLeft()).toEqual([8])
})

test('a form is sent after a new sign-in', async () => {
  const v = await signedIn(await visit())
  await v.page.getByRole('textbox').fill('a long text')
  await v.context.clearCookies({ name: '__Host-zae-session' }) // as when it expires
  await v.button('Save').click()
  await shows(v.page, 'Your session has ended')
  await v.expectAccessible()
  await v.screenshot('session-ended')
  await v.link('Sign in').click()
  await shows(v.page, 'admin saved a long text')
})

test('tabs that open together each arrive at their URL', async () => {
  const v = await visit()
  await v.signIn('admin', '/home')
  await waitVisible(v.heading('Home'))
  await Promise.all(Array.from({ length: 8 }, (_, i) => openInNewTab(v, `${pad}/tab/${i}`)))
  await endAddonSessions()
  await openInNewTab(v, `${pad}/long?${'a=%2F&'.repeat(1000)}#end`)
})
