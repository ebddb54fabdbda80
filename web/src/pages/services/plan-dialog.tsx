import { useCallback, useState } from 'react'
import type { WriteMode } from '../../api/client'
import { asApiError, type ApiError } from '../../api/problem'
import type { ServiceChange, ServicePlan, ServiceStep } from '../../api/types'
import { useFetch } from '../../flow/watch'
import { useIsCurrentPage, useRouter, type Route } from '../../router'
import { useServices } from '../../services'
import { Badge, Button, Dialog, Notice, Table, TextInput, type Tone } from '../../ui'
import { capitalize } from '../../ui/text'
import { ErrorNotice } from '../common'
import { Loaded } from '../loaded'
import { Consumers } from './common'

interface Props {
  verb: 'Create' | 'Delete'
  id: string
  /** Must be memoized: a new function requests a new plan. */
  send: (mode: WriteMode) => Promise<ServiceChange>
  /** The page to open after the write. */
  next: Route
  onClose: () => void
}

/** Shows the plan of a write and applies it. If it deletes data, the user must type the service's name. */
export function PlanDialog({ verb, id, send, next, onClose }: Props) {
  const { flash } = useServices()
  const { go } = useRouter()
  const isCurrentPage = useIsCurrentPage()
  const planned = useFetch(useCallback(() => send({ dryRun: 'true' }), [send]))
  const [typed, setTyped] = useState('')
  const [sending, setSending] = useState(false)
  const [error, setError] = useState<ApiError>()
  const outcome = verb === 'Create' ? 'created' : 'deleted'

  const apply = async ({ confirm }: ServiceChange) => {
    setSending(true)
    try {
      await send({ confirm })
      flash({ kind: 'good', text: `${id} is being ${outcome}` })
      if (isCurrentPage()) go(next)
    } catch (err) {
      if (!isCurrentPage()) flash({ kind: 'bad', text: `${id}: ${asApiError(err).message}` })
      setError(asApiError(err))
      setSending(false)
      // The plan may have changed, so require confirmation again.
      setTyped('')
      planned.reload()
    }
  }

  const { doc } = planned
  const busy = sending ? `The service is being ${outcome}` : undefined
  const foot = (
    <>
      <Button disabledReason={busy} showReason={false} onClick={onClose}>
        Cancel
      </Button>
      {doc && !isRefused(doc.plan) ? (
        <Button variant={verb === 'Delete' ? 'danger' : 'primary'} disabledReason={doc.plan.deletesData && typed.trim() !== id ? 'Type the name to confirm' : busy} showReason={false} onClick={() => void apply(doc)}>
          {verb} service
        </Button>
      ) : null}
    </>
  )
  return (
    <Dialog title={`${verb} ${id}`} foot={foot} onClose={() => (sending ? undefined : onClose())}>
      {error ? <ErrorNotice error={error} /> : null}
      <Loaded from={planned}>{({ plan }) => <Steps plan={plan} />}</Loaded>
      {doc?.plan.deletesData && !isRefused(doc.plan) ? <TextInput label={`This permanently deletes data. Type "${id}" to confirm`} value={typed} onChange={(e) => setTyped(e.target.value)} /> : null}
    </Dialog>
  )
}

const isRefused = (plan: ServicePlan) => plan.blockedBy !== undefined || plan.protected === true

const tones: Record<string, Tone> = { install: 'good', create: 'good', wait: 'warn', delete: 'bad', uninstall: 'bad' }

const columns = {
  Action: (s: ServiceStep) => (
    <Badge plain tone={tones[s.action] ?? 'neutral'}>
      {capitalize(s.action)}
    </Badge>
  ),
  Object: (s: ServiceStep) => (
    <>
      <p className="mono">{`${s.kind}/${s.name}`}</p>
      {s.deletesData ? <p className="bad-text">Its data is permanently deleted</p> : <p className="soft">{s.detail}</p>}
    </>
  ),
}

function Steps({ plan }: { plan: ServicePlan }) {
  if (plan.blockedBy) {
    return (
      <Notice kind="warn" live title="This service is in use">
        <p>Unbind or remove its consumers first:</p>
        <Consumers ids={plan.blockedBy} />
      </Notice>
    )
  }
  const data = plan.data?.join(', ')
  if (plan.protected) {
    return (
      <Notice kind="warn" live title="This service has deletion protection">
        <p>{`It keeps ${data ?? 'its data'}. To turn it off, run zae service update with --deletion-protection=false.`}</p>
      </Notice>
    )
  }
  return (
    <>
      {data ? <p className="bad-text">{`Deletes data: ${data}`}</p> : null}
      <Table label="Plan" rows={plan.steps} rowKey={(s) => `${s.action} ${s.kind}/${s.name}`} columns={columns} />
      {plan.warnings?.map((text) => <Notice key={text} kind="warn" title={text} />)}
    </>
  )
}
