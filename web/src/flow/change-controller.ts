import type { Api } from '../api/client'
import { deepEqual } from '../api/json'
import { ApiError, asApiError } from '../api/problem'
import type { AddonChart, Change, Install, PatchRequest } from '../api/types'
import { wasApplied, decideRevert, revertPatch, revertTarget, sendRevert, type PendingChange, type AddonSpec, type RevertDecision } from './revert'

export interface ChangeState {
  /** A write is in flight or queued. */
  writing: boolean
  installing: boolean
  /** The plan changed after it was displayed, so the user must review it again. */
  planChanged: boolean
  /** The addon's generation after a conflicting change by another user. */
  conflict: number | undefined
  error: ApiError | undefined
  /** The generation produced by our last write. Older documents are stale. */
  ownGeneration: number
  /** Optimistic values that the server has not returned yet. The next edit builds on them. */
  values: AddonChart['values'] | undefined
}

const initialState: ChangeState = { writing: false, installing: false, planChanged: false, conflict: undefined, error: undefined, ownGeneration: 0, values: undefined }

/**
 * Sends an addon's edits to the API one write at a time, merging edits that arrive in between. Before each write
 * it rereads the addon and stops if another user has changed it.
 */
export class ChangeController {
  private static readonly all = new WeakMap<Map<string, PendingChange>, Map<string, ChangeController>>()

  /** Reuses the addon's previous controller if it still has a write in flight. */
  static of(api: Api, name: string, pendingChanges: Map<string, PendingChange>): ChangeController {
    const all = ChangeController.all.get(pendingChanges) ?? new Map<string, ChangeController>()
    ChangeController.all.set(pendingChanges, all)
    const known = all.get(name)
    if (known?.running) return known
    const controller = new ChangeController(api, name, pendingChanges)
    all.set(name, controller)
    return controller
  }

  private state: ChangeState
  private readonly listeners = new Set<() => void>()
  private pending: Change | undefined
  private running: Promise<void> | undefined
  /** The addon as last read. */
  private last: AddonChart | undefined
  /** A write with an unknown outcome, and the document it was based on. */
  private unconfirmed: { basedOn: AddonChart; change: Change } | undefined
  /** The change waiting for the pre-write read. */
  private checking: Change | undefined
  private unloading = false
  /** The document that edits are based on. */
  private base: AddonChart | undefined
  private record: PendingChange | undefined
  /** Notified with the paths, never the values, of saved secrets. */
  private sentListeners = new Set<(paths: string[]) => void>()

  constructor(
    private readonly api: Api,
    private readonly name: string,
    private readonly pendingChanges: Map<string, PendingChange>,
  ) {
    this.record = pendingChanges.get(name)
    this.state = { ...initialState, ownGeneration: this.record?.ownGeneration ?? 0 }
  }

  subscribe = (changed: () => void) => {
    this.listeners.add(changed)
    return () => this.listeners.delete(changed)
  }

