import { useState, type SyntheticEvent } from 'react'
import type { AddonChart } from '../api/types'
import { Button, Dialog, TextInput } from '../ui'
import { AlertTitles, EffectAlerts } from './effects'
import { KeptDataNotice } from './plan-alerts'

interface Props {
  doc: AddonChart
  verb: string
  onConfirm: () => void
  onClose: () => void
}

/** Repeats a plan's alerts before it is installed. If the plan deletes a PVC, the user must type the addon's name. */
export function ConfirmationDialog({ doc, verb, onConfirm, onClose }: Props) {
  const [typed, setTyped] = useState('')
  const deletesData = doc.planSummary?.rows?.some((row) => row.deletesData) ?? false
  const needsName = deletesData && typed.trim() !== doc.name
  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    if (!needsName) onConfirm()
  }
  return (
    <Dialog
      title={`Confirm the plan for ${doc.name}`}
      note={<AlertTitles effects={doc.planSummary?.entries} />}
      onClose={onClose}
      actions={
        <Button
          variant="danger"
          disabledReason={needsName ? 'Type the name to confirm' : undefined}
          onClick={onConfirm}
        >
          {verb}
        </Button>
      }
    >
      <EffectAlerts effects={doc.planSummary?.entries} name={doc.name} />
      <KeptDataNotice doc={doc} />
      {deletesData ? (
        <form onSubmit={submit}>
          <TextInput
            label={`This permanently deletes data. Type "${doc.name}" to confirm`}
            value={typed}
            onChange={(e) => setTyped(e.target.value)}
          />
        </form>
      ) : null}
    </Dialog>
  )
}
