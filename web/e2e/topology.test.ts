import { beforeAll, expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { control, testbed } from './testbed'

// The overview on an addon's page. Each test continues from the previous one.

const visit = browserFixture()
const name = 'orchard'
const crash = /^CrashLoopBackOff: container web exited with code \d+ repeatedly$/

async function zae(...args: string[]): Promise<void> {
  const { exit, stderr } = await control({ do: 'zae', args: [...args, '--yes'] })
  if (exit !== 0) throw new Error(stderr)
}

/** Checks the page at both widths and in both themes. */
async function checkEverywhere(v: Visitor, screenshot: string): Promise<void> {
  await v.page.emulateMedia({ colorScheme: 'dark' })
  await v.page.setViewportSize({ width: 390, height: 664 })
  await v.checkPage()
  await v.page.emulateMedia({ colorScheme: 'light' })
  await v.page.setViewportSize({ width: 1280, height: 900 })
  await v.checkPage()
  await v.screenshot(screenshot)
}

const node = (v: Visitor, tier: string, text: string) =>
  v.page.getByRole('list', { name: tier, exact: true }).getByRole('listitem').filter({ hasText: text })

beforeAll(async () => {
  await zae('service', 'create', 'postgres/main', '--wait')
  const inputs = ['--set', 'replicas=2', '--bind', 'database.url=postgres/main']
  await zae('addon', 'add', `${testbed.registry}${name}:1.0.0`, ...inputs, '--wait')
})

test('shows a healthy addon, and does not poll for it', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}`)
  await waitVisible(node(v, 'Address', 'Registered').getByRole('link'))
  await expect.poll(async () => node(v, `Pods of ${name}`, 'Ready').count()).toBe(2)
  await waitVisible(node(v, 'Workloads', 'Job orchard-migrate').getByText('Complete'))
  await waitVisible(node(v, 'Workloads', 'Job orchard-report').getByText('No run yet'))
  await waitVisible(node(v, 'Volumes and services', 'orchard-data').getByText('In use'))
  await waitVisible(node(v, 'Volumes and services', 'postgres/main').getByText('Ready'))
  expect(await v.pods(name, 'New').count()).toBe(0)
  await v.waitForIdle(3000)
  await checkEverywhere(v, 'topology-healthy')
})

test('follows a rollout that crashes, and reaches the log of its pod by keyboard', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}`)
  await zae('addon', 'upgrade', name, '--set', 'fault=never-ready')
  await waitVisible(v.pods(name, 'New').getByText('Not ready', { exact: true }))
  expect(await v.pods(name, 'Old').count()).toBe(2)
  await checkEverywhere(v, 'topology-rolling')

  await zae('addon', 'upgrade', name, '--set', 'fault=crash-loop')
  await waitVisible(v.pods(name, 'New').getByText(crash))
  const pod = await v.pods(name, 'New').locator('.mono').innerText()
  await checkEverywhere(v, 'topology-crashing')
  await v.tabTo('Log')
  await v.page.keyboard.press('Enter')
  await waitVisible(v.heading(`Logs of ${pod}`))
  await v.checkPage()
  await v.screenshot('topology-log')
})

test('shows a viewer the cause, but no control', async () => {
  const v = await visit()
  await v.signIn('auditor', `/addon/${name}`)
  await waitVisible(v.pods(name, 'New').getByText(crash))
  expect(await v.page.getByRole('list', { name: 'Workloads' }).locator('a, button').count()).toBe(0)
  await v.checkPage()
})
