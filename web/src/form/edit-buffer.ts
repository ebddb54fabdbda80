import { deepEqual } from '../api/json'
import type { Change, Values } from '../api/types'
import type { Form, ControlKind } from './fields'
import type { FieldError, ParseResult } from './validate'
import { getIn, isObject, setIn, deleteIn, type Keys } from './tree'

/** A local edit of one field. */
export interface Edit {
  keys: Keys
  /** Fixed for the duration of the edit, so that the control does not change while the user types. */
  control: ControlKind
  draft: unknown
  result: ParseResult
  /** The debounce has elapsed, so validation errors may be shown. */
  flushed: boolean
  /** The values included this edit, so a different value now is a later change. */
  saved?: boolean
}

export type Edits = ReadonlyMap<string, Edit>

/** ID of the editor for values that have no field. Its edit replaces all of them. */
export const extraValuesId = 'inputs-rest'

/** Returns the values that no field covers. */
export function extraValues(form: Form, values: Values): Values {
  return form.fields.reduce((left, field) => deleteIn(left, field.keys), values)
}

export function validateExtraValues(form: Form, value: unknown): string | undefined {
  if (!isObject(value)) return 'must be a mapping, such as key: value'
  if (Object.hasOwn(value, 'zaentrum')) return 'must not contain the key zaentrum, which is reserved for the platform'
  const field = form.fields.find((f) => getIn(value, f.keys) !== undefined)
  return field ? `must not contain ${field.input.path}, which has its own field` : undefined
}

/** Applies the valid edits and preserves all other values. */
export function applyEdits(form: Form, values: Values, edits: Edits): Values {
  let out = values
  const whole = edits.get(extraValuesId)?.result
  if (whole && !('problem' in whole)) {
    let base: Values = 'value' in whole && isObject(whole.value) ? whole.value : {}
    for (const { keys } of form.fields) {
      const there = getIn(values, keys)
      if (there !== undefined) base = setIn(base, keys, there)
    }
    out = base
  }
  for (const [id, { keys, result }] of edits) {
    if (id === extraValuesId || 'problem' in result) continue
    out = 'value' in result ? setIn(out, keys, result.value) : deleteIn(out, keys)
  }
  return out
}

export interface EditContext {
  form: Form
  values: Values
  onChange: (change: Change) => void
  /** Announces a validation error to screen readers. */
  announceError: (id: string, error: FieldError) => void
}

/** How long typing must pause before the text is passed on. */
export const debounceMs = 700

/** Holds edits until the values include them. Passes on a choice at once, and text after a debounce or on blur. */
export class EditBuffer {
  private edits: Edits = new Map()
  private readonly listeners = new Set<() => void>()
  private base: EditContext | undefined
  private timer: ReturnType<typeof setTimeout> | undefined
  private focusedId: string | undefined

  subscribe = (changed: () => void) => {
    this.listeners.add(changed)
    return () => {
      this.listeners.delete(changed)
    }
  }

  getSnapshot = (): Edits => this.edits

  private set(next: Edits) {
    this.edits = next
    for (const changed of this.listeners) changed()
  }

  /** Updates the base values and drops saved edits, except in the focused field. */
  rebase(base: EditContext) {
    if (this.base) this.dropReplaced(this.base.values, base.values)
    this.base = base
    this.pruneSaved()
  }

  /** Drops the invalid text of a field whose value has been set in another way, such as by an import. */
  private dropReplaced(before: Values, after: Values) {
    const isReplaced = (id: string, { keys, result }: Edit) =>
      'problem' in result &&
      id !== this.focusedId &&
      id !== extraValuesId &&
      !deepEqual(getIn(before, keys), getIn(after, keys))
    const left = [...this.edits].filter(([id, edit]) => !isReplaced(id, edit))
    if (left.length < this.edits.size) this.set(new Map(left))
  }

  private pruneSaved() {
    const { base } = this
    if (!base) return
    let changed = false
    const left = new Map<string, Edit>()
    for (const [id, edit] of this.edits) {
      const saved = isSaved(base, id, edit)
      if (saved ? id === this.focusedId : !edit.saved) left.set(id, saved ? { ...edit, saved } : edit)
      changed ||= left.get(id)?.saved !== edit.saved || !left.has(id)
    }
    if (changed) this.set(left)
  }

  edit(id: string, keys: Keys, control: ControlKind, draft: unknown, result: ParseResult) {
    const next = new Map(this.edits)
    next.delete(id) // move to the end, so the latest edit is applied last
    next.set(id, { keys, control, draft, result, flushed: false })
    this.set(next)
    clearTimeout(this.timer)
    if (control === 'check' || control === 'select') this.flush()
    else this.timer = setTimeout(() => this.flush(), debounceMs)
  }

  /** Tracks the focused field. */
  enter(id: string) {
    this.focusedId = id
  }

  leave(id: string) {
    if (this.focusedId === id) this.focusedId = undefined
    if (this.timer !== undefined) this.flush()
    this.pruneSaved()
  }

  /** Sends pending edits. Returns whether all of them are valid. */
  flush = (): boolean => {
    clearTimeout(this.timer)
    this.timer = undefined
    const { base } = this
    if (!base) return true
    for (const [id, { result, flushed }] of this.edits)
      if (!flushed && 'problem' in result) base.announceError(id, result)
    if ([...this.edits.values()].some((e) => !e.flushed))
      this.set(new Map([...this.edits].map(([id, e]) => [id, { ...e, flushed: true }])))
    const next = applyEdits(base.form, base.values, this.edits)
    if (!deepEqual(next, base.values)) base.onChange({ values: next })
    return ![...this.edits.values()].some((e) => 'problem' in e.result)
  }

  /** Removes a plain value and sets it as a secret in a single change. */
  moveToSecret(path: string, keys: Keys, secret: string | undefined) {
    const { base } = this
    if (!base) return
    clearTimeout(this.timer)
    this.timer = undefined
    const values = deleteIn(applyEdits(base.form, base.values, this.edits), keys)
    base.onChange(secret ? { values, secretValues: { [path]: secret } } : { values })
  }

  /** Discards all edits. */
  drop = () => {
    this.stop()
    this.set(new Map())
  }

  /** Cancels the debounce, so that nothing is sent after unmount. */
  stop() {
    clearTimeout(this.timer)
    this.timer = undefined
  }
}

function isSaved(base: EditContext, id: string, { keys, result }: Edit): boolean {
  if ('problem' in result) return false
  const value = 'value' in result ? result.value : undefined
  return id === extraValuesId
    ? deepEqual(extraValues(base.form, base.values), value ?? {})
    : deepEqual(getIn(base.values, keys), value)
}
