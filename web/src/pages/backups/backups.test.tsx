import { fireEvent, screen, waitFor } from '@testing-library/react'
import { beforeEach, expect, it } from 'vitest'
import type { Backup, BackupTaskSpec, BackupTaskStatus } from '../../api/types'
import { fakeClock } from '../../testing/clock'
import { FakeServer, json } from '../../testing/fake-server'
import { click, visit } from '../../testing/visit'

let server: FakeServer

const backup: Backup = {
  id: '4f2a91c0',
  addon: 'example',
  time: '2026-01-01T00:00:00Z',
  installation: '0a0a0a0a',
  foreign: true,
  removed: true,
}

function serveTask(name: string, spec: BackupTaskSpec, status: BackupTaskStatus) {
  const answer = () => json({ name, spec, status })
  const path = `/addon-backups/tasks/${name}`
  for (const route of [`POST /addon-backups/${name}`, `GET ${path}`, `DELETE ${path}`, `POST ${path}/give-up`])
    server.always(route, answer)
}

beforeEach(fakeClock)
beforeEach(() => {
  server = new FakeServer()
  serveTask('list', { action: 'List' }, { phase: 'Succeeded', backups: [backup] })
})

it('shows origins, verifies a backup and checks the repository', async () => {
  serveTask('verify', { action: 'Verify' }, { phase: 'Succeeded' })
  serveTask('check', { action: 'Check' }, { phase: 'Failed', reason: 'RepositoryDamaged' })
  visit(server, { page: 'backups', name: 'example' })
  await screen.findByText('Another installation (0a0a0a0a), removed')
  await click('Verify 4f2a91c0')
  await screen.findByText('The trial restore succeeded')
  expect(server.writes()).toContainEqual(['POST /addon-backups/verify', { addon: 'example', backup: backup.id }])
  await click('Check repository')
  await screen.findByText('The repository check failed (RepositoryDamaged)')
})

it('shows the route of a restore, and plans again with an option', async () => {
  serveTask(
    'restore',
    { action: 'Restore' },
    {
      phase: 'Planned',
      plan: { backup, replaces: ['pvc/files'], route: { mode: 'Isolated', publicPaths: ['/feed'] } },
    },
  )
  visit(server, { page: 'backups', name: 'example' })
  await click('Restore example from 4f2a91c0')
  await screen.findByText(/\/feed/)
  fireEvent.click(screen.getByLabelText('Restore in place'))
  await waitFor(() =>
    expect(server.writes()).toContainEqual([
      'POST /addon-backups/restore',
      { addon: 'example', backup: backup.id, inPlace: true },
    ]),
  )
})

it('names a database that keeps its rows, without asking for the name', async () => {
  serveTask('restore', { action: 'Restore' }, { phase: 'Planned', plan: { backup, keeps: ['postgres/company'] } })
  visit(server, { page: 'backups', name: 'example' })
  await click('Restore example from 4f2a91c0')
  const database = await screen.findByText('postgres/company')
  expect(database.parentElement?.textContent).toBe('Keeps the current rows of postgres/company')
  expect(screen.queryByLabelText(/to confirm/)).toBeNull()
})

it('warns before the restore of an addon that another tool applies', async () => {
  server.put('example', { managedBy: 'Flux' })
  serveTask('restore', { action: 'Restore' }, { phase: 'Planned', plan: { backup, deployedVersion: '1.0.0' } })
  visit(server, { page: 'backups', name: 'example' })
  await click('Restore example from 4f2a91c0')
  await screen.findByText('example is managed by Flux')
  await screen.findByText(/Its next apply replaces the restored version and values/)
})

it('shows what a restore brings back, and needs a choice between secrets that differ', async () => {
  const plan = {
    backup,
    deployedVersion: '1.0.0',
    images: [{ kind: 'Deployment', name: 'example', container: 'app', from: 'app:1.1.0', to: 'app:1.0.0' }],
    values: ['image.tag'],
    secrets: ['apiKey'],
    secretsChoice: 'Undecided',
    alerts: [{ alert: 'Earlier secret', message: 'restores the secret apiKey from the backup' }],
  }
  serveTask('restore', { action: 'Restore' }, { phase: 'Planned', plan })
  visit(server, { page: 'backups', name: 'example' })
  await click('Restore example from 4f2a91c0')
  await screen.findByText('app:1.1.0 → app:1.0.0')
  await screen.findByText('image.tag')
  await screen.findByText('Earlier secret')
  expect(screen.getByRole('button', { name: 'Restore example' }).getAttribute('aria-disabled')).toBe('true')

  await click("Use the backup's secrets")
  await waitFor(() =>
    expect(server.writes()).toContainEqual([
      'POST /addon-backups/restore',
      { addon: 'example', backup: backup.id, keepSecrets: false },
    ]),
  )
})

