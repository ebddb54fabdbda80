import { parse, stringify } from './json'
import { ApiError, asApiError, errorFromResponse, isResponseLost, unreachable } from './problem'
import type {
  Account,
  AccountChange,
  AddonChart,
  Addons,
  AddressAnswer,
  AddressRequest,
  Audit,
  AutoUpdatePolicy,
  Availability,
  BackupList,
  BackupTask,
  CapabilityList,
  Catalog,
  CatalogChart,
  ChartVersions,
  CreateRequest,
  CreateServiceRequest,
  DeleteAnswer,
  EventLog,
  HealthProblems,
  History,
  KeptObjects,
  Logs,
  Me,
  NewPassword,
  PasswordRequest,
  Passwords,
  PatchRequest,
  PatchServiceRequest,
  PatchUserRequest,
  Pods,
  Preview,
  PreviewRequest,
  Removal,
  RestartAnswer,
  RestoreRequest,
  Rollback,
  Service,
  ServiceChange,
  ServiceList,
  SessionLink,
  SessionRequest,
  SessionsEnded,
  Setup,
  SignIns,
  Silence,
  SilenceRequest,
  Topology,
  TemplateInstance,
  TemplateInstances,
  Tiles,
  Token,
  TokenRequest,
  Tokens,
  Updates,
  User,
  Users,
  ValuesSecrets,
  WriteAnswer,
} from './types'

export interface TokenSource {
  /** The current token, or undefined if signed out. */
  token: () => string | undefined
  /**
   * Replaces a rejected or expiring token. Resolves to undefined if the session has ended, and rejects with
   * no-provider if the provider is unreachable.
   */
  renew: (refused?: string) => Promise<string | undefined>
  /** Called when the server accepts no available token. */
  ended: () => void
  /** The provider's token, if `token` is not one. Shared addons accept no other. */
  providerToken?: () => Promise<string | undefined>
  /** When the sign-in behind the provider's token began, in seconds of the provider's clock. */
  signedInAt?: () => number | undefined
}

/** With the time of its sign-in, the server also refuses a token that was refreshed after an admin's sign-out. */
export function credentialHeaders(token: string, signedInAt: number | undefined): Record<string, string> {
  const headers = { Authorization: `Bearer ${token}` }
  return signedInAt ? { ...headers, 'Zae-Signed-In': String(Math.floor(signedInAt)) } : headers
}

export interface Options {
  bearer: TokenSource
  fetch?: typeof fetch
  /** Generates an idempotency key. */
  newKey?: () => string
  /** Waits between retries. */
  sleep?: (ms: number) => Promise<void>
}

/** A response with its ETag, which pins an install to the plan that was read. */
export interface WithETag<T> {
  doc: T
  etag: string | undefined
}

/** Either plans a change to a service, or applies the plan of an earlier dry run. */
export type WriteMode = { dryRun: 'true' } | { confirm: string }

interface ApiRequest {
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  path: string
  body?: unknown
  headers?: Record<string, string>
  signal?: AbortSignal | undefined
  /** Disables buffering and the request timeout. */
  stream?: boolean
  /** The server may forward the token to a shared addon. */
  forwarded?: boolean
}

const root = '/api/portal'

/** Covers reading the response body, too. */
export const requestTimeoutMs = 30_000

/** Delay before each retry of a write whose response was lost. */
const retryDelaysMs = [400, 1600]

const charts = (name: string) => `${root}/addon-charts/${encodeURIComponent(name)}`
const registered = (name: string) => `${root}/addons/${encodeURIComponent(name)}`
const servicePath = (kind: string, name: string) =>
  `${root}/services/${encodeURIComponent(kind)}/${encodeURIComponent(name)}`
const backupTaskPath = (name: string) => `${root}/addon-backups/tasks/${encodeURIComponent(name)}`
const withQuery = (path: string, query: Record<string, string>) => `${path}?${new URLSearchParams(query).toString()}`

export const addonStreamPath = (name: string) => `${charts(name)}/events`
export const logStreamPath = (name: string, query: string) => `${charts(name)}/logs/events?${query}`
export const listStreamPath = `${root}/addons/events`

/** Client for the API in docs/reference/api.md. */
export class Api {
  private readonly bearer: TokenSource
  private readonly fetch: typeof fetch
  private readonly newKey: () => string
  private readonly sleep: (ms: number) => Promise<void>

