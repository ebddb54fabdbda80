import type { Api } from '../api/client'
import { same } from '../api/json'
import { ApiError, asApiError } from '../api/problem'
import type { AddonChart, Change, Install, PatchRequest } from '../api/types'
import { landed, putBack, restore, targetOf, writeBack, type Begun, type Earlier, type Verdict } from './putback'

export interface ChangeState {
  /** A write is in flight or queued. */
  writing: boolean
  installing: boolean
  /** The plan changed after it was displayed, so the user must review it again. */
  moved: boolean
  /** The addon's generation after a conflicting change by another user. */
  elsewhere: number | undefined
  error: ApiError | undefined
  /** The generation produced by our last write. Older documents are stale. */
  own: number
  /** Optimistic values that the server has not returned yet. The next edit builds on them. */
  values: AddonChart['values'] | undefined
}

const still: ChangeState = { writing: false, installing: false, moved: false, elsewhere: undefined, error: undefined, own: 0, values: undefined }

/**
 * Sends an addon's edits to the API one write at a time, merging edits that arrive in between. Before each write
 * it rereads the addon and stops if another user has changed it.
 */
export class Changing {
  private static readonly all = new WeakMap<Map<string, Begun>, Map<string, Changing>>()

  /** Reuses the addon's previous controller if it still has a write in flight. */
  static of(api: Api, name: string, begun: Map<string, Begun>): Changing {
    const all = Changing.all.get(begun) ?? new Map<string, Changing>()
    Changing.all.set(begun, all)
    const known = all.get(name)
    if (known?.running) return known
    const changing = new Changing(api, name, begun)
    all.set(name, changing)
    return changing
  }

  private state: ChangeState
  private readonly listeners = new Set<() => void>()
  private pending: Change | undefined
  private running: Promise<void> | undefined
  /** The addon as last read. */
  private last: AddonChart | undefined
  /** A write with an unknown outcome, and the document it was based on. */
  private perhaps: { over: AddonChart; change: Change } | undefined
  /** The change waiting for the pre-write read. */
  private looking: Change | undefined
  private leaving = false
  /** The document that edits are based on. */
  private base: AddonChart | undefined
  private wrote: Begun | undefined
  /** Notified with the paths, never the values, of saved secrets. */
  private sentListeners = new Set<(paths: string[]) => void>()

  constructor(
    private readonly api: Api,
    private readonly name: string,
    private readonly begun: Map<string, Begun>,
  ) {
    this.wrote = begun.get(name)
    this.state = { ...still, own: this.wrote?.own ?? 0 }
  }

  subscribe = (changed: () => void) => {
    this.listeners.add(changed)
    return () => this.listeners.delete(changed)
  }

  now = (): ChangeState => this.state

  onSent = (sent: (paths: string[]) => void) => {
    this.sentListeners.add(sent)
    return () => {
      this.sentListeners.delete(sent)
    }
  }

  private set(next: Partial<ChangeState>) {
    this.state = { ...this.state, ...next }
    for (const changed of this.listeners) changed()
  }

  /** The addon's generation, assuming that no other user has changed it. */
  private expected(): number {
    return this.wrote && this.wrote.own !== 0 ? this.wrote.own : (this.base?.generation ?? 0)
  }

  /** Sets the base document if there is none yet. */
  begin(doc: AddonChart) {
    if (!this.base) this.seen(doc)
  }

  /** Handles a server update. Returns 'adopted' if it adopted another user's change, which requires `untouched`. */
  seen(doc: AddonChart, untouched = false): 'adopted' | undefined {
    if (this.isOld(doc)) return undefined
    if (!this.base) {
      // Another user has changed the addon since, so our earlier change is no longer ours to revert.
      if (this.wrote && this.wrote.own !== 0 && doc.generation !== this.wrote.own) this.forget()
      this.base = doc
      return undefined
    }
    if (this.running) return undefined // may be our own in-flight write
    if (this.isOurs(doc)) return undefined
    if (doc.generation > this.expected()) {
      if (untouched && !this.state.installing && this.state.elsewhere === undefined) {
        this.accept(doc)
        this.set({ moved: doc.suspended })
        return 'adopted'
      }
      this.set({ elsewhere: doc.generation })
    } else if (this.state.values && doc.generation === this.expected()) this.set({ values: undefined })
    return undefined
  }

  /** Confirms the write with an unknown outcome if `doc` matches its expected result. */
  private isOurs(doc: AddonChart): boolean {
    const { perhaps } = this
    if (!perhaps || !landed(perhaps.over, { ...perhaps.change, suspend: true }, doc)) return false
    this.taken(doc.generation, perhaps.change)
    this.set({ error: undefined, elsewhere: undefined })
    return true
  }

