// The page of one addon tries what an isolated addon must not be able to do. Each refusal is paired with an allowed request.
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { testbed } from './testbed'

const visit = browserFixture()
const portal = new URL(testbed.url).origin
const originOf = (addon: string) => portal.replace('//', `//${addon}.apps.`)
const [spy, notes] = [originOf('spy'), originOf('notes')]

interface Recorded {
  host: string
  method: string
  target: string
  header: Record<string, string[] | undefined>
}

/** Returns the requests that reached any addon and have this text in their target. */
async function recorded(text = ''): Promise<Recorded[]> {
  const all = (await (await fetch(testbed.control)).json()) as Recorded[]
  return all.filter((request) => request.target.includes(text))
}

async function lastHeader(target: string, name: string): Promise<string> {
  const request = (await recorded(target)).at(-1)
  if (!request) throw new Error(`no request for ${target} reached an addon`)
  return request.header[name]?.join() ?? ''
}

async function open(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await waitVisible(page.getByRole('heading', { name: 'Recorder' }))
}

/** Signs in through an addon's address. The other addons then open without a prompt. */
async function signedIn(user: string, url: string, ...others: string[]): Promise<Visitor> {
  const v = await visit()
  v.expected.push(/CORS policy|WebSocket connection|Framing|Refused to/)
  await v.page.goto(url)
  await v.button(`Sign in as ${user}`).click()
  await waitVisible(v.heading('Recorder'))
  for (const other of others) await open(v.page, other)
  return v
}

/** Fetches from a page with credentials. Returns the status, or 0 if the page may not read the response. */
function status(page: Page, url: string, init: Omit<RequestInit, 'body'> = {}): Promise<number> {
  return page.evaluate(
    ([url, init]) =>
      fetch(url, { credentials: 'include', ...init }).then(
        (response) => response.status,
        () => 0,
      ),
    [url, init] as const,
  )
}

const statusOnReplicas = async (page: Page) => [
  await status(page, '/?replica=first'),
  await status(page, '/?replica=second'),
]

/** Opens a WebSocket, and reports whether that worked. The page's title changes when it closes. */
function connects(page: Page, url: string): Promise<boolean> {
  return page.evaluate(
    (url) =>
      new Promise<boolean>((resolve) => {
        const socket = new WebSocket(url.replace('http', 'ws'))
        socket.onopen = () => resolve(true)
        socket.onclose = () => {
          document.title = 'socket closed'
          resolve(false)
        }
      }),
    url,
  )
}

/** Adds a script or a frame to the page, and waits until it has loaded or failed. */
function embed(page: Page, tag: 'script' | 'iframe', src: string): Promise<unknown> {
  return page.evaluate(
    ([tag, src]) =>
      new Promise((resolve) =>
        document.body.append(Object.assign(document.createElement(tag), { src, onload: resolve, onerror: resolve })),
      ),
    [tag, src] as const,
  )
}

const setting = (...headers: string[]) =>
  `/?${new URLSearchParams(headers.map((header) => ['set', header])).toString()}`

test('an addon learns who its user is, but none of their credentials', async () => {
  const v = await signedIn('admin', `${spy}/a%2Fb?c=d#e`)
  expect(v.page.url()).toBe(`${spy}/a%2Fb?c=d#e`)
  expect(await v.page.title()).toBe('inline script ran')
  expect(
    await status(v.page, '/forged', {
      headers: { 'Remote-User': 'root', Remote_User: 'root', 'X-Forwarded-User': 'root' },
    }),
  ).toBe(200)
  expect(await lastHeader('/forged', 'Remote-User')).toBe('admin')
  expect(
    await v.page.evaluate(() => [document.cookie, sessionStorage.length, document.referrer.includes('challenge')]),
  ).toEqual(['', 0, false])
  const own = await lastHeader('/forged', 'X-Zaentrum-Token')

  await v.go('/home')
  await waitVisible(v.link('spy'))
  const provider = await v.page.evaluate(
    () => /"access_token":"([^"]+)"/.exec(Object.values(sessionStorage).join())?.[1] ?? '',
  )
  const bearer = (token: string) => ({ headers: { Authorization: `Bearer ${token}` } })
  for (const path of ['/api/portal/me', '/api/portal/apps/notes/called']) {
    expect(await status(v.page, path, bearer(provider))).toBe(200)
    expect(await status(v.page, path, bearer(own))).toBe(401)
  }
  const secrets = (await v.context.cookies())
    .filter((cookie) => cookie.name.startsWith('__Host-zae-'))
    .map((cookie) => cookie.value)
  expect(secrets).toHaveLength(3)
  const received = JSON.stringify(await recorded())
  for (const secret of [provider, ...secrets, 'root']) expect(received).not.toContain(secret)

  // Nothing that it returns runs on the portal's origin.
  const policy = await v.page.evaluate(
    async (init) => (await fetch('/api/portal/apps/spy/', init)).headers.get('Content-Security-Policy'),
    bearer(provider),
  )
  expect(policy).toContain('sandbox')
  expect((await v.page.goto(`${portal}/api/portal/apps/spy/x.js`))?.status()).toBe(401)
  await open(v.page, `${portal}/portal/app/spy/console`)
  expect(v.page.url()).toBe(`${spy}/console`)
  expect(await status(v.page, `${portal}/api/portal/cli/discovery`)).toBe(0)
})

