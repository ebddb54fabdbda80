import { act, fireEvent, render } from '@testing-library/react'
import { readFileSync } from 'node:fs'
import { useState } from 'react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { parse, stringify } from '../api/json'
import type { Values } from '../api/types'
import { addonOf, corpus } from '../testing/corpus'
import { InstallForm } from '.'
import { buildForm, type Field } from './fields'
import { isObject } from './tree'

// The CLI's tests run the same cases, so that the form and the prompts produce the same values.

interface Edit {
  at: string | string[]
  type?: string
  choose?: number
  clear?: boolean
}

interface Case {
  edits: Edit[]
  values?: Values
  problem?: string
}

beforeEach(() => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'requestAnimationFrame'] }))
afterEach(() => vi.useRealTimers())

const cases = corpus().flatMap((name) =>
  (parse(readFileSync(`corpus/${name}/edits.json`, 'utf8')) as Case[]).map((one, i) => ({ name, i, one })),
)

it.each(cases)('$name, case $i', ({ name, one }) => {
  const doc = addonOf(name)
  let values = doc.values
  function Page() {
    const [now, setNow] = useState(doc.values)
    return (
      <InstallForm
        doc={doc}
        values={now}
        errors={[]}
        onChange={(change) => {
          if (!change.values) return
          values = change.values
          setNow(values)
        }}
      />
    )
  }
  render(<Page />)
  const { fields } = buildForm(doc.inputs ?? [], doc.groups ?? [])
  let problem = ''
  for (const edit of one.edits) {
    const keys = typeof edit.at === 'string' ? edit.at.split('.') : edit.at
    const field = fields.find((f) => stringify(f.keys) === stringify(keys))
    if (!field) throw new Error(`there is no input ${String(edit.at)}`)
    answer(field, edit)
    act(() => void vi.advanceTimersByTime(1000))
    problem = problemOf(field)
  }
  expect(problem).toBe(asShown(one.problem ?? ''))
  expect(stringify(sorted(values))).toBe(stringify(sorted(one.problem ? doc.values : one.values)))
})

/** Strips the suffixes that the form omits. */
const asShown = (problem: string) =>
  problem.replace(/ \([A-Za-z]+\)$/, '').replace(/(?<=must be an? (?:number|integer)), not .+$/, '')

const control = ({ id }: Field) => document.getElementById(id) as HTMLElement

function problemOf(field: Field): string {
  const said = control(field).closest('.form-field')?.querySelector('.field-error')
  return said?.textContent.replace(/^Value /, '') ?? ''
}

/** Performs an edit through the DOM. */
function answer(field: Field, edit: Edit) {
  const el = control(field)
  if (edit.clear) {
    const clear = [...(el.closest('.form-field')?.querySelectorAll('button') ?? [])].find(
      (b) => b.textContent === 'Clear',
    )
    if (clear) fireEvent.click(clear)
  } else if (edit.choose !== undefined) {
    if (el instanceof HTMLSelectElement) fireEvent.change(el, { target: { value: String(edit.choose) } })
    else if (el instanceof HTMLInputElement && el.type === 'checkbox') {
      const on = edit.choose === 0
      if (el.checked === on) fireEvent.click(el) // toggle twice to set the default explicitly
      fireEvent.click(el)
    } else throw new Error('there is nothing to choose')
  } else if (el instanceof HTMLButtonElement) fill(field, parse(edit.type ?? '') as unknown[] | Values)
  else fireEvent.change(el, { target: { value: edit.type } })
}

/** Replaces the rows of a list or map. */
function fill(field: Field, value: unknown[] | Values) {
  const box = control(field).closest('.form-field') as HTMLElement
  for (let remove; (remove = box.querySelector('.form-row button'));) fireEvent.click(remove)
  for (const [name, item] of isObject(value) ? Object.entries(value) : value.map((v) => ['', v])) {
    fireEvent.click(control(field))
    const [first, second] = [
      ...([...box.querySelectorAll('.form-row')].at(-1)?.querySelectorAll<HTMLElement>('.control') ?? []),
    ]
    const text = typeof item === 'string' ? item : stringify(item)
    if (second && first) fireEvent.change(first, { target: { value: name } })
    const at = second ?? first
    if (!at) throw new Error('there is no row')
    // An empty item counts only after it has been edited.
    if (text === '') fireEvent.change(at, { target: { value: 'x' } })
    fireEvent.change(at, { target: { value: text } })
  }
}

/** Sorts keys, so that documents can be compared as exact JSON. */
function sorted(v: unknown): unknown {
  if (Array.isArray(v)) return v.map(sorted)
  return isObject(v)
    ? Object.fromEntries(
        Object.entries(v)
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .map(([k, item]) => [k, sorted(item)]),
      )
    : v
}
