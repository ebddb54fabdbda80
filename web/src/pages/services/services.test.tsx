import { fireEvent, screen, waitFor } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import type { CapabilityStatus, Service, ServicePlan } from '../../api/types'
import { fakeClock } from '../../testing/clock'
import { FakeServer, json, problem } from '../../testing/fake-server'
import { fill, visit, waitForPage } from '../../testing/visit'

const main: Service = {
  kind: 'postgres',
  name: 'main',
  generation: 1,
  spec: {},
  status: { phase: 'Ready', binding: { name: 'main-postgres-connection' }, usedBy: ['addon/notes'] },
}
const cache: Service = { kind: 'redis', name: 'cache', generation: 1, spec: {}, status: { phase: 'Progressing' } }
const operator: CapabilityStatus = {
  name: 'cloudnative-pg',
  provenance: 'adopted',
  installedChartVersion: '0.28.0',
  bundledChartVersion: '0.29.0',
  ready: true,
  consumers: 2,
}
const destructive: ServicePlan = {
  effects: [{ kind: 'data', message: 'deletes the data in Cluster/main', alert: 'Data at risk', confirm: true }],
  data: ['Cluster/main'],
  deletesData: true,
  steps: [{ action: 'delete', kind: 'Cluster', name: 'main', deletesData: true }],
}

let server: FakeServer
let listed: () => Response
let shown: unknown

beforeEach(fakeClock)
beforeEach(() => {
  server = new FakeServer()
  listed = () => json({ services: [main, cache] })
  shown = main
  server.always('GET /services/postgres/main', () => json(shown))
  server.always('GET /services', () => listed())
  server.always('GET /capabilities', () =>
    json({ capabilities: [operator, { name: 'redis-operator', provenance: 'absent', consumers: 0 }] }),
  )
})

const planned = (plan: ServicePlan, confirm: string) => () => json({ service: main, plan, fields: [], confirm })
const press = async (name: string | RegExp) => fireEvent.click(await screen.findByRole('button', { name }))

