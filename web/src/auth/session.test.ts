import { afterEach, beforeEach, describe, expect, it, vi, type MockInstance } from 'vitest'
import { signedInAgain } from '../api/auth-events'
import { base } from '../router'
import { Session } from './session'

const config = { issuer: 'https://id.example.org/realms/zae', clientId: 'zaentrum-web' }
const key = `oidc.user:${config.issuer}:${config.clientId}`
const pageUrl = `${window.location.origin}${base}/`

function stored(seconds: number, more: Record<string, unknown> = {}) {
  const user = {
    access_token: 'first',
    refresh_token: 'again',
    token_type: 'Bearer',
    scope: 'openid profile',
    profile: { sub: 's', preferred_username: 'ada', iss: config.issuer, aud: config.clientId },
    expires_at: Math.floor(Date.now() / 1000) + seconds,
    ...more,
  }
  sessionStorage.setItem(key, JSON.stringify(user))
}

/** Stubs discovery and the token endpoint. Returns a counter of token requests. */
function provider(token: () => Response) {
  const asked: string[] = []
  vi.stubGlobal('fetch', (input: string) => {
    asked.push(input)
    if (input.includes('/.well-known/')) {
      return Promise.resolve(
        Response.json({
          issuer: config.issuer,
          authorization_endpoint: `${config.issuer}/auth`,
          token_endpoint: `${config.issuer}/token`,
          jwks_uri: `${config.issuer}/keys`,
        }),
      )
    }
    return Promise.resolve(token())
  })
  return () => asked.filter((a) => a.endsWith('/token')).length
}

// Sessions never remove their listeners, and all tests share one document.
let heard: MockInstance<typeof window.addEventListener>
afterEach(() => {
  vi.useRealTimers()
  for (const [kind, listener] of heard.mock.calls)
    if (kind.startsWith('page')) window.removeEventListener(kind, listener)
})

/** Advances the clock until an operation that is expected to time out has finished. */
async function runOutClock(operation: Promise<unknown>) {
  const ticker = setInterval(() => vi.advanceTimersByTime(1000), 5)
  await operation.finally(() => clearInterval(ticker))
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] })
  heard = vi.spyOn(window, 'addEventListener')
  window.history.replaceState(null, '', `${base}/add`)
  sessionStorage.clear()
  localStorage.clear()
})

