import { expect, it } from 'vitest'
import { getOwn, parse, deepEqual, stringify } from './json'

it('round-trips 64-bit integers', () => {
  const text =
    '{"a":9223372036854775807,"b":[-9007199254740993,1.5,{"c":"9223372036854775807","d\\"":18014398509481985}],"e":[],"f":{}}'
  expect(stringify(parse(text))).toBe(text)
})

it('matches JSON.parse otherwise', () => {
  const text =
    '{"long":"1234567890123456789", "n": 1e3, "t": true, "u": null, "s": "\\u00e9\\\\", "safe": 4503599627370496}'
  expect(parse(text)).toEqual(JSON.parse(text))
})

it('rejects invalid JSON', () => {
  expect(() => parse('{"a":12345678901234567890')).toThrow()
})

it('omits undefined properties', () => {
  expect(stringify({ a: undefined, b: [undefined], c: null })).toBe('{"b":[null],"c":null}')
})

it('ignores inherited properties', () => {
  const doc = parse('{"__proto__": "a", "toString": "b"}') as Record<string, string>
  expect([getOwn(doc, '__proto__'), getOwn(doc, 'toString'), getOwn(doc, 'constructor')]).toEqual(['a', 'b', undefined])
  expect(getOwn({}, '__proto__')).toBeUndefined()
  expect(stringify(doc)).toBe('{"__proto__":"a","toString":"b"}')
  expect(stringify({ a: Object, b: [Object] })).toBe('{"b":[null]}')
})

it('ignores key order when comparing', () => {
  expect(deepEqual({ a: 1, b: { c: [1, 2] } }, { b: { c: [1, 2] }, a: 1 })).toBe(true)
  expect(deepEqual({ a: [1, 2] }, { a: [2, 1] })).toBe(false)
  expect(deepEqual({ a: undefined }, {})).toBe(true)
  expect(deepEqual({ a: null }, {})).toBe(false)
  expect(deepEqual([], {})).toBe(false)
})
