import { useState, useSyncExternalStore } from 'react'

export interface Editor {
  /** Passes on the valid edits and keeps the invalid ones. Returns whether all were valid. */
  send: () => boolean
  drop: () => void
}

/** Tracks text that is not in the draft yet, because it is invalid or still being typed. */
export class UnsavedTracker {
  private readonly editors = new Map<string, Editor>()
  private readonly dirty = new Set<string>()
  private readonly listeners = new Set<() => void>()

  subscribe = (changed: () => void) => {
    this.listeners.add(changed)
    return () => {
      this.listeners.delete(changed)
    }
  }

  getSnapshot = (): boolean => this.dirty.size > 0

  isDirty = (id: string): boolean => this.dirty.has(id)

  /** Returns a function that unregisters the editor. */
  register(id: string, editor: Editor): () => void {
    this.editors.set(id, editor)
    return () => {
      this.editors.delete(id)
      this.setDirty(id, false)
    }
  }

  setDirty(id: string, dirty: boolean) {
    if (dirty) this.dirty.add(id)
    else this.dirty.delete(id)
    for (const changed of this.listeners) changed()
  }

  /** Passes on all edits. Returns whether all were valid. */
  send = (): boolean => [...this.editors.values()].map((e) => e.send()).every((valid) => valid)

  drop = () => {
    for (const e of this.editors.values()) e.drop()
  }
}

/** Returns a page's tracker, and whether it has any text. */
export function useUnsaved() {
  const [unsaved] = useState(() => new UnsavedTracker())
  const typing = useSyncExternalStore(unsaved.subscribe, unsaved.getSnapshot)
  return { unsaved, typing }
}