  constructor(o: Options) {
    this.bearer = o.bearer
    this.fetch = o.fetch ?? globalThis.fetch.bind(globalThis)
    this.newKey = o.newKey ?? randomKey
    this.sleep = o.sleep ?? ((ms) => new Promise((done) => setTimeout(done, ms)))
  }

  availability = (signal?: AbortSignal) => this.read<Availability>(`${root}/addon-charts`, signal)
  addons = (signal?: AbortSignal) => this.read<Addons>(`${root}/addons`, signal)
  tiles = (signal?: AbortSignal) => this.read<Tiles>(`${root}/tiles`, signal)
  me = (signal?: AbortSignal) => this.read<Me>(`${root}/me`, signal)
  audit = (query: Record<string, string>, signal?: AbortSignal) =>
    this.read<Audit>(withQuery(`${root}/audit`, query), signal)
  catalog = (query: Record<string, string>, signal?: AbortSignal) =>
    this.read<Catalog>(withQuery(`${root}/addon-catalog`, query), signal)
  catalogChart = (query: Record<string, string>, signal?: AbortSignal) =>
    this.read<CatalogChart>(withQuery(`${root}/addon-catalog/chart`, query), signal)
  /** Checks the registries for newer chart versions. */
  updates = () => this.read<Updates>(`${root}/addon-updates`)
  kept = (signal?: AbortSignal) => this.read<KeptObjects>(`${root}/addon-kept-objects`, signal)
  eventLog = (name: string, signal?: AbortSignal) => this.read<EventLog>(`${charts(name)}/event-log`, signal)
  logs = (name: string, query: string, signal?: AbortSignal) => this.read<Logs>(`${charts(name)}/logs?${query}`, signal)
  pods = (name: string, signal?: AbortSignal) => this.read<Pods>(`${charts(name)}/pods`, signal)
  topology = (name: string, signal?: AbortSignal) => this.read<Topology>(`${charts(name)}/topology`, signal)
  history = (name: string, signal?: AbortSignal) => this.read<History>(`${charts(name)}/history`, signal)
  versions = (name: string, signal?: AbortSignal) => this.read<ChartVersions>(`${charts(name)}/versions`, signal)
  valuesSecrets = (name: string, signal?: AbortSignal) =>
    this.read<ValuesSecrets>(`${charts(name)}/values-secrets`, signal)
  removal = (name: string, signal?: AbortSignal) => this.read<Removal>(`${charts(name)}/removal`, signal)
  /** Returns the patch that restores a revision, by default the previous healthy one. It changes nothing. */
  rollback = (name: string, revision?: number) =>
    this.read<Rollback>(`${charts(name)}/rollback${revision ? `?revision=${revision}` : ''}`)
  setup = async (name: string, signal?: AbortSignal) =>
    readJson<Setup>(await this.send({ method: 'GET', path: `${registered(name)}/setup`, signal, forwarded: true }))
  problems = (signal?: AbortSignal) => this.read<HealthProblems>(`${root}/problems`, signal)
  addonWithUsage = (name: string, signal?: AbortSignal) => this.read<AddonChart>(`${charts(name)}?usage=true`, signal)
  services = (signal?: AbortSignal) => this.read<ServiceList>(`${root}/services`, signal)
  service = (kind: string, name: string, signal?: AbortSignal) => this.read<Service>(servicePath(kind, name), signal)
  backups = (query: Record<string, string>, signal?: AbortSignal) =>
    this.read<BackupList>(withQuery(`${root}/backups`, query), signal)
  capabilities = (signal?: AbortSignal) => this.read<CapabilityList>(`${root}/capabilities`, signal)
  templateInstances = (query: Record<string, string>, signal?: AbortSignal) =>
    this.read<TemplateInstances>(withQuery(`${root}/template-instances`, query), signal)
  templateInstance = (name: string, signal?: AbortSignal) =>
    this.read<TemplateInstance>(`${root}/template-instances/${encodeURIComponent(name)}`, signal)

  async addon(name: string, signal?: AbortSignal): Promise<WithETag<AddonChart>> {
    const res = await this.send({ method: 'GET', path: charts(name), signal })
    return { doc: await readJson<AddonChart>(res), etag: res.headers.get('ETag') ?? undefined }
  }

  /** Plans a change without storing it. */
  async preview(body: PreviewRequest, signal?: AbortSignal): Promise<Preview> {
    return readJson<Preview>(await this.send({ method: 'POST', path: `${root}/addon-previews`, body, signal }))
  }

