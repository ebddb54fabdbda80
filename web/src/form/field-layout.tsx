import { useId, type ReactNode } from 'react'
import { Badge, Icon } from '../ui'
import { formatErrors } from './messages'
import type { FieldError } from './validate'

/** Attributes that link a control to its label and descriptions. */
export interface ControlAttributes {
  id: string
  'aria-describedby': string
  'aria-invalid': true | undefined
}

export interface FieldLayoutProps {
  id: string
  label: string
  /** The dotted values path, as used with --set. */
  path: string
  required: string
  changed: boolean
  missing?: boolean
  /** These replace the status line, to avoid layout shift. */
  errors: FieldError[] | undefined
  status: string
  help?: string | undefined
  actions?: ReactNode
  /** The label describes a group of controls. */
  group?: boolean
  children: (wiring: ControlAttributes) => ReactNode
}

/** Renders the label, status, help and actions around a control. */
export function FieldLayout({
  id,
  label,
  path,
  required,
  changed,
  missing,
  errors,
  status,
  help,
  actions,
  group,
  children,
}: FieldLayoutProps) {
  const own = useId()
  const labelId = `${own}-label`
  const statusId = `${own}-said`
  const requiredId = `${own}-required`
  const helpId = `${own}-help`
  const described = [statusId, required ? requiredId : '', help ? helpId : ''].filter((one) => one !== '').join(' ')
  const wiring: ControlAttributes = { id, 'aria-describedby': described, 'aria-invalid': errors ? true : undefined }
  const marks = (
    <>
      {path !== label ? <code className="field-mark">{path}</code> : null}
      {required ? (
        <span className="field-mark" id={requiredId}>
          {required}
        </span>
      ) : null}
      {changed ? (
        <Badge tone="warn" plain>
          Changed
        </Badge>
      ) : null}
      {missing && !errors ? (
        <Badge tone="busy" plain>
          Missing
        </Badge>
      ) : null}
    </>
  )
  return (
    <div
      className={changed ? 'field form-field changed' : 'field form-field'}
      role={group ? 'group' : undefined}
      aria-labelledby={group ? labelId : undefined}
    >
      <div className="field-label">
        {group ? (
          <span id={labelId}>{label}</span>
        ) : (
          <label id={labelId} htmlFor={id}>
            {label}
          </label>
        )}
        {marks}
      </div>
      {help ? (
        <p className="field-help" id={helpId}>
          {help}
        </p>
      ) : null}
      <div className="form-control">{children(wiring)}</div>
      <p className={errors ? 'form-status field-error' : 'form-status field-help'} id={statusId}>
        {errors ? <Icon name="bad" /> : null}
        <span>{errors ? formatErrors(errors) : status}</span>
      </p>
      {actions ? <div className="form-actions">{actions}</div> : null}
    </div>
  )
}

interface ActionProps {
  text: string
  label: string
  disabled?: boolean | undefined
  /** Path of a secret field that must not save when focus moves to this button. */
  stays?: string
  onPress: () => void
}

export function Action({ text, label, disabled, stays, onPress }: ActionProps) {
  return (
    <button
      type="button"
      className="button quiet small"
      aria-label={`${text}: ${label}`}
      disabled={disabled}
      data-stays={stays}
      // Keep focus in the field, because blur would save the typed text first.
      onMouseDown={(e) => e.preventDefault()}
      onClick={onPress}
    >
      {text}
    </button>
  )
}

export function Warning({ children }: { children: string }) {
  return (
    <p className="small warn-text form-note">
      <Icon name="warn" /> <span>{children}</span>
    </p>
  )
}
