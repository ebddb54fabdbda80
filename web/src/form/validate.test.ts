import { expect, it } from 'vitest'
import { parse, stringify } from '../api/json'
import type { Input } from '../api/types'
import { controlOf, fromRows, fromText, optionsOf, rowsOf, textOf } from './control'
import { compare, isMultiple } from './decimal'
import { fieldAt, buildForm } from './fields'
import { formatDifference, formatJson, parseInput, parseEntry } from './validate'
import { scan } from './json-scanner'
import { secretChoices } from './secret-field'
import { getIn, setIn, deleteIn } from './tree'

const input = (over: Partial<Input>): Input => ({
  path: 'x',
  type: 'json',
  required: false,
  requiredInGroup: false,
  secret: false,
  order: 0,
  ...over,
})
const fieldOf = (over: Partial<Input>) => {
  const [field] = buildForm([input(over)], []).fields
  if (!field) throw new Error('no field')
  return field
}

it('compares numbers exactly', () => {
  expect(compare(9007199254740993n, 9007199254740992)).toBeGreaterThan(0)
  expect(compare(0.1, 1e-1)).toBe(0)
  expect(compare(-1e300, -Infinity)).toBeGreaterThan(0)
  expect(compare(5n, Infinity)).toBeLessThan(0)
  expect([
    isMultiple(0.3, 0.1),
    isMultiple(1e-7, 1e-8),
    isMultiple(0.35, 0.1),
    isMultiple(9007199254740993n, 2),
  ]).toEqual([true, true, false, false])
})

it.each(['{"a":[1,2,{"b":null}],"c":"\\u0041\\n","d":-1.5e+10,"e":true}', ' [ ] ', '"x"', '0', '{"a":{}}'])(
  'scan accepts %s like JSON.parse',
  (text) => {
    JSON.parse(text)
    expect(scan(text).whole).toBe(true)
  },
)

it.each([
  '',
  '{',
  '[1,]',
  '{"a":1,}',
  '{a:1}',
  "'x'",
  '01',
  '1.',
  '.5',
  '+1',
  'nul',
  'trueish',
  '"\n"',
  '"\\x"',
  '{"a" 1}',
  '[1 2]',
  '1 2',
  '[}',
  '{]',
  'NaN',
  '{"a":1}}',
  '\u00a01',
])('scan rejects %j like JSON.parse', (text) => {
  expect(() => parse(text)).toThrow()
  expect(scan(text).whole).toBe(false)
})

it('finds duplicate keys per object', () => {
  expect(scan('[{"a":1},{"a":{"a":2}}]').duplicateKey).toBeUndefined()
  expect(scan('{"x":[{"\\u0061":1,"b":2,"a":3}]}').duplicateKey).toBe('a')
})

it('reports JSON errors without quoting values', () => {
  expect(parseInput(input({}), '{"a": canary}')).toEqual({
    problem: 'is not valid JSON: syntax error at line 1, column 7',
  })
  expect(parseInput(input({}), '{"a": 1, "a": 2}')).toEqual({ problem: 'has duplicate key a' })
  expect(parseInput(input({}), '[1e400]')).toEqual({ problem: 'cannot be held in JSON' })
  expect(parseInput(input({}), '[0.1,\n 9007199254740993.0]')).toEqual({
    problem: 'has a number that would lose precision at line 2, column 2',
  })
  for (const text of ['9007199254740993.0', '1e-400', '0.10000000000000000001']) {
    expect(parseInput(input({ type: 'number' }), text)).toEqual({ problem: 'would lose precision' })
    expect(parseEntry('number', text)).toEqual({ problem: 'would lose precision' })
  }
  expect(parseInput(input({}), '['.repeat(20_000) + ']'.repeat(20_000))).toEqual({
    problem: 'must not be nested more than 100 levels deep',
  })
})

it('round-trips formatted JSON', () => {
  const text = '{"big":9223372036854775807,"list":[[],{},[1,"two\\n",null]],"\\"":true,"n":1.5e-7}'
  expect(stringify(parse(formatJson(parse(text))))).toBe(stringify(parse(text)))
})

it('falls back to the JSON editor', () => {
  expect(controlOf(fieldOf({ type: 'string' }), 5)).toBe('json')
  expect(controlOf(fieldOf({ type: 'string' }), null)).toBe('json')
  expect(controlOf(fieldOf({ type: 'integer' }), '5')).toBe('json')
  expect(controlOf(fieldOf({ type: 'integer' }), 1.5)).toBe('number')
  expect(controlOf(fieldOf({ type: 'boolean' }), 'yes')).toBe('json')
  expect(controlOf(fieldOf({ listOf: 'string' }), ['a', 1])).toBe('json')
  expect(controlOf(fieldOf({ mapOf: 'integer' }), { a: 1n })).toBe('map')
  expect(controlOf(fieldOf({ type: 'string', enum: ['a'] }), 5)).toBe('select')
  expect(fromText(fieldOf({ type: 'string' }), 'json', '6')).toEqual({ problem: 'must be a string, not a number' })
  expect(fromText(fieldOf({ type: 'string' }), 'json', '"6"')).toEqual({ value: '6' })
  expect(fromText(fieldOf({ type: 'string' }), 'json', ' ')).toEqual({ cleared: true })
})

it('preserves whitespace in strings', () => {
  expect(fromText(fieldOf({ type: 'string' }), 'text', ' 5 ')).toEqual({ value: ' 5 ' })
  expect(fromText(fieldOf({ type: 'integer' }), 'number', ' 5 ')).toEqual({ value: 5 })
  expect(textOf(9007199254740993n)).toBe('9007199254740993')
})

