import {
  ErrorResponse,
  InMemoryWebStorage,
  UserManager,
  WebStorageStateStore,
  type SigninRedirectArgs,
  type User,
  type UserManagerSettings,
} from 'oidc-client-ts'
import { NewTabSignIn, forwardResponse } from './new-tab'
import { credentialHeaders, type TokenSource } from '../api/client'
import { errorFromResponse, providerUnavailable } from '../api/problem'
import { signedInAgain } from '../api/auth-events'
import type { PageConfig } from '../api/types'
import { currentAddress, pathOf, routeOf, type Route } from '../router'
import { lastingKey, loadedLasting, startLasting, storedLasting, type Lasting, type StoredLasting } from './lasting'
import {
  announceSignOut,
  clearLoginRequired,
  isLoginRequired,
  lastSignOut,
  requireLogin,
  signedOutKey,
  SignInRecord,
} from './sign-in-record'
import { TabLock } from './tab-lock'

export type AuthState =
  | { state: 'checking' }
  /** `ended` is set if the session has expired. The page stays mounted while the user signs in again. */
  | { state: 'in'; userName: string; sub: string; ended?: ExpiryPrompt }
  /** unknown: the provider has not been checked. left: the user signed out. ended: silent sign-in failed. */
  | { state: 'out'; why: 'unknown' | 'left' | 'ended' }
  /** Redirecting to the provider. */
  | { state: 'leaving' }
  /** This tab forwarded an authorization response to another tab. */
  | { state: 'forwarded' }
  | { state: 'failed'; what: string; hint: string }

/** State of the prompt shown when a session expires during use. */
export interface ExpiryPrompt {
  /** Whether the dialog is open. After it is dismissed, the next request reopens it. */
  asking: boolean
  /** State of the sign-in tab. */
  tab?: 'open' | 'blocked' | 'failed'
}

/** over: the session has ended. unavailable: the provider could not be reached. */
type RefreshResult = 'renewed' | 'over' | 'unavailable'

/** Application state that survives the redirect to the provider. */
interface RedirectState {
  path: string
  /** The request used prompt=none. */
  quiet?: boolean
  /** The request used prompt=login. */
  forced?: boolean
}

/** The consoles of shared addons, which read the provider's token from the tab's sessionStorage. */
const consolePrefix = '/portal/app/'

/** Returns to the requested page, or to the list if that page is itself part of the sign-in flow. */
function redirectState(path: string): RedirectState {
  const { page } = routeOf(path)
  return { path: page === 'signed-in' || page === 'signed-out' ? pathOf({ page: 'list' }) : path }
}

/** Makes the provider authenticate the user again. With max_age, it must state when it did. */
function forcedLogin(path: string): SigninRedirectArgs {
  return { state: { ...redirectState(path), forced: true }, prompt: 'login', max_age: 0 }
}

/** Tokens are refreshed this long before they expire. */
const refreshMarginSeconds = 30

/** Rate-limits silent sign-ins, to prevent a redirect loop when sessions expire immediately. */
const silentIntervalMs = 60_000
const lastSilentKey = 'zae.asked'

/** Set once the provider has ignored offline_access, as it must without prompt=consent (OpenID Connect Core §11). */
const consentKey = 'zae.consent'

/** Pages that can redirect without losing user input. */
const withoutInput = new Set<Route['page']>(['home', 'open', 'list', 'addon', 'setup', 'rules', 'rule', 'not-found'])

const providerTimeoutSeconds = 10

/**
 * Errors that end a session (RFC 6749 §5.2, OpenID Connect Core §3.1.2.6). All others are treated as transient and
 * leave the refresh token in place.
 */
const fatalErrors = new Set([
  'invalid_grant',
  'invalid_client',
  'unauthorized_client',
  'unsupported_grant_type',
  'invalid_scope',
  'access_denied',
  'login_required',
  'interaction_required',
  'consent_required',
  'account_selection_required',
])