it('plans a restore of only the data for an installed addon', async () => {
  const plan = { backup, deployedVersion: '2.0.0', dataOnly: false }
  serveTask('restore', { action: 'Restore' }, { phase: 'Planned', plan })
  visit(server, { page: 'backups', name: 'example' })
  await click('Restore example from 4f2a91c0')
  const checkbox = await screen.findByLabelText('Restore only the data')

  plan.dataOnly = true
  fireEvent.click(checkbox)
  await screen.findByText(/^Keeps version 2.0.0 with its values/)
  expect(server.writes()).toContainEqual([
    'POST /addon-backups/restore',
    { addon: 'example', backup: backup.id, dataOnly: true },
  ])
})

it('copies the data of another addon, after a choice of generated values', async () => {
  const plan = {
    backup: { ...backup, addon: 'shop' },
    deployedVersion: '1.0.0',
    dataOnly: true,
    from: 'shop',
    secrets: ['sessionKey'],
    secretsChoice: 'Undecided',
  }
  serveTask('restore', { action: 'Restore' }, { phase: 'Planned', plan })
  const backups = { repository: {}, last: backup }
  server.put('example', { backups })
  server.always('GET /addons', () =>
    json({ addons: [{ name: 'example', backups }, { name: 'shop', backups }, { name: 'wiki' }] }),
  )
  visit(server, { page: 'addon', name: 'example' })
  await click('Copy from another addon')
  const select = await screen.findByLabelText<HTMLSelectElement>('Copy from')
  expect([...select.options].map((option) => option.value)).toEqual(['', 'shop'])
  fireEvent.change(select, { target: { value: 'shop' } })
  await click('Show the plan')

  await screen.findByText(/^From shop's backup 4f2a91c0/)
  expect(screen.queryByLabelText('Restore only the data')).toBeNull()
  expect(screen.getByRole('button', { name: 'Restore example' }).getAttribute('aria-disabled')).toBe('true')
  await click('Copy those of shop')
  await waitFor(() =>
    expect(server.writes()).toContainEqual([
      'POST /addon-backups/restore',
      { addon: 'example', from: 'shop', backup: backup.id, keepSecrets: false },
    ]),
  )
})

it('marks a bad backup, and shows what a recovery brings back', async () => {
  server = new FakeServer()
  serveTask(
    'list',
    { action: 'List' },
    { phase: 'Succeeded', backups: [{ ...backup, healthy: false, trialFailedAt: backup.time }] },
  )
  const recovery = { leftOut: ['API tokens'], commands: ['zae install -f values.yaml'] }
  serveTask(
    'restore',
    { action: 'Restore', confirmed: true },
    { phase: 'Succeeded', plan: { backup, recovery }, restore: { valuesStored: true } },
  )
  visit(server, { page: 'backups', name: 'example' })
  await screen.findByText('No')
  await screen.findByText('Failed')
  await click('Restore example from 4f2a91c0')
  await screen.findByText('API tokens')
  await screen.findByText('zae install -f values.yaml')
})

it('marks a backup that follows a loss, and offers the choice that the operator asks for', async () => {
  server = new FakeServer()
  const backups = [{ ...backup, id: '0000beef', beforeLoss: backup.id }, backup]
  serveTask('list', { action: 'List' }, { phase: 'Succeeded', backups })
  serveTask('restore', { action: 'Restore' }, { phase: 'Failed', reason: 'ChoiceNeeded', backups })
  visit(server, { page: 'backups', name: 'example' })
  await screen.findByText('Lacks the data that a database lost; 4f2a91c0 has it')
  await click('Restore example from 0000beef')
  await screen.findByText('Taken after a database lost its data')
  await click('Use 4f2a91c0')
  await waitFor(() =>
    expect(server.writes()).toContainEqual(['POST /addon-backups/restore', { addon: 'example', backup: backup.id }]),
  )
})

it('reports damage, and gives up a blocked restore', async () => {
  serveTask('restore', { action: 'Restore', confirmed: true }, { phase: 'Blocked', message: 'the volume is read-only' })
  server.put('example', { backups: { task: 'restore', repository: { damagedAt: backup.time } } })
  visit(server, { page: 'addon', name: 'example' })
  await screen.findByText(/The repository is damaged/)
  await screen.findByText('The volume is read-only')
  fireEvent.click(screen.getByLabelText(/may be incomplete/))
  await click('Give up')
  await waitFor(() =>
    expect(server.writes().map(([route]) => route)).toEqual(['POST /addon-backups/tasks/restore/give-up']),
  )
})

it.each([
  ['Switch back', 'cancel'],
  ['Accept the restore', 'accept'],
])('ends an unhealthy restore with %s', async (button, action) => {
  const route = `POST /addon-backups/tasks/restore/${action}`
  serveTask(
    'restore',
    { action: 'Restore', confirmed: true },
    { phase: 'Unhealthy', restore: { lastError: 'the pod crashes' } },
  )
  server.always(route, () => json({ name: 'restore', spec: { action: 'Restore' }, status: {} }))
  server.put('example', { backups: { task: 'restore' } })
  visit(server, { page: 'addon', name: 'example' })
  await screen.findByText('The pod crashes')
  fireEvent.click(screen.getByLabelText('Delete the other copy of the data'))
  await click(button)
  await waitFor(() => expect(server.writes().map(([sent]) => sent)).toEqual([route]))
})
