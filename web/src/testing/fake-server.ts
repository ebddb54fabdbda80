import { parse } from '../api/json'
import type {
  Addon,
  AddonChart,
  Audit,
  Availability,
  Catalog,
  CreateRequest,
  HealthProblem,
  Inherited,
  Input,
  ObjectDiff,
  PastedResult,
  PatchRequest,
  Plan,
  PlanSummary,
  PreviewRequest,
  ProblemGroup,
  SecretRef,
  Tile,
  Update,
} from '../api/types'

export interface RecordedRequest {
  method: string
  path: string
  query: string
  body: unknown
  headers: Headers
}

type Answer = Response | Promise<Response>

interface Open {
  path: string
  out: ReadableStreamDefaultController<Uint8Array>
}

/** In-memory API for page tests. Previews and writes get `plan` as their plan. */
export class FakeServer {
  availability: Availability = { available: true }
  readonly charts = new Map<string, AddonChart>()
  addresses: Addon[] = []
  audit: Audit = { entries: [] }
  problems: HealthProblem[] = []
  /** By default, each problem is a group of its own. */
  groups: ProblemGroup[] | undefined
  isViewer = false
  tiles: Tile[] = []
  readonly updates = new Map<string, Update>()
  catalog: Catalog = { charts: [], matched: 0, sources: [] }
  plan: Plan = {}
  /** What the server makes of the plan. Tests of rows, effects and rules set it. */
  summary: PlanSummary = {}
  diff: ObjectDiff[] = []
  /** The answer to a preview that asks what it inherits. */
  inherited: Inherited | undefined
  /** The answer to a preview of pasted values. By default, they are accepted as plain values. */
  pasted: PastedResult | undefined
  /** The inputs of a new addon. */
  inputs: Input[] | undefined
  /** The version that a range resolves to. */
  latest = '2.0.0'
  readonly requests: RecordedRequest[] = []
  /** Response overrides, matched by a prefix such as "PATCH /addon-charts". */
  private readonly overrides: { at: string; answer: (request: RecordedRequest) => Answer; persistent: boolean }[] = []
  private open: Open[] = []
  private suffix = 0

  /** Returns the requests that change something. */
  writes() {
    return this.requests
      .filter((a) => a.method !== 'GET' && a.path !== '/addon-previews')
      .map((a) => [`${a.method} ${a.path}${a.query}`, a.body])
  }

  previews() {
    return this.requests.filter((a) => a.path === '/addon-previews').map((a) => a.body as PreviewRequest)
  }

  once(at: string, answer: (request: RecordedRequest) => Answer) {
    this.overrides.push({ at, answer, persistent: false })
  }

  always(at: string, answer: (request: RecordedRequest) => Answer) {
    this.overrides.push({ at, answer, persistent: true })
  }

  /** Creates or updates an addon and notifies watchers. */
  put(name: string, parts: Partial<AddonChart> = {}) {
    const was = this.charts.get(name)
    const base: AddonChart = was ?? {
      name,
      chart: { ref: `oci://registry.example.org/charts/${name}`, version: '1.0.0' },
      suspended: false,
      phase: 'Ready',
      generation: 1,
      observedGeneration: 1,
      plan: {
        chart: { name, version: '1.0.0', digest: `sha256:${'a'.repeat(64)}` },
        objects: [{ kind: 'Deployment', name }],
      },
      inputs: [],
      groups: [],
      components: [{ name, kind: 'Deployment', ready: 1, desired: 1 }],
      jobs: [],
      lastAppliedChart: {
        ref: `oci://registry.example.org/charts/${name}`,
        version: '1.0.0',
        digest: `sha256:${'a'.repeat(64)}`,
      },
      values: {},
      secretKeys: [],
      secretRefs: {},
      registered: true,
    }
    this.charts.set(name, { ...base, ...parts })
    this.notify(name)
  }

  /** Publishes a plan for the current generation. */
  setPlan(name: string, plan: Plan, parts: Partial<AddonChart> = {}) {
    this.put(name, { ...withPlan(this.get(name), plan, this.summary), ...parts })
  }

  get(name: string): AddonChart {
    const doc = this.charts.get(name)
    if (!doc) throw new Error(`no addon ${name}`)
    return doc
  }

