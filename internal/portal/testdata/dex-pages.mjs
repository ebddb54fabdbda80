// Clicks through the bundled provider's pages and the People page. It fails at the first unexpected page.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'

const [web, executablePath, ingress, issuer, password] = process.argv.slice(2)
const { chromium } = createRequire(`${web}/`)('playwright-core')
const browser = await chromium.launch({ executablePath, args: [`--host-resolver-rules=MAP * ${ingress}`, '--no-proxy-server'] })
const settings = 'https://media.example.org/portal/settings/addons'
const form = 'Sign in to media.example.org'
const chosen = 'plum kettle orbit lantern'

const heading = (tab, name) => tab.getByRole('heading', { name, exact: true }).waitFor()
const sees = (tab, text) => tab.getByText(text).first().waitFor()
const go = (tab, url) => tab.goto(url, { waitUntil: 'commit' })

async function click(tab, ...names) {
  for (const name of names) await tab.getByRole('button', { name, exact: true }).click()
}

async function newDevice(url) {
  const tab = await browser.newPage({ ignoreHTTPSErrors: true })
  tab.setDefaultTimeout(60_000)
  await go(tab, url)
  return tab
}

async function signIn(tab, email, secret) {
  await heading(tab, form)
  await tab.getByLabel('Email Address').fill(email)
  await tab.getByLabel('Password').fill(secret)
  await click(tab, 'Sign in')
}

// Sends a form from a tab on the issuer's origin, as the CLI would.
const post = (tab, path, fields) =>
  tab.evaluate(async ([url, body]) => (await fetch(url, { method: 'POST', body: new URLSearchParams(body) })).json(), [path, { client_id: 'zae', ...fields }])

try {
  console.log("the issuer's root, the Back button, a bookmark and an old form lead home")
  const admin = await newDevice(issuer)
  await sees(admin, 'Forgot your password? Ask an admin')
  const bookmark = admin.url()
  const old = await newDevice(bookmark)
  await heading(old, form)
  await signIn(admin, 'admin@example.org ', password)
  await heading(admin, 'Home')
  await admin.goBack({ waitUntil: 'commit' })
  await heading(admin, 'Home')
  await go(admin, bookmark)
  await heading(admin, 'Home')
  await signIn(old, 'admin@example.org', password)
  await old.waitForURL((url) => url.origin === issuer && url.href !== bookmark)

  console.log('too many wrong passwords end on a page with a link')
  for (let attempt = 0; attempt < 6; attempt++) await signIn(old, 'unknown@example.org', 'wrong')
  await sees(old, 'too many wrong passwords')
  await old.getByRole('link', { name: 'Home' }).click()
  await heading(old, form)

  console.log('an invited admin cannot choose a common password')
  await go(admin, `${settings}/people`)
  await click(admin, 'Add a person')
  await admin.getByLabel('Email address').fill('dev@example.org')
  await admin.getByLabel('Access to zae').selectOption('zaentrum-admin')
  await click(admin, 'Add')
  const dev = await newDevice(await admin.getByLabel('Link').inputValue())
  assert.equal(await dev.locator('[autocomplete=username]').inputValue(), 'dev@example.org')
  for (const [secret, result] of [['123456789012', 'too easy to guess'], [chosen, 'Your password is set']]) {
    await dev.getByLabel('New password').fill(secret)
    await dev.getByLabel('Repeat it').fill(secret)
    await click(dev, 'Set password')
    await sees(dev, result)
  }
  await go(dev, `${settings}/tokens`)
  await signIn(dev, 'dev@example.org', chosen)
  await click(dev, 'Create a token')
  await dev.getByLabel('Name').fill('deploy')
  await click(dev, 'Create', 'Done')

  console.log('a terminal signs in, but not with a code that was issued for something else')
  const device = await post(old, '/device/code', { scope: 'openid offline_access' })
  await go(old, `${issuer}/auth?client_id=zae&response_type=code&scope=openid&approval_prompt=force&redirect_uri=urn:ietf:wg:oauth:2.0:oob`)
  await signIn(old, 'dev@example.org', chosen)
  await click(old, 'Continue')
  await go(old, `${issuer}/device/callback?state=${device.user_code}&code=${await old.innerText('code')}`)
  await heading(old, 'Cannot sign in')
  await go(old, device.verification_uri_complete)
  await click(old, 'Continue')
  await signIn(old, 'dev@example.org', chosen)
  await heading(old, 'Signed in')
  const { refresh_token } = await post(old, '/token', { grant_type: 'urn:ietf:params:oauth:grant-type:device_code', device_code: device.device_code })
  assert.ok(refresh_token)

  console.log('the page shows and changes roles')
  await click(admin, 'Done')
  const row = admin.getByRole('row', { name: 'dev@example.org' })
  await sees(row, 'zae admin')
  await click(admin, 'Manage dev', 'Change roles')
  await admin.getByLabel('Access to zae').selectOption('zaentrum-addon-viewer')
  await sees(admin, 'deploy')
  await click(admin, 'Save')
  await sees(row, 'zae viewer')

  console.log('a block names the token, and an unblock revives nothing')
  await click(admin, 'Manage dev', 'Block')
  await sees(admin.getByRole('list', { name: 'Ended', exact: true }), 'API token "deploy"')
  await click(admin, 'Done')
  await sees(row, 'Blocked')
  await click(admin, 'Manage dev', 'Unblock')
  await sees(row, 'New')
  assert.equal((await post(old, '/token', { grant_type: 'refresh_token', refresh_token })).error, 'invalid_request')

  console.log('a removed person cannot sign in')
  await click(admin, 'Manage dev', 'Remove', 'Remove', 'Done')
  await sees(row, 'Removed')
  await go(old, `${issuer}/auth/local?client_id=unknown`)
  await old.getByRole('link', { name: 'Go to media.example.org' }).click()
  await signIn(old, 'dev@example.org', chosen)
  await sees(old, 'Invalid Email Address or password')
} catch (err) {
  for (const context of browser.contexts()) console.log('---', await context.pages()[0].innerText('body').catch(String))
  throw err
} finally {
  await browser.close()
}