describe('Session', () => {
  it('restores a stored session', async () => {
    stored(600)
    const session = new Session(config)
    await session.start(pageUrl)
    expect(session.getSnapshot()).toEqual({ state: 'in', userName: 'ada', sub: 's' })
    expect(session.token()).toBe('first')
    expect(localStorage.length).toBe(0)
  })

  it('starts signed out without one', async () => {
    const session = new Session(config)
    await session.start(pageUrl)
    expect(session.getSnapshot()).toEqual({ state: 'out', why: 'unknown' })
    expect(session.token()).toBeUndefined()
  })

  it('shares one refresh between callers', async () => {
    stored(600)
    const renewals = provider(() =>
      Response.json({ access_token: 'second', refresh_token: 'again2', token_type: 'Bearer', expires_in: 300 }),
    )
    const session = new Session(config)
    await session.start(pageUrl)
    expect(await Promise.all([session.renew(), session.renew(), session.renew()])).toEqual([
      'second',
      'second',
      'second',
    ])
    expect(renewals()).toBe(1)
    expect(session.token()).toBe('second')
    expect(session.getSnapshot()).toEqual({ state: 'in', userName: 'ada', sub: 's' })
  })

  it('does not use the refresh token while the page unloads', async () => {
    stored(600)
    const renewals = provider(() =>
      Response.json({ access_token: 'second', refresh_token: 'again2', token_type: 'Bearer', expires_in: 300 }),
    )
    const session = new Session(config)
    await session.start(pageUrl)
    window.dispatchEvent(new Event('pagehide'))
    expect(await session.renew()).toBe('first')
    expect(renewals()).toBe(0)
    window.dispatchEvent(new Event('pageshow'))
    expect(await session.renew()).toBe('second')
  })

  it('withholds a token that is about to expire', async () => {
    stored(600)
    const session = new Session(config)
    await session.start(pageUrl)
    vi.setSystemTime(Date.now() + 580_000)
    expect(session.token()).toBeUndefined()
  })

  it('expires on invalid_grant', async () => {
    stored(600)
    provider(() => Response.json({ error: 'invalid_grant' }, { status: 400 }))
    const session = new Session(config)
    await session.start(pageUrl)
    expect(await session.renew()).toBeUndefined()
    session.ended()
    expect(session.getSnapshot()).toEqual({ state: 'in', userName: 'ada', sub: 's', ended: { asking: true } })
    expect(session.token()).toBeUndefined()
    expect(sessionStorage.getItem(key)).toBeNull()
  })

  it('keeps a valid token during a provider outage', async () => {
    stored(600)
    provider(() => {
      throw new TypeError('failed to fetch')
    })
    const session = new Session(config)
    await session.start(pageUrl)
    expect(await session.renew()).toBe('first')
  })

  it.each<[string, () => Response]>([
    [
      'outage',
      () => {
        throw new TypeError('failed to fetch')
      },
    ],
    ['error page', () => new Response('<html>', { status: 503, headers: { 'Content-Type': 'text/html' } })],
    ['server_error', () => Response.json({ error: 'server_error' }, { status: 500 })],
    ['overload', () => Response.json({ error: 'temporarily_unavailable' }, { status: 503 })],
    ['rate limit', () => Response.json({ error: 'too_many_requests' }, { status: 429 })],
  ])('recovers from a provider %s', async (_, answer) => {
    stored(600)
    let back = false
    provider(() =>
      back
        ? Response.json({ access_token: 'second', refresh_token: 'again2', token_type: 'Bearer', expires_in: 300 })
        : answer(),
    )
    const session = new Session(config)
    await session.start(pageUrl)
    vi.setSystemTime(Date.now() + 700_000)
    await expect(session.renew()).rejects.toMatchObject({ code: 'no-provider' })
    expect(session.getSnapshot()).toMatchObject({ state: 'in' })
    expect(sessionStorage.getItem(key)).toContain('again')
    back = true
    expect(await session.renew()).toBe('second')
  })

  it('restores an expired token during a provider outage', async () => {
    stored(-5)
    provider(() => {
      throw new TypeError('failed to fetch')
    })
    const session = new Session(config)
    await session.start(pageUrl)
    expect(session.getSnapshot()).toMatchObject({ state: 'in', userName: 'ada' })
    expect(sessionStorage.getItem(key)).toContain('again')
  })

  it.each(['invalid_grant', 'invalid_client', 'unauthorized_client', 'login_required'])('ends on %s', async (error) => {
    stored(600)
    provider(() => Response.json({ error }, { status: 400 }))
    const session = new Session(config)
    await session.start(pageUrl)
    expect(await session.renew()).toBeUndefined()
    expect(sessionStorage.getItem(key)).toBeNull()
  })

  it('never returns a rejected token', async () => {
    stored(600)
    provider(() => {
      throw new TypeError('failed to fetch')
    })
    const session = new Session(config)
    await session.start(pageUrl)
    await expect(session.renew('first')).rejects.toMatchObject({ code: 'no-provider' })
    expect(await session.renew('another')).toBe('first')
  })

  it('reports the provider’s error', async () => {
    const session = new Session(config)
    const state = 'f00'
    sessionStorage.setItem(
      `oidc.${state}`,
      JSON.stringify({
        id: state,
        created: Math.floor(Date.now() / 1000),
        request_type: 'si:r',
        code_verifier: 'v',
        authority: config.issuer,
        client_id: config.clientId,
        redirect_uri: `${pageUrl}signed-in`,
        scope: 'openid profile',
        response_mode: 'query',
      }),
    )
    const path = await session.start(
      `${pageUrl}signed-in?error=access_denied&error_description=no+entry&state=${state}`,
    )
    expect(session.getSnapshot()).toMatchObject({ state: 'failed', what: 'Sign-in was denied: no entry' })
    expect(path).toBe(`${base}/`)
  })

  it('reports a sign-in from another tab', async () => {
    const session = new Session(config)
    await runOutClock(session.start(`${pageUrl}signed-in?code=c&state=unknown`))
    expect(session.getSnapshot()).toMatchObject({
      state: 'failed',
      what: 'This sign-in has expired or was started in another tab',
    })
  })

  it('stays signed out after logout', async () => {
    stored(600)
    const session = new Session(config)
    await session.start(`${pageUrl}signed-out`)
    expect(session.getSnapshot()).toEqual({ state: 'out', why: 'left' })
    expect(sessionStorage.getItem(key)).toBeNull()
  })
})

