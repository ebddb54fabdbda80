import { fireEvent, screen, waitFor } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import { fakeClock } from '../testing/clock'
import { FakeServer, json } from '../testing/fake-server'
import { visit } from '../testing/visit'

const children = Array.from({ length: 1000 }, (_, n) => ({
  name: `tenant-${n}`,
  template: 'quota',
  parent: 'root',
  phase: 'Ready',
  objects: 8,
}))

let server: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  server = new FakeServer()
  const outputs = [{ name: 'synced', object: 'acme/app', value: 'False' }]
  server.always('GET /template-instances/root', () =>
    json({
      name: 'root',
      namespace: 'zaentrum',
      template: 'parent',
      phase: 'Failed',
      message: 'forbidden',
      objects: 1000,
      heldDeletions: 12,
      keepsData: true,
      accessRemains: true,
      dataDeletions: 3,
      dataToDelete: ['Namespace/acme'],
      outputs,
    }),
  )
  const pending = {
    dataDeletions: 1,
    dataToDelete: ['PersistentVolumeClaim/acme/db'],
    deleteAfter: '2030-01-01T00:00:00Z',
  }
  server.always('GET /template-instances/homes', () =>
    json({
      name: 'homes',
      namespace: 'zaentrum',
      template: 'homes',
      phase: 'Ready',
      objects: 2,
      outputs: [],
      ...pending,
    }),
  )
  server.always('GET /template-instances', ({ query }) => {
    const params = new URLSearchParams(query)
    const found = children.filter((c) => c.name.includes(params.get('q') ?? ''))
    const instances = found.slice(0, Number(params.get('limit')))
    return json({ instances, matched: found.length, failed: 0, omitted: found.length - instances.length })
  })
})

/** Omits the request that decides whether the tab is shown. */
const queries = () =>
  server.requests.filter((r) => r.path === '/template-instances' && r.query !== '?limit=1').map((r) => r.query)

describe('template instances', () => {
  it('pages through 1,000 children and searches once typing pauses', async () => {
    visit(server, { page: 'templates' })
    fireEvent.click(await screen.findByText('Show more'))
    await screen.findByText('tenant-199')
    expect(screen.getByText('1000 instances, 0 failed')).toBeTruthy()
    const search = screen.getByPlaceholderText(/^Name/)
    for (const value of ['9', '99', '999']) fireEvent.change(search, { target: { value } })
    await screen.findByText('tenant-999')
    expect(queries()).toEqual(['?q=&tree=true&limit=100', '?q=&tree=true&limit=200', '?q=999&tree=true&limit=100'])
  })

  it('shows the failure, outputs and children of an instance', async () => {
    visit(server, { page: 'template', name: 'root' })
    for (const text of [
      'Forbidden',
      'acme/app',
      '12 deletions waiting for approval',
      'Its data is kept',
      /^If you have withdrawn access/,
      /^To cancel them, restore/,
      'Namespace/acme',
      'and 2 more',
      'tenant-0',
    ])
      await screen.findByText(text)
    expect(queries()).toEqual(['?q=&tree=true&limit=100&parent=root'])
    expect(document.querySelector('.notice')?.textContent).toMatch(/^root has failedForbidden/)
  })

  it('updates an instance and its children by itself', async () => {
    let phase = 'Failed'
    server = new FakeServer()
    server.always('GET /template-instances/root', () => json({ name: 'root', phase, objects: 1, outputs: [] }))
    server.always('GET /template-instances', () =>
      json({ instances: [{ ...children[0], phase }], matched: 1, failed: 0 }),
    )
    visit(server, { page: 'template', name: 'root' })
    await waitFor(() => expect(screen.getAllByText('Failed')).toHaveLength(2))
    phase = 'Ready'
    await waitFor(() => expect(screen.getAllByText('Ready')).toHaveLength(2))
  })

  it('lists the objects and random keys of an instance, without a routine message', async () => {
    const object = 'Secret/acme/db'
    const status = { phase: 'Ready', message: 'all is well', messageRoutine: true, objects: 3, outputs: [] }
    const lists = {
      appliedObjects: ['LimitRange/acme/a', object],
      appliedObjectsOmitted: 1,
      random: [{ object, kept: ['password'] }],
    }
    server = new FakeServer()
    server.always('GET /template-instances/acme', () =>
      json({ name: 'acme', namespace: 'zaentrum', template: 'keys', ...status, ...lists }),
    )
    server.always('GET /template-instances', () => json({ instances: [], matched: 0, failed: 0 }))
    visit(server, { page: 'template', name: 'acme' })
    for (const text of ['LimitRange/acme/a', /^1 more object/, 'password', /is written once$/])
      await screen.findByText(text)
    expect(screen.queryByText(/is well/)).toBeNull()
  })

  it('counts the failed and held children of a parent, and shows their error once', async () => {
    const failed = children
      .slice(0, 20)
      .map((c) => ({ ...c, phase: 'Failed', reason: 'ApplyFailed', message: `invalid quota in ${c.name}` }))
    const other = { ...children[20], phase: 'Failed', reason: 'RenderFailed', message: 'unknown size' }
    const root = { name: 'root', template: 'parent', phase: 'Ready', objects: 22, failedChildren: 21, heldChildren: 1 }
    server = new FakeServer()
    server.always('GET /template-instances', () =>
      json({ instances: [...failed, other, root], matched: 22, failed: 21 }),
    )
    visit(server, { page: 'templates' })
    for (const text of ['21 children failed', '1 child awaiting approval', /^tenant-0 and 19 other/, 'Unknown size'])
      await screen.findByText(text)
    expect(screen.getAllByText(/Invalid quota/)).toHaveLength(1)
  })

  it('indents children below their parent, and counts those that are left out', async () => {
    const root = { name: 'root', template: 'parent', phase: 'Ready', objects: 1000, childrenOmitted: 999 }
    server = new FakeServer()
    server.always('GET /template-instances', () =>
      json({ instances: [root, { ...children[0], depth: 1 }], matched: 1001, failed: 0 }),
    )
    visit(server, { page: 'templates' })
    await screen.findByText(/^999 children not shown/)
    expect(document.querySelector('.tree-child')?.textContent).toBe('tenant-0 in root')
    expect(screen.queryByText('Show more')).toBeNull()
  })

  it('names the data whose grace period is running', async () => {
    visit(server, { page: 'template', name: 'homes' })
    for (const text of [/^Data will be deleted after/, 'PersistentVolumeClaim/acme/db', 'Deleting data soon'])
      await screen.findByText(text)
  })
})