it('round-trips list and map rows', () => {
  const list = fieldOf({ listOf: 'integer' })
  expect(fromRows(list, 'list', rowsOf('list', [1, 9007199254740993n]))).toEqual({ value: [1, 9007199254740993n] })
  expect(fromRows(list, 'list', [])).toEqual({ value: [] })
  expect(fromRows(list, 'list', [{ id: 0, name: '', text: '1.5', given: true }])).toEqual({
    problem: 'item 1 must be an integer',
    row: 0,
  })
  const map = fieldOf({ mapOf: 'string' })
  expect(fromRows(map, 'map', rowsOf('map', { a: '', 'b.c': 'x', ['__proto__']: 'y' }))).toEqual({
    value: Object.fromEntries([
      ['a', ''],
      ['b.c', 'x'],
      ['__proto__', 'y'],
    ]),
  })
  expect(fromRows(map, 'map', [])).toEqual({ cleared: true })
  const row = { id: 0, name: 'a', text: 'x', given: true }
  expect(fromRows(map, 'map', [row, { ...row, id: 1 }])).toEqual({ problem: 'entry 2 has a duplicate name', row: 1 })
  expect(fromRows(map, 'map', [{ ...row, name: '' }])).toEqual({ problem: 'entry 1 has no name', row: 0 })
  expect(fromRows(map, 'map', [row, { id: 1, name: '', text: '', given: false }])).toEqual({ value: { a: 'x' } })
})

it('disambiguates similar options', () => {
  expect(optionsOf([1, '1', 'auto', '', null]).map((o) => o.text)).toEqual(['1', '"1"', 'auto', '""', 'null'])
})

it('maps error paths to fields', () => {
  const form = buildForm(
    [
      input({ path: 'a.b', keys: ['a.b'], unaddressable: true }),
      input({ path: 'a.b', order: 1 }),
      input({ path: 'a.bc', order: 2 }),
      input({ path: 'l', order: 3 }),
    ],
    [],
  )
  expect(fieldAt(form, 'a.b')?.keys).toEqual(['a', 'b'])
  expect(fieldAt(form, 'a.bc')?.input.order).toBe(2)
  expect(fieldAt(form, 'l[0].x')?.input.order).toBe(3)
  expect(fieldAt(form, 'la')).toBeUndefined()
  expect(form.fields.map((f) => f.id)).toEqual(['input-a.b~2', 'input-a.b', 'input-a.bc', 'input-l'])
})

it('is safe from prototype pollution', () => {
  const tree = setIn({}, ['__proto__', 'x'], 1)
  expect(getIn(tree, ['__proto__', 'x'])).toBe(1)
  expect(getIn({}, ['__proto__', 'x'])).toBeUndefined()
  expect(getIn({}, ['constructor', 'name'])).toBeUndefined()
  expect(Object.keys(deleteIn(tree, ['__proto__', 'x']))).toEqual([])
  expect(({} as Record<string, unknown>).x).toBeUndefined()
})

it('does not mutate values', () => {
  const tree = { a: { b: { c: 1 }, d: {} }, e: 2 }
  const text = JSON.stringify(tree)
  expect(deleteIn(tree, ['a', 'b', 'c'])).toEqual({ a: { d: {} }, e: 2 })
  expect(deleteIn(tree, ['a', 'x'])).toBe(tree)
  expect(deleteIn(tree, ['e', 'x'])).toBe(tree)
  expect(setIn(tree, ['e', 'f'], 3)).toEqual({ a: { b: { c: 1 }, d: {} }, e: { f: 3 } })
  expect(JSON.stringify(tree)).toBe(text)
})

it('lists matching Secret keys first and skips generated Secrets', () => {
  const secret = { kept: false, generated: false, referenced: [], seen: true }
  const secrets = [
    { ...secret, name: 's-1', keys: ['other', 'a'] },
    { ...secret, name: 's-2', keys: ['a'] },
    { ...secret, name: 's-generated', keys: ['a'], generated: true },
  ]
  expect(secretChoices(secrets, 'a', { name: 's-2' }).map((c) => `${c.name}/${c.key}`)).toEqual(['s-1/a', 's-1/other'])
})

it('lists the newest Secret first', () => {
  const made = (name: string, createdAt: string) => ({
    name,
    keys: ['a'],
    createdAt,
    kept: true,
    generated: false,
    referenced: [],
    seen: true,
  })
  const secrets = [
    made('old', '2026-01-01T00:00:00Z'),
    made('new', '2026-03-01T00:00:00Z'),
    made('mid', '2026-02-01T00:00:00Z'),
  ]
  expect(secretChoices(secrets, 'a', undefined).map((c) => c.name)).toEqual(['new', 'mid', 'old'])
})

const longUrl = 'https://gateway.eu-central-1.internal.example.org/api/v2/tenants/'

it.each([
  [
    `${longUrl}staging`,
    `${longUrl}production`,
    '…al.example.org/api/v2/tenants/staging',
    '…al.example.org/api/v2/tenants/production',
  ],
  [longUrl, `${longUrl}a`, '…al.example.org/api/v2/tenants/', '…al.example.org/api/v2/tenants/a'],
  ['a b', 'a\nb', '"a b"', '"a\\nb"'],
  [1, '1', '1', '"1"'],
])('shows how %j differs from %j', (from, to, ...shown) => {
  expect(formatDifference(from, to)).toEqual(shown)
})
