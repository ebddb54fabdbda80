/** typed: there are edits to send. failed: sending them failed. */
export type UnsavedState = 'nothing' | 'typed' | 'failed'

export interface Editor {
  /** Sends the valid edits and keeps the invalid ones. Returns whether all were valid. */
  send: () => boolean
  drop: () => void
}

/** Tracks unsaved edits across a form, so the page can flush them before installing or navigating. */
export class UnsavedTracker {
  private readonly parts = new Map<string, Editor>()
  private readonly states = new Map<string, UnsavedState>()
  private readonly listeners = new Set<() => void>()

  subscribe = (changed: () => void) => {
    this.listeners.add(changed)
    return () => {
      this.listeners.delete(changed)
    }
  }

  getSnapshot = (): UnsavedState => {
    const all = [...this.states.values()]
    return all.includes('failed') ? 'failed' : all.includes('typed') ? 'typed' : 'nothing'
  }

  /** Returns a function that unregisters the editor. */
  register(id: string, part: Editor): () => void {
    this.parts.set(id, part)
    return () => {
      this.parts.delete(id)
      this.setState(id, 'nothing')
    }
  }

  setState(id: string, state: UnsavedState) {
    const before = this.getSnapshot()
    if (state === 'nothing') this.states.delete(id)
    else this.states.set(id, state)
    if (this.getSnapshot() !== before) for (const changed of this.listeners) changed()
  }

  /** Sends all edits. Returns whether all were valid. */
  send = (): boolean => [...this.parts.values()].map((p) => p.send()).every((fine) => fine)

  /** Resends only failed edits, not those that the user is still typing. */
  retryFailed = (): boolean => [...this.parts].filter(([id]) => this.states.get(id) === 'failed').map(([, p]) => p.send()).every((fine) => fine)

  drop = () => {
    for (const p of this.parts.values()) p.drop()
  }
}