describe('reauthentication in a new tab', () => {
  const signInAddress = (tab: { location: { replace: ReturnType<typeof vi.fn> } }) =>
    new URL(String(tab.location.replace.mock.lastCall?.[0]))
  const opens = () => {
    const tab = { opener: 'this', location: { replace: vi.fn() }, close: vi.fn() }
    vi.spyOn(window, 'open').mockReturnValue(tab as unknown as Window)
    vi.spyOn(window, 'close').mockReturnValue()
    return tab
  }
  /** A token response with an unsigned ID token. The client relies on TLS instead of checking the signature. */
  const tokens = (sub: string) => {
    const part = (doc: unknown) => btoa(JSON.stringify(doc)).replaceAll('=', '')
    const now = Math.floor(Date.now() / 1000)
    const id = [
      part({ alg: 'RS256' }),
      part({ iss: config.issuer, aud: config.clientId, sub, preferred_username: sub, iat: now, exp: now + 300 }),
      'x',
    ].join('.')
    return Response.json({
      access_token: `of-${sub}`,
      refresh_token: 'again3',
      id_token: id,
      token_type: 'Bearer',
      expires_in: 300,
    })
  }
  const endedSession = async () => {
    stored(600)
    const session = new Session(config)
    await session.start(pageUrl)
    session.ended()
    return session
  }

  it('redeems the forwarded code', async () => {
    const asked = provider(() => tokens('s'))
    const tab = opens()
    const session = await endedSession()
    const again = vi.fn()
    window.addEventListener(signedInAgain, again)
    await session.signInWithNewTab()
    expect(session.getSnapshot()).toMatchObject({ state: 'in', ended: { asking: true, tab: 'open' } })
    expect(tab.opener).toBeNull()
    const state = signInAddress(tab).searchParams.get('state') ?? ''
    // The verifier must not be in sessionStorage, which the new tab inherits.
    expect(JSON.stringify(sessionStorage)).not.toContain(state)
    const other = new Session(config)
    expect(await other.start(`${pageUrl}signed-in?code=c&state=${state}`)).toBe(`${base}/signed-in`)
    expect(other.getSnapshot()).toEqual({ state: 'forwarded' })
    await expect.poll(() => session.getSnapshot()).toEqual({ state: 'in', userName: 's', sub: 's' })
    expect(session.token()).toBe('of-s')
    expect(other.token()).toBeUndefined()
    expect([asked(), again.mock.calls.length]).toEqual([1, 1])
    window.removeEventListener(signedInAgain, again)
  })

  it('switches to a different user', async () => {
    provider(() => tokens('eve'))
    const tab = opens()
    const session = await endedSession()
    await session.signInWithNewTab()
    await new Session(config).start(`${pageUrl}signed-in?code=c&state=${signInAddress(tab).searchParams.get('state')}`)
    await expect.poll(() => session.getSnapshot()).toEqual({ state: 'in', userName: 'eve', sub: 'eve' })
  })

  it('reports a denial', async () => {
    provider(() => Response.json({ error: 'invalid_grant' }, { status: 400 }))
    const tab = opens()
    const session = await endedSession()
    await session.signInWithNewTab()
    await new Session(config).start(
      `${pageUrl}signed-in?error=access_denied&state=${signInAddress(tab).searchParams.get('state')}`,
    )
    await expect.poll(() => session.getSnapshot()).toMatchObject({ ended: { asking: true, tab: 'failed' } })
  })

  it('ignores unsolicited responses', async () => {
    const asked = provider(() => tokens('eve'))
    opens()
    const session = await endedSession()
    await session.signInWithNewTab()
    const other = new Session(config)
    await runOutClock(other.start(`${pageUrl}signed-in?code=c&state=made-up`))
    expect(other.getSnapshot()).toMatchObject({
      state: 'failed',
      what: 'This sign-in has expired or was started in another tab',
    })
    expect(session.getSnapshot()).toMatchObject({ ended: { asking: true } })
    expect(asked()).toBe(0)
  })

  it('reports a blocked tab and can be dismissed', async () => {
    vi.spyOn(window, 'open').mockReturnValue(null)
    const session = await endedSession()
    await session.signInWithNewTab()
    expect(session.getSnapshot()).toMatchObject({ ended: { asking: true, tab: 'blocked' } })
    session.dismissPrompt()
    expect(session.getSnapshot()).toMatchObject({ ended: { asking: false } })
    session.ended()
    expect(session.getSnapshot()).toMatchObject({ ended: { asking: true } })
  })
})

