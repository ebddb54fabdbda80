import { stringify } from '../api/json'
import type { Values } from '../api/types'
import { rest, restOf, restProblem, type Edit } from './editing'
import type { Form } from './fields'
import { Frame } from './frame'
import { pretty, typed, type Result } from './judge'

interface Props {
  form: Form
  values: Values
  edit: Edit | undefined
  error: string | undefined
  disabled: boolean
  onEdit: (draft: string, result: Result) => void
  onEnter: (id: string) => void
  onLeave: (id: string) => void
}

const noInput = { path: '', type: 'json' as const, required: false, requiredInGroup: false, secret: false, order: 0 }

export function fromRest(form: Form, text: string): Result {
  if (text.trim() === '') return { value: {} }
  const read = typed(noInput, text)
  if (!('value' in read)) return read
  const problem = restProblem(form, read.value)
  return problem ? { problem } : read
}

/** JSON editor for values that have no field, so that every value is visible. */
export function Rest({ form, values, edit, error, disabled, onEdit, onEnter, onLeave }: Props) {
  const others = restOf(form, values)
  const keys = Object.keys(others)
  const text = typeof edit?.draft === 'string' ? edit.draft : keys.length === 0 ? '' : pretty(others)
  const problem = edit?.told && 'problem' in edit.result ? edit.result.problem : undefined
  const refused = edit === undefined && keys.length > 0 ? restProblem(form, others) : undefined
  const alone = form.fields.length === 0
  return (
    <div role="presentation" onFocus={() => onEnter(rest)} onBlur={() => onLeave(rest)}>
      <Frame
        id={rest}
        label="JSON"
        path="JSON"
        required=""
        changed={false}
        error={problem ?? refused ?? error}
        status={keys.length === 0 ? 'None' : `Set: ${keys.map((k) => stringify(k)).join(', ')}`}
        help={alone ? 'The chart declares no inputs' : 'Extra values not covered by the form'}
      >
        {(wiring) => (
          <textarea
            {...wiring}
            className="control"
            value={text}
            rows={Math.min(16, Math.max(3, text.split('\n').length))}
            autoComplete="off"
            spellCheck={false}
            readOnly={disabled}
            onChange={(e) => onEdit(e.target.value, fromRest(form, e.target.value))}
          />
        )}
      </Frame>
    </div>
  )
}