  getSnapshot = (): ChangeState => this.state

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
    return this.record && this.record.ownGeneration !== 0 ? this.record.ownGeneration : (this.base?.generation ?? 0)
  }

  /** Sets the base document if there is none yet. */
  begin(doc: AddonChart) {
    if (!this.base) this.observe(doc)
  }

  /** Handles a server update. Returns 'adopted' if it adopted another user's change, which requires `untouched`. */
  observe(doc: AddonChart, untouched = false): 'adopted' | undefined {
    if (this.isStale(doc)) return undefined
    if (!this.base) {
      // Another user has changed the addon since, so our earlier change is no longer ours to revert.
      if (this.record && this.record.ownGeneration !== 0 && doc.generation !== this.record.ownGeneration) this.forget()
      this.base = doc
      return undefined
    }
    if (this.running) return undefined // may be our own in-flight write
    if (this.confirmWrite(doc)) return undefined
    if (doc.generation > this.expected()) {
      if (untouched && !this.state.installing && this.state.conflict === undefined) {
        this.accept(doc)
        this.set({ planChanged: doc.suspended })
        return 'adopted'
      }
      this.set({ conflict: doc.generation })
    } else if (this.state.values && doc.generation === this.expected()) this.set({ values: undefined })
    return undefined
  }

  /** Confirms the write with an unknown outcome if `doc` matches its expected result. */
  private confirmWrite(doc: AddonChart): boolean {
    const { unconfirmed } = this
    if (!unconfirmed || !wasApplied(unconfirmed.basedOn, { ...unconfirmed.change, suspend: true }, doc)) return false
    this.recordWrite(doc.generation, unconfirmed.change)
    this.set({ error: undefined, conflict: undefined })
    return true
  }

  private recordWrite(generation: number, change: Change) {
    this.unconfirmed = undefined
    this.setOwnGeneration(generation)
    const paths = Object.keys(change.secretValues ?? {})
    if (paths.length > 0) for (const sent of this.sentListeners) sent(paths)
  }

  /** Records that another user moved the addon to this generation. */
  markConflict(generation: number) {
    this.set({ conflict: generation })
  }

  /** Whether `doc` predates our last write. */
  isStale(doc: AddonChart): boolean {
    return doc.generation < this.state.ownGeneration
  }

  private forget() {
    this.record = undefined
    this.pendingChanges.delete(this.name)
  }

  /** Adopts another user's changes as the new base. Unsent edits are not retried automatically. */
  accept(doc: AddonChart) {
    this.forget()
    this.base = doc
    this.pending = this.unconfirmed = undefined
    this.set({ ...initialState })
  }

  clearError() {
    if (this.state.error) this.set({ error: undefined })
  }

  /** Sends a change, or queues it behind the in-flight write. */
  edit = (change: Change) => {
    this.pending = merge(this.pending, change)
    this.set({ writing: true, error: undefined, planChanged: false, ...(change.values ? { values: change.values } : {}) })
    if (this.unloading) return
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
  async unreportedError(): Promise<ApiError | undefined> {
    if (!this.running) return undefined
    await this.running
    if (this.listeners.size > 0) return undefined
    return this.state.conflict === undefined ? this.state.error : new ApiError({ status: 0, code: 'conflict', detail: 'Another user changed the addon' })
  }

  /**
   * Flushes edits on page unload, skipping the pre-write read because its response would come too late. Edits
   * queued behind an in-flight write are lost; the beforeunload prompt warns about that.
   */
  flushOnUnload(send: () => void) {
    this.unloading = true
    send()
    this.unloading = false
    const checking = this.checking
    if (this.running && !checking) return
    const change = checking && this.pending ? merge(checking, this.pending) : (checking ?? this.pending)
    this.pending = this.checking = undefined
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
    this.checking = change
    try {
      const { doc } = await this.api.addon(this.name)
      if (this.checking !== change) return true // already sent on unload
      this.checking = undefined
      if (doc.generation !== this.expected() && !this.confirmWrite(doc)) {
        this.set({ conflict: doc.generation, values: undefined })
        return false
      }
      this.last = doc
    } catch (err) {
      if (this.checking !== change) return true
      this.checking = undefined
      this.set({ error: asApiError(err), values: undefined })
      return false
    }
    return this.put(change, this.expected())
  }

  /** Patches the addon if it is at the expected generation. Returns whether that succeeded. */
  private async put(change: Change, basedOn: number): Promise<boolean> {
    try {
      this.record ??= { before: this.base, ownGeneration: 0 }
      this.pendingChanges.set(this.name, this.record)
      const patch: PatchRequest = { ...change, suspend: true, generation: basedOn }
      const answer = await this.api.patch(this.name, patch)
      this.recordWrite(answer.generation, change)
      return true
    } catch (err) {
      const error = asApiError(err)
      const before = this.last?.generation === basedOn ? this.last : undefined
      if (before && (error.maybeApplied || error.code === 'conflict')) {
        this.unconfirmed = { basedOn: before, change }
        const now = await this.api.addon(this.name).catch(() => undefined) // checked again on the next update
        if (now && this.confirmWrite(now.doc)) return true
        if (now && now.doc.generation === basedOn && !error.maybeApplied) this.unconfirmed = undefined
      }
      const theirs = await conflictingGeneration(this.api, this.name, basedOn, error)
      if (theirs !== undefined) {
        this.set({ conflict: theirs, values: undefined })
        return false
      }
      if (error.maybeApplied && this.record) this.record = { ...this.record, ownGeneration: 0 }
      if (this.record) this.pendingChanges.set(this.name, this.record)
      this.set({ error, values: undefined })
      return false
    }
  }

  private setOwnGeneration(ownGeneration: number) {
    this.record = { before: this.record?.before, ownGeneration }
    this.pendingChanges.set(this.name, this.record)
    this.set({ ownGeneration })
  }

  /** Installs exactly the displayed plan. Returns whether the server accepted it. */
  async install(shown: AddonChart): Promise<boolean> {
    if (this.state.installing || this.running) return false
    this.set({ installing: true, error: undefined, planChanged: false })
    try {
      const { doc, etag } = await this.api.addon(this.name)
      if (doc.generation !== shown.generation) {
        this.set({ conflict: doc.generation })
        return false
      }
      if (!deepEqual(doc.plan, shown.plan)) {
        this.set({ planChanged: true })
        return false
      }
      await this.api.install(this.name, shown.generation, etag)
      this.forget()
      return true
    } catch (err) {
      const error = asApiError(err)
      if (error.code === 'conflict') this.set({ planChanged: true })
      else this.set({ error })
      return false
    } finally {
      this.set({ installing: false })
    }
  }

  /** The addon before this tab's first write, if there was one. */
  original(): AddonChart | undefined {
    return this.record?.before
  }

  /** Reverts all pending changes. `shown` is the addon that the user saw when confirming. */
  async cancel(shown: AddonChart, installs: Install[]): Promise<CancelResult> {
    await this.running
    try {
      const { doc } = await this.api.addon(this.name)
      const before = this.record?.before
      const target = revertTarget(doc, before, installs)
      if (!target) return { outcome: 'no-target' }
      const { to } = target
      const verdict = to === before ? decideRevert(doc, { before, ownGeneration: this.record?.ownGeneration ?? 0 }) : this.decideFromHistory(doc, shown, to)
      if (verdict.do === 'write') {
        try {
          await sendRevert(this.api, this.name, verdict.patch, doc.generation)
        } catch (err) {
          const now = asApiError(err).maybeApplied ? await this.api.addon(this.name).catch(() => undefined) : undefined
          if (now && wasApplied(doc, verdict.patch, now.doc)) {
            this.forget()
            return { outcome: 'reverted', to }
          }
          if ((await conflictingGeneration(this.api, this.name, doc.generation, asApiError(err))) === undefined) throw err
          this.forget()
          return { outcome: 'conflict' }
        }
      }
      this.forget()
      if (verdict.do === 'write') return { outcome: 'reverted', to }
      return verdict.why === 'unchanged' ? { outcome: verdict.why, to } : { outcome: verdict.why }
    } catch (err) {
      return { outcome: asApiError(err) }
    }
  }

  /** Reverts only if the addon is still as displayed, or as our last write left it. */
  private decideFromHistory(doc: AddonChart, shown: AddonChart, to: AddonSpec): RevertDecision {
    if (doc.generation !== shown.generation && doc.generation !== this.record?.ownGeneration) return { do: 'nothing', why: 'conflict' }
    if (!doc.suspended) return { do: 'nothing', why: 'installed' }
    return { do: 'write', patch: revertPatch(doc, to) }
  }
}

export type CancelResult = { outcome: 'reverted' | 'unchanged'; to: AddonSpec } | { outcome: 'installed' | 'conflict' | 'no-target' | ApiError; to?: undefined }

/** Returns the addon's current generation if the write failed because of a concurrent change. */
export async function conflictingGeneration(api: Api, name: string, basedOn: number, error: ApiError): Promise<number | undefined> {
  if (error.code !== 'conflict' || basedOn === 0) return undefined
  try {
    const { doc } = await api.addon(name)
    return doc.generation === basedOn ? undefined : doc.generation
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
