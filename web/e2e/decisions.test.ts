import { beforeAll, expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { api, control, eventually, testbed } from './testbed'

// No change that needs a decision can be applied without its alert on the screen.

const visit = browserFixture()
const name = 'ledger'

const laptop = { width: 1280, height: 800 }
const phone = { width: 390, height: 664 }

async function zae(...args: string[]): Promise<void> {
  const { exit, stderr } = await control({ do: 'zae', args: ['addon', ...args, '--yes'] })
  if (exit !== 0) throw new Error(stderr)
}

const addon = async () => (await api('GET', `/addon-charts/${name}`)).body ?? {}

// Revision 1 has an earlier password, revision 2 was never ready, and revision 3 is deployed.
beforeAll(async () => {
  await zae('add', `${testbed.registry}${name}:1.0.0`, '--set-secret', 'password=env:EARLIER_PASSWORD', '--wait')
  await zae('upgrade', name, '--set', 'fault=image-pull', '--set-secret', 'password=env:DATABASE_URL')
  await eventually('revision 2 has failed', async () => (await addon()).phase === 'Degraded')
  await zae('upgrade', name, '--unset', 'fault', '--set', 'option0=new', '--wait')
})

async function edit(v: Visitor, path: string, value: string): Promise<void> {
  await v.go(`/addon/${name}/values`)
  await (await v.input(path)).fill(value)
}

async function rollBack(v: Visitor, revision: number): Promise<void> {
  await v.go(`/addon/${name}`)
  await v.button(`Roll back to 1.0.0 (revision ${String(revision)})`).click()
}

const keepSecrets = (v: Visitor) => v.page.getByLabel('Keep the current secrets and bindings')

const changes: { alert: string; verb: string; make: (v: Visitor) => Promise<void> }[] = [
  { alert: 'Data at risk', verb: 'Apply changes', make: (v) => edit(v, 'volume', 'other') },
  { alert: 'Downgrade', verb: 'Apply changes', make: (v) => edit(v, 'image.tag', '1.0.0') },
  {
    alert: 'Wider access',
    verb: 'Apply changes',
    make: async (v) => {
      await v.go(`/addon/${name}/values`)
      await v.unfold('Public paths')
      await v.page.getByLabel('Let all requests through').check()
    },
  },
  {
    alert: 'Earlier secret',
    verb: 'Roll back',
    make: async (v) => {
      await rollBack(v, 1)
      await keepSecrets(v).uncheck()
    },
  },
  { alert: 'Never ready', verb: 'Roll back', make: (v) => rollBack(v, 2) },
]

/** Waits until the action bar names an alert, scrolls to the end of the page, and expects it to be in view. */
async function expectBesideButton(v: Visitor, alert: string): Promise<void> {
  const title = v.page.getByRole('group', { name: 'plan actions' }).getByText(alert)
  await waitVisible(title)
  await v.page.evaluate(() => window.scrollTo(0, document.documentElement.scrollHeight))
  expect(await v.page.evaluate(() => window.scrollY)).toBeGreaterThan(500)
  await v.expectInView(title)
}

test.each([laptop, phone])('confirms each change with its alert in view at $width pixels', async (viewport) => {
  const v = await visit({ viewport })
  await v.signIn()
  const { generation } = await addon()
  for (const { alert, verb, make } of changes) {
    await make(v)
    await expectBesideButton(v, alert)
    if (viewport === laptop) await v.expectInView(v.page.getByRole('list', { name: alert }))
    await v.capture(`${alert} plan`)
    await v.button(verb).click()
    const dialog = v.page.getByRole('dialog')
    await waitVisible(dialog)
    await v.expectInView(dialog.getByRole('list', { name: alert }), dialog.getByRole('button', { name: verb }))
    await v.capture(`${alert} dialog`)
  }
  await v.checkPage()
  expect(await addon()).toMatchObject({ generation, suspended: false })
})

test('names downtime beside the button of a rollback, which keeps the current secret', async () => {
  const v = await visit({ viewport: phone })
  await v.signIn()
  await rollBack(v, 1)
  await v.enabledButton('Roll back')
  await v.checkPage()
  await v.capture('rollback')
  await v.expectChangesBeforeForm()
  await expectBesideButton(v, 'Downtime')
  await v.button('Roll back').click()
  await waitVisible(v.heading(name))
  await expect.poll(async () => (await api('GET', `/addon-charts/${name}/history`)).body?.installs).toHaveLength(4)
  const { out = '' } = await control({
    do: 'kubectl',
    args: ['get', `secret/${name}`, '-o', 'jsonpath={.data.password}'],
  })
  expect(atob(out) === testbed.canary, 'the Secret has the current password').toBe(true)
  expect((await addon()).values).toEqual({})
})

/** Returns the UID of a PVC, or '' if it does not exist. */
async function claimUid(volume: string): Promise<string> {
  const args = ['get', `pvc/${name}-${volume}`, '--ignore-not-found', '-o', 'jsonpath={.metadata.uid}']
  return (await control({ do: 'kubectl', args })).out ?? ''
}

const deploys = (volume: string) =>
  eventually(`the addon is ready with the volume ${volume}`, async () => {
    const { phase, generation, observedGeneration } = await addon()
    return phase === 'Ready' && observedGeneration === generation && (await claimUid(volume)) !== ''
  })

test('deletes a PVC once the name is typed, and keeps one that a rollback drops', async () => {
  await deploys('data')
  const v = await visit({ viewport: laptop })
  await v.signIn()
  const dialog = v.page.getByRole('dialog')
  const nameField = dialog.getByLabel(/^This permanently deletes data/)
  const kept = v.page.getByRole('list', { name: 'kept data' })

  await edit(v, 'volume', 'other')
  await expectBesideButton(v, 'Data at risk')
  await (await v.enabledButton('Apply changes')).click()
  await nameField.fill(name)
  expect(await kept.count()).toBe(0)
  await v.checkPage()
  await v.capture('deleted PVC dialog')
  await nameField.press('Enter')
  await deploys('other')
  await eventually('the confirmed PVC is deleted', async () => (await claimUid('data')) === '')
  const uid = await claimUid('other')

  await rollBack(v, 4)
  const advice = await kept.innerText()
  expect(advice).toContain('is kept; to use it again, revert the change')
  expect(await v.page.locator('.op-delete').count()).toBe(0)
  await v.capture('kept PVC plan')
  await (await v.enabledButton('Roll back')).click()
  await waitVisible(dialog.getByRole('list', { name: 'kept data' }))
  expect(await nameField.count()).toBe(0)
  await v.checkPage()
  await v.capture('kept PVC dialog')
  await dialog.getByRole('button', { name: 'Roll back' }).click()
  await deploys('data')
  await waitVisible(v.page.getByRole('group', { name: /^volume-unused/ }).locator('.command'))
  expect(await v.page.locator('.notice', { hasText: 'is no longer rendered' }).count()).toBe(1)
  await v.screenshot('kept-pvc')
  expect(await claimUid('other')).toBe(uid)

  await control({ do: 'kubectl', args: (advice.split('run: kubectl ')[1] ?? '').trim().split(' ') })
  expect(await claimUid('other')).toBe('')
})
