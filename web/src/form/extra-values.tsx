import { useMemo } from 'react'
import { stringify } from '../api/json'
import type { Values } from '../api/types'
import { sanitize } from '../ui/text'
import { parseDocument } from './control'
import { DocumentEditor } from './document-editor'
import { useDocumentText } from './document-text'
import { extraValuesId, extraValues, validateExtraValues, type Edit } from './edit-buffer'
import type { Form } from './fields'
import { FieldLayout, Warning } from './field-layout'
import { lineOf } from './json-scanner'
import { suspectedSecrets } from './secret-detection'
import type { FieldError, ParseResult } from './validate'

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

const label = 'YAML or JSON'

const noInput = { path: '', type: 'json' as const, required: false, requiredInGroup: false, secret: false, order: 0 }

export function parseExtraValues(form: Form, text: string): ParseResult {
  const read = parseDocument(noInput, text)
  if ('cleared' in read) return { value: {} }
  if ('problem' in read) return read
  const problem = validateExtraValues(form, read.value)
  return problem ? { problem } : read
}

const plainSecretsText = (paths: string[]) =>
  `These look like secrets, but are stored as plain values: ${sanitize(paths.join(', '))}. ` +
  'To store one in a Secret, remove it here and pass it to the CLI with --set-secret.'

/** Editor for values that have no field, so that every value is visible. */
export function ExtraValues({ form, values, edit, errors, disabled, onEdit, onEnter, onLeave }: Props) {
  const others = useMemo(() => extraValues(form, values), [form, values])
  const keys = Object.keys(others)
  const text = useDocumentText(keys.length === 0 ? undefined : others, edit)
  const secrets = useMemo(() => suspectedSecrets(others), [others])
  const invalid = edit?.flushed && 'problem' in edit.result ? edit.result.problem : undefined
  const refused = edit === undefined && keys.length > 0 ? validateExtraValues(form, others) : undefined
  const problem = invalid ?? refused
  const noFields = form.fields.length === 0
  return (
    <div role="presentation" onFocus={() => onEnter(extraValuesId)} onBlur={() => onLeave(extraValuesId)}>
      <FieldLayout
        id={extraValuesId}
        label={label}
        path={label}
        required=""
        changed={false}
        errors={problem ? [{ problem }] : errors}
        status={keys.length === 0 ? '' : `Set: ${keys.map((k) => stringify(k)).join(', ')}`}
        help={noFields ? 'The chart declares no inputs' : 'Extra values not covered by the form'}
      >
        {(wiring) => (
          <DocumentEditor
            {...wiring}
            label={label}
            value={text}
            errorLine={lineOf(invalid)}
            readOnly={disabled}
            onChange={(next) => onEdit(next, parseExtraValues(form, next))}
          />
        )}
      </FieldLayout>
      {secrets.length > 0 ? <Warning>{plainSecretsText(secrets)}</Warning> : null}
    </div>
  )
}