describe('duplicated tabs', () => {
  /** Fakes Web Locks. Calls `waited` when a lock is contended. The browser takes `delayMs` to answer. */
  const locks = (waited = () => {}, delayMs = 0) => {
    const held = new Set<string>()
    const request = (
      name: string,
      { signal, ifAvailable }: LockOptions,
      hold: (lock: object | null) => Promise<void>,
    ) =>
      new Promise<void>((done, fail) => {
        const answerAt = Date.now() + delayMs
        const go = () => {
          if (Date.now() < answerAt) return
          if (held.has(name) && !ifAvailable) return waited()
          clearInterval(timer)
          if (held.has(name)) return void hold(null).then(done)
          held.add(name)
          void hold({ name }).then(() => {
            held.delete(name)
            done()
          })
        }
        const timer = setInterval(go, 10)
        signal?.addEventListener('abort', () => {
          clearInterval(timer)
          fail(new DOMException('aborted', 'AbortError'))
        })
        go()
      })
    Object.defineProperty(navigator, 'locks', { value: { request }, configurable: true })
  }
  afterEach(() => void Reflect.deleteProperty(navigator, 'locks'))

  it('does not use the original’s refresh token', async () => {
    locks()
    stored(600)
    const asked = provider(() => Response.json({ error: 'invalid_grant' }, { status: 400 }))
    const first = new Session(config)
    await first.start(pageUrl)
    // Both sessions share storage here, so the first one's in-memory token is what matters.
    const copy = new Session(config)
    await runOutClock(copy.start(pageUrl))
    expect(copy.getSnapshot()).toEqual({ state: 'out', why: 'unknown' })
    expect(copy.token()).toBeUndefined()
    expect(sessionStorage.getItem(key)).toBeNull()
    expect(first.getSnapshot()).toMatchObject({ state: 'in' })
    expect(first.token()).toBe('first')
    expect(asked()).toBe(0)
  })

  it('does not treat a slow browser as a duplicate', async () => {
    locks(undefined, 10_000)
    stored(600)
    const session = new Session(config)
    await runOutClock(session.start(pageUrl))
    expect(session.getSnapshot()).toMatchObject({ state: 'in', userName: 'ada' })
  })

  it('does not treat a reload as a duplicate', async () => {
    locks(() => window.dispatchEvent(new Event('pagehide')))
    stored(600)
    const before = new Session(config)
    await before.start(pageUrl)
    const after = new Session(config)
    await after.start(pageUrl)
    expect(after.getSnapshot()).toMatchObject({ state: 'in', userName: 'ada' })
  })
})