  /** Returns a single-use URL that signs the user in on the host of an isolated addon. */
  async startSession(body: SessionRequest, signal: AbortSignal): Promise<SessionLink> {
    return readJson<SessionLink>(await this.send({ method: 'POST', path: `${root}/sessions`, body, signal }))
  }

  /** Ends this browser's sign-in, and its sessions on the hosts of isolated addons. */
  async endSessions(browser: string): Promise<void> {
    await this.send({ method: 'DELETE', path: withQuery(`${root}/sessions`, { browser }) })
  }

  /** Ends the sessions that other users left in this browser. */
  claimBrowser = (browser: string) => this.send({ method: 'PUT', path: `${root}/sessions/browser`, body: { browser } })

  passwords = (signal?: AbortSignal) => this.read<Passwords>(`${root}/passwords`, signal)
  createPassword = async (body: PasswordRequest) =>
    readJson<NewPassword>(await this.send({ method: 'POST', path: `${root}/passwords`, body }))
  revokePassword = (id: string) => this.send({ method: 'DELETE', path: withQuery(`${root}/passwords`, { id }) })
  revokeUserPassword = (user: string, id: string) =>
    this.send({ method: 'DELETE', path: withQuery(`${root}/users/${user}/passwords`, { id }) })

  users = (query: Record<string, string>, signal?: AbortSignal) =>
    this.read<Users>(withQuery(`${root}/users`, query), signal)
  user = (id: string) => this.read<User>(`${root}/users/${id}`)
  patchUser = (id: string, body: PatchUserRequest) =>
    this.write<User>({ method: 'PATCH', path: `${root}/users/${id}`, body })
  endUserSessions = async (id: string, session?: string) =>
    readJson<SessionsEnded>(
      await this.send({
        method: 'DELETE',
        path: withQuery(`${root}/users/${id}/sessions`, session ? { session } : {}),
      }),
    )
  changeAccount = (body: AccountChange) =>
    this.write<Account>({ method: 'POST', path: `${root}/account-changes`, body })

  signIns = (signal?: AbortSignal) => this.read<SignIns>(`${root}/sign-ins`, signal)
  endSignIn = (id: string) => this.send({ method: 'DELETE', path: `${root}/sign-ins/${id}` })
  changePassword = async (password: string) =>
    readJson<Account>(await this.send({ method: 'PUT', path: `${root}/me/password`, body: { password } }))

  tokens = (signal?: AbortSignal) => this.read<Tokens>(`${root}/tokens`, signal)
  createToken = async (body: TokenRequest) =>
    readJson<Token>(await this.send({ method: 'POST', path: `${root}/tokens`, body }))
  revokeToken = (id: string) => this.send({ method: 'DELETE', path: `${root}/tokens/${id}` })

  create = (body: CreateRequest) => this.write<WriteAnswer>({ method: 'POST', path: `${root}/addon-charts`, body })
  addAddress = (body: AddressRequest) => this.write<AddressAnswer>({ method: 'POST', path: `${root}/addons`, body })
  discard = (name: string, generation: number) =>
    this.write<WriteAnswer>({ method: 'POST', path: `${charts(name)}/discard`, body: { generation } })
  suspend = (name: string, generation?: number) =>
    this.write<WriteAnswer>({ method: 'POST', path: `${charts(name)}/suspend`, body: { generation } })
  resume = (name: string, generation?: number) =>
    this.write<WriteAnswer>({ method: 'POST', path: `${charts(name)}/resume`, body: { generation } })
  restart = (name: string, component?: string) =>
    this.write<RestartAnswer>({ method: 'POST', path: `${charts(name)}/restart`, body: component ? { component } : {} })
  rerun = (name: string, job: string) =>
    this.write<RestartAnswer>({ method: 'POST', path: `${charts(name)}/rerun`, body: { job } })
  silence = (body: SilenceRequest) => this.write<Silence>({ method: 'POST', path: `${root}/problems/silence`, body })
  unsilence = (id: string) => this.write<Silence>({ method: 'POST', path: `${root}/problems/unsilence`, body: { id } })
  setAutoUpdate = (name: string, body: AutoUpdatePolicy) =>
    this.write<WriteAnswer>({ method: 'PUT', path: `${charts(name)}/auto-update`, body })
  disableAutoUpdate = (name: string) =>
    this.write<WriteAnswer>({ method: 'DELETE', path: `${charts(name)}/auto-update` })
  patch = (name: string, body: PatchRequest) => this.write<WriteAnswer>({ method: 'PATCH', path: charts(name), body })

