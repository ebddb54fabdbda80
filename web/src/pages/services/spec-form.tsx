import { useEffect, useRef, useState, type ReactNode, type SyntheticEvent } from 'react'
import type { ApiError } from '../../api/problem'
import { Button, Card, Select, TextInput } from '../../ui'
import { fieldErrorsOf, type FieldErrors } from './field-errors'
import type { Draft, SpecField } from './spec-fields'

export interface ReviewHandlers {
  onClose: () => void
  onRefused: (error: ApiError) => void
}

interface Props {
  fields: SpecField[]
  draft: Draft
  disabledReason?: string | undefined
  onChange: (draft: Draft) => void
  /** Renders the dialog with the plan of the draft. */
  review: (handlers: ReviewHandlers) => ReactNode
}

/** The form for a service's spec. Submitting it opens the plan, unless the server refuses one of its fields. */
export function SpecForm({ fields, draft, disabledReason, onChange, review }: Props) {
  const form = useRef<HTMLFormElement>(null)
  const [reviewing, setReviewing] = useState(false)
  const [refused, setRefused] = useState<{ draft: Draft; errors: FieldErrors }>()
  useEffect(() => {
    if (refused) form.current?.querySelector<HTMLElement>('[aria-invalid]')?.focus()
  }, [refused])

  const onRefused = (error: ApiError) => {
    const errors = fieldErrorsOf(error, fields)
    if (!errors) return
    setReviewing(false)
    setRefused({ draft, errors })
  }
  const errorOf = ({ path }: SpecField) => (refused?.draft[path] === draft[path] ? refused?.errors[path] : undefined)
  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    if (disabledReason) return
    setRefused(undefined)
    setReviewing(true)
  }
  return (
    <>
      <form ref={form} onSubmit={submit} className="narrow">
        <Card
          actions={
            <Button type="submit" variant="primary" showReason disabledReason={disabledReason}>
              Review plan
            </Button>
          }
        >
          <div className="stack">
            {fields.map((field) => (
              <Control
                key={field.path}
                field={field}
                value={draft[field.path]}
                error={errorOf(field)}
                onChange={(text) => onChange({ ...draft, [field.path]: text })}
              />
            ))}
          </div>
        </Card>
      </form>
      {reviewing ? review({ onClose: () => setReviewing(false), onRefused }) : null}
    </>
  )
}

function Control({
  field,
  value,
  error,
  onChange,
}: {
  field: SpecField
  value: string | undefined
  error: string | undefined
  onChange: (text: string) => void
}) {
  const { label, help, required, numeric, placeholder, options } = field
  if (!options) {
    return (
      <TextInput
        label={label}
        help={help}
        error={error}
        required={required}
        placeholder={placeholder}
        type={numeric ? 'number' : 'text'}
        value={value ?? ''}
        onChange={(e) => onChange(e.target.value)}
      />
    )
  }
  return (
    <Select
      label={label}
      error={error}
      required={required}
      value={value ?? Object.keys(options)[0]}
      onChange={(e) => onChange(e.target.value)}
    >
      {Object.entries(options).map(([option, text]) => (
        <option key={option} value={option}>
          {text}
        </option>
      ))}
    </Select>
  )
}
