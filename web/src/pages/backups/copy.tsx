import { useCallback, useState } from 'react'
import type { RestoreRequest } from '../../api/types'
import { useFetch } from '../../flow/watch'
import { useServices } from '../../services'
import { Button, Dialog, Select, Skeleton } from '../../ui'
import { ErrorNotice } from '../common'
import { RestoreDialog } from './restore'

/** Asks for another addon, and then opens the restore that copies its data into this one. */
export function CopyDataButton({ name }: { name: string }) {
  const [choosing, setChoosing] = useState(false)
  const [request, setRequest] = useState<RestoreRequest>()
  const plan = (from: string) => {
    setChoosing(false)
    setRequest({ addon: name, from })
  }
  return (
    <>
      <Button onClick={() => setChoosing(true)}>Copy from another addon</Button>
      {choosing ? <SourceDialog name={name} onChoose={plan} onClose={() => setChoosing(false)} /> : null}
      {request ? (
        <RestoreDialog
          key={JSON.stringify(request)}
          request={request}
          onChange={setRequest}
          onClose={() => setRequest(undefined)}
        />
      ) : null}
    </>
  )
}

/** Offers every other addon that is backed up. The plan decides whether its data fits. */
function SourceDialog({
  name,
  onChoose,
  onClose,
}: {
  name: string
  onChoose: (source: string) => void
  onClose: () => void
}) {
  const { api } = useServices()
  const { doc, error } = useFetch(useCallback((signal: AbortSignal) => api.addons(signal), [api]))
  const [source, setSource] = useState('')
  const sources = doc?.addons.filter((addon) => addon.name !== name && addon.backups?.last)
  return (
    <Dialog
      title={`Copy data into ${name}`}
      onClose={onClose}
      actions={
        <Button
          variant="primary"
          disabledReason={source ? undefined : 'Select an addon'}
          onClick={() => onChoose(source)}
        >
          Show the plan
        </Button>
      }
    >
      <p>
        This replaces the files and databases of {name} with the newest backup of another addon of the same chart. That
        addon is not changed, and its secret inputs and bindings are not copied.
      </p>
      {error ? <ErrorNotice error={error} /> : null}
      {!doc && !error ? <Skeleton label="Loading the addons" /> : null}
      {sources?.length === 0 ? <p className="soft">No other addon has a backup.</p> : null}
      {sources?.length ? (
        <Select label="Copy from" value={source} onChange={(e) => setSource(e.target.value)}>
          <option value="">Select an addon</option>
          {sources.map((addon) => (
            <option key={addon.name}>{addon.name}</option>
          ))}
        </Select>
      ) : null}
    </Dialog>
  )
}
