import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { errors, type Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { eventually } from './testbed'

// One built-in application behind the bundled provider: ZAE_TEST_ALL=1 make test-node RUN=TestTutorialAndCatalog

interface Visit {
  addon: string
  domain: string
  /** What admin has saved in the application. */
  text: string
  passwords: Record<string, string>
  /** The CLI and its environment, signed in as another admin. */
  zae: string
  env: string[]
}

const { addon, domain, text, passwords, zae, env } = JSON.parse(process.env.ZAE_E2E_VISIT ?? '') as Visit
const origin = `https://${addon}.apps.${domain}`

interface Application {
  link: string
  /** What the link shows admin, and what it shows a user who is not an admin. */
  own: (v: Visitor) => Locator
  other: (v: Visitor) => Locator
  /** Takes a step that the application adds to a sign-in, if the page shows one. */
  step?: (v: Visitor) => Promise<void>
  /** Runs before the session ends, and after the user has returned. */
  leave?: (v: Visitor) => Promise<void>
  resume?: (v: Visitor) => Promise<void>
}

const shows = (what: string | RegExp) => (v: Visitor) => v.page.getByText(what).filter({ visible: true })
const refusal = shows(/do not have a role that may use/i)

/** The target can disappear before the click, while the page that an earlier click opened is still loading. */
async function clickIfShown(target: Locator): Promise<void> {
  if (!(await target.isVisible())) return
  try {
    await target.click({ timeout: 10_000 })
  } catch (error) {
    if (!(error instanceof errors.TimeoutError)) throw error
  }
}

const applications: Record<string, Application> = {
  miniflux: {
    link: '/categories',
    own: shows(text),
    other: (v) => v.page.getByRole('heading', { name: /^Categories/ }),
    step: async (v) => {
      await clickIfShown(v.link('Sign in with zae'))
      // Miniflux forgets the link during its own sign-in, as its README says.
      if (v.page.url() === `${origin}/unread`) await v.page.goto(`${origin}/categories`)
    },
  },
  gitea: {
    link: '/auditor/notes',
    own: shows(text),
    other: shows('404 Not Found'),
    step: (v) => clickIfShown(v.link(/Sign in with zae/)),
  },
  webdav: { link: '/note.txt', own: shows(text), other: shows(text) },
  radicale: {
    link: '/.web/',
    own: shows(/admin\/tasks/),
    other: (v) => v.page.locator('#collectionsscene'),
    step: async (v) => {
      const form = v.page.locator('#loginscene')
      if (!(await form.isVisible())) return
      // Only a version without the chart's option, as on the testbed's node, may ask again.
      expect(await v.page.locator('script[src="fn.js"]').count(), 'Radicale shows its login form').toBe(1)
      await form.locator('[data-name=user]').fill('anyone')
      await form.getByRole('button').click()
    },
  },
  actual: {
    link: '/budget',
    own: shows(/^(Files|Server online)$/),
    other: refusal,
    step: (v) => clickIfShown(v.button(/^(Start using|Sign in with) OpenID$/)),
    leave: async (v) => {
      await v.button('Create new file').click()
      await waitVisible(v.page.getByText('Server online'))
      await v.page.evaluate(async () => (await navigator.serviceWorker.ready).scope)
    },
    resume: async (v) => {
      const synced = v.context.waitForEvent(
        'response',
        (response) => response.url() === `${origin}/sync/sync` && response.ok(),
      )
      await Promise.all([synced, v.page.reload()])
    },
  },
  'node-red': { link: '/#flow/a', own: shows(text), other: refusal },
  'code-server': { link: '/?folder=/home/coder', own: shows('note.txt'), other: refusal },
  jupyterlab: { link: '/lab/tree/note.txt', own: shows(text), other: refusal },
}

const app = applications[addon]
if (app === undefined) throw new Error(`${addon} has no browser test`)
const newVisitor = browserFixture()

async function visit(): Promise<Visitor> {
  const v = await newVisitor()
  v.expected.push(/^/) // the applications' own scripts log errors
  return v
}

/** Opens the link as a bookmark does, and answers the prompts until zae has been asked for a session and the page shows the goal. */
const open = async (v: Visitor, user: string, goal: Locator): Promise<void> => {
  const signIns = () => v.requests('POST /api/portal/sessions')
  const before = signIns()
  await v.page.goto('about:blank')
  await v.page.goto(origin + app.link, { waitUntil: 'commit' })
  await eventually(`${user} sees ${String(goal)}`, async () => {
    if (await v.page.locator('[name=login]').isVisible()) {
      await v.page.fill('[name=login]', `${user}@${domain}`)
      await v.page.fill('[name=password]', passwords[user] ?? '')
      await v.page.click('[type=submit]')
    }
    await app.step?.(v)
    return signIns() > before && (await goal.first().isVisible())
  })
}

test('a deep link opens in a new browser, and again after the session has ended', async () => {
  const v = await visit()
  await open(v, 'admin', app.own(v))
  await app.leave?.(v)
  await v.page.goto('about:blank')
  await promisify(execFile)('env', [...env, zae, 'user', 'sign-out', 'admin'])
  await eventually(
    'the session has ended',
    async () => !(await v.context.request.get(`${origin}/.zae/session`, { ignoreHTTPSErrors: true })).ok(),
  )
  await open(v, 'admin', app.own(v))
  await app.resume?.(v)
})

test('a second user sees only what is theirs or shared', async () => {
  const v = await visit()
  await open(v, 'viewer', app.other(v))
  expect(await app.own(v).count()).toBe(addon === 'webdav' ? 1 : 0)
})