  private taken(generation: number, change: Change) {
    this.perhaps = undefined
    this.keep(generation)
    const paths = Object.keys(change.secretValues ?? {})
    if (paths.length > 0) for (const sent of this.sentListeners) sent(paths)
  }

  /** Records that another user moved the addon to this generation. */
  theirs(generation: number) {
    this.set({ elsewhere: generation })
  }

  /** Whether `doc` predates our last write. */
  isOld(doc: AddonChart): boolean {
    return doc.generation < this.state.own
  }

  private forget() {
    this.wrote = undefined
    this.begun.delete(this.name)
  }

  /** Adopts another user's changes as the new base. Unsent edits are not retried automatically. */
  accept(doc: AddonChart) {
    this.forget()
    this.base = doc
    this.pending = this.perhaps = undefined
    this.set({ ...still })
  }

  over() {
    if (this.state.error) this.set({ error: undefined })
  }

  /** Sends a change, or queues it behind the in-flight write. */
  edit = (change: Change) => {
    this.pending = merge(this.pending, change)
    this.set({ writing: true, error: undefined, moved: false, ...(change.values ? { values: change.values } : {}) })
    if (this.leaving) return
    this.running ??= this.run().finally(() => {
      this.running = undefined
      this.set({ writing: false })
    })
  }

  private async run() {
    while (this.pending) {
      const change = this.pending
      this.pending = undefined
      if (!(await this.write(change))) {
        this.pending = undefined
        return
      }
    }
  }

  /** Waits for in-flight writes and returns their error if no mounted page displays it. */
  async unseen(): Promise<ApiError | undefined> {
    if (!this.running) return undefined
    await this.running
    if (this.listeners.size > 0) return undefined
    return this.state.elsewhere === undefined ? this.state.error : new ApiError({ status: 0, code: 'conflict', detail: 'Another user changed the addon' })
  }

  /**
   * Flushes edits on page unload, skipping the pre-write read because its response would come too late. Edits
   * queued behind an in-flight write are lost; the beforeunload prompt warns about that.
   */
  leave(send: () => void) {
    this.leaving = true
    send()
    this.leaving = false
    const looking = this.looking
    if (this.running && !looking) return
    const change = looking && this.pending ? merge(looking, this.pending) : (looking ?? this.pending)
    this.pending = this.looking = undefined
    if (!change) return
    const sent = this.put(change, this.expected()).then(() => undefined)
    const before = this.running
    // The page may be restored from the back/forward cache.
    this.running = Promise.all([before, sent]).then(() => {
      this.running = undefined
      this.set({ writing: false })
    })
  }

  /** Checks for conflicts, then sends the change. Returns whether later writes may proceed. */
  private async write(change: Change): Promise<boolean> {
    this.looking = change
    try {
      const { doc } = await this.api.addon(this.name)
      if (this.looking !== change) return true // already sent on unload
      this.looking = undefined
      if (doc.generation !== this.expected() && !this.isOurs(doc)) {
        this.set({ elsewhere: doc.generation, values: undefined })
        return false
      }
      this.last = doc
    } catch (err) {
      if (this.looking !== change) return true
      this.looking = undefined
      this.set({ error: asApiError(err), values: undefined })
      return false
    }
    return this.put(change, this.expected())
  }

  /** Patches the addon if it is at the expected generation. Returns whether that succeeded. */
  private async put(change: Change, over: number): Promise<boolean> {
    try {
      this.wrote ??= { before: this.base, own: 0 }
      this.begun.set(this.name, this.wrote)
      const patch: PatchRequest = { ...change, suspend: true, generation: over }
      const answer = await this.api.patch(this.name, patch)
      this.taken(answer.generation, change)
      return true
    } catch (err) {
      const error = asApiError(err)
      const before = this.last?.generation === over ? this.last : undefined
      if (before && (error.unsure || error.code === 'conflict')) {
        this.perhaps = { over: before, change }
        const now = await this.api.addon(this.name).catch(() => undefined) // checked again on the next update
        if (now && this.isOurs(now.doc)) return true
        if (now && now.doc.generation === over && !error.unsure) this.perhaps = undefined
      }
      const theirs = await changedSince(this.api, this.name, over, error)
      if (theirs !== undefined) {
        this.set({ elsewhere: theirs, values: undefined })
        return false
      }
      if (error.unsure && this.wrote) this.wrote = { ...this.wrote, own: 0 }
      if (this.wrote) this.begun.set(this.name, this.wrote)
      this.set({ error, values: undefined })
      return false
    }
  }