describe('silent sign-in', () => {
  const lapse = async (path: string) => {
    window.history.replaceState(null, '', path)
    stored(600)
    provider(() => Response.json({ error: 'invalid_grant' }, { status: 400 }))
    const session = new Session(config)
    await session.start(pageUrl)
    await session.renew('first')
    session.ended()
    return session
  }
  const asking = () =>
    Object.keys(sessionStorage)
      .filter((k) => /^oidc\.[0-9a-f]{32}$/.test(k))
      .map((k) => JSON.parse(sessionStorage.getItem(k) ?? '') as { data: unknown })

  it('runs once and returns to the same page', async () => {
    const session = await lapse(`${base}/addon/example`)
    expect(session.getSnapshot()).toEqual({ state: 'checking' })
    await expect.poll(() => asking().map((s) => s.data)).toEqual([{ path: `${base}/addon/example`, quiet: true }])
    const state = Object.keys(sessionStorage)
      .find((k) => /^oidc\.[0-9a-f]{32}$/.test(k))
      ?.slice(5)
    const back = new Session(config)
    expect(await back.start(`${pageUrl}signed-in?error=login_required&state=${state}`)).toBe(`${base}/addon/example`)
    expect(back.getSnapshot()).toEqual({ state: 'out', why: 'ended' })
    // Silent sign-in is rate-limited.
    expect((await lapse(`${base}/`)).getSnapshot()).toMatchObject({ state: 'in', ended: { asking: true } })
  })

  it('keeps the query and fragment with which an addon’s host sent the user here', async () => {
    const address = `${base}/open/notes?challenge=c&to=%2Fa%3Fb#top`
    const session = await lapse(address)
    void session.signIn()
    await expect
      .poll(() => asking().map((s) => s.data))
      .toEqual(expect.arrayContaining([{ path: address, quiet: true }, { path: address }]))
  })

  it('is skipped on pages with input', async () => {
    expect((await lapse(`${base}/add`)).getSnapshot()).toMatchObject({ state: 'in', ended: { asking: true } })
    expect(asking()).toEqual([])
  })
})

describe('sign-out', () => {
  const shown = () => window.dispatchEvent(Object.assign(new Event('pageshow'), { persisted: true }))
  const startSession = async () => {
    stored(600, { id_token: 'who.it.was' })
    const reload = vi.fn()
    const session = new Session(config, window.location.origin, reload)
    await session.start(pageUrl)
    return { session, reload }
  }

  it('clears tokens before contacting the provider', async () => {
    let token: string | undefined = 'unasked'
    let kept: string | null = 'unasked'
    const { session } = await startSession()
    vi.stubGlobal('fetch', () => {
      token = session.token()
      kept = JSON.stringify(Object.entries(sessionStorage))
      return Promise.reject(new TypeError('failed to fetch'))
    })
    const left = session.signOut()
    expect(session.token()).toBeUndefined()
    expect(session.getSnapshot()).toEqual({ state: 'leaving' })
    await left
    expect([token, kept]).toEqual([undefined, '[]'])
    expect(session.getSnapshot()).toEqual({ state: 'out', why: 'left' })
  })

  it('is not undone by the back/forward cache', async () => {
    const { session, reload } = await startSession()
    sessionStorage.clear() // the next document of this tab has signed out
    shown()
    expect(session.token()).toBeUndefined()
    expect(session.getSnapshot()).toEqual({ state: 'checking' })
    expect(reload).toHaveBeenCalledTimes(1)
  })

  it('keeps a cached page whose session is current', async () => {
    const { session, reload } = await startSession()
    shown()
    await Promise.resolve()
    expect(session.token()).toBe('first')
    expect(reload).not.toHaveBeenCalled()
  })

  it('reloads a cached page after a user switch', async () => {
    const { session, reload } = await startSession()
    stored(600, { access_token: 'eve' })
    shown()
    expect(session.token()).toBeUndefined()
    expect(reload).toHaveBeenCalledTimes(1)
  })
})
