import { isObject } from './tree'
import { isExact } from './decimal'

// Finds problems that JSON.parse ignores, or reports by quoting the input, which may contain secrets.

interface ScanResult {
  /** The text is exactly one JSON document. */
  whole: boolean
  /** Offset at which scanning stopped. */
  end: number
  /** The first duplicate key. JSON.parse would silently keep the last value. */
  duplicateKey: string | undefined
  /** Offset of the first number that would lose precision. */
  inexact: number | undefined
  /** Maximum nesting depth. */
  depth: number
}

/** The API's nesting limit for values. */
export const maxDepth = 100

export function depthOf(v: unknown): number {
  if (!Array.isArray(v) && !isObject(v)) return 0
  return 1 + Math.max(0, ...Object.values(v).map(depthOf))
}

const token =
  /[{}[\]:,]|"(?:[ !#-[\]-\uffff]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"|-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?(?![0-9A-Za-z.])|(?:true|false|null)(?!\w)/y
const space = /[ \t\r\n]*/y

type Expected = 'value' | 'first item' | 'key' | 'first key' | 'colon' | 'next' | 'end'

export function scan(text: string): ScanResult {
  /** One entry per open container: the keys of an object, or undefined for an array. */
  const stack: (Set<string> | undefined)[] = []
  let expected: Expected = 'value'
  let duplicateKey: string | undefined
  let inexact: number | undefined
  let depth = 0
  let at = 0
  const next = (re: RegExp) => {
    re.lastIndex = at
    return re.exec(text)?.[0]
  }
  for (;;) {
    at += next(space)?.length ?? 0
    const word = next(token)
    if (word === undefined)
      return { whole: expected === 'end' && at === text.length, end: at, duplicateKey, inexact, depth }
    const then = step(expected, word, stack)
    if (then === undefined) return { whole: false, end: at, duplicateKey, inexact, depth }
    depth = Math.max(depth, stack.length)
    if (/^[-0-9]/.test(word) && !isExact(word)) inexact ??= at
    if (then === 'colon') {
      const key = JSON.parse(word) as string
      const keys = stack.at(-1)
      if (keys?.has(key)) duplicateKey ??= key
      keys?.add(key)
    }
    expected = then
    at += word.length
  }
}

/** Returns the next state, or undefined if the token is unexpected. */
function step(expected: Expected, word: string, stack: (Set<string> | undefined)[]): Expected | undefined {
  const after = (): Expected => (stack.length === 0 ? 'end' : 'next')
  const inObject = stack.at(-1) !== undefined
  switch (expected) {
    case 'first item':
    case 'value':
      if (word === '{') {
        stack.push(new Set())
        return 'first key'
      }
      if (word === '[') {
        stack.push(undefined)
        return 'first item'
      }
      if (word === ']' && expected === 'first item') {
        stack.pop()
        return after()
      }
      return /^["\-0-9tfn]/.test(word) ? after() : undefined
    case 'first key':
    case 'key':
      if (word === '}' && expected === 'first key') {
        stack.pop()
        return after()
      }
      return word.startsWith('"') ? 'colon' : undefined
    case 'colon':
      return word === ':' ? 'value' : undefined
    case 'next':
      if (word === ',') return inObject ? 'key' : 'value'
      if (word !== (inObject ? '}' : ']')) return undefined
      stack.pop()
      return after()
    case 'end':
      return undefined
  }
}

/** Describes a syntax error without quoting the text. */
export function describeSyntaxError(text: string): string {
  const { end } = scan(text)
  const place = formatPosition(text, end)
  return end >= text.trimEnd().length ? `unexpected end of input at ${place}` : `syntax error at ${place}`
}

/** Formats an offset as a 1-based line and column. */
export function formatPosition(text: string, at: number): string {
  const lines = text.slice(0, at).split('\n')
  return `line ${lines.length}, column ${Array.from(lines.at(-1) ?? '').length + 1}`
}

/** Returns the line of the position that formatPosition wrote into a message. */
export function lineOf(message: string | undefined): number | undefined {
  const line = /\bline (\d+), column \d/.exec(message ?? '')?.[1]
  return line === undefined ? undefined : Number(line)
}
