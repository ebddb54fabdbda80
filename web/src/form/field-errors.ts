import type { PlanValuesError } from '../api/types'
import { extraValuesId } from './edit-buffer'
import { fieldAt, type Field, type Form } from './fields'
import { formatSubpath, withExamples } from './messages'
import type { FieldError } from './validate'

/** Groups a plan's errors by the ID of the field that shows them. */
export function errorsByField(form: Form, errors: PlanValuesError[]): Map<string, FieldError[]> {
  const byField = new Map<string, FieldError[]>()
  for (const error of errors) {
    if (error.path === '') continue // shown only in the error summary
    const [id, located] = locate(form, error)
    byField.set(id, [...(byField.get(id) ?? []), located])
  }
  return byField
}

function locate(form: Form, error: PlanValuesError): [id: string, error: FieldError] {
  const { path, missing } = error
  const message = withExamples(error, form)
  const field = fieldAt(form, path)
  if (field) return [field.id, errorInField(field, path, message)]
  const inGroup = fieldOfGroup(form, path)
  if (inGroup) return [inGroup.id, { problem: `is ${missing ? 'missing' : 'invalid'}: ${path} ${message}` }]
  return [extraValuesId, { problem: `is invalid at ${path}: ${message}` }]
}

/** Describes an error at or below a field's path, naming the row if there is one. */
function errorInField(field: Field, path: string, message: string): FieldError {
  const subpath = path.slice(field.input.path.length).replace(/^\./, '')
  if (subpath === '') return { problem: message }
  const index = /^\[(\d+)\]$/.exec(subpath)?.[1]
  if (field.kind === 'list' && index !== undefined) {
    const row = Number(index)
    return { problem: `item ${row + 1} ${message}`, row }
  }
  if (field.kind === 'map' && !subpath.startsWith('[')) return { problem: `entry ${subpath} ${message}`, row: subpath }
  return { problem: `is invalid at ${formatSubpath(subpath)}: ${message}` }
}

/** Picks the field on which to show a group's error. */
export function fieldOfGroup(form: Form, path: string): Field | undefined {
  const fields = form.fields.filter((f) => f.kind !== 'none' && f.input.path.startsWith(`${path}.`))
  return fields.find((f) => f.input.requiredInGroup) ?? fields[0]
}
