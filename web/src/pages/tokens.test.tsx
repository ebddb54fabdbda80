import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, it } from 'vitest'
import { FakeServer, json } from '../testing/fake-server'
import { click, fill, visit } from '../testing/visit'

let server: FakeServer

beforeEach(() => {
  const token = { name: 'ci', owner: 'ada', role: 'admin', expiresAt: '2030-01-01T00:00:00Z' }
  const tokens = [
    { ...token, id: 'old1', createdAt: '2026-01-01T08:00:00Z' },
    { ...token, id: 'new2', createdAt: '2026-01-01T09:00:00Z' },
  ]
  server = new FakeServer()
  server.put('example')
  server.always('GET /tokens', () => json({ tokens }))
  server.always('POST /tokens', () => json({ name: 'ci', token: 'secret' }))
  visit(server, { page: 'tokens' })
})

it('distinguishes tokens with one name', async () => {
  await click('Revoke ci (new2)')
  const dialog = within(screen.getByRole('dialog'))
  expect(dialog.getByText('new2')).toBeTruthy()
  expect(dialog.getByText(new Date('2026-01-01T09:00:00Z').toLocaleString().replace(/\s/g, ' '))).toBeTruthy()
})

it('creates a viewer’s token by default, on Enter', async () => {
  await click('Create a token')
  await userEvent.type(screen.getByLabelText('Name'), 'ci{Enter}')
  await screen.findByText('ci is created')
  expect(server.writes()).toEqual([['POST /tokens', { name: 'ci', role: 'viewer', days: 90, addons: [] }]])
})

it('needs the addons of a limited token, and points out those that do not exist', async () => {
  await click('Create a token')
  await fill('Name', 'ci')
  await fill('Role', 'some')
  expect(screen.getByRole('button', { name: 'Create' }).getAttribute('aria-disabled')).toBe('true')
  await fill('Addons', 'example, exmaple shop-pr-*')
  await screen.findByText('No addon is named exmaple')
  await click('Create')
  await screen.findByText('ci is created')
  const addons = ['example', 'exmaple', 'shop-pr-*']
  expect(server.writes()).toEqual([['POST /tokens', { name: 'ci', role: 'admin', days: 90, addons }]])
})
