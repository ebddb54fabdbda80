/** typed: there are edits to send. failed: sending them failed. */
export type Unsent = 'nothing' | 'typed' | 'failed'

export interface Part {
  /** Sends the valid edits and keeps the invalid ones. Returns whether all were valid. */
  send: () => boolean
  drop: () => void
}

/** Tracks unsaved edits across a form, so the page can flush them before installing or navigating. */
export class Unsaved {
  private readonly parts = new Map<string, Part>()
  private readonly states = new Map<string, Unsent>()
  private readonly listeners = new Set<() => void>()

  subscribe = (changed: () => void) => {
    this.listeners.add(changed)
    return () => {
      this.listeners.delete(changed)
    }
  }

  now = (): Unsent => {
    const all = [...this.states.values()]
    return all.includes('failed') ? 'failed' : all.includes('typed') ? 'typed' : 'nothing'
  }

  /** Returns a function that unregisters the editor. */
  join(id: string, part: Part): () => void {
    this.parts.set(id, part)
    return () => {
      this.parts.delete(id)
      this.say(id, 'nothing')
    }
  }

  say(id: string, state: Unsent) {
    const before = this.now()
    if (state === 'nothing') this.states.delete(id)
    else this.states.set(id, state)
    if (this.now() !== before) for (const changed of this.listeners) changed()
  }

  /** Sends all edits. Returns whether all were valid. */
  send = (): boolean => [...this.parts.values()].map((p) => p.send()).every((fine) => fine)

  /** Resends only failed edits, not those that the user is still typing. */
  again = (): boolean => [...this.parts].filter(([id]) => this.states.get(id) === 'failed').map(([, p]) => p.send()).every((fine) => fine)

  drop = () => {
    for (const p of this.parts.values()) p.drop()
  }
}