/** Dex reports an expired refresh token as invalid_request. */
function endsSession({ error, error_description: description }: ErrorResponse): boolean {
  return (
    fatalErrors.has(error ?? '') || (error === 'invalid_request' && description?.startsWith('Refresh token ') === true)
  )
}

/** OpenID Connect session (authorization code with PKCE). The provider's tokens are kept only in this tab's sessionStorage. */
export class Session implements TokenSource {
  private readonly manager: UserManager
  private readonly newTab: NewTabSignIn
  private readonly store = storage()
  private readonly tab = new TabLock(this.store)
  private readonly record = new SignInRecord(this.store)
  /** The browser's last sign-out when this page was loaded or signed in. */
  private knownSignOut = lastSignOut()
  /** The provider itself ended the session, as opposed to the API rejecting a token. */
  private endedByProvider = false
  /** Set between pagehide and pageshow. */
  private unloading = false
  private user: User | null = null
  /** If set, requests use this sign-in, which all tabs share, instead of the provider's tokens. */
  private lasting: Lasting | undefined
  private renewing: Promise<RefreshResult> | undefined
  private listeners = new Set<() => void>()
  private current: AuthState = { state: 'checking' }

  constructor(
    private readonly config: PageConfig,
    origin: string = window.location.origin,
    private readonly reload: () => void = () => window.location.reload(),
  ) {
    const settings: UserManagerSettings = {
      authority: config.issuer,
      client_id: config.clientId,
      redirect_uri: origin + pathOf({ page: 'signed-in' }),
      post_logout_redirect_uri: origin + pathOf({ page: 'signed-out' }),
      response_type: 'code',
      scope: config.scope ?? 'openid profile',
      ...(this.store.getItem(consentKey) ? { prompt: 'consent' } : {}),
      automaticSilentRenew: false, // refreshed on demand, one request at a time
      monitorSession: false,
      requestTimeoutInSeconds: providerTimeoutSeconds,
      silentRequestTimeoutInSeconds: providerTimeoutSeconds,
      loadUserInfo: false,
      filterProtocolClaims: false, // keeps auth_time
      revokeTokensOnSignout: false,
      // Redirect state also goes in sessionStorage, so nothing outlives the tab.
      userStore: new WebStorageStateStore({ store: this.store }),
      stateStore: new WebStorageStateStore({ store: this.store }),
    }
    this.manager = new UserManager(settings)
    this.newTab = new NewTabSignIn(settings, this.onReauthenticated)
  }

  subscribe = (changed: () => void) => {
    this.listeners.add(changed)
    return () => this.listeners.delete(changed)
  }

  getSnapshot = (): AuthState => this.current

  private setState(next: AuthState) {
    this.current = next
    for (const changed of this.listeners) changed()
  }

  /** Restores the session or completes a sign-in. After a redirect, returns the path to navigate to. */
  async start(href: string = window.location.href): Promise<string | undefined> {
    window.addEventListener('pagehide', this.onPageHide)
    window.addEventListener('pageshow', this.onPageShow)
    document.addEventListener('visibilitychange', this.checkSignOut)
    const path = await this.restoreOrComplete(href)
    this.checkSignOut()
    return path
  }

