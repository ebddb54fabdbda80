import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { pathOf } from '../router'
import { lastingKey, startLasting } from './lasting'
import { Session } from './session'

const meta = Object.assign(document.createElement('meta'), { name: 'zae-sign-in', content: 'zaeck_page' })

function respond(status: number) {
  const body = {
    hasPassword: true,
    subject: 's',
    username: 'ada',
    token: meta.content,
    expiresAt: '2030-01-01T00:00:00Z',
  }
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json(body, { status })))
}

async function openTab(reload: () => void = vi.fn()) {
  const session = new Session(
    { issuer: 'https://id.example.org', clientId: 'zaentrum-web', bundled: true },
    window.location.origin,
    reload,
  )
  await session.start()
  return session
}

beforeEach(async () => {
  vi.spyOn(window, 'addEventListener').mockImplementation(() => undefined) // sessions never remove their listeners
  window.history.replaceState(null, '', pathOf({ page: 'home' }))
  sessionStorage.clear()
  respond(200)
  await startLasting('id-token', 'access-token')
})

afterEach(() => {
  meta.remove()
  localStorage.clear()
})

describe('a lasting sign-in', () => {
  it('takes its token from the document, and never stores it', async () => {
    expect((await openTab()).token()).toBeUndefined()
    document.head.append(meta)
    expect((await openTab()).token()).toBe(meta.content)
    expect(localStorage.getItem(lastingKey)).not.toContain(meta.content)
  })

  it('reloads a tab whose token ended before another tab signed in', async () => {
    document.head.append(meta)
    const reload = vi.fn<() => void>()
    const session = await openTab(reload)
    respond(401)
    session.onStorage(new StorageEvent('storage', { key: lastingKey }))
    await vi.waitFor(() => expect(reload).toHaveBeenCalledOnce())
  })
})
