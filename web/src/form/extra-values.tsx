import { stringify } from '../api/json'
import type { Values } from '../api/types'
import { extraValuesId, extraValues, validateExtraValues, type Edit } from './edit-buffer'
import type { Form } from './fields'
import { FieldLayout, DocumentArea } from './field-layout'
import { formatJson, parseInput, type FieldError, type ParseResult } from './validate'
import { toJson } from './yaml'

interface Props {
  form: Form
  values: Values
  edit: Edit | undefined
  errors: FieldError[] | undefined
  disabled: boolean
  onEdit: (draft: string, result: ParseResult) => void
  onEnter: (id: string) => void
  onLeave: (id: string) => void
}

const noInput = { path: '', type: 'json' as const, required: false, requiredInGroup: false, secret: false, order: 0 }

export function parseExtraValues(form: Form, text: string): ParseResult {
  if (text.trim() === '') return { value: {} }
  const json = toJson(text)
  if (typeof json !== 'string') return { problem: `is not valid YAML at ${json.problem}` }
  const read = parseInput(noInput, json)
  if (!('value' in read)) return read
  const problem = validateExtraValues(form, read.value)
  return problem ? { problem } : read
}

/** Editor for values that have no field, so that every value is visible. */
export function ExtraValues({ form, values, edit, errors, disabled, onEdit, onEnter, onLeave }: Props) {
  const others = extraValues(form, values)
  const keys = Object.keys(others)
  const text = typeof edit?.draft === 'string' ? edit.draft : keys.length === 0 ? '' : formatJson(others)
  const invalid = edit?.flushed && 'problem' in edit.result ? edit.result.problem : undefined
  const refused = edit === undefined && keys.length > 0 ? validateExtraValues(form, others) : undefined
  const problem = invalid ?? refused
  const noFields = form.fields.length === 0
  return (
    <div role="presentation" onFocus={() => onEnter(extraValuesId)} onBlur={() => onLeave(extraValuesId)}>
      <FieldLayout
        id={extraValuesId}
        label="YAML or JSON"
        path="YAML or JSON"
        required=""
        changed={false}
        errors={problem ? [{ problem }] : errors}
        status={keys.length === 0 ? '' : `Set: ${keys.map((k) => stringify(k)).join(', ')}`}
        help={noFields ? 'The chart declares no inputs' : 'Extra values not covered by the form'}
      >
        {(wiring) => (
          <DocumentArea
            {...wiring}
            value={text}
            readOnly={disabled}
            onChange={(e) => onEdit(e.target.value, parseExtraValues(form, e.target.value))}
          />
        )}
      </FieldLayout>
    </div>
  )
}
