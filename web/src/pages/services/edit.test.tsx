import { screen, waitFor } from '@testing-library/react'
import { beforeEach, expect, it } from 'vitest'
import type { Service } from '../../api/types'
import { fakeClock } from '../../testing/clock'
import { FakeServer, json, problem } from '../../testing/fake-server'
import { click, fill, visit, waitForPage } from '../../testing/visit'
import { kinds } from './spec-fields'

let server: FakeServer
let refusal: Response | undefined

beforeEach(fakeClock)

function open(page: 'service' | 'edit-service', kind: string, spec: Service['spec'], status: Service['status'] = {}) {
  const service: Service = {
    kind,
    name: 'main',
    generation: 1,
    spec: { deletionPolicy: 'Delete', ...spec },
    status: { phase: 'Ready', ...status },
  }
  server = new FakeServer()
  refusal = undefined
  server.always(`GET /services/${kind}/main`, () => json(service))
  server.always('GET /services', () => json({ services: [service] }))
  server.always('GET /backups', () => json({ archives: [] }))
  server.always(
    'PATCH',
    () =>
      refusal ??
      json({
        service,
        plan: { steps: [], deletesData: false },
        fields: [{ path: 'managed.storage', from: '1Gi', to: '2Gi' }],
        confirm: 'c1',
      }),
  )
  visit(server, { page, kind, name: 'main' })
}

const backup = { destination: 's3://b', secretName: 's3', schedule: '0 3 * * *', retention: '30d' }
const external = { mode: 'external', external: { secretName: 'db' } }

it.each<[string, string, Service['spec'], Record<string, string>, unknown]>([
  [
    'only the changed fields',
    'postgres',
    { managed: { instances: 2, storage: '1Gi' }, backup },
    { Storage: '2Gi', Version: '17.6' },
    { managed: { storage: '2Gi', version: '17.6' } },
  ],
  [
    'an emptied field',
    'postgres',
    { managed: { instances: 2 }, deletionProtection: true },
    { Instances: '', 'Deletion protection': '' },
    { managed: { instances: null }, deletionProtection: false },
  ],
  [
    'new backups',
    'postgres',
    {},
    { Backups: 'on', 'Backup destination': 's3://b', 'S3 Secret': 's3' },
    { backup: { destination: 's3://b', secretName: 's3' } },
  ],
  ['no backups', 'postgres', { backup }, { 'Backup retention': '8w', Backups: '' }, { backup: null }],
  [
    'a move that copies by default',
    'postgres',
    { backup },
    { Storage: '9Gi', Mode: 'external', 'Secret name': 'db' },
    { ...external, copyData: true },
  ],
  [
    'a move without a copy',
    'postgres',
    { ...external, copyData: true },
    { 'Secret name': 'other', 'Existing data': '' },
    { external: { secretName: 'other' }, copyData: false },
  ],
  [
    'a move of another kind',
    'redis',
    {},
    { Mode: 'external', 'Secret name': 'db', 'When the datastore is no longer needed': 'Retain' },
    { ...external, deletionPolicy: 'Retain' },
  ],
  [
    'a single Redis',
    'redis',
    { type: 'replication', managed: { instances: 3 } },
    { Type: 'standalone' },
    { type: 'standalone', managed: { instances: null } },
  ],
  [
    'a removed reference',
    'chatui',
    { gatewayRef: { name: 'llm' }, meilisearchRef: { name: 'search' } },
    { 'Meilisearch service': '' },
    { meilisearchRef: null },
  ],
])('plans and then sends %s', async (_, kind, stored, edits, spec) => {
  open('edit-service', kind, stored)
  await screen.findByText('No changes yet')
  for (const [label, value] of Object.entries(edits)) await fill(label, value)
  await click('Review plan')
  expect((await screen.findByRole('list', { name: 'Changed settings' })).textContent).toBe('managed.storage: 1Gi → 2Gi')
  await click('Apply changes')
  await waitForPage(`${kind}/main`)
  expect(server.writes()).toEqual(
    ['dryRun=true', 'confirm=c1'].map((query) => [`PATCH /services/${kind}/main?${query}`, { spec }]),
  )
})

