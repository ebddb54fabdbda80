import { readFileSync } from 'node:fs'
import { fireEvent, screen, within } from '@testing-library/react'
import { beforeEach, expect, it } from 'vitest'
import type { Effect, PlanSummary, ServicePlan } from '../api/types'
import { fakeClock } from '../testing/clock'
import { FakeServer, json, pending } from '../testing/fake-server'
import { click, visit, waitForPage } from '../testing/visit'

interface SeriousPlan {
  name: string
  title: string
  addon?: PlanSummary
  service?: ServicePlan
}

// TestSeriousEffects in internal/cli/addon keeps this file up to date, and looks for the same effects in the CLI.
const plans = JSON.parse(readFileSync('corpus/serious-effects.json', 'utf8')) as SeriousPlan[]

beforeEach(fakeClock)

/** The server sends the most serious effect first. */
async function expectAlert(title: string, effects: Effect[] = []) {
  const alert = await screen.findByRole('list', { name: title })
  expect(alert.textContent.toLowerCase()).toContain(effects[0]?.message.toLowerCase())
}

it.each(plans.filter((plan) => plan.addon))(
  'shows $name in an addon’s plan and beside its button, and asks unless it is downtime',
  async ({ title, addon = {} }) => {
    const server = new FakeServer()
    server.summary = addon
    server.put('example', { suspended: true, pending })
    server.setPlan('example', {})
    visit(server, { page: 'plan', name: 'example' })
    await expectAlert(title, addon.entries)
    expect(within(screen.getByRole('group', { name: 'plan actions' })).getByText(title)).toBeTruthy()
    await click('Apply changes')
    if (title !== 'Downtime') {
      const dialog = within(await screen.findByRole('dialog'))
      expect(dialog.getByRole('list', { name: title })).toBeTruthy()
      expect(server.writes()).toEqual([])
      fireEvent.click(dialog.getByRole('button', { name: 'Apply changes' }))
    }
    await waitForPage('example')
    expect(server.writes()).toHaveLength(1)
  },
)

it('opens the plan instead of resuming an addon if the plan has an alert', async () => {
  const server = new FakeServer()
  server.summary = plans[0]?.addon ?? {}
  server.put('example', { suspended: true })
  server.setPlan('example', {})
  visit(server, { page: 'addon', name: 'example' })
  await click('Resume')
  await waitForPage('Plan for example')
  await click('Resume')
  await screen.findByRole('dialog')
  expect(server.writes()).toEqual([])
})

it.each(plans.filter((plan) => plan.service))(
  'shows $name in a service’s plan, and asks if data is at risk',
  async ({ title, service: plan }) => {
    const server = new FakeServer()
    const service = { kind: 'postgres', name: 'main', generation: 1, spec: {}, status: { phase: 'Ready' } }
    server.always('GET /services/postgres/main', () => json(service))
    // All changes of a service share one dialog.
    server.always('DELETE', () => json({ service, plan, fields: [], confirm: 'c1' }))
    visit(server, { page: 'service', kind: 'postgres', name: 'main' })
    await click('Delete')
    await expectAlert(title, plan?.effects)
    expect(screen.queryAllByLabelText(/to confirm/)).toHaveLength(title === 'Data at risk' ? 1 : 0)
  },
)

it('describes the application in a first plan, and folds zae’s own wiring', async () => {
  const server = new FakeServer()
  server.summary = {
    entries: [{ kind: 'access', place: 'note', message: 'the addon is isolated, with the callback /callback' }],
  }
  server.put('example', { suspended: true, lastAppliedChart: undefined })
  server.setPlan('example', {
    route: {
      mode: 'Isolated',
      url: 'https://example.apps.example.org',
      publicPaths: ['/v1'],
      oidcCallbacks: ['/callback'],
    },
    workloads: [{ kind: 'Deployment', name: 'example', images: ['example:1', 'proxy:2'] }],
    volumes: [{ name: 'data', size: '5Gi' }],
  })
  visit(server, { page: 'plan', name: 'example' })
  const overview = (await screen.findByText('data (5Gi)')).closest('dl')?.textContent
  for (const fact of ['https://example.apps.example.org', 'Any signed-in user', '/v1', 'example:1, proxy:2'])
    expect(overview).toContain(fact)
  expect(screen.getByText(/\/callback/).closest('details')?.open).toBe(false)
})
