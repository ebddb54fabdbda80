import { expect, test } from 'vitest'
import type { AddonBackups, Backup, BackupTaskSpec, BackupTaskStatus } from '../src/api/types'
import { browserFixture, waitVisible } from './browser'
import { api, control, eventually, testbed } from './testbed'

// The page and the API are real. The operator is stopped, and fakeController writes the statuses in its place.

const visit = browserFixture()

const kubectl = async (...args: string[]) => (await control({ do: 'kubectl', args })).out ?? ''

interface Task {
  metadata: { name: string }
  spec: BackupTaskSpec
  status?: BackupTaskStatus
}

const tasks = async () => (JSON.parse(await kubectl('get', 'zbackup', '-o', 'json')) as { items: Task[] }).items

const setStatus = (resource: string, status: object) =>
  kubectl('patch', resource, '--subresource=status', '--type=merge', '-p', JSON.stringify({ status }))

const fakeController = {
  /** Waits for a new task with this spec, and sets its first status. */
  async accept(spec: BackupTaskSpec, status: BackupTaskStatus): Promise<string> {
    let task: Task | undefined
    await eventually(
      `a ${spec.action} task exists`,
      async () => (task = (await tasks()).find((t) => !t.status)) !== undefined,
    )
    expect(task?.spec).toEqual(spec)
    const name = task?.metadata.name ?? ''
    await this.update(name, status)
    return name
  },
  update: (task: string, status: BackupTaskStatus) => setStatus(`zbackup/${task}`, status),
  report: (backups: { [K in keyof AddonBackups]: AddonBackups[K] | null }) => setStatus('zaddon/example', { backups }),
}

const specOf = async (name: string) => (await tasks()).find((t) => t.metadata.name === name)?.spec

const hoursAgo = (hours: number) => new Date(Date.now() - hours * 3600_000).toISOString().replace(/\.\d+/, '')

const backup: Backup = {
  id: '4f2a91c0',
  addon: 'example',
  time: hoursAgo(30),
  cause: 'Upgrade',
  version: '1.2.0',
  revision: 1,
  bytes: 3 << 29,
  data: ['pvc/files', 'postgres/main'],
  leftOut: ['redis/cache'],
}

test('backs up, skips, rolls back with data and restores an addon that is not installed', async () => {
  const ready = (version: string) =>
    eventually(`${version} is a healthy revision`, async () => {
      return (
        (
          await kubectl(
            'get',
            'zaddon/example',
            '-o',
            'jsonpath={.status.history[0].chart.version} {.status.history[0].ready}',
          )
        ).trim() === `${version} true`
      )
    })
  await api('POST', '/addon-charts', {
    chart: `${testbed.registry}example`,
    version: '1.2.0',
    secretValues: { 'database.url': testbed.canary },
  })
  await api('PATCH', '/addon-charts/example', { suspend: false })
  await ready('1.2.0')
  await api('PATCH', '/addon-charts/example', { version: '1.3.0', suspend: false })
  await ready('1.3.0')
  await control({ do: 'operator-stop' })

  const v = await visit()
  const text = (what: string | RegExp) => waitVisible(v.page.getByText(what))
  await fakeController.report({
    last: backup,
    beforeUpgrade: backup,
    dueAt: hoursAgo(6),
    failedAt: hoursAgo(6),
    error: 'the repository is full',
  })
  const condition = {
    type: 'Ready',
    status: 'False',
    reason: 'BackupFailed',
    message: '',
    lastTransitionTime: hoursAgo(0),
  }
  await setStatus('zaddon/example', { conditions: [condition], message: 'the upgrade to 1.4.0 waits for a backup' })
  await v.signIn('admin', '/addon/example')
  await text(/6 h ago: the repository is full/)
  await text('Scheduled 6 h ago')
  await text('The upgrade to 1.4.0 waits for a backup')

  await v.button('Back up now').click()
  const running = await fakeController.accept(
    { action: 'Backup', addon: 'example' },
    { phase: 'Saving', message: 'copying pvc/files: 42%' },
  )
  await text('Copying pvc/files: 42%')
  await v.checkPage()
  await v.screenshot('backup-running')
  await v.button('Cancel backup').click()
  await text('The backup was canceled')
  expect(await specOf(running)).toBeUndefined()

  await v.button('Skip backup').click()
  await v.button('Proceed').click()
  await fakeController.accept(
    { action: 'Skip', addon: 'example' },
    { phase: 'Succeeded', message: 'the upgrade proceeds' },
  )
  await text('The upgrade proceeds')

  await v.selectAction('example', 'Remove')
  await text('Last backup: 30 h ago')
  await v.button('Back').click()

  await v.selectAction('example', 'Roll back')
  await v.button('Roll back with data').click()
  const plan = {
    backup,
    deployedVersion: '1.3.0',
    replaces: ['pvc/files', 'postgres/main'],
    deletes: ['pvc/thumbnails'],
  }
  const restore = await fakeController.accept(
    { action: 'Restore', addon: 'example', revision: 1 },
    { phase: 'Planned', plan },
  )
  await text('Deletes pvc/thumbnails')
  expect(await v.button('Restore example').isDisabled()).toBe(true)
  await v.checkPage()
  await v.screenshot('restore-plan')
  await v.page.getByRole('dialog').getByRole('textbox').fill('example')
  await v.page.keyboard.press('Enter')
  await waitVisible(v.button('Cancel and undo'))
  await fakeController.update(restore, {
    phase: 'Succeeded',
    message: 'restored',
    backup: { ...backup, id: '0000beef' },
  })
  await text('Backup 0000beef holds the replaced state.')
  await v.button('Go to example').click()
  await v.link('Addons').last().click()

  await v.link('Restore from a backup').click()
  const notes = { ...backup, id: '11111111', addon: 'notes' }
  const list = await fakeController.accept({ action: 'List' }, { phase: 'Succeeded', backups: [backup, notes] })
  await waitVisible(v.page.getByRole('row', { name: /11111111.*notes.*Before upgrade.*1\.5 GiB.*redis\/cache/ }))
  await v.checkPage()
  await v.screenshot('backups')
  await v.button('Restore notes from 11111111').click()
  const declined = await fakeController.accept(
    { action: 'Restore', addon: 'notes', backup: '11111111' },
    { phase: 'Planned', plan: { backup: notes, creates: ['pvc/files'] } },
  )
  await v.enabledButton('Restore notes')
  await v.button('Cancel').click()
  await v.link('Addons').last().click()
  await eventually(
    'the list and the declined plan are deleted',
    async () => !(await specOf(list)) && !(await specOf(declined)),
  )
  expect(await specOf(restore)).toMatchObject({ confirmed: true })
})
