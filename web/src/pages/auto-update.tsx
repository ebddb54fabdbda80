import { useCallback, useId, useState, type SyntheticEvent } from 'react'
import type { AddonChart, AutoUpdate, AutoUpdatePolicy } from '../api/types'
import { useAction } from '../flow/action'
import { useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Ago, Button, Card, Dialog, TextInput, useNow, Facts } from '../ui'
import { sanitize } from '../ui/text'
import { ErrorNotice } from './common'
import { UpdateStatus } from './update-status'

/** Shows an addon's available update and its setting for automatic updates. */
export function UpdatesCard({ doc, onChanged }: { doc: AddonChart; onChanged: () => void }) {
  const { api, isAdmin } = useServices()
  const [editing, setEditing] = useState(false)
  const { name, autoUpdate } = doc
  // Only the list reports available updates.
  const statusKey = JSON.stringify([doc.deployedVersion, doc.suspended, autoUpdate])
  // oxlint-disable-next-line react/exhaustive-deps -- reload when the status changes
  const list = useFetch(useCallback((signal: AbortSignal) => api.addons(signal), [api, statusKey]))
  const update = list.doc?.addons.find((a) => a.name === name)?.update
  const now = useNow(15_000)
  if (!doc.lastAppliedChart) return null
  const { skipped, last } = autoUpdate ?? {}
  const facts = {
    Automatic: autoUpdate ? `${autoUpdate.range}, ${autoUpdate.window ?? 'at any time'}` : 'Off',
    'Minimum age': autoUpdate?.minAgeSeconds ? ageText(autoUpdate.minAgeSeconds) : undefined,
    Skipped: skipped && <span className="warn-text">{sanitize(skipped)}</span>,
    'Last attempt': last && (
      <span title={sanitize(last.message ?? '')}>
        {last.version} {outcomes[last.outcome] ?? last.outcome.toLowerCase()}, <Ago at={last.time} now={now} />
      </span>
    ),
  }
  return (
    <Card
      title="Updates"
      foot={
        isAdmin && !doc.deleting ? (
          <Button onClick={() => setEditing(true)}>
            {autoUpdate ? 'Edit automatic updates' : 'Set up automatic updates'}
          </Button>
        ) : null
      }
    >
      <div className="stack">
        <div className="cell-update">
          {update ? (
            <UpdateStatus name={name} update={update} />
          ) : (
            <span className="soft">{list.doc ? 'No newer version is known' : '–'}</span>
          )}
        </div>
        <Facts facts={facts} />
      </div>
      {editing ? <PolicyDialog doc={doc} onChanged={onChanged} onClose={() => setEditing(false)} /> : null}
    </Card>
  )
}

const outcomes: Record<string, string> = { Held: 'held for review', RolledBack: 'rolled back' }

const hourSeconds = 3600

function ageText(seconds: number): string {
  if (seconds % hourSeconds === 0) return `${seconds / hourSeconds} h`
  return seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`
}

/** Omits the status, so that a save keeps the settings that the dialog does not edit. */
function policyOf(stored: AutoUpdate): AutoUpdatePolicy {
  const status: Record<Exclude<keyof AutoUpdate, keyof AutoUpdatePolicy>, undefined> = {
    last: undefined,
    review: undefined,
    skipped: undefined,
  }
  return { ...stored, ...status }
}

function PolicyDialog({ doc, onChanged, onClose }: { doc: AddonChart; onChanged: () => void; onClose: () => void }) {
  const { api } = useServices()
  const { run, error, disabledReason } = useAction()
  const form = useId()
  const { name, autoUpdate } = doc
  const deployed = doc.deployedVersion ?? doc.lastAppliedChart?.version
  // A field follows the stored policy until it is edited, so that a save keeps another user's change.
  const [editedRange, setRange] = useState<string>()
  const [editedTimes, setTimes] = useState<string>()
  const [editedHours, setHours] = useState<string>()
  // If another user turns updates off, the defaults would widen the range and drop the window.
  const [initial] = useState(autoUpdate)
  const policy = autoUpdate ?? initial
  const range = editedRange ?? policy?.range ?? (deployed ? `^${deployed}` : '')
  const times = editedTimes ?? policy?.window ?? ''
  const hours = editedHours ?? (policy?.minAgeSeconds ? String(policy.minAgeSeconds / hourSeconds) : '')
  const done = () => {
    onChanged()
    onClose()
  }
  const save = (e: SyntheticEvent) => {
    e.preventDefault()
    if (disabledReason) return
    const stored = policy && policyOf(policy)
    const minAgeSeconds = Math.round(Number(hours) * hourSeconds) || undefined
    const edited = { range: range.trim(), window: times.trim() || undefined, minAgeSeconds }
    run(api.setAutoUpdate(name, { ...stored, ...edited }), done)
  }
  const actions = (
    <>
      {autoUpdate ? (
        <Button disabledReason={disabledReason} onClick={() => run(api.disableAutoUpdate(name), done)}>
          Turn off
        </Button>
      ) : null}
      <Button type="submit" form={form} variant="primary" disabledReason={disabledReason}>
        {autoUpdate ? 'Save' : 'Turn on'}
      </Button>
    </>
  )
  return (
    <Dialog title={`Automatic updates for ${name}`} actions={actions} onClose={onClose}>
      <p className="soft">
        zae installs a version only if its plan deletes no data, needs no input, adds no warning and satisfies the trust
        policy. It rolls back a version that does not become healthy.
      </p>
      <form id={form} onSubmit={save} className="stack">
        <TextInput
          label="Version range"
          help="Such as ^1.2 for minor versions, or ~1.2 for patches"
          required
          value={range}
          onChange={(e) => setRange(e.target.value)}
        />
        <TextInput
          label="Time window"
          help="Such as Sat,Sun 02:00-05:00 Europe/Zurich. Leave empty to update at any time."
          value={times}
          onChange={(e) => setTimes(e.target.value)}
        />
        <TextInput
          label="Minimum age in hours"
          help="How long a version must have been available. Leave empty to install it at once."
          type="number"
          min={0}
          step="any"
          value={hours}
          onChange={(e) => setHours(e.target.value)}
        />
      </form>
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}
