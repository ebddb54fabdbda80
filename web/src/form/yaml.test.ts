import { expect, it } from 'vitest'
import { toJson } from './yaml'

it.each([
  ['\ufeff---\r\n# comment\r\na: |\r\n  x\r\n  y\r\n', '{"a":"x\\ny\\n"}'],
  ['a: 1\rb: 2\r', '{"a":1,"b":2}'],
  [
    'a: [yes, Off, "no", 0755, -1_000, _1, 9007199254740993, 1.5, 2026-01-01, 1:30, ~]',
    '{"a":[true,false,"no",493,-1000,"_1",9007199254740993,1.5,"2026-01-01","1:30",null]}',
  ],
  ['a: &x {b: 1}\nc: {<<: *x, d: 2}', '{"a":{"b":1},"c":{"b":1,"d":2}}'],
  ['on: 1\n1.10: 2', '{"on":1,"1.10":2}'],
  ['__proto__: {a: 1}', '{"__proto__":{"a":1}}'],
])('converts %j', (yaml, json) => {
  expect(toJson(yaml)).toBe(json)
})

it.each([
  ['a: canary\na: 2', 'line 2, column 1: duplicate key'],
  ['a: 1\n---\nb: canary', 'multiple docs'],
  ['a:\n\tb: canary', 'tab as indent'],
  ['a: !canary x', 'tag resolve failed'],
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
