// A browser's sign-in with the bundled provider. It needs an HttpOnly cookie and a token. The server writes the token into
// the document, and it is never stored, because the consoles of shared addons can read this origin's storage.
import type { Me, NewSignIn } from '../api/types'

export const lastingKey = 'zae.sign-in'

const timeoutMs = 20_000

/** What the tabs share. expiresAt distinguishes the sign-ins of one user. */
export interface StoredLasting {
  sub: string
  userName: string
  expiresAt: string
}

export interface Lasting extends StoredLasting {
  token: string
}

/** The sign-in that the browser had when it loaded this page. */
export function loadedLasting(): Lasting | undefined {
  const token = document.querySelector<HTMLMetaElement>('meta[name="zae-sign-in"]')?.content
  const stored = storedLasting()
  return token && stored ? { ...stored, token } : undefined
}

export function storedLasting(): StoredLasting | undefined {
  try {
    const { sub, userName, expiresAt } = JSON.parse(localStorage.getItem(lastingKey) ?? '{}') as Partial<StoredLasting>
    return sub && userName && expiresAt ? { sub, userName, expiresAt } : undefined
  } catch {
    return undefined
  }
}

/** Reads a value that the browser's tabs share. */
export function readShared(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined
  } catch {
    return undefined // storage is disabled
  }
}

export function writeShared(key: string, value: string | undefined) {
  try {
    if (value === undefined) localStorage.removeItem(key)
    else localStorage.setItem(key, value)
  } catch {
    // Storage is disabled, so each tab signs in by itself.
  }
}

/** Exchanges a new token for a lasting sign-in. Without one, as for a connector's user, the tab uses the provider's tokens. */
export async function startLasting(bearer: string, accessToken: string): Promise<Lasting | undefined> {
  const lasting = await exchange(bearer, accessToken).catch(() => undefined)
  writeShared(lastingKey, lasting && JSON.stringify(lasting, ['sub', 'userName', 'expiresAt']))
  return lasting
}

async function exchange(bearer: string, accessToken: string): Promise<Lasting | undefined> {
  const init = {
    headers: { Authorization: `Bearer ${bearer}`, 'Content-Type': 'application/json' },
    signal: AbortSignal.timeout(timeoutMs),
  }
  const me = (await (await fetch('/api/portal/me', init)).json()) as Me
  if (!me.hasPassword) return undefined
  const response = await fetch('/api/portal/sign-ins', {
    ...init,
    method: 'POST',
    body: JSON.stringify({ cookie: true, accessToken }),
  })
  return response.ok ? { ...((await response.json()) as NewSignIn), sub: me.subject, userName: me.username } : undefined
}
