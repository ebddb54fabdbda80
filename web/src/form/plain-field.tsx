import { memo, useState, type KeyboardEvent } from 'react'
import { deepEqual, stringify } from '../api/json'
import { controlOf, fromText, offersEmptyString, optionsOf, textOf, type Option } from './control'
import { DocumentEditor } from './document-editor'
import { useDocumentText } from './document-text'
import { RowEditor } from './row-editor'
import type { ControlKind } from './fields'
import { Action, FieldLayout, type ControlAttributes, Warning } from './field-layout'
import { lineOf } from './json-scanner'
import { validate, formatValue, type FieldError, type ParseResult } from './validate'
import { isMultiline, SingleLineInput } from './single-line-input'
import type { PlainProps } from './plain-field-props'
import { defaultLabel, schemaDefaultLabel, defaultHint, helpText, requiredText, statusText } from './messages'

/** A field for a non-secret input. */
export const PlainField = memo(function PlainField(props: PlainProps) {
  const { field, group, before, compared, fresh, edit, state, disabled, onEdit, onEnter, onLeave } = props
  const { input, id } = field
  const control = edit?.control ?? controlOf(field, props.value)
  const value = edit
    ? 'value' in edit.result
      ? edit.result.value
      : 'cleared' in edit.result
        ? undefined
        : props.value
    : props.value
  const isSet = value !== undefined || (edit !== undefined && 'problem' in edit.result)
  const changed = compared && !deepEqual(value, before)
  const errors = errorsOf(props)
  const applyAndFocus = (result: ParseResult, draft: unknown, as: ControlKind = field.kind) => {
    onEdit(field, as, draft, result)
    // Wait for the render, which may replace the control.
    requestAnimationFrame(() => document.getElementById(id)?.focus())
  }
  const suggests =
    !isSet &&
    input.default !== undefined &&
    (state === 'default' || state === 'missing') &&
    validate(input, input.default) === undefined
  const mayBeEmpty =
    control === 'text' &&
    !isSet &&
    (state === 'chart' || state === 'default' || state === 'missing') &&
    offersEmptyString(field)
  const actions = (
    <>
      {mayBeEmpty ? (
        <Action
          text="Set to empty string"
          label={field.label}
          disabled={disabled}
          onPress={() => applyAndFocus({ value: '' }, '')}
        />
      ) : null}
      {suggests ? (
        <Action
          text="Use suggested value"
          label={field.label}
          disabled={disabled}
          onPress={() => applyAndFocus({ value: input.default }, undefined, controlOf(field, input.default))}
        />
      ) : null}
      {isSet ? (
        <Action
          text="Clear"
          label={field.label}
          disabled={disabled}
          onPress={() => applyAndFocus({ cleared: true }, undefined)}
        />
      ) : null}
    </>
  )
  const composite = control === 'list' || control === 'map'
  return (
    <div
      role="presentation"
      onFocus={() => onEnter(id)}
      onBlur={(e) => {
        if (!e.currentTarget.contains(e.relatedTarget)) onLeave(id)
      }}
    >
      <FieldLayout
        id={id}
        label={field.label}
        path={input.path}
        required={requiredText(field, group)}
        changed={changed}
        missing={state === 'missing' && !isSet}
        errors={errors}
        status={statusText(field, { value, before, changed, fresh, state })}
        help={helpText(field)}
        actions={actions}
        group={composite}
      >
        {(wiring) =>
          composite ? (
            <RowEditor {...props} errors={errors} control={control} value={value} wiring={wiring} />
          ) : (
            <Control {...props} control={control} value={value} wiring={wiring} />
          )
        }
      </FieldLayout>
    </div>
  )
})

/** Returns the errors of the text in the control. The plan's errors apply only once the plan includes that text. */
function errorsOf({ edit, errors, stale }: PlainProps): FieldError[] | undefined {
  if (!edit) return errors
  if (!edit.flushed) return undefined
  if ('problem' in edit.result) return [edit.result]
  return stale ? undefined : errors
}

type ControlProps = PlainProps & { control: ControlKind; wiring: ControlAttributes }

function Control(props: ControlProps) {
  switch (props.control) {
    case 'check':
      return typeof props.field.input.chartValue === 'boolean' ? <Switch {...props} /> : <SelectControl {...props} />
    case 'select':
      return <SelectControl {...props} />
    case 'json':
      return <DocumentControl {...props} />
    default:
      return <TextControl {...props} />
  }
}

