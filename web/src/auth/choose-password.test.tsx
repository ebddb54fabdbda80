import { render, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { json, problem } from '../testing/fake-server'
import ChoosePasswordPage from './choose-password'

it.each([
  ['Choose a password', () => json({ email: 'dev@example.org' }), true],
  ['This link cannot be used', () => problem(403, 'forbidden', 'this link was already used'), false],
  ['Cannot check your link', () => problem(503, 'unavailable', 'the database is unavailable'), false],
])('checks an invitation before it asks for a password: %s', async (title, response, asks) => {
  vi.stubGlobal('fetch', () => Promise.resolve(response()))
  render(<ChoosePasswordPage />)
  await screen.findByRole('heading', { name: title })
  expect(screen.queryByLabelText('New password') !== null).toBe(asks)
  await vi.waitFor(() => expect(document.title).toBe(title))
})
