import { expect, test } from 'vitest'
import { browserFixture, type Visitor } from './browser'
import { testbed } from './testbed'

// Times the screens with 200 addons and 1,000 template instances. It reports the times, and does not judge them.

const visit = browserFixture()
const rounds = 5

/** A screen is complete once it has this number of elements. */
interface Content {
  selector: string
  count: number
}

/** Runs in the page. Returns the time since its load began, after the frame that shows the content. */
async function shownAt({ selector, count }: Content): Promise<number> {
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
  const found = () => document.querySelectorAll(selector).length
  const deadline = performance.now() + 30_000
  while (found() !== count) {
    if (performance.now() > deadline) throw new Error(`got ${found()} of ${selector}, want ${count}`)
    await frame()
  }
  await frame()
  return performance.now()
}

async function load(v: Visitor, path: string, content: Content): Promise<number> {
  await v.page.goto(testbed.url + path, { waitUntil: 'commit' })
  return v.page.evaluate(shownAt, content)
}

async function respond(v: Visitor, act: () => Promise<void>, content: Content): Promise<number> {
  const start = await v.page.evaluate(() => performance.now())
  await act()
  return (await v.page.evaluate(shownAt, content)) - start
}

const addons = (count: number) => ({ selector: '.list-row', count })
const instances = (count: number) => ({ selector: '.tree-name', count })
const search = (v: Visitor, text: string) => () => v.page.locator('input[type=search]').fill(text)
const follow = (v: Visitor, path: string) => () => v.page.locator(`main a[href$="${path}"]`).first().click()

const steps: Record<string, (v: Visitor) => Promise<number>> = {
  'load Home': (v) => load(v, '/home', { selector: 'main .mark', count: 200 }),
  'load the list of addons': (v) => load(v, '', addons(200)),
  'search the addons': (v) => respond(v, search(v, 'addon-19'), addons(10)),
  'clear that search': (v) => respond(v, search(v, ''), addons(200)),
  'open an addon': (v) =>
    respond(v, follow(v, '/addon/addon-000'), { selector: 'main .back ~ * .badge.good', count: 1 }),
  'load the tree of instances': (v) => load(v, '/templates', instances(11)),
  'search the instances': (v) => respond(v, search(v, 'tenant-99'), instances(10)),
  'open their parent': async (v) => {
    await load(v, '/templates', instances(11))
    return respond(v, follow(v, '/templates/tenants'), instances(100))
  },
}

test('times the screens', async () => {
  const v = await visit({ viewport: { width: 1280, height: 800 } })
  await v.signIn()
  await v.button('All 200').waitFor()
  const times = new Map(Object.keys(steps).map((name) => [name, [] as number[]]))
  for (let round = 0; round < rounds; round++) {
    for (const [name, step] of Object.entries(steps)) times.get(name)?.push(Math.round(await step(v)))
  }
  for (const [name, all] of times) {
    expect(all).toHaveLength(rounds)
    const sorted = all.toSorted((a, b) => a - b)
    process.stderr.write(`measured: ${name}: median ${sorted[(rounds - 1) / 2]} ms, slowest ${sorted.at(-1)} ms\n`)
  }
})