  /** Deletes an addon and notifies watchers. */
  drop(name: string) {
    this.charts.delete(name)
    this.emit(`/addon-charts/${name}/events`, 'deleted', { name })
    this.emit('/addons/events', 'addons', this.list())
  }

  notify(name: string) {
    this.emit(`/addon-charts/${name}/events`, 'addon', this.get(name))
    this.emit('/addons/events', 'addons', this.list())
  }

  /** Closes all streams. */
  disconnect() {
    for (const { out } of this.open) out.close()
    this.open = []
  }

  emit(path: string, kind: string, data: unknown) {
    for (const o of this.open) if (o.path === path) o.out.enqueue(frame(kind, data))
  }

  list(): { addons: Addon[] } {
    const charts = [...this.charts.values()].map((d): Addon => ({
      name: d.name,
      chart: { ...d.chart, ...(d.lastAppliedChart ? { lastApplied: d.lastAppliedChart } : {}) },
      phase: d.phase,
      ...(d.message ? { message: d.message } : {}),
      suspended: d.suspended,
      pending: d.pending,
      update: this.updates.get(d.name),
      registered: d.registered,
      url: d.url,
      hasSetup: d.hasSetup,
      ...(d.registrationError ? { registrationError: d.registrationError } : {}),
      components: d.components,
    }))
    return { addons: [...charts, ...this.addresses].sort((a, b) => a.name.localeCompare(b.name)) }
  }

  readonly fetch: typeof fetch = async (input, init) => {
    const url = new URL(input instanceof Request ? input.url : input.toString(), 'https://zae.example.org')
    const request: RecordedRequest = {
      method: init?.method ?? 'GET',
      path: url.pathname.replace('/api/portal', ''),
      query: url.search,
      body: typeof init?.body === 'string' ? parse(init.body) : undefined,
      headers: new Headers(init?.headers),
    }
    this.requests.push(request)
    await Promise.resolve()
    const i = this.overrides.findIndex((one) => `${request.method} ${request.path}`.startsWith(one.at))
    const found = this.overrides[i]
    if (found) {
      if (!found.persistent) this.overrides.splice(i, 1)
      return found.answer(request)
    }
    if (request.path.endsWith('/events')) return this.stream(request.path, init?.signal ?? undefined)
    return this.handle(request)
  }

  private stream(path: string, signal: AbortSignal | undefined): Response {
    const name = /^\/addon-charts\/([^/]+)\/events$/.exec(path)?.[1]
    const doc = name === undefined ? this.list() : this.charts.get(name)
    if (!doc) return problem(404, 'not-found', `there is no addon ${name ?? ''}`)
    const body = new ReadableStream<Uint8Array>({
      start: (out) => {
        const one = { path, out }
        this.open.push(one)
        out.enqueue(frame(name === undefined ? 'addons' : 'addon', doc))
        signal?.addEventListener('abort', () => {
          if (!this.open.includes(one)) return
          this.open = this.open.filter((o) => o !== one)
          out.error(new DOMException('aborted', 'AbortError'))
        })
      },
    })
    return new Response(body, { headers: { 'Content-Type': 'text/event-stream' } })
  }

