// JSON that preserves 64-bit integers, so values round-trip unchanged. Unsafe integers are parsed as bigint.

/** Integers with this many digits may be unsafe. */
const long = /[0-9]{16}/

/** Like JSON.parse, with bigint support. */
export function parse(text: string): unknown {
  const plain: unknown = JSON.parse(text)
  return long.test(text) ? exact(text) : plain
}

/** Assumes that JSON.parse has already validated the text. */
function exact(text: string): unknown {
  let at = 0
  const space = () => {
    while (' \t\n\r'.includes(text[at] ?? 'x')) at++
  }
  const string = (): string => {
    const start = at
    at++
    while (text[at] !== '"') at += text[at] === '\\' ? 2 : 1
    at++
    return JSON.parse(text.slice(start, at)) as string
  }
  const value = (): unknown => {
    space()
    switch (text[at]) {
      case '{': {
        const entries: [string, unknown][] = []
        at++
        space()
        while (text[at] !== '}') {
          const key = string()
          space()
          at++ // the colon
          entries.push([key, value()])
          space()
          if (text[at] === ',') {
            at++
            space()
          }
        }
        at++
        return Object.fromEntries(entries)
      }
      case '[': {
        const items: unknown[] = []
        at++
        space()
        while (text[at] !== ']') {
          items.push(value())
          space()
          if (text[at] === ',') {
            at++
            space()
          }
        }
        at++
        return items
      }
      case '"':
        return string()
      default: {
        const start = at
        while (!',]} \t\n\r'.includes(text[at] ?? ',')) at++
        const word = text.slice(start, at)
        if (/^-?[0-9]+$/.test(word) && !Number.isSafeInteger(Number(word))) return BigInt(word)
        return JSON.parse(word)
      }
    }
  }
  return value()
}

/** Reads an own property. Charts choose the keys, so "constructor" must not resolve through the prototype. */
export function own<T>(doc: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(doc, key) ? doc[key] : undefined
}

const isNone = (v: unknown) => v === undefined || typeof v === 'function' || typeof v === 'symbol'

/** Like JSON.stringify, with bigint support. */
export function stringify(value: unknown): string {
  if (typeof value === 'bigint') return value.toString()
  if (Array.isArray(value)) return `[${value.map((v) => (isNone(v) ? 'null' : stringify(v))).join(',')}]`
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).filter(([, v]) => !isNone(v))
    return `{${fields.map(([k, v]) => `${JSON.stringify(k)}:${stringify(v)}`).join(',')}}`
  }
  return JSON.stringify(value)
}

/** Ignores key order and undefined properties. */
export function same(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a) !== Array.isArray(b)) return false
  const from = a as Record<string, unknown>
  const to = b as Record<string, unknown>
  const keys = Object.keys(from).filter((k) => from[k] !== undefined)
  const others = Object.keys(to).filter((k) => to[k] !== undefined)
  return keys.length === others.length && keys.every((k) => Object.hasOwn(to, k) && same(from[k], to[k]))
}
