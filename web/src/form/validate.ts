import { parse, deepEqual, stringify } from '../api/json'
import type { Input, InputType } from '../api/types'
import { count, escapeInvisible } from '../ui/text'
import { compare, isMultiple } from './decimal'
import { maxDepth, formatPosition, scan, describeSyntaxError } from './json-scanner'
import { isObject } from './tree'

// Validates single inputs like the CLI does. Patterns and formats are left to the server, because a chart's regular
// expression could hang the browser.

/** A reason why a field's value is invalid. */
export interface FieldError {
  /** Continues a sentence about the value. If row is set, it starts by naming that row instead. */
  problem: string
  /** The index or the name of the invalid row in a list or map. */
  row?: number | string
}

/** The outcome of parsing a field. Error messages never repeat the typed value. */
export type ParseResult = { value: unknown } | { cleared: true } | FieldError

/** Parses and validates a field's text. String inputs are never coerced. */
export function parseInput(input: Input, text: string): ParseResult {
  if (text === '') return { cleared: true }
  return read(
    input.type === 'json' ? undefined : input.type,
    text,
    (value) => validate(input, value),
    input.keys?.length ?? (input.path === '' ? 0 : input.path.split('.').length),
  )
}

/** Parses one entry of a list or map. */
export function parseEntry(type: InputType, text: string): ParseResult {
  return read(type, text, (value) => validateType(type, value))
}

/** `level` is the input's nesting depth within the values. */
function read(
  type: InputType | undefined,
  text: string,
  problemOf: (value: unknown) => string | undefined,
  level = 0,
): ParseResult {
  let value: unknown = text
  if (type !== 'string') {
    const json = type === undefined ? text : text.trim()
    const { whole, duplicateKey, inexact, depth } = scan(json)
    if (type === undefined) {
      if (!whole) return { problem: `is not valid JSON: ${describeSyntaxError(text)}` }
      if (duplicateKey !== undefined) return { problem: `has duplicate key ${formatValue(duplicateKey)}` }
    }
    if (depth + level > maxDepth) return { problem: `must not be nested more than ${maxDepth} levels deep` }
    value = jsonOrText(json)
    if (holdsInfinity(value)) return { problem: 'cannot be held in JSON' }
    if (whole && inexact !== undefined)
      return {
        problem:
          type === undefined
            ? `has a number that would lose precision at ${formatPosition(text, inexact)}`
            : 'would lose precision',
      }
  }
  const problem = problemOf(value)
  return problem ? { problem } : { value }
}

function jsonOrText(text: string): unknown {
  try {
    return parse(text)
  } catch {
    return text
  }
}

function holdsInfinity(v: unknown): boolean {
  if (Array.isArray(v)) return v.some(holdsInfinity)
  if (isObject(v)) return Object.values(v).some(holdsInfinity)
  return typeof v === 'number' && !Number.isFinite(v)
}

/** Returns the first constraint that the value violates, if any. */
export function validate(input: Input, value: unknown): string | undefined {
  const found: string[] = []
  const wrongType = validateType(input.type, value)
  if (wrongType) found.push(wrongType)
  if (input.enum && input.enum.length > 0 && !input.enum.some((e) => deepEqual(e, value)))
    found.push('must be one of the allowed values')
  if (typeof value === 'string') found.push(...validateLength(input, Array.from(value).length))
  if (isNumber(value)) found.push(...validateNumber(input, value))
  return found.sort()[0]
}

function validateLength({ minLength: min, maxLength: max }: Input, length: number): string[] {
  const found = []
  if (min !== undefined && compare(length, min) < 0)
    found.push(compare(min, 1) === 0 ? 'must not be empty' : `must be at least ${min} characters long`)
  if (max !== undefined && compare(length, max) > 0) found.push(`must be at most ${count(max, 'character')} long`)
  return found
}

function validateNumber(input: Input, value: number | bigint): string[] {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf } = input
  const found = []
  if (minimum !== undefined && compare(value, minimum) < 0) found.push(`must be at least ${minimum}`)
  if (maximum !== undefined && compare(value, maximum) > 0) found.push(`must be at most ${maximum}`)
  if (exclusiveMinimum !== undefined && compare(value, exclusiveMinimum) <= 0)
    found.push(`must be more than ${exclusiveMinimum}`)
  if (exclusiveMaximum !== undefined && compare(value, exclusiveMaximum) >= 0)
    found.push(`must be less than ${exclusiveMaximum}`)
  if (multipleOf !== undefined && !isMultiple(value, multipleOf)) found.push(`must be a multiple of ${multipleOf}`)
  return found
}

export function validateType(type: InputType, value: unknown): string | undefined {
  return type === 'json' || hasType(type, value) ? undefined : `must be ${withArticle(type)}`
}

export const isNumber = (v: unknown): v is number | bigint => typeof v === 'number' || typeof v === 'bigint'

export function hasType(type: InputType, value: unknown): boolean {
  switch (type) {
    case 'integer':
      return typeof value === 'bigint' || Number.isInteger(value)
    case 'number':
      return isNumber(value)
    default:
      return typeof value === type
  }
}

export function typeOf(value: unknown): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return 'array'
  return isNumber(value) ? 'number' : typeof value
}

export function withArticle(type: string): string {
  if (type === 'null') return type
  return /^[aio]/.test(type) ? `an ${type}` : `a ${type}`
}

/** Formats indented JSON with bigint support. */
export function formatJson(value: unknown, indent = ''): string {
  const deeper = indent + '  '
  const list = (open: string, lines: string[], close: string) =>
    lines.length === 0 ? open + close : `${open}\n${lines.map((l) => deeper + l).join(',\n')}\n${indent}${close}`
  if (Array.isArray(value))
    return list(
      '[',
      value.map((v) => formatJson(v, deeper)),
      ']',
    )
  if (isObject(value))
    return list(
      '{',
      Object.entries(value).map(([k, v]) => `${JSON.stringify(k)}: ${formatJson(v, deeper)}`),
      '}',
    )
  return stringify(value)
}

const maxShown = 60

/** Strings are quoted only if they are empty or have surrounding whitespace. */
function oneLine(value: unknown): string {
  const isPlain = typeof value === 'string' && value.trim() === value && value !== ''
  return isPlain ? value.replace(/\s+/g, ' ') : stringify(value)
}

function shorten(characters: string[]): string {
  const shown = characters.length > maxShown ? [...characters.slice(0, maxShown - 1), '…'] : characters
  return escapeInvisible(shown.join(''))
}

/** Formats a value on one line, and shortens a long one. */
export const formatValue = (value: unknown): string => shorten(Array.from(oneLine(value)))

/** Formats two values so that their first difference is visible. */
export function formatDifference(from: unknown, to: unknown): [string, string] {
  const format = oneLine(from) === oneLine(to) ? stringify : oneLine
  const before = Array.from(format(from))
  const after = Array.from(format(to))
  const differs = before.findIndex((character, i) => character !== after[i])
  const common = differs < 0 ? before.length : differs
  const start = common - maxShown / 2
  const fits = Math.max(before.length, after.length) <= maxShown
  const excerpt = (characters: string[]) => shorten(fits || start <= 0 ? characters : ['…', ...characters.slice(start)])
  return [excerpt(before), excerpt(after)]
}
