import { screen, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { FakeServer, json } from '../testing/fake-server'
import { click, visit } from '../testing/visit'

it.each([
  ['active', ['Block', 'Change roles', 'Close', 'End all sign-ins', 'Remove', 'Reset password']],
  ['removed', ['Close']],
])('offers the actions that apply to a person who is %s', async (status, actions) => {
  const server = new FakeServer()
  server.always('GET /users', () => json({ users: [{ id: '1', subject: 'user', status, hasPassword: true, sessions: [] }] }))
  visit(server, { page: 'people' })
  await click('Manage user')
  const buttons = within(await screen.findByRole('dialog')).getAllByRole('button')
  expect(new Set(buttons.map((button) => button.textContent))).toEqual(new Set(actions))
})
