import type { SyntheticEvent } from 'react'
import { Button, Card, Select, TextInput } from '../../ui'
import type { Draft, SpecField } from './spec-fields'

interface Props {
  fields: SpecField[]
  draft: Draft
  disabledReason?: string | undefined
  onChange: (draft: Draft) => void
  onSubmit: () => void
}

/** The form for a service's spec. Submitting it opens the plan. */
export function SpecForm({ fields, draft, disabledReason, onChange, onSubmit }: Props) {
  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    if (!disabledReason) onSubmit()
  }
  return (
    <form onSubmit={submit} className="narrow">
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
              onChange={(text) => onChange({ ...draft, [field.path]: text })}
            />
          ))}
        </div>
      </Card>
    </form>
  )
}

function Control({
  field,
  value,
  onChange,
}: {
  field: SpecField
  value: string | undefined
  onChange: (text: string) => void
}) {
  const { label, help, required, numeric, placeholder, options } = field
  if (!options) {
    return (
      <TextInput
        label={label}
        help={help}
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
