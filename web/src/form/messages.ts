import { deepEqual } from '../api/json'
import type { Input, InputState, PlanValuesError } from '../api/types'
import { capitalize } from '../ui/text'
import type { Field, Form } from './fields'
import { formatDifference, formatValue, type FieldError } from './validate'

/** Turns a field's errors into a sentence. */
export function formatErrors(errors: FieldError[]): string {
  const text = errors.map((error) => error.problem).join('; ')
  return errors[0]?.row === undefined ? `Value ${text}` : capitalize(text)
}

/** Formats "[0].path" as "item 1, path". */
export function formatSubpath(inside: string): string {
  return (inside.match(/\[\d+\]|[^.[\]]+/g) ?? [inside])
    .map((step) => (step.startsWith('[') ? `item ${Number(step.slice(1, -1)) + 1}` : step))
    .join(', ')
}

/** Summarizes an input's type and constraints. A pattern is hard to read, so it appears only if nothing else explains the input. */
function limitsText(i: Input): string {
  const out: string[] = []
  const of = i.listOf ?? i.mapOf
  if (i.listOf) out.push(`a list of ${plural(i.listOf)}`)
  else if (i.mapOf) out.push(`a map of ${plural(i.mapOf)}`)
  else if (i.type === 'integer') out.push('an integer')
  else if (i.type === 'number') out.push('a number')
  else if (i.type === 'json' && !i.enum && !i.secret) out.push('as YAML or JSON')
  if (!of) {
    if (i.minimum !== undefined) out.push(`at least ${i.minimum}`)
    if (i.exclusiveMinimum !== undefined) out.push(`more than ${i.exclusiveMinimum}`)
    if (i.maximum !== undefined) out.push(`at most ${i.maximum}`)
    if (i.exclusiveMaximum !== undefined) out.push(`less than ${i.exclusiveMaximum}`)
    if (i.multipleOf !== undefined) out.push(`a multiple of ${i.multipleOf}`)
    if (i.minLength !== undefined && i.minLength > 1) out.push(`at least ${i.minLength} characters`)
    if (i.maxLength !== undefined) out.push(`at most ${i.maxLength} characters`)
    if (i.format) out.push(`in the format ${formatValue(i.format)}`)
    const explained = i.description !== undefined || i.examples !== undefined || i.format !== undefined
    if (i.pattern && !explained) out.push(`matching ${formatValue(i.pattern)}`)
  }
  return capitalize(out.join(', '))
}

const maxExamples = 3

const examplesText = (input: Input | undefined) => input?.examples?.slice(0, maxExamples).map(formatValue).join(' or ')

/** Replaces a pattern error with the examples of the input at its path, if it has any. */
export function withExamples({ path, message, patternMismatch }: PlanValuesError, form: Form): string {
  const examples = examplesText(form.fields.find((field) => field.input.path === path)?.input)
  return examples && patternMismatch ? `must look like ${examples}` : message
}

/** Explains an input with its description, constraints and examples. */
export function helpText({ input }: Field): string {
  const examples = examplesText(input)
  const parts = [input.description ?? '', limitsText(input), examples ? `Example: ${examples}` : ''].filter(Boolean)
  return parts.map((part, i) => (i === parts.length - 1 || /[.!?]$/.test(part) ? part : `${part}.`)).join(' ')
}

function plural(type: string): string {
  switch (type) {
    case 'string':
      return 'strings'
    case 'integer':
      return 'integers'
    case 'boolean':
      return 'booleans'
    default:
      return 'numbers'
  }
}

/** Describes when an input is required, or returns '' if it is optional. */
export function requiredText({ input: i }: Field, groupTitle: string): string {
  if (i.generate) return ''
  if (i.required) return 'Required'
  if (i.requiredWhen) return `Required ${i.requiredWhen}`
  if (i.requiredInGroup && !i.conditional) return groupTitle ? `Required with ${groupTitle}` : 'Required'
  return i.conditional ? 'Depends on other inputs' : ''
}

interface FieldStatus {
  value: unknown
  /** The deployed value, if any. */
  before: unknown
  changed: boolean
  /** The addon has never been installed. */
  fresh: boolean
  state: InputState | undefined
}

/** Labels an unset input with the chart default, if known. */
export function defaultLabel(field: Field): string {
  return field.input.chartValue === undefined ? 'Default' : `Default (${displayValue(field, field.input.chartValue)})`
}

export function defaultHint(field: Field): string {
  return field.input.chartValue === undefined
    ? defaultLabel(field)
    : `Default: ${displayValue(field, field.input.chartValue)}`
}

function displayValue({ kind }: Field, v: unknown): string {
  if (kind === 'check' && typeof v === 'boolean') return v ? 'on' : 'off'
  return Array.isArray(v) && v.length === 0 ? 'empty list' : formatValue(v)
}

/** The schema's default may differ from the one in values.yaml. */
export const schemaDefaultLabel = 'Schema default'

function unsetText(field: Field, state: InputState | undefined): string {
  if (state === 'generated') return 'Generated automatically'
  if (state !== 'chart') return 'Not set'
  const controlShowsDefault = ['text', 'number', 'select'].includes(field.kind)
  return controlShowsDefault ? '' : defaultLabel(field)
}

/** Builds the status line: current value, new value and defaults. */
export function statusText(field: Field, { value, before, changed, fresh, state }: FieldStatus): string {
  const i = field.input
  const display = (v: unknown) => {
    if (v === undefined) return 'not set'
    if (i.holdsSecrets) return 'set'
    return displayValue(field, v)
  }
  const parts: string[] = []
  const given = value !== undefined
  const looksUnchanged = given && before !== undefined && !i.holdsSecrets && display(before) === display(value)
  if (changed && looksUnchanged) {
    const [from, to] = formatDifference(before, value)
    parts.push(`Current: ${from}`, `New: ${to}`)
  } else if (changed)
    parts.push(
      `Current: ${display(before)}`,
      `New: ${!given && state === 'chart' ? defaultLabel(field) : display(value)}`,
    )
  else if (!given) parts.push(unsetText(field, state))
  else if (value === '') parts.push('Set to an empty string')
  else if (value === null) parts.push('Set to null, which removes the chart default')
  else if (fresh) parts.push(`New: ${display(value)}`)
  else parts.push(Array.isArray(value) && value.length === 0 ? 'Set to an empty list' : 'Set')
  const chart = i.chartValue
  if (chart !== undefined && given) parts.push(defaultHint(field))
  // Omit the schema default if it equals the chart default.
  if (i.default !== undefined && (chart === undefined || !deepEqual(i.default, chart)) && state !== 'generated')
    parts.push(`${schemaDefaultLabel}: ${display(i.default)}`)
  return parts.filter(Boolean).map(capitalize).join(' · ')
}