  private async restoreOrComplete(href: string): Promise<string | undefined> {
    const route = routeOf(new URL(href).pathname)
    if (route.page === 'signed-out') {
      await this.forget()
      this.setState({ state: 'out', why: 'left' })
      return undefined
    }
    try {
      if (route.page === 'signed-in') return await this.completeSignIn(href)
      const url = new URL(href)
      if (url.searchParams.has('login')) {
        url.searchParams.delete('login')
        await this.forceLogin(url.pathname + url.search + url.hash)
        return undefined
      }
      await this.discardSignedOutTokens()
      if (this.config.bundled && (await this.restoreLasting())) return undefined
      const user = await this.manager.getUser()
      if (user && (!user.expired || user.refresh_token)) {
        if (!(await this.tab.claim())) {
          // This is a duplicated tab. The tokens belong to the original, so get new ones from the provider.
          await this.manager.removeUser()
          await this.tab.assignNewId()
          this.setState({ state: 'out', why: 'unknown' })
          return undefined
        }
        this.user = user
        // Stay signed in if the provider is unreachable. Individual requests report the outage.
        if ((this.secondsLeft(user) ?? 0) > refreshMarginSeconds || (await this.refresh()) !== 'over') {
          this.setUser(this.user)
          return undefined
        }
      }
      this.setState({ state: 'out', why: 'unknown' })
    } catch (err) {
      if (isUnsolicited(err) && (await forwardResponse(href))) {
        this.setState({ state: 'forwarded' })
        window.close()
        return pathOf({ page: 'signed-in' }) // drops the code from the URL
      }
      const back = err instanceof ErrorResponse ? (err.state as RedirectState | undefined) : undefined
      if (back?.quiet) {
        this.setState({ state: 'out', why: 'ended' })
        return back.path
      }
      this.setState(failure(err))
      return route.page === 'signed-in' ? (back?.path ?? pathOf({ page: 'list' })) : undefined
    }
    return undefined
  }

  private async discardSignedOutTokens() {
    const user = await this.manager.getUser()
    if (user && !this.record.resume(user)) await this.forget()
  }

  private async completeSignIn(href: string): Promise<string | undefined> {
    const user = await this.manager.signinRedirectCallback(href)
    this.beginSignIn(user)
    await this.tab.assignNewId()
    const { path = '', quiet, forced } = (user.state ?? {}) as Partial<RedirectState>
    const refusal = await this.testToken(this.bearer(user))
    const lacksRefresh = !user.refresh_token && this.config.scope?.split(' ').includes('offline_access')
    if (refusal) {
      await this.manager.removeUser()
      // After a sign-out, the server refuses an authentication that the provider has only remembered.
      const remembered = (user.profile.auth_time ?? Infinity) < user.profile.iat
      if (remembered && !quiet && !forced) await this.forceLogin(path)
      else this.setState(refusal)
    } else if (!quiet && lacksRefresh && !this.store.getItem(consentKey)) {
      this.store.setItem(consentKey, '1')
      await this.manager.signinRedirect({ state: user.state, prompt: 'consent' })
    } else {
      await this.adopt(user)
      if (path.startsWith(consolePrefix)) {
        window.location.replace(path)
        return undefined
      }
    }
    return routeOf(path).page === 'not-found' ? pathOf({ page: 'list' }) : path
  }

  private beginSignIn(user: User) {
    const { forced = false } = (user.state ?? {}) as Partial<RedirectState>
    this.record.begin(user, forced)
    this.knownSignOut = lastSignOut()
  }

  private forceLogin(path: string): Promise<void> {
    return this.manager.signinRedirect({ ...forcedLogin(path), redirectMethod: 'replace' })
  }

  /** After a sign-out, single sign-on must not let the user back in. */
  private signInRequest(path: string): SigninRedirectArgs {
    return isLoginRequired() ? forcedLogin(path) : { state: redirectState(path) }
  }

  private async adopt(user: User) {
    clearLoginRequired()
    if (this.config.bundled) this.lasting = await startLasting(this.bearer(user), user.access_token)
    this.setUser(user)
  }

  /** Continues the browser's sign-in, unless the server refuses it. */
  private async restoreLasting(): Promise<boolean> {
    const lasting = loadedLasting()
    if (!lasting) return false
    const valid = (await this.testToken(lasting.token)) === undefined
    const user = await this.manager.getUser()
    if (valid && user?.profile.sub === lasting.sub && (await this.tab.claim())) this.user = user
    else await this.manager.removeUser()
    if (valid) this.setLasting(lasting)
    return valid
  }

  private setLasting(lasting: Lasting) {
    this.lasting = lasting
    this.setState({ state: 'in', userName: lasting.userName, sub: lasting.sub })
  }

