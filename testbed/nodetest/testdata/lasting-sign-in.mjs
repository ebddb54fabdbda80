// An admin invites a person, who then uses tabs, applications and two devices. It fails at the first unexpected page.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'

const [web, executablePath, profile, portal, firstApp, secondApp, adminEmail, adminPassword, email] = process.argv.slice(2)
const { chromium } = createRequire(`${web}/`)('playwright-core')
const args = ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync']
const settings = `${portal}/portal/settings/addons`
const home = `${settings}/home`
const [chosen, changed] = ['plum kettle orbit lantern', 'another four plain words']
const browsers = new Set()

async function start(device) {
  const browser = await chromium.launchPersistentContext(`${profile}/${device}`, { executablePath, args, ignoreHTTPSErrors: true, timeout: 120_000 })
  browser.setDefaultTimeout(120_000)
  browsers.add(browser)
  return browser
}

async function open(browser, url) {
  const tab = await browser.newPage()
  await tab.goto(url, { waitUntil: 'commit' })
  return tab
}

const shows = (tab, name) => tab.getByRole('heading', { name, exact: true }).waitFor()
const press = (tab, name, role = 'button') => tab.getByRole(role, { name, exact: true }).click()
const status = (tab) => tab.evaluate(async () => (await fetch('/', { cache: 'no-store' })).status)

async function enter(tab, login, password) {
  await tab.fill('[name=login]', login)
  await tab.fill('[name=password]', password)
  await tab.click('#submit-login')
}

async function choose(tab, password) {
  await tab.getByLabel('New password').fill(password)
  await tab.getByLabel('Repeat it').fill(password)
  await press(tab, 'Set password')
  await shows(tab, 'Your password is set')
}

async function openApp(browser, url) {
  const tab = await open(browser, url)
  await tab.waitForURL(url)
  assert.equal(await status(tab), 200)
  return tab
}

async function awaitRefusal(tab) {
  for (let attempt = 0; (await status(tab)) !== 401; attempt++) {
    assert.ok(attempt < 60, 'the session continues')
    await tab.waitForTimeout(500)
  }
}

try {
  const phone = await start('phone')
  const admin = await open(phone, `${settings}/people`)
  await enter(admin, adminEmail, adminPassword)
  await press(admin, 'Add a person')
  await admin.getByLabel('Email address').fill(email)
  await press(admin, 'Add')
  const link = await admin.getByLabel('Link').inputValue()
  await press(admin, 'Done')
  await press(admin, 'Tokens', 'link')
  await press(admin, 'Create a token')
  await admin.getByLabel('Name').fill('from-page')
  await press(admin, 'Create')
  assert.match(await admin.getByLabel('Token', { exact: true }).inputValue(), /^zaetk_/)
  await press(admin, 'Done')
  await press(admin, 'Sign out')
  await shows(admin, 'Signed out')

  console.log('one password serves three tabs, two applications and a restart')
  let laptop = await start('laptop')
  let tab = await open(laptop, link)
  await choose(tab, chosen)
  await press(tab, 'Sign in', 'link')
  await enter(tab, email, chosen)
  await shows(tab, 'Home')
  await shows(await open(laptop, home), 'Home')
  await shows(await open(laptop, home), 'Home')
  await shows(await open(laptop, link), 'This link cannot be used')
  await openApp(laptop, firstApp)
  await laptop.close()
  laptop = await start('laptop')
  const onLaptop = await openApp(laptop, secondApp)

  console.log('a second device does not displace the first')
  const onPhone = await open(phone, firstApp)
  await enter(onPhone, email, chosen)
  await onPhone.waitForURL(firstApp)
  tab = await open(laptop, home)
  await tab.getByRole('button', { name: 'End the sign-in of Chrome on Linux' }).waitFor()

  console.log("a page on an addon's host cannot use the sign-in, even with the page's token")
  const token = await tab.getAttribute('meta[name=zae-sign-in]', 'content')
  const me = `${portal}/api/portal/me`
  const ask = (page, init) => page.evaluate(([url, more]) => fetch(url, { credentials: 'include', ...more }).then((r) => r.status, () => 'blocked'), [me, init])
  const headers = { Authorization: `Bearer ${token}` }
  assert.deepEqual([await ask(tab, { headers }), await ask(tab, {}), await ask(onLaptop, { headers })], [200, 401, 'blocked'])
  assert.ok((await laptop.cookies(secondApp)).every(({ name }) => name !== '__Host-zae-portal'))

  console.log("a shared addon's console does not learn the token")
  const shared = await open(laptop, `${portal}/portal/app/console/`)
  await shows(shared, 'Console')
  const visible = await shared.evaluate(async (url) => {
    const page = await fetch(url, { cache: 'force-cache' })
    return JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie, await page.text()])
  }, home)
  assert.ok(visible.includes('<title>') && !visible.includes(token))
  assert.equal(await ask(shared, {}), 401)
  const [opened] = await Promise.all([laptop.waitForEvent('page'), shared.evaluate((url) => void (window.opened = window.open(url)), home)])
  await shows(opened, 'Home')
  assert.ok(await shared.evaluate(() => window.opened.closed)) // the browser has disconnected the two windows

  console.log('an application asks for a new authentication, and gets its code in a form')
  const callback = `${secondApp}callback`
  const client = new URL(secondApp).hostname.split('.')[0]
  const query = new URLSearchParams({ client_id: client, response_type: 'code', redirect_uri: callback, prompt: 'login', response_mode: 'form_post' })
  const asking = await open(laptop, `${portal}/api/portal/authorize/${client}?${query}`)
  const [posted] = await Promise.all([asking.waitForResponse(callback), enter(asking, email, chosen)])
  assert.match(posted.request().postData(), /^code=/)
  assert.equal(await posted.request().headerValue('sec-fetch-site'), 'same-origin')

  console.log('a new password ends the other device, and signing out ends every tab')
  assert.equal(await ask(tab, { headers }), 200, 'the new authentication has ended an open tab')
  await press(tab, 'Change your password', 'link')
  await enter(tab, email, chosen)
  await choose(tab, changed)
  await awaitRefusal(onPhone)
  const stillOpen = await openApp(laptop, secondApp)
  const other = await open(laptop, home)
  await shows(other, 'Home')
  await press(tab, 'Home', 'link')
  await press(tab, 'Sign out')
  await shows(other, 'Signed out')
  await awaitRefusal(stillOpen)
  await press(tab, 'Sign in')
  await enter(tab, email, changed)
  await shows(tab, 'Home')
} catch (err) {
  for (const tab of [...browsers].flatMap((browser) => browser.pages())) console.log(tab.url().split(/[?#]/)[0], await tab.innerText('body').catch(String))
  throw err
} finally {
  for (const browser of browsers) await browser.close()
}