/** A string or number input that becomes a textarea for multiline strings. */
function TextControl({ field, control, value, edit, state, disabled, wiring, onEdit, onDone }: ControlProps) {
  const { input } = field
  const draft = typeof edit?.draft === 'string' ? edit.draft : textOf(value)
  const [multiline, setMultiline] = useState(false)
  // An <input> would strip line breaks.
  const lines =
    control === 'text' &&
    (multiline || isMultiline(draft) || (typeof input.default === 'string' && isMultiline(input.default)))
  const change = (text: string) => onEdit(field, control, text, fromText(field, control, text))
  const common = {
    ...wiring,
    className: 'control',
    value: draft,
    autoComplete: 'off',
    spellCheck: false,
    readOnly: disabled,
    placeholder: state === 'chart' && value === undefined ? defaultHint(field) : undefined,
  }
  if (lines)
    return (
      <textarea
        {...common}
        rows={Math.min(12, draft.split('\n').length + 1)}
        onChange={(e) => change(e.target.value)}
      />
    )
  return (
    <SingleLineInput
      {...common}
      inputMode={control === 'number' ? (input.type === 'integer' ? 'numeric' : 'decimal') : undefined}
      onChange={(e) => change(e.target.value)}
      onKeyDown={(e: KeyboardEvent) => {
        if (e.key === 'Enter') onDone()
      }}
      onMultiline={
        control === 'text'
          ? (text) => {
              setMultiline(true)
              change(text)
              // Refocus after the textarea replaces the input.
              requestAnimationFrame(() => document.getElementById(wiring.id)?.focus())
            }
          : undefined
      }
    />
  )
}

/** Special <option> values. All other options use their index. */
const unset = ''
const unlisted = 'foreign'

/** Shows the value or the chart default. Indeterminate if another source overrides the default. */
function Switch({ field, control, value, state, disabled, wiring, onEdit }: ControlProps) {
  const on = value ?? (state === 'chart' ? field.input.chartValue : undefined)
  return (
    <div className="check form-switch">
      <input
        {...wiring}
        type="checkbox"
        disabled={disabled}
        checked={on === true}
        ref={(box) => {
          if (box) box.indeterminate = on === undefined
        }}
        onChange={(e) => onEdit(field, control, undefined, { value: e.target.checked })}
      />
      <span aria-hidden="true">{on === undefined ? 'Not set' : on ? 'On' : 'Off'}</span>
    </div>
  )
}

/** Booleans use a select when the chart default is unknown. */
const switches: Option[] = [
  { text: 'On', value: true },
  { text: 'Off', value: false },
]

function SelectControl({ field, control, value, state, disabled, wiring, onEdit }: ControlProps) {
  const { input } = field
  const options = control === 'check' ? switches : optionsOf(input.enum ?? [])
  const chosen = options.findIndex((o) => deepEqual(o.value, value))
  const none = state === 'chart' ? defaultLabel(field) : state === 'generated' ? 'Generated' : 'Not set'
  return (
    <select
      {...wiring}
      className="control"
      disabled={disabled}
      value={value === undefined ? unset : chosen < 0 ? unlisted : String(chosen)}
      onChange={(e) => {
        const option = options[Number(e.target.value)]
        if (e.target.value === unset) onEdit(field, control, undefined, { cleared: true })
        else if (option) onEdit(field, control, undefined, { value: option.value })
      }}
    >
      <option value={unset}>{none}</option>
      {value !== undefined && chosen < 0 ? (
        <option value={unlisted} disabled>
          {formatValue(value)} (not an allowed value)
        </option>
      ) : null}
      {options.map((o, i) => (
        <option key={i} value={i}>
          {o.text}
        </option>
      ))}
    </select>
  )
}

function DocumentControl({ field, control, value, edit, state, disabled, wiring, onEdit }: ControlProps) {
  const [opened, setOpened] = useState(false)
  const draft = useDocumentText(value, edit)
  if (field.input.holdsSecrets && value !== undefined && edit === undefined && !opened) {
    return (
      <div className="row tight">
        <button
          type="button"
          {...wiring}
          aria-invalid={undefined}
          className="button small"
          disabled={disabled}
          onClick={() => {
            setOpened(true)
            requestAnimationFrame(() => document.getElementById(wiring.id)?.focus())
          }}
        >
          Show value
        </button>
        <span className="small soft">Contains secrets</span>
      </div>
    )
  }
  const invalid = edit?.flushed && 'problem' in edit.result ? edit.result.problem : undefined
  const replaced = field.kind !== 'json' && value !== undefined && edit === undefined
  return (
    <>
      <DocumentEditor
        {...wiring}
        label={field.label}
        errorLine={lineOf(invalid)}
        value={draft}
        readOnly={disabled}
        placeholder={
          state === 'chart'
            ? defaultHint(field)
            : field.input.default === undefined
              ? undefined
              : `${schemaDefaultLabel}: ${stringify(field.input.default)}`
        }
        onChange={(next) => onEdit(field, control, next, fromText(field, control, next))}
      />
      {replaced ? (
        <Warning>The current value has the wrong type and is shown as YAML. Clear it to start over.</Warning>
      ) : null}
      {field.input.holdsSecrets ? (
        <Warning>Parts of this value are secret. The plan is refused if you set them here.</Warning>
      ) : null}
    </>
  )
}
