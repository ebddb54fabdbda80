import {
  useId,
  type InputHTMLAttributes,
  type ReactNode,
  type SelectHTMLAttributes,
  type TextareaHTMLAttributes,
} from 'react'
import { Icon } from './icon'

export interface FieldProps {
  label: ReactNode
  /** Tags next to the label, such as "Required". */
  marks?: ReactNode
  help?: ReactNode
  error?: ReactNode
  /** The control's DOM ID. */
  id?: string
}

interface ControlAttributes {
  id: string
  'aria-describedby': string | undefined
  'aria-invalid': true | undefined
}

/** Links a control to its label, help and error for screen readers. */
function useField({ label, marks, help, error, id }: FieldProps) {
  const own = useId()
  const control = id ?? own
  const helpId = `${control}-help`
  const errorId = `${control}-error`
  const described = [error ? errorId : '', help ? helpId : ''].filter(Boolean).join(' ')
  const wiring: ControlAttributes = {
    id: control,
    'aria-describedby': described || undefined,
    'aria-invalid': error ? true : undefined,
  }
  const heading = (
    <div className="field-label">
      <label htmlFor={control}>{label}</label>
      {marks}
    </div>
  )
  const messages = (
    <>
      {error ? (
        <p className="field-error" id={errorId}>
          <Icon name="bad" />
          <span>{error}</span>
        </p>
      ) : null}
      {help ? (
        <p className="field-help" id={helpId}>
          {help}
        </p>
      ) : null}
    </>
  )
  return { wiring, heading, messages }
}

export function Field({ children, ...field }: FieldProps & { children: (wiring: ControlAttributes) => ReactNode }) {
  const { wiring, heading, messages } = useField(field)
  return (
    <div className="field">
      {heading}
      {children(wiring)}
      {messages}
    </div>
  )
}

export function TextInput({
  label,
  marks,
  help,
  error,
  id,
  ...rest
}: FieldProps & Omit<InputHTMLAttributes<HTMLInputElement>, 'id'>) {
  return (
    <Field label={label} marks={marks} help={help} error={error} id={id}>
      {(wiring) => (
        <input type="text" autoComplete="off" spellCheck={false} {...rest} {...wiring} className="control" />
      )}
    </Field>
  )
}

export function TextArea({
  label,
  marks,
  help,
  error,
  id,
  ...rest
}: FieldProps & Omit<TextareaHTMLAttributes<HTMLTextAreaElement>, 'id'>) {
  return (
    <Field label={label} marks={marks} help={help} error={error} id={id}>
      {(wiring) => (
        <textarea autoComplete="off" spellCheck={false} rows={6} {...rest} {...wiring} className="control" />
      )}
    </Field>
  )
}

export function Select({
  label,
  marks,
  help,
  error,
  id,
  children,
  ...rest
}: FieldProps & Omit<SelectHTMLAttributes<HTMLSelectElement>, 'id'>) {
  return (
    <Field label={label} marks={marks} help={help} error={error} id={id}>
      {(wiring) => (
        <select {...rest} {...wiring} className="control">
          {children}
        </select>
      )}
    </Field>
  )
}

export function Checkbox({
  label,
  marks,
  help,
  error,
  id,
  ...rest
}: FieldProps & Omit<InputHTMLAttributes<HTMLInputElement>, 'id' | 'type'>) {
  const { wiring, heading, messages } = useField({ label, marks, help, error, id })
  return (
    <div className="field">
      <div className="check">
        <input {...rest} {...wiring} type="checkbox" />
        <div className="stack tight">
          {heading}
          {messages}
        </div>
      </div>
    </div>
  )
}
