import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, expect, it, vi } from 'vitest'
import type { Topology, TopologyPod } from '../../api/types'
import { fakeClock } from '../../testing/clock'
import { FakeServer, json, problem } from '../../testing/fake-server'
import { healthProblem } from '../../testing/problems'
import { visit, waitForPage } from '../../testing/visit'

const path = '/addon-charts/shop/topology'
const cause = 'CrashLoopBackOff: container <b>app</b> exited with code 3 repeatedly'
const createdAt = '2026-01-02T00:00:00Z'
const oldPod: TopologyPod = { name: 'shop-old', state: 'Ready', rollout: 'Old', createdAt }
const newPod: TopologyPod = { name: 'shop-new', state: 'Failing', rollout: 'New', cause, restarts: 2, createdAt }

let server: FakeServer
let topology: Topology
let available: boolean

const setPods = (...pods: TopologyPod[]) => (topology.workloads = [{ kind: 'Deployment', name: 'shop', pods }])
const reads = () => server.requests.filter((request) => request.path === path).length
const advance = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms))
const show = () => visit(server, { page: 'addon', name: 'shop' })

async function items(list: string): Promise<string[]> {
  const { children } = await screen.findByRole('list', { name: list })
  return [...children].map((item) => item.textContent)
}

beforeEach(fakeClock)
beforeEach(() => {
  server = new FakeServer()
  topology = { name: 'shop', workloads: [], volumes: [], services: [] }
  server.put('shop', { url: '/apps/shop/' })
  available = true
  server.always(`GET ${path}`, () => (available ? json(topology) : problem(500, 'internal', 'internal error')))
})

it('shows the address, then the workloads, then the volumes and services', async () => {
  server.put('shop', { jobs: [{ name: 'shop', state: 'Complete', finishTime: createdAt }] })
  topology.workloads = [{ kind: 'Deployment', name: 'shop', pods: [oldPod], podsOmitted: 2 }]
  topology.volumes = [
    { name: 'data', state: 'InUse', usedBy: ['shop'] },
    { name: 'earlier', state: 'Kept' },
  ]
  topology.services = [{ kind: 'postgres', name: 'main', state: 'Degraded', engine: 'PostgreSQL 18.1' }]
  show()
  expect(await items('Volumes and services')).toEqual([
    'data In useVolume, mounted by shop',
    'earlier KeptVolume',
    'postgres/main DegradedService, PostgreSQL 18.1',
  ])
  expect(await items('Address')).toEqual(['/apps/shop/ Registered'])
  expect(await items('Workloads')).toEqual([
    expect.stringMatching(/^shop Deployment1\/1 pods ready.*shop-old.*2 more pods/),
    expect.stringMatching(/^Job shop Complete \d+ d agoLogsRerun$/),
  ])
  const tiers = within(screen.getByRole('region', { name: 'Overview' })).getAllByRole('heading', { level: 3 })
  expect(tiers.map((tier) => tier.textContent)).toEqual(['Address', 'Workloads', 'Volumes and services'])
})

it('marks old and new pods, shows the cause once and as text, and opens the log of that pod', async () => {
  const component = { name: 'shop', kind: 'Deployment', ready: 1, desired: 1, failing: true, reason: cause }
  server.put('shop', { phase: 'Installing', components: [component] })
  setPods(newPod, oldPod)
  server.always('GET /addon-charts/shop/logs', () => json({ lines: [] }))
  show()
  expect(await items('Pods of shop')).toEqual([
    expect.stringMatching(/^FailingNew podshop-new.*2 restartsLog$/),
    expect.stringMatching(/^ReadyOld podshop-old/),
  ])
  expect((await items('Workloads'))[0]).toMatch(/^shop DeploymentFailing, 1\/1 pods ready/)
  expect(screen.getByText(cause).closest('li')?.dataset.rollout).toBe('New')

  fireEvent.click(screen.getByRole('link', { name: 'Log of pod shop-new' }))
  await waitForPage('Logs of shop-new')
  const query = () => server.requests.findLast((request) => request.path.endsWith('/logs'))?.query
  await waitFor(() => expect(query()).toBe('?workload=shop&pod=shop-new&tail=200'))
  fireEvent.change(screen.getByLabelText('Pod'), { target: { value: '' } })
  await waitFor(() => expect(query()).toBe('?workload=shop&tail=200'))
})

it('shows a viewer the pods without any control', async () => {
  server.isViewer = true
  setPods(newPod, oldPod)
  show()
  await screen.findByText(cause)
  expect(screen.getByRole('list', { name: 'Workloads' }).querySelector('a, button')).toBeNull()
})

it('shows counts if the server cannot list pods', async () => {
  topology.podsUnknown = 'the API server may not read pods'
  show()
  await screen.findByText('Pods are not shown: the API server may not read pods')
  expect(screen.getByText('1/1 pods ready')).toBeTruthy()
})

it('drops the pods while they cannot be read again', async () => {
  topology.changing = true
  setPods(oldPod)
  show()
  await screen.findByText('shop-old')
  available = false
  await advance(2000)
  await screen.findByText(/^Pods are not shown/)
  expect(screen.queryByText('shop-old')).toBeNull()
  available = true
  await advance(2000)
  await screen.findByText('shop-old')
})

it('polls only while the topology is changing, and reads it again when the status changes', async () => {
  topology.changing = true
  setPods(oldPod)
  show()
  await screen.findByText('shop-old')
  topology.changing = false
  setPods(newPod)
  await advance(2000)
  await screen.findByText('shop-new')

  await advance(1000)
  const settled = reads()
  await advance(20_000)
  expect(reads()).toBe(settled)

  setPods(oldPod)
  act(() => server.put('shop', { phase: 'Installing' }))
  await screen.findByText('shop-old')
})

it('shows what a rollout that never becomes ready waits for, also in the list', async () => {
  const reason = 'the new pod is running but not ready'
  const component = { name: 'shop', kind: 'Deployment', ready: 1, desired: 1, code: 'NotReady', reason }
  server.put('shop', { phase: 'Installing', components: [component] })
  setPods({ name: 'shop-new', state: 'NotReady', rollout: 'New', createdAt }, oldPod)
  visit(server, { page: 'list' })
  await screen.findByText(`shop: ${reason}`)
  fireEvent.click(screen.getByRole('link', { name: 'shop' }))
  expect((await items('Pods of shop'))[0]).toMatch(/^Not readyNew pod/)
  expect(screen.getByText('The new pod is running but not ready')).toBeTruthy()
})

it.each([
  [1, 'A component is down'],
  [0, 'Unavailable'],
])('with %i ready web pods beside a worker that is down, shows the address as "%s"', async (ready, state) => {
  const component = { kind: 'Deployment', desired: 1 }
  const components = [
    { ...component, name: 'shop', ready },
    { ...component, name: 'worker', ready: 0, failing: true, reason: cause },
  ]
  server.put('shop', { url: '/apps/shop/', components })
  server.problems = [healthProblem('addon', 'shop', { outage: true })]
  show()
  const address = await screen.findByRole('list', { name: 'Address' })
  await waitFor(() => expect(address.textContent).toBe(`/apps/shop/ ${state}`))
})