describe('services', () => {
  it('shows consumers, provenance and versions, and follows changes', async () => {
    visit(server, { page: 'services' })
    await screen.findByRole('row', { name: 'cloudnative-pg Adopted 0.28.0 0.29.0 2 Ready' })
    expect(screen.getByText('addon/notes').getAttribute('href')).toMatch(/\/addon\/notes$/)
    listed = () => json({ services: [] })
    await screen.findByText(/No services yet/)
  })

  it('shows the size of a service, and folds the operators that are absent', async () => {
    listed = () => json({ services: [{ ...main, summary: { state: 'Ready', size: '5 GiB' } }] })
    visit(server, { page: 'services' })
    await screen.findByRole('cell', { name: '5 GiB' })
    expect((await screen.findByText('redis-operator')).closest('details:not([open])')).not.toBeNull()
    expect(screen.getByText('cloudnative-pg').closest('details')).toBeNull()
  })

  it('lists a pruned service with the ways to bring it back and to delete its data', async () => {
    const command = 'kubectl delete -n zaentrum clusters.postgresql.cnpg.io/orchard'
    const pruned = { service: 'postgres/orchard', datastores: ['Cluster/orchard'], advice: 'restore its manifest' }
    listed = () => json({ services: [], kept: [{ ...pruned, usedBy: ['addon/picker'], deleteCommands: [command] }] })
    visit(server, { page: 'services' })
    await screen.findByText('zae keeps Cluster/orchard. To bring the service back, restore its manifest.')
    expect(screen.getByText('addon/picker').getAttribute('href')).toMatch(/\/addon\/picker$/)
    expect(screen.getByText(command).tagName).toBe('CODE')
    expect(screen.queryByText(/No services yet/)).toBeNull()
  })

  describe('a pruned service', () => {
    const spec = { mode: 'managed', managed: { instances: 3, storage: '5Gi' }, deletionProtection: true }
    const warning = 'managed.instances differs from the pruned service: 3 → 2'
    const sent = () => server.writes().map(([, body]) => body)

    beforeEach(() => {
      listed = () =>
        json({ services: [], kept: [{ service: 'postgres/ha', spec, advice: 'wait', deleteCommands: [] }] })
      server.always('POST /services', planned({ deletesData: false, steps: [], warnings: [warning] }, 'c1'))
    })

    it('comes back with its settings, and the plan shows what differs', async () => {
      visit(server, { page: 'services' })
      await press('Bring back')
      await screen.findByDisplayValue('5Gi')
      await fill('Instances', '2')
      await press('Review plan')
      await screen.findByText(warning)
      expect(sent()).toEqual([
        { kind: 'postgres', name: 'ha', spec: { ...spec, managed: { instances: 2, storage: '5Gi' } } },
      ])
    })

    it('offers the way back on its own page', async () => {
      server = new FakeServer()
      server.always('GET /services/postgres/ha', () =>
        problem(404, 'not-found', 'pruned', { hint: 'see: zae service list' }),
      )
      server.always('GET /services', () => listed())
      visit(server, { page: 'service', kind: 'postgres', name: 'ha' })
      await screen.findByRole('button', { name: 'Bring back' })
      expect(screen.queryByText(/zae service list/)).toBeNull()
    })

    it('fills the form for its name, and removes the settings that are emptied', async () => {
      visit(server, { page: 'create-service' })
      await fill('Name', 'ha')
      await fill('Instances', '')
      await fill('Deletion protection', '')
      await press('Review plan')
      await screen.findByText(warning)
      const emptied = { mode: 'managed', managed: { instances: null, storage: '5Gi' }, deletionProtection: null }
      expect(sent()).toEqual([{ kind: 'postgres', name: 'ha', spec: emptied }])
    })

    it('passes no settings to a name that only starts with its own', async () => {
      visit(server, { page: 'create-service' })
      await fill('Name', 'ha')
      await screen.findByDisplayValue('5Gi')
      await fill('Name', 'harbor')
      await press('Review plan')
      await screen.findByText(warning)
      expect(sent()).toEqual([{ kind: 'postgres', name: 'harbor', spec: {} }])
    })
  })

  it('explains why services are unavailable', async () => {
    listed = () => problem(503, 'unavailable', 'not allowed', { hint: 'apply deploy/api-services.yaml' })
    visit(server, { page: 'services' })
    await screen.findByText('Apply deploy/api-services.yaml')
    expect(screen.getByRole('button', { name: 'Create' }).getAttribute('aria-disabled')).toBe('true')
  })

  it('creates from the visible fields after showing the plan', async () => {
    server.always(
      'POST /services',
      planned({ deletesData: false, steps: [{ action: 'install', kind: 'Capability', name: 'cloudnative-pg' }] }, 'c1'),
    )
    visit(server, { page: 'create-service' })
    await fill('Name', 'main')
    await fill('Mode', 'external')
    await fill('Secret name', 'abandoned')
    await fill('Mode', 'managed')
    await fill('Instances', '2')
    await fill('Storage', '5Gi')
    await fill('Deletion protection', 'on')
    await press('Review plan')
    await screen.findByText('Capability/cloudnative-pg')
    const body = {
      kind: 'postgres',
      name: 'main',
      spec: { mode: 'managed', managed: { instances: 2, storage: '5Gi' }, deletionProtection: true },
    }
    expect(server.writes()).toEqual([['POST /services?dryRun=true', body]])
    await press('Create service')
    await waitForPage('postgres/main')
    expect(server.writes()[1]).toEqual(['POST /services?confirm=c1', body])
  })

  it('needs the typed name to delete data, and again after a conflict', async () => {
    server.once('DELETE', planned(destructive, 'c1'))
    server.once('DELETE', () => problem(409, 'conflict', 'the service changed'))
    server.always('DELETE', planned(destructive, 'c2'))
    const sent = () => server.requests.filter((r) => r.query.includes('confirm')).map((r) => r.query)
    visit(server, { page: 'service', kind: 'postgres', name: 'main' })
    await press('Delete')
    await press('Delete service')
    await fill(/permanently deletes data/, 'postgres/main')
    expect(sent()).toEqual([])
    await screen.findByText('Deletes the data in Cluster/main')
    await press('Delete service')
    await screen.findByText('The service changed')
    await press('Delete service')
    await fill(/permanently deletes data/, 'postgres/main')
    await press('Delete service')
    await waitForPage('Services')
    expect(sent()).toEqual(['?confirm=c1', '?confirm=c2'])
  })

  it('shows wider access and each warning once', async () => {
    const message = 'any pod can connect to Cluster/main'
    const effects = [{ kind: 'access', message, widens: true, alert: 'Wider access' }]
    const steps = [{ action: 'use', kind: 'Capability', name: 'cert-manager', implied: true }]
    server.always(
      'DELETE',
      planned({ effects, warnings: [message, 'another warning'], deletesData: false, steps }, 'c1'),
    )
    visit(server, { page: 'service', kind: 'postgres', name: 'main' })
    await press('Delete')
    await screen.findByRole('list', { name: 'Wider access' })
    expect(screen.getAllByText(/any pod can connect|another warning/i)).toHaveLength(2)
    expect(screen.queryByText('Capability/cert-manager')).toBeNull()
  })

  it('shows the state, address, backup and server of a crashed database', async () => {
    const addonBackup = { addon: 'notes', time: new Date().toISOString() }
    shown = {
      ...main,
      status: { phase: 'Progressing', message: 'its pod crashes', address: 'main-rw.zaentrum.svc:5432' },
      summary: {
        state: 'Unavailable',
        engine: 'PostgreSQL 18',
        size: '1 GiB',
        server: 'Cluster/main, owned by zae',
        deletion: 'deleting the service deletes its data',
        addonBackup,
      },
    }
    visit(server, { page: 'service', kind: 'postgres', name: 'main' })
    for (const text of [
      'Unavailable',
      'Its pod crashes',
      'PostgreSQL 18',
      '1 GiB',
      /svc:5432/,
      /With notes/,
      /owned by zae/,
      /deletes its data/,
    ]) {
      await screen.findByText(text)
    }
    expect(screen.queryByText('Progressing')).toBeNull()
  })

  it('does not offer to delete a service that is in use', async () => {
    server.always('DELETE', planned({ ...destructive, blockedBy: ['addon/notes'] }, 'c1'))
    visit(server, { page: 'service', kind: 'postgres', name: 'main' })
    await press('Delete')
    await screen.findByText('This service is in use')
    expect(screen.queryByText('Delete service')).toBeNull()
  })

  it('shows a failed connection, and does not offer to delete protected data', async () => {
    const conditions = [
      {
        type: 'Connected',
        status: 'False',
        reason: 'Unreachable',
        message: 'connection refused',
        lastTransitionTime: '2026-01-01T00:00:00Z',
      },
    ]
    shown = { ...main, spec: { deletionProtection: true }, status: { phase: 'Ready', conditions } }
    server.always('DELETE', planned({ ...destructive, protected: true }, 'c1'))
    visit(server, { page: 'service', kind: 'postgres', name: 'main' })
    await screen.findByText('The controller cannot connect: connection refused')
    await press('Delete')
    await screen.findByText('This service has deletion protection')
    expect(screen.queryByText('Delete service')).toBeNull()
  })

  it('binds and unbinds an input from the install form', async () => {
    server.put('notes', {
      suspended: true,
      phase: 'Planned',
      inputs: [{ path: 'dsn', type: 'string', secret: true, required: true, requiredInGroup: true, order: 0 }],
    })
    visit(server, { page: 'plan', name: 'notes' })
    await press(/Bind to service/)
    expect(screen.queryByText('redis/cache')).toBeNull() // it has no connection yet
    await press('Bind')
    await screen.findByText('Bound to postgres/main (uri)')
    expect(server.previews().at(-1)?.patch?.secretRefs).toEqual({
      dsn: { name: 'zaentrum-addon-notes-bind.postgres.main', key: 'uri' },
    })
    await press(/Unbind/)
    await waitFor(() => expect(screen.queryByText(/Bound to/)).toBeNull())
    expect(server.writes()).toEqual([])
  })
})
