import type { InputState } from '../api/types'
import type { Edit } from './edit-buffer'
import type { Field, ControlKind } from './fields'
import type { FieldError, ParseResult } from './validate'

/** Shared by PlainField and its controls. */
export interface PlainProps {
  field: Field
  /** The title of the enclosing group. */
  group: string
  /** Undefined if unset. */
  value: unknown
  /** The deployed value. Meaningful only if `compared` is true. */
  before: unknown
  compared: boolean
  /** The addon has never been installed. */
  fresh: boolean
  edit: Edit | undefined
  /** The plan's errors for this field. */
  errors: FieldError[] | undefined
  state: InputState | undefined
  /** The plan predates this field's edit. */
  stale: boolean
  disabled: boolean
  onEdit: (field: Field, control: ControlKind, draft: unknown, result: ParseResult) => void
  onEnter: (id: string) => void
  onLeave: (id: string) => void
  /** Sends pending edits immediately. */
  onDone: () => boolean
}
