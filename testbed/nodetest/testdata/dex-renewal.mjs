// Opens an application through Dex's form, and loads it again in the second half of the session: in a new tab, which has
// only the browser's sign-in, and in the first one.
import { createRequire } from 'node:module'

const [web, executablePath, application, email, password] = process.argv.slice(2)
const { chromium } = createRequire(`${web}/`)('playwright-core')
const args = ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync']
const browser = await chromium.launch({ executablePath, args, timeout: 120_000 })
const context = await browser.newContext({ ignoreHTTPSErrors: true })
context.setDefaultTimeout(120_000)
context.on('request', (request) => request.url().includes('error=login_required') && console.log('login_required'))
const expiry = async () => (await context.cookies(application)).find((cookie) => cookie.name === '__Host-zae-session').expires
try {
  const first = await context.newPage()
  await first.goto(application, { waitUntil: 'commit' })
  await first.fill('[name=login]', email)
  await first.fill('[name=password]', password)
  await first.click('#submit-login')
  await first.waitForURL(application)
  const before = await expiry()
  await first.waitForTimeout((before * 1000 - Date.now()) / 2 + 3000)
  for (const [name, tab] of Object.entries({ new: await context.newPage(), first })) {
    await context.clearCookies({ name: /renew/ }) // it delays the next attempt
    await tab.goto(application, { waitUntil: 'commit' })
    await tab.waitForURL(application)
    console.log(`${name} tab: ${(await expiry()) > before + 1 ? 'renewed' : 'continued'}`)
  }
} finally {
  await browser.close()
}
