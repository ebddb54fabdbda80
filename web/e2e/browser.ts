import { join } from 'node:path'
import axe from 'axe-core'
import { chromium, type Browser, type BrowserContext, type Locator, type Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import { eventually, testbed } from './testbed'

/** Launches a browser for a test file. After each test, checks its sessions for errors and leaked secrets. */
export function browserFixture(): (options?: Parameters<Browser['newContext']>[0]) => Promise<Visitor> {
  let browser: Browser
  let visitors: Visitor[] = []
  beforeAll(async () => {
    browser = await launch()
  })
  afterEach(async ({ task }) => {
    const all = visitors
    visitors = []
    if (task.result?.state === 'fail') {
      for (const v of all) process.stderr.write(`${task.name}: ${await v.describe()}\n`)
      for (const v of all) await v.context.close()
      return
    }
    for (const v of all) await v.close()
  })
  afterAll(async () => browser.close())
  return async (options) => {
    const v = await Visitor.create(browser, options)
    visitors.push(v)
    return v
  }
}

/** Starts Chromium with background networking disabled. */
async function launch(): Promise<Browser> {
  return chromium.launch({
    executablePath: testbed.chromium,
    timeout: 120_000,
    args: [
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  })
}

/** The encodings in which a secret could leak: raw, JSON, URL, and base64 at each alignment. */
function encodings(secret: string): string[] {
  const out = [
    secret,
    JSON.stringify(secret).slice(1, -1),
    encodeURIComponent(secret),
    new URLSearchParams({ s: secret }).toString().slice(2),
  ]
  for (let pad = 0; pad < 3; pad++) {
    const text = Buffer.from('x'.repeat(pad) + secret).toString('base64')
    // Trim the ends, which depend on the surrounding bytes.
    out.push(text.slice(4, -4), text.replaceAll('+', '-').replaceAll('/', '_').slice(4, -4))
  }
  return out
}

/** The screenshots in docs/screenshots. */
const documented = new Set([
  'topology-crashing',
  'addons',
  'builtin-catalog',
  'catalog',
  'home',
  'install-form',
  'plan',
  'plan-diff',
  'services',
  'templates',
])

/** Runs in the page, and replaces the testbed's loopback hosts with those of the manual. The result restores them. */
function showExampleHosts(): () => void {
  const originals = new Map<Node, string>()
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  while (texts.nextNode()) {
    const original = texts.currentNode.nodeValue ?? ''
    const shown = original
      .replace(/127\.0\.0\.1:\d+\/charts/g, 'registry.example.org/charts')
      .replace(/127\.0\.0\.1/g, 'zae.example.org')
      .replace(/localhost:\d+/g, 'example.org')
    if (shown === original) continue
    originals.set(texts.currentNode, original)
    texts.currentNode.nodeValue = shown.replace('http://', 'https://')
  }
  return () => originals.forEach((original, node) => (node.nodeValue = original))
}

/** Runs in the page, and replaces the system's fonts, which differ between machines. The result restores them. */
async function useScreenshotFonts(): Promise<() => void> {
  const { style } = document.documentElement
  const fonts = { '--sans': 'Liberation Sans', '--mono': 'Liberation Mono' }
  for (const [property, family] of Object.entries(fonts)) {
    await new FontFace(family, `local("${family}")`).load().catch(() => {
      throw new Error(`screenshots need the font ${family}, which is in Debian's fonts-liberation`)
    })
    style.setProperty(property, `"${family}"`)
  }
  return () => Object.keys(fonts).forEach((property) => style.removeProperty(property))
}

/** An isolated browser context that records its console output and requests. */
export class Visitor {
  readonly consoleLog: string[] = []
  readonly errors: string[] = []
  readonly requestLog: string[] = []
  /** Console errors to ignore. The browser logs one for every failed request. */
  readonly expected: RegExp[] = [/Failed to load resource/]

  private constructor(
    readonly context: BrowserContext,
    readonly page: Page,
  ) {
    page.on('console', (message) => {
      this.consoleLog.push(`${message.type()}: ${message.text()}`)
      if (message.type() === 'error') this.errors.push(message.text())
    })
    page.on('pageerror', (error) => this.errors.push(String(error)))
    context.on('request', (request) => this.requestLog.push(`${request.method()} ${request.url()}`))
  }

  static async create(browser: Browser, options: Parameters<Browser['newContext']>[0] = {}): Promise<Visitor> {
    const context = await browser.newContext({
      viewport: { width: 1280, height: 900 },
      locale: 'en-GB',
      reducedMotion: 'reduce',
      ...options,
    })
    context.setDefaultTimeout(60_000)
    return new Visitor(context, await context.newPage())
  }

  /** Opens a page and signs in at the provider. */
  async signIn(user = 'admin', path = ''): Promise<void> {
    await this.page.goto(testbed.url + path)
    const start = this.page.getByRole('button', { name: /^sign in/i }).filter({ hasNotText: 'Sign in as' })
    const asUser = this.page.getByRole('button', { name: `Sign in as ${user}`, exact: true })
    await start.or(asUser).first().waitFor()
    if (!(await asUser.isVisible())) await start.first().click()
    await asUser.click()
    await this.page.waitForURL((url) => url.href.startsWith(testbed.url) && !url.searchParams.has('code'))
  }

  /** Collects everything that a script, an extension or an onlooker could read. */
  async readableText(): Promise<string> {
    const inside = await this.page.evaluate(async () => {
      const values = [...document.querySelectorAll<HTMLInputElement>('input, textarea, select')].map((e) => e.value)
      const databases = 'databases' in indexedDB ? (await indexedDB.databases()).map((d) => d.name) : []
      return JSON.stringify([
        document.documentElement.outerHTML,
        values,
        Object.entries(localStorage),
        Object.entries(sessionStorage),
        document.cookie,
        location.href,
        history.state,
        document.title,
        databases,
        await caches.keys(),
        performance.getEntries().map((e) => e.name),
      ])
    })
    return [inside, ...this.consoleLog, ...this.errors, ...this.requestLog].join('\n')
  }

  /** Fails if the canary appears anywhere. */
  async expectNoLeak(): Promise<void> {
    const text = await this.readableText()
    // Positive control: the search must be able to find the canary.
    expect(encodings(testbed.canary).some((form) => JSON.stringify({ sent: testbed.canary }).includes(form))).toBe(true)
    for (const form of encodings(testbed.canary)) {
      const at = text.indexOf(form)
      if (at >= 0) throw new Error(`secret leaked: …${text.slice(Math.max(0, at - 120), at)}[here]`)
    }
  }

  /** Fails on axe violations with one of these impacts. */
  async expectAccessible(impacts = ['serious', 'critical']): Promise<void> {
    // Evaluated directly because the CSP would block a script tag.
    if (!(await this.page.evaluate(() => 'axe' in globalThis))) await this.page.evaluate(axe.source)
    const found = await this.page.evaluate(async (failing) => {
      const lib = (globalThis as unknown as { axe: typeof axe }).axe
      // Disable transitions so that contrast is measured on the final colors.
      const still = new CSSStyleSheet()
      still.replaceSync('*, ::before, ::after { transition: none !important; animation: none !important }')
      document.adoptedStyleSheets.push(still)
      const { violations, passes } = await lib.run(document, { resultTypes: ['violations'] })
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== still)
      if (passes.length === 0) return ['axe ran no checks']
      return violations
        .filter((v) => failing.includes(v.impact ?? ''))
        .map((v) => `${v.id}: ${v.help}\n${v.nodes.map((n) => `  ${n.html}\n  ${n.failureSummary ?? ''}`).join('\n')}`)
    }, impacts)
    expect(found).toEqual([])
  }

  /** Saves a screenshot for the docs if SCREENSHOTS is set. If GALLERY is a directory, saves it there at both widths and in both themes. */
  async screenshot(name: string, height?: number): Promise<void> {
    const size = this.page.viewportSize() ?? { width: 1280, height: 900 }
    const save = async (path: string, width: number, colorScheme: 'light' | 'dark') => {
      await this.page.emulateMedia({ colorScheme })
      await this.page.setViewportSize({ width, height: 480 })
      // Grow the viewport so that the sticky footer does not cover content.
      await this.page.setViewportSize({
        width,
        height: height ?? (await this.page.evaluate(() => document.documentElement.scrollHeight)),
      })
      await this.page.screenshot({ path, animations: 'disabled' })
      await this.page.setViewportSize(size)
    }
    const gallery = process.env.GALLERY
    if (gallery) {
      for (const theme of ['dark', 'light'] as const) {
        for (const width of [390, size.width]) await save(join(gallery, `${name}-${width}-${theme}.png`), width, theme)
      }
    }
    if (testbed.screenshots !== '' && documented.has(name)) {
      const fonts = await this.page.evaluateHandle(useScreenshotFonts)
      const hosts = await this.page.evaluateHandle(showExampleHosts)
      await save(join(testbed.screenshots, `${name}.png`), size.width, 'light')
      await hosts.evaluate((restore) => restore())
      await fonts.evaluate((restore) => restore())
    }
  }

  /** If GALLERY is a directory, saves the window there as it is, without resizing or scrolling. */
  async capture(name: string): Promise<void> {
    const gallery = process.env.GALLERY
    if (!gallery) return
    const width = this.page.viewportSize()?.width ?? 0
    await this.page.screenshot({ path: join(gallery, `${name}-${String(width)}.png`), animations: 'disabled' })
  }

  /** Fails unless each element is wholly inside the window, and not under a sticky bar. It does not scroll. */
  async expectInView(...elements: Locator[]): Promise<void> {
    for (const element of elements) {
      const inView = await element.evaluate((e) =>
        [...e.getClientRects()].map(({ top, bottom, left, right }) =>
          [top + 2, bottom - 2].every((y) => e.contains(document.elementFromPoint((left + right) / 2, y))),
        ),
      )
      expect(new Set(inView), `${await element.innerText()} is in view`).toEqual(new Set([true]))
    }
  }

  /** Fails unless a plan's objects are above its form. */
  async expectChangesBeforeForm(): Promise<void> {
    const objects = await this.page.getByRole('list', { name: 'Objects that change' }).boundingBox()
    const form = await this.page.locator('.plan-form').boundingBox()
    expect(objects?.y).toBeLessThan(form?.y ?? 0)
  }

  /** Selects the button that applies a plan, expects an alert in the confirmation, and confirms. */
  async applyConfirmed(verb: string, alert: string): Promise<void> {
    await (await this.enabledButton(verb)).click()
    const dialog = this.page.getByRole('dialog')
    await waitVisible(dialog.getByRole('list', { name: alert }))
    await dialog.getByRole('button', { name: verb }).click()
  }

  /** Selects an entry in an addon's menu of actions. */
  async selectAction(addon: string, action: string): Promise<void> {
    await this.button(`Actions for ${addon}`).click()
    await this.page.locator('.menu').getByText(action, { exact: true }).click()
  }

  /** Expands a collapsed section. */
  async unfold(title: string): Promise<void> {
    await this.page.locator('details:not([open]) > summary', { hasText: new RegExp(`^${title}`) }).click()
  }

  /** Fails if anything overflows the page or its container horizontally. */
  async expectNoOverflow(): Promise<void> {
    const out = await this.page.evaluate(() => {
      const { scrollWidth, clientWidth } = document.documentElement
      const found = scrollWidth > clientWidth ? [`${String(scrollWidth)} px in ${String(clientWidth)}`] : []
      for (const e of document.querySelectorAll(
        'main :is(.control, .button, .form-secret, .form-group, .notice, .card)',
      )) {
        const around = e.parentElement?.closest('.form-group, .notice, .card, dialog, main')
        const over = e.getBoundingClientRect().right - (around?.getBoundingClientRect().right ?? Infinity)
        if (over > 1 && !e.closest('.table-frame'))
          found.push(`${String(Math.round(over))} px over: ${e.outerHTML.slice(0, 200)}`)
      }
      return found
    })
    expect(out).toEqual([])
  }

  /** Runs the checks that apply to every page state. */
  async checkPage(): Promise<void> {
    await this.expectAccessible()
    await this.expectNoOverflow()
    await this.expectNoLeak()
  }

  /** Checks a screen with axe in both themes, and by keyboard. It moves the focus. */
  async checkScreen(): Promise<void> {
    for (const colorScheme of ['dark', 'light'] as const) {
      await this.page.emulateMedia({ colorScheme })
      await this.expectAccessible()
    }
    await this.expectKeyboardAccess()
  }

  /** Navigates with a full page load. */
  async go(path: string): Promise<void> {
    await this.page.goto(testbed.url + path)
  }

  heading(name: string | RegExp): Locator {
    return this.page.getByRole('heading', { level: 1, name, ...(typeof name === 'string' ? { exact: true } : {}) })
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, ...(typeof name === 'string' ? { exact: true } : {}) })
  }

  link(name: string | RegExp): Locator {
    return this.page.getByRole('link', { name, ...(typeof name === 'string' ? { exact: true } : {}) })
  }

  textbox(name: string): Locator {
    return this.page.getByRole('textbox', { name, exact: true })
  }

  /** Finds an editor for YAML once it has replaced its text area. */
  editor(name: string): Locator {
    return this.textbox(name).and(this.page.locator('.cm-content'))
  }

  /** Returns the text of an editor. It must be short, because only the lines near the view are rendered. */
  async editorText(name: string): Promise<string> {
    return this.editor(name).evaluate((e) =>
      [...e.querySelectorAll('.cm-line')].map((line) => line.textContent).join('\n'),
    )
  }

  /** Finds a form field by its path, expanding its group if needed. */
  async field(path: string): Promise<Locator> {
    const field = this.page.locator('.form-field').filter({ has: this.page.locator(`[id="input-${path}"]`) })
    await field.waitFor({ state: 'attached' })
    const folded = this.page.locator('details:not([open])').filter({ has: field })
    while ((await folded.count()) > 0) await folded.locator('summary').first().click()
    await waitVisible(field)
    return field
  }

  async input(path: string): Promise<Locator> {
    return (await this.field(path)).locator(`[id="input-${path}"]`)
  }

  /** Finds one of the list's filters, whose name ends in a count. */
  filter(label: string): Locator {
    return this.button(new RegExp(`^${label} \\d+$`))
  }

  row(name: string): Locator {
    return this.page
      .getByRole('list', { name: 'addons' })
      .getByRole('listitem')
      .filter({ has: this.page.getByRole('link', { name, exact: true }) })
  }

  /** Finds a component's node on an addon's page. */
  component(name: string): Locator {
    return this.page
      .getByRole('list', { name: 'Workloads' })
      .locator('> li')
      .filter({ has: this.page.getByText(name, { exact: true }) })
  }

  /** Finds the tiles of a component's old or new pods during a rollout. */
  pods(component: string, rollout: 'Old' | 'New'): Locator {
    return this.component(component)
      .getByRole('listitem')
      .filter({ hasText: `${rollout} pod` })
  }

  /** Waits for a button to be enabled. Disabled buttons use aria-disabled. */
  async enabledButton(name: string): Promise<Locator> {
    const button = this.page.locator('button:not([aria-disabled])', { hasText: new RegExp(`^${name}$`) })
    await waitVisible(button)
    return button
  }

  /** Returns the ID of the focused element, or else its text. */
  async focused(): Promise<string> {
    return this.page.evaluate(() => {
      const at = document.activeElement
      return at === null ? '' : at.id !== '' && !at.id.startsWith('_r') ? at.id : at.textContent.trim()
    })
  }

  /** Presses Tab until the named element has focus. */
  async tabTo(name: string, key: 'Tab' | 'Shift+Tab' = 'Tab'): Promise<void> {
    for (let i = 0; i < 80; i++) {
      if ((await this.focused()) === name) return
      await this.page.keyboard.press(key)
    }
    throw new Error(`${name} is not reachable by keyboard`)
  }

  /** Fails unless Tab reaches every visible control, and each shows that it has the focus. */
  async expectKeyboardAccess(): Promise<void> {
    const unreached = await this.page.evaluateHandle(() => {
      const all = document.querySelectorAll(
        'a[href], button, summary, .cm-content, :is(input, select, textarea):enabled',
      )
      const controls = new Set([...all].filter((e) => e.checkVisibility()))
      document.addEventListener('focusin', ({ target }) => {
        if (!(target instanceof Element)) return
        const { outlineStyle, boxShadow } = getComputedStyle(target.closest('.code-editor') ?? target)
        if (outlineStyle !== 'none' || boxShadow !== 'none') controls.delete(target)
      })
      document.querySelector<HTMLElement>('.skip')?.focus()
      return controls
    })
    const left = () => unreached.evaluate((all) => [...all].filter((e) => e.isConnected).map((e) => e.outerHTML))
    // Tab also stops at regions that scroll, and outside the page.
    for (let round = 0; round < 4; round++) {
      const presses = (await left()).length
      if (presses === 0) return
      for (let i = 0; i < presses + 3; i++) await this.page.keyboard.press('Tab')
    }
    expect(await left()).toEqual([])
  }

  /** Counts requests whose "METHOD path" has this prefix. */
  requests(from: string): number {
    return this.requestLog.filter((a) => a.replace(new URL(testbed.url).origin, '').startsWith(from)).length
  }

  /** Waits until no request is made for a while. Fails if the page keeps polling. */
  async waitForIdle(during = 1500): Promise<void> {
    let was = -1
    await eventually(
      'no request',
      async () => {
        const is = this.requestLog.length
        if (is === was) return true
        was = is
        await new Promise((resolve) => setTimeout(resolve, during))
        return this.requestLog.length === is
      },
      60_000,
    )
  }

  /** Describes the page for a failure report. */
  async describe(): Promise<string> {
    const text = await this.page
      .locator('body')
      .innerText({ timeout: 2000 })
      .catch(() => 'nothing')
    return [this.page.url(), text, ...this.consoleLog.slice(-10), ...this.requestLog.slice(-12)].join('\n')
  }

  /** Closes the context after checking for console errors, CSP violations and leaked secrets. */
  async close(): Promise<void> {
    if (this.page.url().startsWith(testbed.url)) await this.expectNoLeak()
    const broken = this.errors.filter((text) => !this.expected.some((known) => known.test(text)))
    await this.context.close()
    expect(broken).toEqual([])
  }
}

/** Waits for an element. The timeout covers the operator's one-minute retry of a render that timed out. */
export async function waitVisible(what: Locator, within = 120_000): Promise<void> {
  await what.first().waitFor({ state: 'visible', timeout: within })
}

/** What Gitea's own scripts log on a busy machine, or on a page that is left. */
export const giteaErrors = /slow init functions|worker port event|Failed to fetch/
