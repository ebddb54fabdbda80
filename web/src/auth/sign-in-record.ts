// What a browser remembers about sign-ins and sign-outs, so that no tab continues a sign-in that has ended.
import type { User } from 'oidc-client-ts'
import { lastingKey, readShared, writeShared } from './lasting'

/** The time of the browser's last sign-out. It is stored, because a tab that shows an application gets no storage event. */
export const signedOutKey = 'zae.signed-out'
/** Set from a sign-out until the next sign-in, because the provider's own session may have survived. */
const loginRequiredKey = 'zae.login-required'
const recordKey = 'zae.signed-in'

export const lastSignOut = () => readShared(signedOutKey)
export const isLoginRequired = () => readShared(loginRequiredKey) !== undefined
export const requireLogin = () => writeShared(loginRequiredKey, '1')
export const clearLoginRequired = () => writeShared(loginRequiredKey, undefined)

/** Signs out the browser's other tabs, with any provider. */
export function announceSignOut() {
  requireLogin()
  writeShared(signedOutKey, String(Date.now()))
  writeShared(lastingKey, undefined)
}

interface Recorded {
  /** When the sign-in began, in seconds of the provider's clock. */
  signedInAt?: number | undefined
  /** The last sign-out before it. Only equality counts, so a change of the browser's clock has no effect. */
  afterSignOut?: string | undefined
}

/** Dates the provider's tokens in a tab's storage. Unlike their claims, it does not change with a refresh. */
export class SignInRecord {
  constructor(private readonly store: Storage) {}

  get signedInAt(): number | undefined {
    return this.read()?.signedInAt
  }

  /** Records a new sign-in. A forced one counts from now, so that a provider that ignores prompt=login locks no one out. */
  begin({ profile }: User, forced: boolean) {
    const signedInAt = forced ? profile.iat : (profile.auth_time ?? profile.iat)
    this.write({ signedInAt, afterSignOut: lastSignOut() })
  }

  /** Reports whether stored tokens are newer than the last sign-out. Those of an earlier release get their record here. */
  resume({ profile }: User): boolean {
    if (!this.read()) this.write({ signedInAt: profile.iat })
    return this.read()?.afterSignOut === lastSignOut()
  }

  forget() {
    this.store.removeItem(recordKey)
  }

  private read(): Recorded | undefined {
    try {
      return (JSON.parse(this.store.getItem(recordKey) ?? 'null') as Recorded | null) ?? undefined
    } catch {
      return undefined
    }
  }

  private write(recorded: Recorded) {
    this.store.setItem(recordKey, JSON.stringify(recorded))
  }
}
