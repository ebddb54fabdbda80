import { beforeEach, expect, it, vi } from 'vitest'
import type { Change, Input, Values } from '../api/types'
import {
  EditBuffer,
  applyEdits,
  extraValuesId,
  extraValues,
  validateExtraValues,
  type EditContext,
} from './edit-buffer'
import { buildForm } from './fields'
import { parseExtraValues } from './extra-values'

const input = (path: string, order: number): Input => ({
  path,
  order,
  type: 'string',
  required: false,
  requiredInGroup: false,
  secret: false,
})
const form = buildForm([input('a.b', 0), input('c', 1)], [])

let sent: Change[]
let announced: string[]
beforeEach(() => {
  vi.useFakeTimers()
  sent = []
  announced = []
  return () => vi.useRealTimers()
})

const base = (values: Values): EditContext => ({
  form,
  values,
  onChange: (c) => sent.push(c),
  announceError: (_, { problem }) => announced.push(problem),
})
const type = (e: EditBuffer, path: string, text: string) =>
  e.edit(`input-${path}`, path.split('.'), 'text', text, { value: text })

it('debounces edits', () => {
  const e = new EditBuffer()
  e.rebase(base({ other: 1 }))
  for (const text of ['h', 'he', 'hey']) {
    type(e, 'a.b', text)
    vi.advanceTimersByTime(500)
  }
  expect(sent).toEqual([])
  vi.advanceTimersByTime(500)
  expect(sent).toEqual([{ values: { other: 1, a: { b: 'hey' } } }])
})

it.each(['check', 'select'] as const)('passes on a %s at once', (control) => {
  const e = new EditBuffer()
  e.rebase(base({}))
  e.edit('input-c', ['c'], control, undefined, { value: true })
  expect(sent).toEqual([{ values: { c: true } }])
})

it('flushes on blur and skips no-op edits', () => {
  const e = new EditBuffer()
  e.rebase(base({ c: 'x' }))
  e.enter('input-c')
  type(e, 'c', 'y')
  type(e, 'c', 'x')
  e.leave('input-c')
  expect(sent).toEqual([])
  type(e, 'c', 'y')
  e.leave('input-c')
  expect(sent).toEqual([{ values: { c: 'y' } }])
})

it('keeps an edit until it is saved and blurred', () => {
  const e = new EditBuffer()
  e.rebase(base({}))
  e.enter('input-c')
  type(e, 'c', 'y')
  e.flush()
  e.rebase(base({ c: 'y' }))
  expect(e.getSnapshot().size).toBe(1)
  e.leave('input-c')
  expect(e.getSnapshot().size).toBe(0)
})

it('rebases onto concurrent changes', () => {
  const e = new EditBuffer()
  e.rebase(base({ c: 'x', z: 1 }))
  type(e, 'a.b', 'mine')
  e.rebase(base({ c: 'theirs', z: 2 }))
  e.flush()
  expect(sent).toEqual([{ values: { c: 'theirs', z: 2, a: { b: 'mine' } } }])
})

it('announces an invalid edit once and never sends it', () => {
  const e = new EditBuffer()
  e.rebase(base({}))
  e.edit('input-c', ['c'], 'text', '!', { problem: 'is wrong' })
  type(e, 'a.b', 'x')
  e.flush()
  e.flush()
  expect(announced).toEqual(['is wrong'])
  expect(sent.every((c) => !('c' in (c.values ?? {})))).toBe(true)
})

it('sends nothing after unmount', () => {
  const e = new EditBuffer()
  e.rebase(base({}))
  type(e, 'c', 'x')
  e.stop()
  vi.advanceTimersByTime(5000)
  expect(sent).toEqual([])
})

it('converts a value to a secret in one change', () => {
  const e = new EditBuffer()
  e.rebase(base({ a: { b: 'plain' }, c: 'x' }))
  type(e, 'c', 'y')
  e.moveToSecret('a.b', ['a', 'b'], 'plain')
  vi.advanceTimersByTime(5000)
  expect(sent).toEqual([{ values: { c: 'y' }, secretValues: { 'a.b': 'plain' } }])
})

it('edits extra values without affecting fields', () => {
  const values = { a: { b: 'x', more: 1 }, z: [1] }
  expect(extraValues(form, values)).toEqual({ a: { more: 1 }, z: [1] })
  const result = parseExtraValues(form, '{"z": [2]}')
  const edits = new Map([
    [extraValuesId, { keys: [], control: 'json' as const, draft: '', result, flushed: false }],
    ['input-c', { keys: ['c'], control: 'text' as const, draft: '', result: { value: 'y' }, flushed: false }],
  ])
  expect(applyEdits(form, values, edits)).toEqual({ z: [2], a: { b: 'x' }, c: 'y' })
  expect(parseExtraValues(form, 'z:\n  - 2')).toEqual(result)
  expect(parseExtraValues(form, '')).toEqual({ value: {} })
  expect(parseExtraValues(form, '[]')).toEqual({ problem: 'must be a mapping, such as key: value' })
  expect(validateExtraValues(form, { a: { b: 1 } })).toBe('must not contain a.b, which has its own field')
  expect(validateExtraValues(form, { zaentrum: {} })).toContain('platform')
})
