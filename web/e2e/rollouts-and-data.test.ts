import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { eventually } from './testbed'

// Real pods and volumes: ZAE_TEST_ALL=1 go test ./nodetest -run TestPage_RolloutsAndData, in testbed.
// Each test continues from the previous one.

const visit = browserFixture()
const name = 'pantry'
const crash = 'CrashLoopBackOff: container app exited with code 3 repeatedly'
const run = promisify(execFile)

function setting(key: string): string {
  const value = process.env[`ZAE_E2E_${key}`]
  if (!value) throw new Error(`ZAE_E2E_${key} is not set`)
  return value
}

async function kubectl(...args: string[]): Promise<string> {
  const { stdout } = await run(setting('KUBECTL'), ['--namespace', setting('NAMESPACE'), ...args])
  return stdout.trim()
}

/** Returns the output of zae addon status, whatever its exit code. */
const status = () =>
  new Promise<string>((resolve) => execFile(setting('ZAE'), ['addon', 'status', name], (_, stdout) => resolve(stdout)))

const field = (object: string, path: string) => kubectl('get', object, '--ignore-not-found', '-o', `jsonpath={${path}}`)
const claimUid = (volume: string) => field(`pvc/${name}-${volume}`, '.metadata.uid')
const podNames = async () => (await kubectl('get', 'pods', '-l', `app=${name}`, '-o', 'name')).split('\n')
const shell = (pod: string, command: string) => kubectl('exec', pod, '--', 'sh', '-c', command)

/** Waits until the page shows a single ready pod with this volume, and returns that pod as pod/NAME. */
async function settled(v: Visitor, volume: string): Promise<string> {
  const volumes = v.page.getByRole('list', { name: 'Volumes and services' }).getByRole('listitem')
  await waitVisible(volumes.filter({ hasText: `${name}-${volume}` }).getByText('In use'))
  await waitVisible(v.page.getByText('Ready and registered'))
  await eventually('one pod is left', async () => (await podNames()).length === 1)
  const [pod = ''] = await podNames()
  const shown = v.page.getByRole('list', { name: `Pods of ${name}` }).locator('.mono')
  await expect.poll(async () => (await shown.allInnerTexts()).map((text) => `pod/${text}`)).toEqual([pod])
  return pod
}

