// JSON that preserves 64-bit integers, so values round-trip unchanged. Unsafe integers are parsed as bigint.

/** Integers with this many digits may be unsafe. */
const longInteger = /[0-9]{16}/

/** Like JSON.parse, with bigint support. */
export function parse(text: string): unknown {
  const plain: unknown = JSON.parse(text)
  return longInteger.test(text) ? parseWithBigInts(text) : plain
}

/** Assumes that JSON.parse has already validated the text. */
function parseWithBigInts(text: string): unknown {
  let pos = 0
  const space = () => {
    while (' \t\n\r'.includes(text[pos] ?? 'x')) pos++
  }
  const string = (): string => {
    const start = pos
    pos++
    while (text[pos] !== '"') pos += text[pos] === '\\' ? 2 : 1
    pos++
    return JSON.parse(text.slice(start, pos)) as string
  }
  const value = (): unknown => {
    space()
    switch (text[pos]) {
      case '{': {
        const entries: [string, unknown][] = []
        pos++
        space()
        while (text[pos] !== '}') {
          const key = string()
          space()
          pos++ // the colon
          entries.push([key, value()])
          space()
          if (text[pos] === ',') {
            pos++
            space()
          }
        }
        pos++
        return Object.fromEntries(entries)
      }
      case '[': {
        const items: unknown[] = []
        pos++
        space()
        while (text[pos] !== ']') {
          items.push(value())
          space()
          if (text[pos] === ',') {
            pos++
            space()
          }
        }
        pos++
        return items
      }
      case '"':
        return string()
      default: {
        const start = pos
        while (!',]} \t\n\r'.includes(text[pos] ?? ',')) pos++
        const word = text.slice(start, pos)
        if (/^-?[0-9]+$/.test(word) && !Number.isSafeInteger(Number(word))) return BigInt(word)
        return JSON.parse(word)
      }
    }
  }
  return value()
}

/** Reads an own property. Charts choose the keys, so "constructor" must not resolve through the prototype. */
export function getOwn<T>(doc: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(doc, key) ? doc[key] : undefined
}

const isOmitted = (v: unknown) => v === undefined || typeof v === 'function' || typeof v === 'symbol'

/** Like JSON.stringify, with bigint support. */
export function stringify(value: unknown): string {
  if (typeof value === 'bigint') return value.toString()
  if (Array.isArray(value)) return `[${value.map((v) => (isOmitted(v) ? 'null' : stringify(v))).join(',')}]`
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).filter(([, v]) => !isOmitted(v))
    return `{${fields.map(([k, v]) => `${JSON.stringify(k)}:${stringify(v)}`).join(',')}}`
  }
  return JSON.stringify(value)
}

/** Ignores key order and undefined properties. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a) !== Array.isArray(b)) return false
  const from = a as Record<string, unknown>
  const to = b as Record<string, unknown>
  const keys = Object.keys(from).filter((k) => from[k] !== undefined)
  const others = Object.keys(to).filter((k) => to[k] !== undefined)
  return keys.length === others.length && keys.every((k) => Object.hasOwn(to, k) && deepEqual(from[k], to[k]))
}