  /** Follows a sign-in or a sign-out in another tab. */
  onStorage = (event: Event) => {
    const { key } = event as StorageEvent
    const { current } = this
    if (current.state !== 'in') return
    const lasting = key === lastingKey ? storedLasting() : undefined
    if (key === signedOutKey) this.followSignOut()
    else if (lasting?.sub === current.sub) void this.followSignIn(lasting)
    else if (lasting) this.resetAndReload()
  }

  private followSignOut() {
    void this.forget()
    this.setState({ state: 'out', why: 'left' })
  }

  /** Follows a sign-out that this tab missed while it was starting or suspended. onPageShow handles a cached page. */
  private readonly checkSignOut = () => {
    if (this.current.state === 'in' && !this.unloading && this.knownSignOut !== lastSignOut()) this.followSignOut()
  }

  /** The user has signed in again. This tab's token stays valid, unless the previous sign-in had already ended. */
  private async followSignIn(stored: StoredLasting) {
    const held = this.lasting
    const valid = held !== undefined && (await this.testToken(held.token)) === undefined
    if (this.current.state !== 'in') return
    if (valid) this.setLasting({ ...stored, token: held.token })
    else if (withoutInput.has(routeOf(currentAddress()).page)) this.resetAndReload()
  }

  /** Gets a token of the provider before a link opens a console in this tab. */
  onClick = (event: Event) => {
    const { target, ctrlKey, metaKey, shiftKey } = event as MouseEvent
    const path =
      target instanceof Element
        ? target.closest(`a[href^="${consolePrefix}"]:not([target])`)?.getAttribute('href')
        : undefined
    const newTab = ctrlKey || metaKey || shiftKey
    if (!this.lasting || !path || newTab) return
    event.preventDefault()
    void this.providerToken().then((token) => (token ? window.location.assign(path) : this.signIn(path)))
  }

  providerToken = async (): Promise<string | undefined> => {
    if (!this.lasting) return undefined
    if (this.freshToken() === undefined) await this.refresh()
    const token = this.freshToken()
    return token !== undefined && (await this.testToken(token)) === undefined ? token : undefined
  }

  /** The token that the server expects. */
  private bearer(user: User): string {
    const { claimsFrom } = this.config
    if (!user.id_token || (claimsFrom !== 'id-token' && claimsFrom !== 'userinfo')) return user.access_token
    return claimsFrom === 'id-token' ? user.id_token : `${user.id_token}~${user.access_token}`
  }

  /** The remaining lifetime of the bearer token, if it is known. */
  private secondsLeft(user: User): number | undefined {
    if (this.bearer(user) === user.access_token) return user.expires_in
    return Math.min(user.profile.exp - Date.now() / 1000, user.expires_in ?? Infinity)
  }

  /** Returns the server's reason if it refuses a token. */
  private async testToken(token: string): Promise<AuthState | undefined> {
    const res = await fetch('/api/portal/me', {
      headers: credentialHeaders(token, this.signedInAt()),
      signal: AbortSignal.timeout(providerTimeoutSeconds * 1000),
    }).catch(() => undefined)
    if (res?.status !== 401) return undefined
    const { message, hint } = await errorFromResponse(res)
    return {
      state: 'failed',
      what: `The server refused the sign-in: ${message}`,
      hint: hint ?? 'Ask an admin to check the sign-in settings',
    }
  }

  private async forget() {
    this.user = null
    this.lasting = undefined
    this.newTab.close()
    this.tab.forget()
    this.record.forget()
    this.store.removeItem(lastSilentKey)
    this.store.removeItem(consentKey)
    await this.manager.removeUser()
  }

  private setUser(user: User) {
    this.user = user
    this.setState({ state: 'in', userName: nameOf(user), sub: user.profile.sub })
  }

  private readonly onReauthenticated = (user: User | undefined) => {
    if (!user) {
      this.setPrompt({ asking: true, tab: 'failed' })
      return
    }
    this.beginSignIn(user)
    void this.adopt(user).then(() => window.dispatchEvent(new Event(signedInAgain)))
  }

  private setPrompt(ended: ExpiryPrompt) {
    if (this.current.state === 'in' && !this.user && !this.lasting) this.setState({ ...this.current, ended })
  }

