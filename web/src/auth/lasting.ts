// A browser's sign-in with the bundled provider. Its secret is an HttpOnly cookie, without which the stored token is useless.
import type { Me, NewSignIn } from '../api/types'

export const lastingKey = 'zae.sign-in'
/** Written and removed at once, to notify the other tabs. */
export const signedOutKey = 'zae.signed-out'

const timeoutMs = 20_000

export interface Lasting {
  token: string
  sub: string
  userName: string
}

export function storedLasting(): Lasting | undefined {
  try {
    const { token, sub, userName } = JSON.parse(localStorage.getItem(lastingKey) ?? '{}') as Partial<Lasting>
    return token && sub && userName ? { token, sub, userName } : undefined
  } catch {
    return undefined
  }
}

function store(key: string, value: string | undefined) {
  try {
    if (value === undefined) localStorage.removeItem(key)
    else localStorage.setItem(key, value)
  } catch {
    // Storage is disabled, so each tab signs in by itself.
  }
}

/** Exchanges a new token for a lasting sign-in. Without one, as for a connector's user, the tab uses the provider's tokens. */
export async function startLasting(bearer: string): Promise<Lasting | undefined> {
  const lasting = await exchange(bearer).catch(() => undefined)
  store(lastingKey, lasting && JSON.stringify(lasting))
  return lasting
}

async function exchange(bearer: string): Promise<Lasting | undefined> {
  const init = { headers: { Authorization: `Bearer ${bearer}`, 'Content-Type': 'application/json' }, signal: AbortSignal.timeout(timeoutMs) }
  const me = (await (await fetch('/api/portal/me', init)).json()) as Me
  if (!me.hasPassword) return undefined
  const response = await fetch('/api/portal/sign-ins', { ...init, method: 'POST', body: JSON.stringify({ cookie: true }) })
  return response.ok ? { token: ((await response.json()) as NewSignIn).token, sub: me.subject, userName: me.username } : undefined
}

/** Signs out the browser's other tabs, with any provider. */
export function announceSignOut() {
  store(signedOutKey, '1')
  store(signedOutKey, undefined)
  store(lastingKey, undefined)
}