  private keep(own: number) {
    this.wrote = { before: this.wrote?.before, own }
    this.begun.set(this.name, this.wrote)
    this.set({ own })
  }

  /** Installs exactly the displayed plan. Returns whether the server accepted it. */
  async install(shown: AddonChart): Promise<boolean> {
    if (this.state.installing || this.running) return false
    this.set({ installing: true, error: undefined, moved: false })
    try {
      const { doc, etag } = await this.api.addon(this.name)
      if (doc.generation !== shown.generation) {
        this.set({ elsewhere: doc.generation })
        return false
      }
      if (!same(doc.plan, shown.plan)) {
        this.set({ moved: true })
        return false
      }
      await this.api.install(this.name, shown.generation, etag)
      this.forget()
      return true
    } catch (err) {
      const error = asApiError(err)
      if (error.code === 'conflict') this.set({ moved: true })
      else this.set({ error })
      return false
    } finally {
      this.set({ installing: false })
    }
  }

  /** The addon before this tab's first write, if there was one. */
  canPutBack(): AddonChart | undefined {
    return this.wrote?.before
  }

  /** Reverts all pending changes. `shown` is the addon that the user saw when confirming. */
  async cancel(shown: AddonChart, installs: Install[]): Promise<Cancelled> {
    await this.running
    try {
      const { doc } = await this.api.addon(this.name)
      const before = this.wrote?.before
      const target = targetOf(doc, before, installs)
      if (!target) return { came: 'no-target' }
      const { to } = target
      const verdict = to === before ? putBack(doc, { before, own: this.wrote?.own ?? 0 }) : this.backFrom(doc, shown, to)
      if (verdict.do === 'write') {
        try {
          await writeBack(this.api, this.name, verdict.patch, doc.generation)
        } catch (err) {
          const now = asApiError(err).unsure ? await this.api.addon(this.name).catch(() => undefined) : undefined
          if (now && landed(doc, verdict.patch, now.doc)) {
            this.forget()
            return { came: 'reverted', to }
          }
          if ((await changedSince(this.api, this.name, doc.generation, asApiError(err))) === undefined) throw err
          this.forget()
          return { came: 'conflict' }
        }
      }
      this.forget()
      if (verdict.do === 'write') return { came: 'reverted', to }
      return verdict.why === 'unchanged' ? { came: verdict.why, to } : { came: verdict.why }
    } catch (err) {
      return { came: asApiError(err) }
    }
  }

  /** Reverts only if the addon is still as displayed, or as our last write left it. */
  private backFrom(doc: AddonChart, shown: AddonChart, to: Earlier): Verdict {
    if (doc.generation !== shown.generation && doc.generation !== this.wrote?.own) return { do: 'nothing', why: 'conflict' }
    if (!doc.suspended) return { do: 'nothing', why: 'installed' }
    return { do: 'write', patch: restore(doc, to) }
  }
}

export type Cancelled = { came: 'reverted' | 'unchanged'; to: Earlier } | { came: 'installed' | 'conflict' | 'no-target' | ApiError; to?: undefined }

/** Returns the addon's current generation if the write failed because of a concurrent change. */
export async function changedSince(api: Api, name: string, over: number, error: ApiError): Promise<number | undefined> {
  if (error.code !== 'conflict' || over === 0) return undefined
  try {
    const { doc } = await api.addon(name)
    return doc.generation === over ? undefined : doc.generation
  } catch {
    return undefined
  }
}

/** Merges `b` into the unsent change `a`. */
export function merge(a: Change | undefined, b: Change): Change {
  if (!a) return b
  const out: Change = {}
  const values = b.values ?? a.values
  if (values) out.values = values
  // Each path ends up in only one of the three secret fields; the later edit wins.
  const last = new Set([...Object.keys(b.secretValues ?? {}), ...Object.keys(b.secretRefs ?? {}), ...(b.clearSecrets ?? [])])
  const left = <T>(fields: Record<string, T> | undefined) => Object.entries(fields ?? {}).filter(([path]) => !last.has(path))
  const secretValues = Object.fromEntries([...left(a.secretValues), ...Object.entries(b.secretValues ?? {})])
  const secretRefs = Object.fromEntries([...left(a.secretRefs), ...Object.entries(b.secretRefs ?? {})])
  const clear = [...(a.clearSecrets ?? []).filter((p) => !last.has(p)), ...(b.clearSecrets ?? [])]
  if (Object.keys(secretValues).length > 0) out.secretValues = secretValues
  if (Object.keys(secretRefs).length > 0) out.secretRefs = secretRefs
  if (clear.length > 0) out.clearSecrets = clear
  return out
}
