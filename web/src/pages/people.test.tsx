import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { FakeServer, json } from '../testing/fake-server'
import { click, fill, visit, waitForPage } from '../testing/visit'

it.each([
  ['active', ['Block', 'Change roles', 'Close', 'End all sign-ins', 'Remove', 'Reset password']],
  ['removed', ['Close']],
])('offers the actions that apply to a person who is %s', async (status, actions) => {
  await manage({ status })
  const buttons = within(await screen.findByRole('dialog')).getAllByRole('button')
  expect(new Set(buttons.map((button) => button.textContent))).toEqual(new Set(actions))
})

/** Opens the dialog of a person, who changes after it has opened. The list has none of their details. */
async function manage(person: object, laterChange: object = {}) {
  const server = new FakeServer()
  const listed = { id: '1', subject: 'user', status: 'active', hasPassword: true, sessions: [] }
  let user = { ...listed, ...person }
  server.always('GET /users/1', () => json(user))
  server.always('PATCH /users/1', () => json(user))
  server.always('GET /users', () => json({ users: [listed], adminRole: 'admin', viewerRole: 'viewer' }))
  server.always('DELETE /users/1/sessions', () => json({ ended: 0, accessEnded: { remaining: ['1 password'] } }))
  visit(server, { page: 'people' })
  await click('Manage user')
  await screen.findByRole('dialog')
  user = { ...user, ...laterChange }
  return () => server.writes().map((request) => request.at(-1))
}

const createdAt = '2026-01-01T00:00:00Z'

it.each([
  ['API token pipeline', { tokens: [{ id: 't', name: 'pipeline', role: 'admin', createdAt, expiresAt: createdAt }] }],
  ['Password phone for webdav', { passwords: [{ id: 'p', name: 'phone', addon: 'webdav', createdAt }] }],
])('names %s, which is newer than the dialog, before a block deletes it', async (credential, created) => {
  const written = await manage({}, created)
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

it('confirms a block that follows a sign-out', async () => {
  const written = await manage({ passwords: [{ id: 'p', name: 'phone', addon: 'webdav', createdAt }] })
  await click('End all sign-ins')
  await screen.findByRole('dialog', { name: 'user is signed out' })
  await click('Block')
  expect(await screen.findByText('Password phone for webdav')).toBeTruthy()
  expect(written()).toHaveLength(1)
  await click('Block')
  await waitFor(() => expect(written().at(-1)).toEqual({ blocked: true }))
})

it('leaves the message about a change in its tab', async () => {
  const message = () => screen.queryByText('Applications now see sam')
  await manage({})
  await fill('Name in applications', 'sam')
  await click('Set name')
  await waitFor(() => expect(message()).not.toBeNull())
  fireEvent.click(screen.getByRole('link', { name: 'Rules' }))
  await waitForPage('Rules')
  expect(message()).toBeNull()
})
