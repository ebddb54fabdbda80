// Exact decimal arithmetic, so that floating-point rounding does not affect schema limits.

/** units × 10^exponent */
interface Decimal {
  units: bigint
  exponent: number
}

const written = /^(-?)([0-9]+)(?:\.([0-9]+))?(?:[eE]([+-]?[0-9]+))?$/

/** Beyond the range of a float64. */
const maxExponent = 400

function decimal(n: number | bigint): Decimal | undefined {
  return read(n.toString())
}

function read(text: string): Decimal | undefined {
  const parts = written.exec(text)
  if (!parts) return undefined // infinite
  const [, sign, whole = '', fraction = '', power = '0'] = parts
  const exponent = Number(power) - fraction.length
  if (Math.abs(exponent) > maxExponent) return undefined
  const units = BigInt(whole + fraction)
  return { units: sign ? -units : units, exponent }
}

/** Whether a JSON number survives parsing without loss of precision. Integers always do. */
export function isExact(text: string): boolean {
  const n = Number(text)
  if (/^-?[0-9]+$/.test(text)) return true
  const digits = text.replace(/[eE].*$/, '')
  if (!/[1-9]/.test(digits)) return true // any spelling of zero
  const a = read(text)
  const b = read(n.toString())
  if (!a || !b || n === 0) return false // overflow or underflow
  const [p, q] = aligned(a, b)
  return p === q
}

/** Scales both numbers to the smaller exponent. */
function aligned(a: Decimal, b: Decimal): [bigint, bigint] {
  const exponent = Math.min(a.exponent, b.exponent)
  const units = (d: Decimal) => d.units * 10n ** BigInt(d.exponent - exponent)
  return [units(a), units(b)]
}

/** Returns -1, 0 or 1. */
export function compare(a: number | bigint, b: number | bigint): number {
  const x = decimal(a)
  const y = decimal(b)
  if (!x || !y) return a < b ? -1 : a > b ? 1 : 0
  const [p, q] = aligned(x, y)
  return p < q ? -1 : p > q ? 1 : 0
}

/** Returns true if the result cannot be determined. */
export function isMultiple(a: number | bigint, of: number | bigint): boolean {
  const x = decimal(a)
  const y = decimal(of)
  if (!x || !y || y.units === 0n) return true
  const [p, q] = aligned(x, y)
  return p % q === 0n
}