  handle(request: RecordedRequest): Response {
    const { method, path } = request
    switch (`${method} ${path}`) {
      case 'GET /addon-charts':
        return json(this.availability)
      case 'GET /addons':
        return json(this.list())
      case 'GET /me':
        return json({ isAdmin: !this.isViewer, isViewer: this.isViewer })
      case 'GET /passwords':
        return json({ passwords: [], addons: [], lifetimeSeconds: 7_776_000 })
      case 'GET /tiles':
        return json({ tiles: this.tiles })
      case 'DELETE /sessions':
        return json({ ended: 0 })
      case 'GET /addon-catalog':
        return json(this.catalog)
      case 'GET /problems':
        return json({
          problems: this.problems,
          groups: this.groups ?? this.problems.map((p) => ({ ...p, ids: [p.id] })),
        })
      case 'GET /audit':
        return json(this.audit)
      case 'POST /addon-charts':
        return this.create(request.body as CreateRequest)
      case 'POST /addon-previews':
        return this.preview(request.body as PreviewRequest)
    }
    const [, kind, name = '', part] = path.split('/')
    const doc = this.charts.get(name)
    if (kind === 'addons' && method === 'DELETE') {
      this.addresses = this.addresses.filter((a) => a.name !== name)
      return json({ name, resource: false, keptValues: false, removed: [name] })
    }
    if (kind === 'addons' && part === 'setup') return json({ name, state: 'ready', sections: [] })
    if (!doc) return problem(404, 'not-found', `there is no addon ${name}`)
    switch (`${method} ${part ?? ''}`) {
      case 'GET ':
        return json(doc, { ETag: `"${doc.generation}-${JSON.stringify(doc.plan ?? {}).length}"` })
      case 'GET event-log':
        return json({ name, events: [] })
      case 'GET topology':
        return json({ name, workloads: [], volumes: [], services: [] })
      case 'GET history':
        return json({ name, installs: [] })
      case 'GET versions':
        return json({ name, chart: doc.chart, versions: [], newer: [] })
      case 'GET values-secrets':
        return json({ name, secrets: [] })
      case 'GET removal': {
        const objects = doc.lastAppliedChart ? (doc.plan?.objects ?? []) : []
        const pvcs = objects.filter((o) => o.kind === 'PersistentVolumeClaim')
        const generatedValues = (doc.plan?.inputs ?? []).filter((i) => i.state === 'generated').map((i) => i.path)
        const losesKeys = doc.lastAppliedChart !== undefined && generatedValues.length > 0
        const impact = {
          keepData: false,
          losesVolumes: pvcs.length > 0,
          losesKeys,
          secretInputs: doc.secretKeys,
          generatedValues,
          keptSecrets: [],
        }
        return json({
          name,
          generation: doc.generation,
          objects: objects.filter((o) => !pvcs.includes(o)),
          pvcs: pvcs.map((o) => o.name),
          valuesSecrets: [],
          rows: [],
          impact,
        })
      }
      case 'POST discard':
        return this.install(
          { ...doc, chart: doc.lastAppliedChart ?? doc.chart, values: {} },
          request.body as { generation?: number },
        )
      case 'PATCH ':
        return this.change(doc, request.body as PatchRequest)
      case 'POST suspend':
        this.charts.set(name, { ...doc, suspended: true, phase: 'Planned' })
        return this.wrote(name)
      case 'POST resume':
      case 'POST install':
        return this.install(doc, request.body as { generation?: number })
      case 'DELETE ': {
        const query = new URLSearchParams(request.query)
        const generation = query.get('generation')
        if (generation !== null && Number(generation) !== doc.generation)
          return problem(409, 'conflict', `addon ${name} is of generation ${doc.generation}, not ${generation}`)
        setTimeout(() => this.drop(name), 0)
        return json({ name, resource: true, keptValues: query.get('keepValues') === 'true', removed: [] })
      }
      default:
        return problem(404, 'not-found', 'there is no such call')
    }
  }

  private preview({ name = '', create, patch = {}, inherit, pasted }: PreviewRequest): Response {
    const doc = create ? this.created(create) : this.patched(this.get(name), patch)
    return json({
      addon: withPlan({ ...doc, generation: this.charts.get(doc.name)?.generation ?? 0 }, this.plan, this.summary),
      diff: this.diff,
      pasted: pasted && (this.pasted ?? { values: pasted.values }),
      inherited: inherit &&
        this.inherited && { ...this.inherited, route: inherit.route ? this.inherited.route : undefined },
    })
  }

  private create(body: CreateRequest): Response {
    const doc = this.created(body)
    if (this.charts.has(doc.name)) return problem(409, 'conflict', 'the addon exists')
    this.charts.set(doc.name, withPlan(doc, this.plan, this.summary))
    return this.wrote(doc.name)
  }

  private created(body: CreateRequest): AddonChart {
    const name = body.name ?? ''
    const secretRefs = { ...body.secretRefs, ...this.stored(name, body.secretValues) }
    return {
      name,
      chart: { ref: body.chart, version: body.version ?? this.latest, ...(body.digest ? { digest: body.digest } : {}) },
      inputs: this.inputs,
      suspended: true,
      phase: '',
      generation: 1,
      observedGeneration: 0,
      components: [],
      jobs: [],
      values: body.values ?? {},
      route: body.route,
      secretKeys: Object.keys(secretRefs).sort(),
      secretRefs,
      registered: false,
    }
  }

