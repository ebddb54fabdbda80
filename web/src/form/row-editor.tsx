import { useRef } from 'react'
import { deepEqual } from '../api/json'
import { Button } from '../ui'
import { controlOf, fromRows, rowsOf, type Row } from './control'
import type { ControlAttributes } from './field-layout'
import { isMultiline, SingleLineInput } from './single-line-input'
import type { PlainProps } from './plain-field-props'

/** Row editor for a list or a map. */
export function RowEditor({
  field,
  control,
  value,
  edit,
  errors,
  state,
  disabled,
  wiring,
  onEdit,
}: PlainProps & { control: 'list' | 'map'; wiring: ControlAttributes }) {
  const box = useRef<HTMLDivElement>(null)
  const rows: Row[] = Array.isArray(edit?.draft) ? (edit.draft as Row[]) : rowsOf(control, value)
  const type = (control === 'list' ? field.input.listOf : field.input.mapOf) ?? 'string'
  const noun = control === 'list' ? 'item' : 'entry'
  // A list replaces the chart's default, unlike a map, so its first new item follows the default's items.
  const { chartValue } = field.input
  const usesDefaultList = value === undefined && state === 'chart' && controlOf(field, chartValue) === 'list'
  const defaultRows = usesDefaultList ? rowsOf('list', chartValue) : []
  const change = (next: Row[]) => {
    // Adding a blank row must not set a value.
    const given = next.filter((r) => r.given)
    const staysUnset = value === undefined && deepEqual(given, defaultRows)
    onEdit(field, control, next, staysUnset ? { cleared: true } : fromRows(field, control, next))
  }
  const put = (id: number, part: Partial<Row>) =>
    change(rows.map((r) => (r.id === id ? { ...r, given: true, ...part } : r)))
  /** Links an invalid row to the error message below the editor. */
  const errorAttributes = (row: Row, i: number) => {
    const invalid = errors?.some((error) => error.row === i || error.row === row.name)
    return invalid
      ? { 'aria-invalid': true as const, 'aria-describedby': wiring['aria-describedby'].split(' ')[0] }
      : {}
  }
  const textAttributes = (row: Row, i: number) => ({
    ...errorAttributes(row, i),
    className: 'control',
    readOnly: disabled,
    autoComplete: 'off',
    spellCheck: false,
  })
  const valueAttributes = (row: Row, i: number) => ({
    'aria-label': `${noun} ${i + 1}`,
    value: row.text,
    onChange: (e: { target: { value: string } }) => put(row.id, { text: e.target.value }),
  })
  const add = () => {
    const existing = rows.length > 0 ? rows : defaultRows
    const id = Math.max(-1, ...existing.map((r) => r.id)) + 1
    change([
      ...existing,
      { id, name: '', text: type === 'boolean' ? 'true' : '', given: type === 'boolean' && control === 'list' },
    ])
    focusRow(existing.length)
  }
  const remove = (at: number) => {
    change(rows.filter((_, i) => i !== at))
    focusRow(Math.min(at, rows.length - 2))
  }
  /** Focuses a row after it renders, or the Add button if there is none. */
  const focusRow = (at: number, what = 'input, select, textarea') =>
    requestAnimationFrame(() => {
      const row = box.current?.querySelectorAll('.form-row')[at]
      ;(row?.querySelector<HTMLElement>(what) ?? document.getElementById(wiring.id))?.focus()
    })
  return (
    <div className="stack tight" ref={box}>
      {rows.map((row, i) => (
        <div className="form-row" key={row.id}>
          {control === 'map' ? (
            <input
              {...textAttributes(row, i)}
              type="text"
              className="control mono"
              aria-label={`name of ${noun} ${i + 1}`}
              placeholder="Name"
              value={row.name}
              onChange={(e) => put(row.id, { name: e.target.value })}
            />
          ) : null}
          {type === 'boolean' ? (
            <select {...errorAttributes(row, i)} {...valueAttributes(row, i)} className="control" disabled={disabled}>
              <option value="true">true</option>
              <option value="false">false</option>
            </select>
          ) : isMultiline(row.text) ? (
            <textarea {...textAttributes(row, i)} {...valueAttributes(row, i)} rows={3} />
          ) : (
            <SingleLineInput
              {...textAttributes(row, i)}
              {...valueAttributes(row, i)}
              inputMode={type === 'string' ? undefined : type === 'integer' ? 'numeric' : 'decimal'}
              onMultiline={
                type === 'string'
                  ? (text) => {
                      put(row.id, { text })
                      focusRow(i, 'textarea')
                    }
                  : undefined
              }
              onKeyDown={(e) => {
                if (e.key === 'Enter' && !disabled) add()
              }}
            />
          )}
          <Button
            variant="quiet"
            small
            icon="close"
            disabledReason={disabled ? 'Editing is disabled' : undefined}
            aria-label={`Remove ${noun} ${i + 1}`}
            onClick={() => remove(i)}
          >
            {''}
          </Button>
        </div>
      ))}
      <div className="row tight">
        <button
          type="button"
          {...wiring}
          aria-invalid={undefined}
          className="button small"
          disabled={disabled}
          onClick={add}
        >
          Add {control === 'list' ? 'an item' : 'an entry'}
        </button>
      </div>
    </div>
  )
}