async function open(): Promise<Visitor> {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}`)
  return v
}

async function edit(v: Visitor, path: string, value: string): Promise<void> {
  await v.go(`/addon/${name}/values`)
  await (await v.input(path)).fill(value)
  await (await v.enabledButton('Apply changes')).click()
}

async function rollBack(v: Visitor, revision: number): Promise<void> {
  await v.go(`/addon/${name}`)
  await v.button(`Roll back to 1.0.0 (revision ${String(revision)})`).click()
  await (await v.enabledButton('Roll back')).click()
}

const deployedRevision = async () => Number(await field(`zaddon/${name}`, '.status.history[0].revision'))

/** Checks that the page marks this pod as old and the other one as new, and returns the name of the new one. */
async function expectOldAndNew(v: Visitor, oldPod: string): Promise<string> {
  const newPod = await v.pods(name, 'New').locator('.mono').innerText()
  expect(await podNames()).toEqual(expect.arrayContaining([oldPod, `pod/${newPod}`]))
  expect(`pod/${newPod}`).not.toBe(oldPod)
  await waitVisible(
    v
      .pods(name, 'Old')
      .filter({ hasText: oldPod.replace('pod/', '') })
      .getByText('Ready', { exact: true }),
  )
  return newPod
}

test('shows the old and the new pod of a good rollout', async () => {
  const v = await open()
  const oldPod = await settled(v, 'a')
  await shell(oldPod, 'echo precious >/data/file && touch /data/hold')
  await edit(v, 'mode', 'second')
  const newPod = await expectOldAndNew(v, oldPod)
  await v.checkPage()
  await shell(oldPod, 'rm /data/hold')
  expect(await settled(v, 'a')).toBe(`pod/${newPod}`)
  expect(await v.pods(name, 'New').count()).toBe(0)
})

test('shows the cause of a crashing rollout, and opens the log of its pod', async () => {
  const v = await open()
  const oldPod = await settled(v, 'a')
  await edit(v, 'mode', 'crash')
  const [inStatus, onPage] = await Promise.all([
    eventually('the status has the cause', async () => (await status()).includes(crash)).then(Date.now),
    waitVisible(v.pods(name, 'New').getByText(crash)).then(Date.now),
  ])
  process.stdout.write(`measured: the pod showed its cause ${String(onPage - inStatus)} ms after zae addon status\n`)
  const newPod = await expectOldAndNew(v, oldPod)
  await v.checkPage()
  await v.screenshot('node-crashing')

  await v.link(`Log of pod ${newPod}`).click()
  const lines = v.page.getByRole('region', { name: 'Log lines' }).locator('.log-line > span')
  await waitVisible(lines)
  expect(await lines.allInnerTexts()).toEqual([`${newPod} starts in mode crash`, 'cannot open the <b>database</b>'])
  await v.checkPage()
})

test('explains a rollout that never becomes ready, and keeps the file', async () => {
  const v = await open()
  await edit(v, 'mode', 'unready')
  await waitVisible(v.component(name).getByText('The new pod is running but not ready'))
  await waitVisible(v.pods(name, 'New').getByText('Not ready', { exact: true }))
  await waitVisible(v.pods(name, 'Old').getByText('Ready', { exact: true }))
  await v.screenshot('node-unready')
  await v.go('')
  await waitVisible(v.row(name).getByText('the new pod is running but not ready'))

  await rollBack(v, 2)
  expect(await shell(await settled(v, 'a'), 'cat /data/file')).toBe('precious')
})

test('deletes a PVC once the name is typed, and keeps one that a rollback drops', async () => {
  const v = await open()
  const dialog = v.page.getByRole('dialog')
  const withFirstVolume = await deployedRevision()
  await edit(v, 'volume', 'b')
  await dialog.getByLabel(/^This permanently deletes data/).fill(name)
  await dialog.getByRole('button', { name: 'Apply changes' }).click()
  await shell(await settled(v, 'b'), 'echo kept >/data/file')
  await eventually('the confirmed PVC is deleted', async () => (await claimUid('a')) === '')

  await rollBack(v, withFirstVolume)
  await waitVisible(dialog.getByRole('list', { name: 'kept data' }))
  await dialog.getByRole('button', { name: 'Roll back' }).click()
  expect(await shell(await settled(v, 'a'), 'cat /data/file || echo deleted')).toBe('deleted')
  const volumes = v.page.getByRole('list', { name: 'Volumes and services' }).getByRole('listitem')
  await waitVisible(volumes.filter({ hasText: `${name}-b` }).getByText('Kept', { exact: true }))
  await v.checkPage()
  await v.screenshot('node-kept')

  await edit(v, 'volume', 'b')
  await dialog.getByLabel(/^This permanently deletes data/).fill(name)
  await dialog.getByRole('button', { name: 'Apply changes' }).click()
  expect(await shell(await settled(v, 'b'), 'cat /data/file')).toBe('kept')
})

test('removes the addon with its data kept, and finds the file after adding it again', async () => {
  const v = await open()
  const uid = await claimUid('b')
  await v.selectAction(name, 'Remove')
  await v.page.getByRole('checkbox', { name: 'Keep data' }).check()
  await (await v.enabledButton(`Remove ${name}`)).click()
  await waitVisible(v.page.getByText(`${name} was removed; its data, secrets and generated values were kept`))
  await eventually('the pod is deleted', async () => (await podNames()).join() === '')

  await v.go('/add')
  await v.textbox('Chart').fill(setting('CHART'))
  await v.textbox('Version').fill('1.0.0')
  await v.button('Review plan').click()
  await (await v.enabledButton('Install')).click()
  expect(await shell(await settled(v, 'b'), 'cat /data/file')).toBe('kept')
  expect(await claimUid('b')).toBe(uid)
})
