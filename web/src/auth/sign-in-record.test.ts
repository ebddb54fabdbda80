import { User } from 'oidc-client-ts'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Session } from './session'
import { announceSignOut, SignInRecord } from './sign-in-record'

const config = { issuer: 'https://id.example.org', clientId: 'zaentrum-web' }
const tokensKey = `oidc.user:${config.issuer}:${config.clientId}`

function storeTokens(claims: { iat: number; auth_time?: number }): User {
  const user = new User({
    access_token: 'access',
    token_type: 'Bearer',
    profile: { sub: 's', iss: config.issuer, aud: config.clientId, exp: 0, ...claims },
    expires_at: Date.now() / 1000 + 600,
  })
  sessionStorage.setItem(tokensKey, user.toStorageString())
  return user
}

const signIn = () => new SignInRecord(sessionStorage).begin(storeTokens({ iat: 100 }), false)

/** Sessions never remove their listeners, so the tests call them instead of dispatching events. */
const listeners = new Map<string, EventListener>()

async function loadPage(reload: () => void = vi.fn()): Promise<Session> {
  const session = new Session(config, window.location.origin, reload)
  await session.start()
  return session
}

beforeEach(() => {
  for (const target of [window, document] as EventTarget[])
    vi.spyOn(target, 'addEventListener').mockImplementation((kind, listener) => {
      listeners.set(kind, listener as EventListener)
    })
})

afterEach(() => {
  sessionStorage.clear()
  localStorage.clear()
})

describe('a sign-out in another tab', () => {
  it.each([
    ['this release', signIn],
    ['an earlier release', () => storeTokens({ iat: 100 })],
  ])('discards the tokens that %s stored', async (_, store) => {
    store()
    announceSignOut()
    expect((await loadPage()).token()).toBeUndefined()
    expect(sessionStorage.getItem(tokensKey)).toBeNull()
  })

  it('keeps a later sign-in', async () => {
    announceSignOut()
    signIn()
    expect((await loadPage()).token()).toBe('access')
  })

  it('ends a page that is starting', async () => {
    signIn()
    const session = new Session(config)
    const stop = session.subscribe(() => {
      stop()
      announceSignOut()
    })
    await session.start()
    expect(session.token()).toBeUndefined()
  })

  it('ends a suspended page when it becomes visible', async () => {
    signIn()
    const session = await loadPage()
    announceSignOut()
    listeners.get('visibilitychange')?.(new Event('visibilitychange'))
    expect([session.token(), session.getSnapshot()]).toEqual([undefined, { state: 'out', why: 'left' }])
  })

  it('reloads a page from the back/forward cache', async () => {
    signIn()
    const reload = vi.fn<() => void>()
    const session = await loadPage(reload)
    announceSignOut()
    listeners.get('pageshow')?.(Object.assign(new Event('pageshow'), { persisted: true }))
    expect(session.token()).toBeUndefined()
    expect(reload).toHaveBeenCalledOnce()
  })

  it('prevents a silent sign-in', async () => {
    const fetch = vi.fn()
    vi.stubGlobal('fetch', fetch)
    announceSignOut()
    const session = await loadPage()
    await session.signInWithoutPrompt()
    expect(session.getSnapshot()).toEqual({ state: 'out', why: 'ended' })
    expect(fetch).not.toHaveBeenCalled()
  })
})

describe('the time of a sign-in', () => {
  it.each([
    ['the authentication that the provider remembers', { iat: 100, auth_time: 50 }, false, 50],
    ['the first token without auth_time', { iat: 100 }, false, 100],
    ['the first token if the provider ignores prompt=login', { iat: 100, auth_time: 50 }, true, 100],
  ])('is that of %s', async (_, claims, forced, want) => {
    new SignInRecord(sessionStorage).begin(storeTokens(claims), forced)
    storeTokens({ iat: 900 }) // a refresh
    expect((await loadPage()).signedInAt()).toBe(want)
  })

  it('is that of the last token that an earlier release stored', async () => {
    storeTokens({ iat: 100, auth_time: 50 })
    await loadPage()
    storeTokens({ iat: 900 })
    expect((await loadPage()).signedInAt()).toBe(100)
  })
})
