import { stringify } from '../api/json'
import type { Input } from '../api/types'
import { escapeInvisible } from '../ui/text'
import type { Field, ControlKind } from './fields'
import {
  hasType,
  typeOf,
  validate,
  validateType,
  withArticle,
  formatValue,
  parseInput,
  parseEntry,
  type ParseResult,
} from './validate'
import { isObject } from './tree'
import { fieldToJson, isBlank } from './yaml'

// Conversions between values and the contents of form controls.

/** Picks the control for a value, falling back to the editor for YAML if the field's own control cannot represent it. */
export function controlOf(field: Field, value: unknown): ControlKind {
  const { kind, input } = field
  if (value === undefined) return kind
  switch (kind) {
    case 'text':
      return typeof value === 'string' ? kind : 'json'
    case 'number':
      return hasType('number', value) ? kind : 'json'
    case 'check':
      return typeof value === 'boolean' ? kind : 'json'
    case 'list':
      return Array.isArray(value) && input.listOf && value.every((v) => hasType(input.listOf ?? 'string', v))
        ? kind
        : 'json'
    case 'map':
      return isObject(value) && input.mapOf && Object.values(value).every((v) => hasType(input.mapOf ?? 'string', v))
        ? kind
        : 'json'
    default:
      return kind
  }
}

/** Returns the text of a string or number input. */
export function textOf(value: unknown): string {
  if (value === undefined) return ''
  return typeof value === 'string' ? value : stringify(value)
}

/** Parses and validates YAML or JSON. */
export function parseDocument(input: Input, text: string): ParseResult {
  if (isBlank(text)) return { cleared: true }
  const json = fieldToJson(text)
  return typeof json === 'string' ? parseInput(input, json) : { problem: `is not valid YAML at ${json.problem}` }
}

export function fromText(field: Field, control: ControlKind, text: string): ParseResult {
  if (control !== 'json') return parseInput(field.input, text)
  if (field.kind === 'json') return parseDocument(field.input, text)

  // The fallback parses any value, and then validates it against the field's type.
  const read = parseDocument({ ...field.input, type: 'json', enum: [] }, text)
  if (!('value' in read)) return read
  const wrongType = validateType(field.input.type, read.value)
  if (wrongType) return { problem: `${wrongType}, not ${withArticle(typeOf(read.value))}` }
  const problem = validate(field.input, read.value)
  return problem ? { problem } : read
}

/** Whether an empty string is known to be valid, and differs from the default. Only the server checks patterns and formats. */
export function offersEmptyString({ input }: Field): boolean {
  if (input.pattern || input.format || input.chartValue === '') return false
  return validate(input, '') === undefined
}

export interface Option {
  text: string
  value: unknown
}

/** Labels enum values, using JSON where two would look alike, such as 1 and "1". */
export function optionsOf(values: unknown[]): Option[] {
  const plain = values.map(formatValue)
  return values.map((value, i) => ({
    value,
    text: plain.filter((p) => p === plain[i]).length > 1 ? escapeInvisible(stringify(value)) : (plain[i] ?? ''),
  }))
}

/** A row of a list or map editor. The id is only a React key. */
export interface Row {
  id: number
  name: string
  text: string
  /** False for a newly added row that has not been edited. Such rows are ignored. */
  given: boolean
}

export function rowsOf(control: 'list' | 'map', value: unknown): Row[] {
  const entries: [string, unknown][] = Array.isArray(value)
    ? value.map((v) => ['', v])
    : control === 'map' && isObject(value)
      ? Object.entries(value)
      : []
  return entries.map(([name, v], id) => ({ id, name, text: typeof v === 'string' ? v : stringify(v), given: true }))
}

/** Parses rows. No rows means an empty list, or an unset map, since maps merge with the chart's defaults. */
export function fromRows(field: Field, control: 'list' | 'map', rows: Row[]): ParseResult {
  const type = (control === 'list' ? field.input.listOf : field.input.mapOf) ?? 'string'
  const entries: [string, unknown][] = []
  const noun = control === 'list' ? 'item' : 'entry'
  const names = new Set<string>()
  for (const [i, row] of rows.entries()) {
    if (!row.given) continue
    const invalid = (problem: string) => ({ problem: `${noun} ${i + 1} ${problem}`, row: i })
    if (control === 'map' && row.name === '') return invalid('has no name')
    if (names.has(row.name) && control === 'map') return invalid('has a duplicate name')
    names.add(row.name)
    if (row.text === '' && type !== 'string') return invalid('is empty: fill it in or remove it')
    const one = type === 'string' ? { value: row.text } : parseEntry(type, row.text)
    if ('problem' in one) return invalid(one.problem)
    if ('value' in one) entries.push([row.name, one.value])
  }
  if (control === 'list') {
    const problem = validate(
      field.input,
      entries.map(([, v]) => v),
    )
    return problem ? { problem } : { value: entries.map(([, v]) => v) }
  }
  return entries.length === 0 ? { cleared: true } : { value: Object.fromEntries(entries) }
}
