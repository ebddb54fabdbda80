import type { SyntheticEvent } from 'react'
import { TextInput } from '../ui'

interface Props {
  label: string
  help?: string
  value: string
  onChange: (typed: string) => void
  /** Why Enter does not confirm now. It is that of the dialog's button. */
  disabledReason: string | undefined
  onConfirm: () => void
}

/** The field of a dialog in which the user types a name to confirm a loss of data. Enter acts like the dialog's button. */
export function NameConfirmation({ label, help, value, onChange, disabledReason, onConfirm }: Props) {
  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    if (!disabledReason) onConfirm()
  }
  return (
    <form onSubmit={submit}>
      <TextInput label={label} help={help} value={value} onChange={(e) => onChange(e.target.value)} />
    </form>
  )
}