  /** Installs the plan of a generation. With an ETag, fails if the plan has changed. */
  install(name: string, generation: number, etag: string | undefined, atomic = false) {
    const headers: Record<string, string> = etag ? { 'If-Match': etag } : {}
    return this.write<WriteAnswer>({
      method: 'POST',
      path: `${charts(name)}/install`,
      body: atomic ? { generation, atomic: {} } : { generation },
      headers,
    })
  }

  /** Deletes the addon if it is still at this generation. DELETE is idempotent, so it needs no key. */
  async remove(
    name: string,
    keepValues: boolean,
    listed: Pick<Removal, 'generation' | 'uid'>,
    keepData?: boolean,
  ): Promise<DeleteAnswer> {
    const query: Record<string, string> = { keepValues: String(keepValues), generation: String(listed.generation) }
    if (listed.uid) query.uid = listed.uid
    if (keepData !== undefined) query.keepData = String(keepData)
    return readJson<DeleteAnswer>(await this.send({ method: 'DELETE', path: withQuery(charts(name), query) }))
  }

  async removeAddress(name: string): Promise<DeleteAnswer> {
    return readJson<DeleteAnswer>(await this.send({ method: 'DELETE', path: registered(name) }))
  }

  backUpAddon = (addon: string) =>
    this.write<BackupTask>({ method: 'POST', path: `${root}/addon-backups/backup`, body: { addon } })
  skipAddonBackup = (addon: string) =>
    this.write<BackupTask>({ method: 'POST', path: `${root}/addon-backups/skip`, body: { addon } })
  listAddonBackups = (addon?: string) =>
    this.write<BackupTask>({ method: 'POST', path: `${root}/addon-backups/list`, body: { addon } })
  planRestore = (body: RestoreRequest) =>
    this.write<BackupTask>({ method: 'POST', path: `${root}/addon-backups/restore`, body })
  checkRepository = () => this.write<BackupTask>({ method: 'POST', path: `${root}/addon-backups/check`, body: {} })
  verifyBackup = (addon: string, backup: string) =>
    this.write<BackupTask>({ method: 'POST', path: `${root}/addon-backups/verify`, body: { addon, backup } })
  acceptRestore = (name: string) => this.write<BackupTask>({ method: 'POST', path: `${backupTaskPath(name)}/accept` })
  giveUpRestore = (name: string) => this.write<BackupTask>({ method: 'POST', path: `${backupTaskPath(name)}/give-up` })
  backupTask = (name: string) => this.read<BackupTask>(backupTaskPath(name))
  confirmRestore = (name: string) => this.write<BackupTask>({ method: 'POST', path: `${backupTaskPath(name)}/confirm` })
  cancelBackupTask = (name: string) =>
    this.write<BackupTask>({ method: 'POST', path: `${backupTaskPath(name)}/cancel` })
  /** Deletes a list task or an unconfirmed restore. The server refuses any other task. */
  deleteBackupTask = (name: string) => this.send({ method: 'DELETE', path: backupTaskPath(name) })

  createService = (body: CreateServiceRequest, mode: WriteMode) =>
    this.write<ServiceChange>({ method: 'POST', path: withQuery(`${root}/services`, mode), body })
  requestBackup = (kind: string, name: string) =>
    this.write<unknown>({ method: 'POST', path: `${servicePath(kind, name)}/backups` })
  patchService = (kind: string, name: string, body: PatchServiceRequest, mode: WriteMode) =>
    this.write<ServiceChange>({ method: 'PATCH', path: withQuery(servicePath(kind, name), mode), body })

  async deleteService(kind: string, name: string, mode: WriteMode): Promise<ServiceChange> {
    return readJson<ServiceChange>(
      await this.send({ method: 'DELETE', path: withQuery(servicePath(kind, name), mode) }),
    )
  }

  /** Opens an event stream. The caller reads the body. */
  stream(path: string, lastEventId: string | undefined, signal: AbortSignal): Promise<Response> {
    const headers: Record<string, string> = { Accept: 'text/event-stream' }
    if (lastEventId) headers['Last-Event-ID'] = lastEventId
    return this.send({ method: 'GET', path, headers, signal, stream: true })
  }

