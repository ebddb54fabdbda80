import { expect, it } from 'vitest'
import { parse } from '../api/json'
import { fieldToJson, isBlank, toJson, toYaml } from './yaml'

it.each([
  ['\ufeff---\r\n# comment\r\na: |\r\n  x\r\n  y\r\n', '{"a":"x\\ny\\n"}'],
  ['a: 1\rb: 2\r', '{"a":1,"b":2}'],
  [
    'a: [yes, Off, "no", 0755, -1_000, _1, 9007199254740993, 1.5, 2026-01-01, 1:30, ~]',
    '{"a":[true,false,"no",493,-1000,"_1",9007199254740993,1.5,"2026-01-01","1:30",null]}',
  ],
  ['a: &x {b: 1}\nc: {<<: *x, d: 2}', '{"a":{"b":1},"c":{"b":1,"d":2}}'],
  ['---\na: 1\n---\n', '{"a":1}'],
  ['---\n# comment\n---\na: 1\n--- # end', '{"a":1}'],
  ['cron: "*/5 * * * *"', '{"cron":"*/5 * * * *"}'],
  ['# comment', 'null'],
  ['{a: 1}', '{"a":1}'],
  ['{"a": flase}', '{"a": flase}'],
  ['on: 1\n1.10: 2', '{"on":1,"1.10":2}'],
  ['__proto__: {a: 1}', '{"__proto__":{"a":1}}'],
])('converts %j', (yaml, json) => {
  expect(toJson(yaml)).toBe(json)
})

it.each([
  ['a: canary\na: 2', 'line 2, column 1: duplicate key'],
  ['a: 1\n---\nb: canary', 'line 2, column 1: expected one document'],
  ['a:\n\tb: canary', 'indent with spaces'],
  ['a: !canary x', 'starts with !; quote the value'],
  ['canary: */5 * * * *', 'quote the value'],
  ['a: canary: b', 'quote the value'],
  ['a: @canary', 'quote the value'],
  ['---\n---\na: 1\n---\nb: canary\n---', 'expected one document'],
  ['a: 1\n--- ]canary', 'line 2, column 5: unexpected text'],
  ['a: {{ canary }}', 'a key must be a string'],
  ['```yaml\na: 1\n```', 'code fence'],
  ['a:\u00a01\nb: 2', 'non-breaking space'],
  ['a:\n\u00a0\u00a0b: 2', 'non-breaking space'],
  ['a: .inf', 'not a finite number'],
  ['a: *canary', 'alias'],
  ['a: &x [*x]', 'alias'],
])('rejects %j without quoting it', (yaml, cause) => {
  const result = JSON.stringify(toJson(yaml))
  expect(result).toContain(cause)
  expect(result).not.toContain('canary')
})

it.each([
  ['a: 1\nhost: *.example.com\n', 'line 2, column 7: undefined alias'],
  ['a: 1\nb: "open\nc: 2\nd: 3\n', 'line 2, column 4: the closing quote is missing'],
  ['a: "x"\nb: "open\nc: "y"\n', 'line 2, column 4: the closing quote is missing'],
  ["a:\n  b: 'open\n  c: 2\nd: 3\n", 'line 2, column 6: the closing quote is missing'],
  ['a: 1\nb: 2\n  c: 3\nd: 4', 'line 3, column 3: this line is indented too far'],
  ['a:\n  - name: x\n     value: y\n', 'line 3, column 6: this line is indented too far'],
  ['a:\n  b: x\n\n  # note\n    c: 3\n', 'line 5, column 5: wrong indentation'],
  ['a: 1\nb:2\nc: 3', 'line 2, column 1: a colon, or the space after it, is missing'],
  ['a: 1\nb: x: y\n', 'line 2, column 4: unexpected colon'],
  ['a: 10\u00a0km\nb: 1\nb: 2', 'line 3, column 1: duplicate key'],
  ['a: 10\u00a0km\nb:\u00a01\nc: 2\u00a0km', 'line 2, column 3: non-breaking space'],
  ['a:\n  b: 10\u00a0km\n\u00a0\u00a0c: 2\n  d: 1', 'line 3, column 1: non-breaking space'],
])('names the line to correct in %j', (yaml, problem) => {
  expect(JSON.stringify(toJson(yaml))).toContain(problem)
})

it.each([
  ['---\n# comment\n--- # end\n', true],
  ['--- a', false],
  ['---#a', false],
])('decides whether %j is blank', (text, blank) => {
  expect(isBlank(text)).toBe(blank)
})

const readBack = (value: unknown) => parse(fieldToJson(toYaml(value)) as string)

it('formats text as a block, and quotes only what would change its type', () => {
  const value = { config: 'a = 1\nb = 2\n', list: ['a', 1], answer: 'no', '<<': { on: '1_000' }, day: '2026-01-01' }
  expect(toYaml(value)).toBe(
    'config: |\n  a = 1\n  b = 2\nlist:\n  - a\n  - 1\nanswer: "no"\n"<<":\n  "on": "1_000"\nday: "2026-01-01"',
  )
})

const ambiguous =
  'no on y N 1.20 010 0o10 0X1f 1_000 1__0 1e3 1:30 .inf 2026-01-01 null ~ true << = #a *a [a {a - ``` ---'
const whitespace = [
  '',
  ' ',
  ' a',
  'a ',
  '\n',
  'a\n',
  'a\n\n',
  ' a\n b',
  'a\r\nb',
  'a\tb',
  '\u00a0a',
  '\ufeffa',
  'a\u2028b',
]

it.each([...ambiguous.split(' '), ...whitespace, '__proto__', 'a: b', 'a #b'])('reads the string %j back', (text) => {
  for (const value of [text, [text], { a: text }, { [text]: { b: 1 } }]) expect(readBack(value)).toEqual(value)
})

it.each([[null], [true], [1.2], [1.5e-7], [1e21], [9223372036854775807n], [{}], [[]]])('reads %s back', (value) => {
  expect(readBack({ a: value })).toEqual({ a: value })
  expect(readBack(value)).toEqual(value)
})

it.each([
  ['[a, 1]', '["a",1]'],
  ['{a: "no"}', '{"a":"no"}'],
  ['{"a": 1.0}', '{"a": 1.0}'],
  ['{"a": 1', '{"a": 1'],
])('converts the field %j', (text, json) => {
  expect(fieldToJson(text)).toBe(json)
})

it.each(['{\n  // the port\n  "port": 80\n}', '{"debug": flase}', '[{"a": None}]', '{"ports": [80\n443]}'])(
  'does not read the invalid JSON %j as YAML',
  (text) => {
    expect(fieldToJson(text)).toBe(text)
  },
)
