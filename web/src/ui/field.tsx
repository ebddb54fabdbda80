import { useId, type InputHTMLAttributes, type ReactNode, type SelectHTMLAttributes, type TextareaHTMLAttributes } from 'react'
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
export function Field({ label, marks, help, error, id, children }: FieldProps & { children: (wiring: ControlAttributes) => ReactNode }) {
  const own = useId()
  const control = id ?? own
  const helpId = `${control}-help`
  const errorId = `${control}-error`
  const described = [error ? errorId : '', help ? helpId : ''].filter(Boolean).join(' ')
  return (
    <div className="field">
      <div className="field-label">
        <label htmlFor={control}>{label}</label>
        {marks}
      </div>
      {children({ id: control, 'aria-describedby': described || undefined, 'aria-invalid': error ? true : undefined })}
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
    </div>
  )
}

export function TextInput({ label, marks, help, error, id, ...rest }: FieldProps & Omit<InputHTMLAttributes<HTMLInputElement>, 'id'>) {
  return (
    <Field label={label} marks={marks} help={help} error={error} id={id}>
      {(wiring) => <input type="text" autoComplete="off" spellCheck={false} {...rest} {...wiring} className="control" />}
    </Field>
  )
}

export function TextArea({ label, marks, help, error, id, ...rest }: FieldProps & Omit<TextareaHTMLAttributes<HTMLTextAreaElement>, 'id'>) {
  return (
    <Field label={label} marks={marks} help={help} error={error} id={id}>
      {(wiring) => <textarea autoComplete="off" spellCheck={false} rows={6} {...rest} {...wiring} className="control" />}
    </Field>
  )
}

export function Select({ label, marks, help, error, id, children, ...rest }: FieldProps & Omit<SelectHTMLAttributes<HTMLSelectElement>, 'id'>) {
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

export function Checkbox({ label, marks, help, error, id, ...rest }: FieldProps & Omit<InputHTMLAttributes<HTMLInputElement>, 'id' | 'type'>) {
  const own = useId()
  const control = id ?? own
  const described = [error ? `${control}-error` : '', help ? `${control}-help` : ''].filter(Boolean).join(' ')
  return (
    <div className="field">
      <div className="check">
        <input {...rest} type="checkbox" id={control} aria-describedby={described || undefined} aria-invalid={error ? true : undefined} />
        <div className="stack tight">
          <span className="field-label">
            <label htmlFor={control}>{label}</label>
            {marks}
          </span>
          {error ? (
            <p className="field-error" id={`${control}-error`}>
              <Icon name="bad" />
              <span>{error}</span>
            </p>
          ) : null}
          {help ? (
            <p className="field-help" id={`${control}-help`}>
              {help}
            </p>
          ) : null}
        </div>
      </div>
    </div>
  )
}