  /** Refreshes the token. Returns false only if the session has ended. */
  async renew(): Promise<boolean> {
    try {
      return (await this.bearer.renew()) !== undefined
    } catch {
      return true // the provider is unreachable, so the session may still be valid
    }
  }

  private async read<T>(path: string, signal?: AbortSignal): Promise<T> {
    return readJson<T>(await this.send({ method: 'GET', path, signal }))
  }

  /** Sends a write, retrying with the same idempotency key if the response is lost. */
  private async write<T>(call: ApiRequest): Promise<T> {
    const keyed = { ...call, headers: { ...call.headers, 'Idempotency-Key': this.newKey() } }
    let sent = false // an earlier attempt may have succeeded
    for (let attempt = 0; ; attempt++) {
      const delay = retryDelaysMs[attempt]
      try {
        return await readJson<T>(await this.send(keyed))
      } catch (err) {
        const failure = asApiError(err)
        const { code } = failure
        const lost = isResponseLost(failure)
        if (delay === undefined || (!lost && !(sent && code === 'no-provider')))
          throw sent && code === 'no-provider' ? unreachable() : err
        sent ||= lost
      }
      await this.sleep(delay)
    }
  }

  private async send(call: ApiRequest): Promise<Response> {
    const preferred = call.forwarded ? await this.bearer.providerToken?.() : undefined
    const token = preferred ?? this.bearer.token() ?? (await this.bearer.renew())
    if (token === undefined) throw this.signedOut()
    let res = await this.attempt(call, token)
    if (res.status === 401) {
      const other = await this.bearer.renew(token)
      if (other === undefined) throw this.signedOut()
      res = await this.attempt(call, other)
      if (res.status === 401) {
        this.bearer.ended()
        throw await errorFromResponse(res)
      }
    }
    if (!res.ok) throw await errorFromResponse(res)
    return res
  }

  private signedOut(): ApiError {
    this.bearer.ended()
    return new ApiError({ status: 401, code: 'no-bearer', detail: 'Your session has expired', hint: 'Sign in again' })
  }

  private async attempt(call: ApiRequest, token: string): Promise<Response> {
    const headers: Record<string, string> = {
      Accept: 'application/json, application/problem+json',
      ...call.headers,
      ...credentialHeaders(token, this.bearer.signedInAt?.()),
    }
    headers['Zae-Shapes'] = 'native' // overrides serve-api --compat=platform
    const credentials = token.startsWith('zaeck_') ? 'same-origin' : 'omit' // see auth/lasting.ts
    const init: RequestInit = { method: call.method, headers, cache: 'no-store', credentials, redirect: 'error' }
    if (call.body !== undefined) {
      headers['Content-Type'] = 'application/json'
      init.body = stringify(call.body)
    }
    if (call.stream) {
      if (call.signal) init.signal = call.signal
      return this.fetchOrThrow(call, init)
    }
    const limit = new AbortController()
    const stop = () => limit.abort()
    if (call.signal?.aborted) stop()
    call.signal?.addEventListener('abort', stop)
    const timer = setTimeout(stop, requestTimeoutMs)
    init.signal = limit.signal
    try {
      const res = await this.fetchOrThrow(call, init)
      const text = await res.text() // read the body before the timeout is cleared
      return new Response(text === '' ? null : text, {
        status: res.status,
        statusText: res.statusText,
        headers: res.headers,
      })
    } catch (err) {
      if (call.signal?.aborted) throw err
      throw unreachable(limit.signal.aborted ? requestTimeoutMs : undefined)
    } finally {
      clearTimeout(timer)
      call.signal?.removeEventListener('abort', stop)
    }
  }

  private async fetchOrThrow(call: ApiRequest, init: RequestInit): Promise<Response> {
    try {
      return await this.fetch(call.path, init)
    } catch (err) {
      if (call.signal?.aborted) throw err
      throw unreachable()
    }
  }
}

async function readJson<T>(res: Response): Promise<T> {
  let text: string
  try {
    text = await res.text()
  } catch {
    throw unreachable()
  }
  try {
    return parse(text) as T
  } catch {
    throw new ApiError({
      status: res.status,
      code: 'foreign',
      detail: 'The response is not valid JSON',
      hint: 'A proxy may be responding instead of the server',
    })
  }
}

/** Avoids crypto.randomUUID, which is unavailable over plain http. */
export function randomKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16))
  return Array.from(bytes, (b) => b.toString(16).padStart(2, '0')).join('')
}