  signInWithNewTab = async () => {
    this.setPrompt({ asking: true, tab: await this.newTab.open(this.signInRequest(currentAddress())) })
  }

  dismissPrompt = () => {
    if (this.current.state === 'in' && this.current.ended) this.setPrompt({ ...this.current.ended, asking: false })
  }

  /** Redirects to the provider, which returns to `path`. */
  signIn = async (path: string = currentAddress()) => {
    try {
      await this.manager.signinRedirect(this.signInRequest(path))
    } catch (err) {
      this.setState(failure(err))
    }
  }

  /** Like signIn, but the provider may not ask the user anything. */
  signInWithoutPrompt = async () => {
    const ended: AuthState = { state: 'out', why: 'ended' }
    if (isLoginRequired()) this.setState(ended)
    else await this.signInSilently(currentAddress(), ended)
  }

  /** Clears the local session first, so that no further request uses it, then signs out at the provider. */
  signOut = async () => {
    const held = this.user
    this.user = null
    this.setState({ state: 'leaving' })
    announceSignOut()
    await this.forget()
    try {
      // An ID token that the server accepts is a credential, so it must not appear in a URL.
      await this.manager.signoutRedirect(
        held?.id_token && this.bearer(held) === held.access_token ? { id_token_hint: held.id_token } : {},
      )
    } catch {
      // The provider is unreachable or has no logout endpoint. The local session is already cleared.
      this.setState({ state: 'out', why: 'left' })
    }
  }

  private readonly onPageHide = () => {
    this.unloading = true
    this.tab.release()
  }

  /** Reloads a page restored from the back/forward cache if the session changed in the meantime. */
  private readonly onPageShow = (e: PageTransitionEvent) => {
    this.unloading = false
    if (!e.persisted) return
    const { current } = this
    if (this.knownSignOut !== lastSignOut()) return this.resetAndReload()
    if (this.lasting && this.lasting.expiresAt !== storedLasting()?.expiresAt) return this.resetAndReload()
    if (current.state === 'in' && !this.user) return // it holds none of the provider's tokens
    if (current.state === 'in' && this.user?.access_token === this.storedToken()) {
      void this.tab.claim().then((own) => {
        if (!own) this.resetAndReload()
      })
    } else this.resetAndReload()
  }

  private storedToken(): string | undefined {
    const { authority, client_id: client } = this.manager.settings
    try {
      return (
        JSON.parse(this.store.getItem(`oidc.user:${authority}:${client}`) ?? 'null') as { access_token?: string } | null
      )?.access_token
    } catch {
      return undefined
    }
  }

  private resetAndReload() {
    this.lasting = undefined
    this.user = null
    this.setState({ state: 'checking' })
    this.reload()
  }

  /** Forces a login prompt, then returns to `path`. */
  signInAsOther = async (path: string = currentAddress()) => {
    this.user = null
    this.setState({ state: 'leaving' })
    this.lasting = undefined
    announceSignOut()
    await this.manager.removeUser()
    try {
      await this.manager.signinRedirect({ state: redirectState(path), prompt: 'login' })
    } catch (err) {
      this.setState(failure(err))
    }
  }

  token = (): string | undefined => this.lasting?.token ?? this.freshToken()

  signedInAt = (): number | undefined => this.record.signedInAt

  private freshToken(): string | undefined {
    if (!this.user || (this.secondsLeft(this.user) ?? Infinity) <= refreshMarginSeconds) return undefined
    return this.bearer(this.user)
  }

  /** Returns a token other than the rejected one. Throws if that requires the provider and it is unreachable. */
  renew = async (rejectedToken?: string): Promise<string | undefined> => {
    if (this.lasting) return this.lasting.token === rejectedToken ? undefined : this.lasting.token
    const fresh = this.token()
    if (rejectedToken !== undefined && fresh !== undefined && fresh !== rejectedToken) return fresh // already refreshed
    const outcome = await this.refresh()
    const held = this.user
    // An unexpired token is still usable if the refresh failed.
    if (held && (this.secondsLeft(held) ?? Infinity) > 0 && this.bearer(held) !== rejectedToken)
      return this.bearer(held)
    if (outcome === 'unavailable') throw providerUnavailable()
    return undefined
  }