// Its type requires every field, so that a new one is tested too.
const populated: Required<Service['spec']> & {
  managed: Required<Omit<NonNullable<Service['spec']['managed']>, 'overrides'>>
} = {
  mode: 'managed',
  type: 'replication',
  managed: {
    name: 'next',
    version: '17.6',
    instances: 3,
    storage: '5Gi',
    storageClass: 'fast',
    locale: 'de-DE',
    extensions: ['citext'],
    memory: '4Gi',
    cpu: '2',
    consumersOnly: true,
  },
  adopt: { name: 'theirs' },
  external: { secretName: 'db' },
  backup: { ...backup, endpoint: 'https://s3.example.org' },
  restore: { archive: 'main-1', destination: 's3://old', secretName: 's3', time: '2026-01-31T14:00:00Z' },
  postgresRef: { name: 'db' },
  gatewayRef: { name: 'llm' },
  meilisearchRef: { name: 'search' },
  deletionPolicy: 'Retain',
  deletionProtection: true,
  acceptDataLoss: '7ebf',
  skipVerify: true,
  copyData: true,
  copyAttempt: 2,
  passwordRevision: 4,
  temporaryAddon: 'branch',
}

it.each([
  ...Object.keys(kinds).map((kind) => ({ kind, mode: 'managed' })),
  { kind: 'postgres', mode: 'adopt' },
  { kind: 'postgres', mode: 'external' },
])('keeps every unedited field of a fully populated $kind in mode $mode', async ({ kind, mode }) => {
  open('edit-service', kind, { ...populated, mode })
  await screen.findByText('No changes yet')
  await fill('When the datastore is no longer needed', 'Delete')
  await click('Review plan')
  await click('Apply changes')
  await waitForPage(`${kind}/main`)
  expect(server.writes().at(-1)).toEqual([
    `PATCH /services/${kind}/main?confirm=c1`,
    { spec: { deletionPolicy: 'Delete' } },
  ])
})

it('shows why a change cannot work, and keeps the edit', async () => {
  open('edit-service', 'postgres', { managed: { storage: '2Gi' } })
  refusal = problem(400, 'invalid', 'volumes cannot shrink')
  await fill('Storage', '1Gi')
  await click('Review plan')
  await screen.findByText('Volumes cannot shrink')
  expect(screen.queryByText(/^(Apply changes|Try again)$/)).toBeNull()
  await click('Cancel')
  expect(screen.getByLabelText<HTMLInputElement>('Storage').value).toBe('1Gi')
})

it.each([
  [
    problem(
      422,
      'refused-by-cluster',
      'cannot update: spec.managed.storage: must be a size; spec.managed.version: bad',
      {
        fields: ['spec.managed.version', 'spec.managed.storage'],
        fieldMessages: { 'spec.managed.version': 'bad', 'spec.managed.storage': 'must be a size' },
      },
    ),
    ['Bad', 'Must be a size'],
  ],
  [
    problem(409, 'plan-blocked', 'managed.version must include the minor version', {
      fields: ['spec.managed.version'],
      fieldMessages: { 'spec.managed.version': 'must include the minor version' },
    }),
    ['Must include the minor version'],
  ],
])('shows a refusal at its field until that is edited (%#)', async (response, messages) => {
  const errors = () => [...document.querySelectorAll('.field-error')].map((e) => e.textContent)
  open('edit-service', 'postgres', {})
  refusal = response
  await fill('Version', '17')
  await click('Review plan')
  await waitFor(() => expect(errors()).toEqual(messages))
  expect(screen.queryByRole('dialog')).toBeNull()
  expect(document.activeElement).toBe(screen.getByLabelText('Version'))
  await fill('Version', '17.5')
  expect(errors()).toEqual(messages.slice(1))
})

it('shows the age of the last good backup next to a failure, and requests a backup', async () => {
  const lastSuccessfulAt = new Date(Date.now() - 3 * 86_400_000).toISOString()
  const conditions = [
    {
      type: 'BackedUp',
      status: 'False',
      reason: 'BackupFailed',
      message: 'the latest backup failed',
      lastTransitionTime: lastSuccessfulAt,
    },
  ]
  open('service', 'postgres', { backup }, { backup: { archive: 'main-1', lastSuccessfulAt }, conditions })
  server.always('POST /services/postgres/main/backups', () => json({}))
  await screen.findByText('3 d ago')
  expect(screen.getByText('The latest backup failed')).toBeTruthy()
  await click('Back up now')
  await screen.findByText('A backup of postgres/main was requested')
})

it('rotates to a revision that was not used before', async () => {
  open('service', 'postgres', { passwordRevision: 1 }, { passwordRevision: 4 })
  await click('Rotate password')
  await waitFor(() =>
    expect(server.writes()).toEqual([['PATCH /services/postgres/main?dryRun=true', { spec: { passwordRevision: 5 } }]]),
  )
})
