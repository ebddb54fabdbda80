import { fireEvent, render, screen, within } from '@testing-library/react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { App } from './app'
import { pathOf } from './router'
import { fakeClock } from './testing/clock'
import { FakeServer, problem } from './testing/fake-server'

beforeEach(fakeClock)
beforeEach(() => {
  sessionStorage.clear()
  window.history.replaceState(null, '', pathOf({ page: 'list' }))
})

const issuer = 'https://id.example.org/realms/zae'

describe('App', () => {
  it('offers a retry if the configuration fails to load', async () => {
    const fetch = vi.fn(() => Promise.reject(new TypeError('failed to fetch')))
    vi.stubGlobal('fetch', fetch)
    render(<App />)
    expect((await screen.findByRole('alert')).textContent).toBe('Cannot load the sign-in configuration')
    fireEvent.click(screen.getByRole('button', { name: 'Try again' }))
    await expect.poll(() => fetch.mock.calls.length).toBe(2)
  })

  it('reports that sign-in is not configured', async () => {
    vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ issuer: '', clientId: 'zaentrum-web' })))
    render(<App />)
    expect((await screen.findByRole('alert')).textContent).toBe('Sign-in is not configured on this server')
  })

  it('reports an unreachable provider without looping', async () => {
    const asked: string[] = []
    vi.stubGlobal('fetch', (input: string) => {
      asked.push(input)
      return input.endsWith('/config.json')
        ? Promise.resolve(Response.json({ issuer, clientId: 'zaentrum-web' }))
        : Promise.reject(new TypeError('failed to fetch'))
    })
    render(<App />)
    expect((await screen.findByRole('alert')).textContent).toBe('Cannot reach the sign-in provider')
    expect(asked.length).toBe(2)
    expect(screen.getByRole('button', { name: 'Sign in' })).toBeTruthy()
  })

  it('does not redirect when the API rejects the token', async () => {
    sessionStorage.setItem(
      `oidc.user:${issuer}:zaentrum-web`,
      JSON.stringify({
        access_token: 'a',
        token_type: 'Bearer',
        scope: 'openid',
        profile: { sub: 's', preferred_username: 'ada' },
        expires_at: Math.floor(Date.now() / 1000) + 600,
      }),
    )
    const asked: string[] = []
    vi.stubGlobal('fetch', (input: string) => {
      asked.push(input)
      return Promise.resolve(
        input.endsWith('/config.json')
          ? Response.json({ issuer, clientId: 'zaentrum-web' })
          : Response.json({ code: 'no-bearer', detail: 'not taken' }, { status: 401 }),
      )
    })
    render(<App />)
    await screen.findByRole('heading', { name: 'Your session has expired' })
    expect(asked.some((a) => a.startsWith(issuer))).toBe(false)
  })

  it('keeps form input when the session expires', async () => {
    window.history.replaceState(null, '', pathOf({ page: 'add' }))
    const key = `oidc.user:${issuer}:zaentrum-web`
    sessionStorage.setItem(
      key,
      JSON.stringify({
        access_token: 'a',
        token_type: 'Bearer',
        scope: 'openid',
        profile: { sub: 's', preferred_username: 'ada' },
        expires_at: Math.floor(Date.now() / 1000) + 600,
      }),
    )
    const instance = new FakeServer()
    vi.stubGlobal('fetch', (input: string, init?: RequestInit) => {
      if (input.endsWith('/config.json')) return Promise.resolve(Response.json({ issuer, clientId: 'zaentrum-web' }))
      return instance.fetch(input, init)
    })
    vi.spyOn(window, 'open').mockReturnValue(null)
    render(<App />)
    const chart = await screen.findByLabelText<HTMLInputElement>('Chart', { selector: 'input' })
    fireEvent.change(chart, { target: { value: 'oci://registry.example.org/charts/example' } })
    fireEvent.change(screen.getByLabelText('Version'), { target: { value: '1.0.0' } })
    instance.once('GET /addon-charts/example', () => problem(401, 'no-bearer', 'not taken'))
    fireEvent.click(screen.getByRole('button', { name: 'Review plan' }))
    const dialog = await screen.findByRole('dialog', { name: 'Your session has expired' })
    expect(chart.isConnected).toBe(true)
    expect(chart.value).toBe('oci://registry.example.org/charts/example')
    fireEvent.click(within(dialog).getByRole('button', { name: 'Sign in again' }))
    await within(dialog).findByText(/The browser blocked the new tab/)
    expect(within(dialog).getByRole('button', { name: 'Leave this page to sign in' })).toBeTruthy()
    fireEvent.click(within(dialog).getByRole('button', { name: 'Not now' }))
    expect(screen.queryByRole('dialog')).toBeNull()
    expect(screen.getByText('Your session has expired. Sign in to load or save changes.')).toBeTruthy()
    expect(chart.value).toBe('oci://registry.example.org/charts/example')
  })
})
