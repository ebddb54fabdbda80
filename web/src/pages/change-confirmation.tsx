import { useState } from 'react'
import type { AddonChart } from '../api/types'
import { Button, Dialog } from '../ui'
import { AlertTitles, EffectAlerts } from './effects'
import { NameConfirmation } from './name-confirmation'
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
  const disabledReason = deletesData && typed.trim() !== doc.name ? 'Type the name to confirm' : undefined
  return (
    <Dialog
      title={`Confirm the plan for ${doc.name}`}
      note={<AlertTitles effects={doc.planSummary?.entries} />}
      onClose={onClose}
      actions={
        <Button variant="danger" disabledReason={disabledReason} onClick={onConfirm}>
          {verb}
        </Button>
      }
    >
      <EffectAlerts effects={doc.planSummary?.entries} name={doc.name} />
      <KeptDataNotice doc={doc} />
      {deletesData ? (
        <NameConfirmation
          label={`This permanently deletes data. Type "${doc.name}" to confirm`}
          value={typed}
          onChange={setTyped}
          disabledReason={disabledReason}
          onConfirm={onConfirm}
        />
      ) : null}
    </Dialog>
  )
}
