import { screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { FakeServer, json } from '../testing/fake-server'
import { click, fill, visit } from '../testing/visit'

it.each([
  ['active', ['Block', 'Change roles', 'Close', 'End all sign-ins', 'Remove', 'Reset password']],
  ['removed', ['Close']],
])('offers the actions that apply to a person who is %s', async (status, actions) => {
  const server = new FakeServer()
  server.always('GET /users', () =>
    json({ users: [{ id: '1', subject: 'user', status, hasPassword: true, sessions: [] }] }),
  )
  visit(server, { page: 'people' })
  await click('Manage user')
  const buttons = within(await screen.findByRole('dialog')).getAllByRole('button')
  expect(new Set(buttons.map((button) => button.textContent))).toEqual(new Set(actions))
})

async function manage(person: object, laterChange: object = {}) {
  const server = new FakeServer()
  const user = { id: '1', subject: 'user', status: 'active', hasPassword: true, sessions: [], ...person }
  server.always('GET /users/1', () => json({ ...user, ...laterChange }))
  server.always('GET /users', () => json({ users: [user], adminRole: 'admin', viewerRole: 'viewer' }))
  visit(server, { page: 'people' })
  await click('Manage user')
  return () => server.writes().map((request) => request.at(-1))
}

const createdAt = '2026-01-01T00:00:00Z'

it.each([
  ['API token pipeline', { tokens: [{ id: 't', name: 'pipeline', role: 'admin', createdAt, expiresAt: createdAt }] }],
  ['Password phone for webdav', { passwords: [{ id: 'p', name: 'phone', addon: 'webdav', createdAt }] }],
])('names %s before a block deletes it', async (credential, person) => {
  const written = await manage(person)
  await click('Block')
  expect(await screen.findByText(credential)).toBeTruthy()
  expect(written()).toEqual([])
  await click('Block')
  await waitFor(() => expect(written()).toEqual([{ blocked: true }]))
})

it.each([
  ['admin', ['admin', 'viewer', 'family']],
  ['', ['family']],
])('saves the access "%s" for a person with both of zae’s roles', async (access, roles) => {
  const written = await manage({ roles: ['admin', 'viewer', 'family'] })
  await click('Change roles')
  await fill('Access to zae', access)
  await click('Save')
  await waitFor(() => expect(written()).toMatchObject([{ roles }]))
})

it('keeps another admin’s change of a person’s roles', async () => {
  const written = await manage({ roles: ['admin', 'family'] }, { roles: ['family', 'finance'] })
  await click('Change roles')
  await fill('Roles in applications', 'sales')
  await click('Save')
  await waitFor(() => expect(written()).toMatchObject([{ roles: ['finance', 'sales'] }]))
})

it.each([
  ['', ['viewer'], ['family']],
  ['viewer', [], ['family', 'viewer']],
  ['viewer', ['admin', 'viewer'], ['family', 'viewer']],
])('saves the access "%s" for a person who had %j and is an admin by now', async (access, listed, roles) => {
  const written = await manage({ roles: listed }, { roles: ['admin', 'family'] })
  await click('Change roles')
  await fill('Access to zae', access)
  await click('Save')
  await waitFor(() => expect(written()).toMatchObject([{ roles }]))
})

it('confirms a block that follows a sign-out, if it deletes credentials', async () => {
  const server = new FakeServer()
  const passwords = [{ id: 'p', name: 'phone', addon: 'webdav', createdAt }]
  server.always('GET /users', () =>
    json({ users: [{ id: '1', subject: 'user', status: 'active', sessions: [], passwords }] }),
  )
  server.always('DELETE /users/1/sessions', () => json({ ended: 0, accessEnded: { remaining: ['1 password'] } }))
  visit(server, { page: 'people' })
  await click('Manage user')
  await click('End all sign-ins')
  await screen.findByRole('dialog', { name: 'user is signed out' })
  await click('Block')
  expect(await screen.findByText('Password phone for webdav')).toBeTruthy()
  expect(server.writes()).toHaveLength(1)
  await click('Block')
  await waitFor(() => expect(server.writes().at(-1)?.at(-1)).toEqual({ blocked: true }))
})