test('an addon cannot use the session of a sibling', async () => {
  const v = await signedIn('viewer', notes)
  const attempts = async (tag: string) => {
    await status(v.page, `${notes}/${tag}-write`, { method: 'POST', mode: 'no-cors' })
    await status(v.page, `${notes}/${tag}-read`)
    await connects(v.page, `${notes}/${tag}-socket`)
    await embed(v.page, 'script', `${notes}/${tag}-script.js`)
    await embed(v.page, 'iframe', `${notes}/${tag}-frame`)
    await status(v.page, `${notes}/public/${tag}`, { method: 'POST' })
    const action = `${notes}/${tag}-form`
    await v.page.evaluate(
      (action) =>
        document.body.appendChild(Object.assign(document.createElement('form'), { method: 'post', action })).submit(),
      action,
    )
    await v.page.waitForURL(action)
    return (await recorded(`/${tag}-`)).map((request) => request.target.replace(`/${tag}-`, ''))
  }
  await status(v.page, setting('Set-Cookie: login=1'))
  expect(await attempts('own')).toEqual(['write', 'read', 'socket', 'script.js', 'frame', 'form'])
  expect([await lastHeader('/public/own', 'Remote-User'), await lastHeader('/public/own', 'Cookie')]).toEqual([
    'viewer',
    'login=1',
  ])

  await open(v.page, spy)
  expect(await attempts('sibling')).toEqual([])
  expect([await lastHeader('/public/sibling', 'Remote-User'), await lastHeader('/public/sibling', 'Cookie')]).toEqual([
    '',
    '',
  ])

  await open(v.page, spy)
  await v.page.evaluate((url) => location.assign(url), `${notes}/link`)
  await v.page.waitForURL(`${notes}/link`)
  expect(await lastHeader('/link', 'Remote-User')).toBe('viewer')
})

test('the cookies of an addon stay its own', async () => {
  const v = await signedIn('viewer', notes, spy)
  const zae = async () => (await v.context.cookies()).filter((cookie) => cookie.name.startsWith('__Host-zae-'))
  const before = await zae()
  const session = '__Host-zae-session=mine; Secure; Path=/'
  await status(
    v.page,
    setting('Set-Cookie: csrftoken=abc', 'Set-Cookie: wide=1; Domain=zaentrum.localhost', `Set-Cookie: ${session}`),
  )
  await v.page.evaluate(
    (cookies) => cookies.forEach((cookie) => (document.cookie = cookie)),
    ['lang=de', session, `${session}; Domain=zaentrum.localhost`],
  )
  await status(v.page, setting('Clear-Site-Data: "cookies"'))
  expect(await zae()).toEqual(before)
  expect(await v.page.evaluate(() => document.cookie)).toBe('csrftoken=abc; wide=1; lang=de')
  expect(await status(v.page, '/cookies')).toBe(200)
  expect(await lastHeader('/cookies', 'Cookie')).toBe('csrftoken=abc; wide=1; lang=de')
  expect(await v.context.cookies(portal)).toEqual([])
  await open(v.page, `${notes}/untouched`)
  expect(await lastHeader('/untouched', 'Cookie')).toBe('')
})

test('a user without the role is refused', async () => {
  const staff = originOf('staff')
  const v = await signedIn('viewer', notes)
  await v.page.goto(`${staff}/by-viewer`)
  await waitVisible(v.heading('You do not have access to staff'))
  await v.link('Home').click()
  await waitVisible(v.link('notes'))
  expect(await v.link('staff').count()).toBe(0)
  await signedIn('admin', `${staff}/by-admin`)
  expect((await recorded('/by-')).map((request) => request.target)).toEqual(['/by-admin'])
})

test('a session ends when it expires', async () => {
  const v = await signedIn('viewer', notes, originOf('brief'))
  await expect.poll(() => status(v.page, '/')).toBe(401)
  expect(await statusOnReplicas(v.page)).toEqual([401, 401])
  await open(v.page, `${originOf('brief')}/again`) // through the portal, without a prompt
})

test('signing out ends the sessions and their streams', async () => {
  const v = await signedIn('auditor', notes)
  const tab = await v.context.newPage()
  await open(tab, notes)
  expect(await connects(tab, `${notes}/stream`)).toBe(true)
  expect(await statusOnReplicas(tab)).toEqual([200, 200])
  await status(tab, setting('Set-Cookie: login=auditor; HttpOnly'))
  await v.go('/home')
  await waitVisible(v.link('notes'))
  await v.button('Sign out').click()
  await waitVisible(v.page.getByText('You have been signed out')) // also at the provider
  await expect.poll(() => tab.title()).toBe('socket closed')
  await expect.poll(() => statusOnReplicas(tab)).toEqual([401, 401])

  // The next user of this browser does not inherit the application's own session.
  await tab.goto(`${notes}/next-user`)
  await tab.getByRole('button', { name: 'Sign in as viewer' }).click()
  await waitVisible(tab.getByRole('heading', { name: 'Recorder' }))
  expect([await lastHeader('/next-user', 'Remote-User'), await lastHeader('/next-user', 'Cookie')]).toEqual([
    'viewer',
    '',
  ])
})