  /** Each write stores its secrets in a new Secret. */
  private stored(name: string, values: Record<string, string> | undefined): Record<string, SecretRef> {
    const paths = Object.keys(values ?? {})
    if (paths.length === 0) return {}
    const secret = `zaentrum-addon-${name}-values-${++this.suffix}`
    return Object.fromEntries(paths.map((path) => [path, { name: secret, key: path }]))
  }

  private change(doc: AddonChart, body: PatchRequest): Response {
    if (body.generation !== undefined && body.generation !== doc.generation)
      return problem(409, 'conflict', 'the addon was changed since')
    this.charts.set(doc.name, withPlan(this.patched(doc, body), this.plan, this.summary))
    return this.wrote(doc.name)
  }

  private patched(doc: AddonChart, body: PatchRequest): AddonChart {
    const cleared = new Set(body.clearSecrets ?? [])
    const left = Object.entries(doc.secretRefs).filter(([path]) => !cleared.has(path))
    const secretRefs = { ...Object.fromEntries(left), ...body.secretRefs, ...this.stored(doc.name, body.secretValues) }
    const chart = { ...doc.chart }
    if (body.chart !== undefined) chart.ref = body.chart
    if (body.version !== undefined) chart.version = body.version === '*' ? this.latest : body.version
    if (body.digest !== undefined) chart.digest = body.digest
    else if (body.chart !== undefined || body.version !== undefined) delete chart.digest
    if (chart.digest === '') delete chart.digest
    return {
      ...doc,
      pending: doc.lastAppliedChart && pending,
      chart,
      values: body.values ?? doc.values,
      route: body.route ?? doc.route,
      suspended: body.suspend ?? doc.suspended,
      secretRefs,
      secretKeys: Object.keys(secretRefs).sort(),
      generation: doc.generation + 1,
    }
  }

  private install(doc: AddonChart, body: { generation?: number }): Response {
    if (body.generation !== undefined && body.generation !== doc.generation)
      return problem(409, 'conflict', 'the addon was changed since')
    this.charts.set(doc.name, { ...doc, suspended: false, pending: undefined, generation: doc.generation + 1 })
    return this.wrote(doc.name)
  }

  /** Responds first and notifies watchers afterwards. */
  private wrote(name: string): Response {
    const { generation, observedGeneration, chart } = this.get(name)
    setTimeout(() => {
      if (this.charts.has(name)) this.notify(name)
    }, 0)
    return json({ name, generation, observedGeneration, chart }, {}, 202)
  }
}

export const pending = { changes: ['values'], summary: 'values', installable: true }

function withPlan(doc: AddonChart, plan: Plan, summary: PlanSummary): AddonChart {
  const refused = (plan.violations ?? []).length + (plan.valuesErrors ?? []).length > 0
  const planSummary: PlanSummary = {
    valuesErrors: plan.valuesErrors?.map((text) => {
      const [path = '', message = ''] = text.split(': ')
      return { path, message, missing: message === 'is required' }
    }),
    violations: plan.violations?.map((text) => ({ text })),
    entries: [
      ...(plan.effects ?? []).map((message) => ({
        kind: 'other',
        place: message.includes('/') ? 'row' : 'note',
        message,
      })),
      ...(plan.warnings ?? []).map((message) => ({ kind: 'warning', place: 'warning', message })),
    ],
    ...summary,
  }
  if (doc.route) plan = { ...plan, route: doc.route }
  return {
    ...doc,
    plan,
    planSummary,
    planDigest: JSON.stringify(plan),
    observedGeneration: doc.generation,
    phase: refused ? 'PlanFailed' : 'Planned',
  }
}

function frame(kind: string, data: unknown): Uint8Array {
  return new TextEncoder().encode(`event: ${kind}\ndata: ${JSON.stringify(data)}\n\n`)
}

export function json(doc: unknown, headers: Record<string, string> = {}, status = 200): Response {
  return new Response(JSON.stringify(doc), { status, headers: { 'Content-Type': 'application/json', ...headers } })
}

export function problem(status: number, code: string, detail: string, more: Record<string, unknown> = {}): Response {
  return new Response(JSON.stringify({ type: 'about:blank', title: code, status, code, detail, ...more }), {
    status,
    headers: { 'Content-Type': 'application/problem+json' },
  })
}