  /** Concurrent callers share one request. */
  private refresh(): Promise<RefreshResult> {
    this.renewing ??= this.requestRefresh().finally(() => {
      this.renewing = undefined
    })
    return this.renewing
  }

  private async requestRefresh(): Promise<RefreshResult> {
    const held = this.user
    if (!held?.refresh_token) return 'over'
    // Unloading aborts requests, which are then retried. The provider would rotate the token, and no page would store it.
    if (this.unloading) return 'unavailable'
    try {
      const user = await this.manager.signinSilent()
      if (this.user !== held) {
        if (!this.user) await this.manager.removeUser() // signed out meanwhile
        return 'over'
      }
      if (user) this.user = user
      return user ? 'renewed' : 'over'
    } catch (err) {
      if (!(err instanceof ErrorResponse) || !endsSession(err)) return 'unavailable'
      if (this.user === held) {
        await this.manager.removeUser()
        this.user = null
        this.endedByProvider = true
      }
      return 'over'
    }
  }

  ended = () => {
    const { current } = this
    if (current.state !== 'in') return
    const rejectedValidToken = this.user !== null && (this.secondsLeft(this.user) ?? Infinity) > 0
    if (rejectedValidToken) requireLogin() // as after an admin's sign-out
    this.user = null
    this.lasting = undefined
    void this.manager.removeUser()
    if (current.ended?.asking) return
    const path = currentAddress()
    if (this.endedByProvider && !current.ended && withoutInput.has(routeOf(path).page) && this.maySignInSilently())
      void this.signInSilently(path, current)
    else this.setPrompt({ ...current.ended, asking: true })
  }

  private maySignInSilently(): boolean {
    const last = Number(this.store.getItem(lastSilentKey) ?? 0)
    if (Date.now() - last < silentIntervalMs) return false
    this.store.setItem(lastSilentKey, String(Date.now()))
    return true
  }

  /** Tries to sign in without interaction, in case the provider has another session for this browser. */
  private async signInSilently(path: string, was: AuthState) {
    this.setState({ state: 'checking' })
    try {
      await this.manager.signinRedirect({
        prompt: 'none',
        redirectMethod: 'replace',
        state: { path, quiet: true } satisfies RedirectState,
      })
    } catch {
      this.setState(was)
      this.setPrompt({ asking: true })
    }
  }
}

function storage(): Storage {
  try {
    window.sessionStorage.setItem('zae.probe', '1')
    window.sessionStorage.removeItem('zae.probe')
    return window.sessionStorage
  } catch {
    return new InMemoryWebStorage()
  }
}

function nameOf(user: User): string {
  const { preferred_username: username, name, email, sub } = user.profile
  return username ?? name ?? email ?? sub
}

/** Describes a failed sign-in. The provider's message is untrusted and rendered only as text. */
function failure(err: unknown): AuthState {
  if (err instanceof ErrorResponse) {
    return {
      state: 'failed',
      what: `Sign-in was denied: ${err.error_description ?? err.error ?? 'no reason provided'}`,
      hint:
        err.error === 'access_denied'
          ? 'Sign in with an account that has access'
          : 'Sign in again. If the problem persists, ask an admin to check the client settings at the provider.',
    }
  }
  if (isUnsolicited(err)) {
    return { state: 'failed', what: 'This sign-in has expired or was started in another tab', hint: 'Sign in again' }
  }
  return {
    state: 'failed',
    what: 'Cannot reach the sign-in provider',
    hint: `Check that the provider is running and allows the web origin ${window.location.origin} (CORS), that this device trusts its certificate, and your network connection`,
  }
}

/** Whether the authorization response belongs to a request that this tab did not make. */
function isUnsolicited(err: unknown): boolean {
  return err instanceof Error && (err.message.includes('No matching state') || err.message.includes('No state'))
}
