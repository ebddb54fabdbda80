// Signs in on the settings page, forces a refresh, and prints the grants that the page used and its text. Then it
// opens the optional application URL, and prints that page's text too. Without a portal URL, it signs in at the application.
import { createRequire } from 'node:module'

const [web, executablePath, url, user, application, password, path, input] = process.argv.slice(2)
const { chromium } = createRequire(`${web}/`)('playwright-core')
const args = ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync']
const browser = await chromium.launch({ executablePath, args, timeout: 120_000 })
const page = await browser.newPage({ ignoreHTTPSErrors: true }) // Chromium does not read SSL_CERT_FILE
page.setDefaultTimeout(120_000)
page.on('response', (response) => {
  const grant = /grant_type=(\w+)/.exec(response.request().postData() ?? '')
  if (grant) console.log(`grant ${grant[1]}: ${response.status()}`)
})
const signedIn = page.getByRole('button', { name: 'Sign out' })
const failed = page.locator('.auth-card [role=alert]')
const form = page.locator('form[method=post]').first()
const listed = () => page.waitForResponse((r) => r.url().includes('/api/portal/addon') && r.status() === 200)

async function submit() {
  if (await page.locator('[name=login]').isVisible()) {
    await page.fill('[name=login]', user)
    await page.fill('[name=password]', password)
  }
  await Promise.all([page.waitForEvent('framenavigated'), form.locator('[type=submit]').click()])
}

async function visitPortal() {
  await page.goto(`${url}/portal/settings/addons`)
  for (;;) {
    await signedIn.or(failed).or(form).first().waitFor()
    if (!(await form.isVisible())) break
    await submit()
  }
  if (await signedIn.isVisible()) {
    await page.evaluate(() => {
      const key = Object.keys(sessionStorage).find((name) => name.startsWith('oidc.user:'))
      sessionStorage.setItem(key, JSON.stringify({ ...JSON.parse(sessionStorage.getItem(key)), expires_at: 1 }))
    })
    await Promise.all([listed(), page.reload()])
    // The heading appears once the server has named the user.
    await page.getByRole('heading', { name: 'Addons', level: 1 }).waitFor()
  }
}

try {
  if (url) await visitPortal()
  if (application) {
    console.log(await page.locator('body').textContent())
    await page.goto(application)
    if (!url) {
      await page.locator('[name=password]').waitFor()
      await submit()
    }
    await page.waitForURL((at) => at.origin === new URL(application).origin && !at.pathname.startsWith('/.zae/'))
    const ownStep = page.getByRole('link', { name: 'Sign in with zae' })
    if (await ownStep.isVisible()) {
      await ownStep.click()
      await ownStep.waitFor({ state: 'detached' })
      // zae's own page loads in between, and waitForLoadState could still see the state of the previous document.
      const hasReturned = (origin) => location.origin === origin && document.readyState === 'complete'
      await page.waitForFunction(hasReturned, new URL(application).origin)
    }
    if (path) await page.goto(application + path)
    if (input) {
      await page.fill('input[autofocus]', input)
      await page.keyboard.press('Enter')
      await page.waitForURL((at) => at.pathname !== path)
    }
  }
} finally {
  console.log(await page.locator('body').textContent())
  await browser.close()
}
