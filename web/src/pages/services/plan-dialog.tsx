import { useCallback, useEffect, useEffectEvent, useState } from 'react'
import type { WriteMode } from '../../api/client'
import type { ApiError } from '../../api/problem'
import type { ServiceChange, ServicePlan, ServiceStep, Values } from '../../api/types'
import { serviceId, type ServiceRef } from '../../flow/binding'
import { useFetch } from '../../flow/watch'
import { useRouter, type Route } from '../../router'
import { useServices } from '../../services'
import { Badge, Button, Dialog, Notice, Table, type Tone } from '../../ui'
import { capitalize } from '../../ui/text'
import { ErrorNotice } from '../common'
import { FieldDiffs } from '../diff'
import { AlertTitles, EffectAlerts, needsConfirmation } from '../effects'
import { Loaded } from '../loaded'
import { NameConfirmation } from '../name-confirmation'
import { Consumers } from './common'
import { useAction } from '../../flow/action'

const actions = {
  create: { title: 'Create', button: 'Create service', outcome: 'is being created', request: 'The creation of' },
  update: { title: 'Change', button: 'Apply changes', outcome: 'is being updated', request: 'A change to' },
  rotate: {
    title: 'Rotate the password of',
    button: 'Rotate password',
    outcome: 'is getting a new password',
    request: 'A new password for',
  },
  copy: {
    title: 'Copy the data of',
    button: 'Copy data',
    outcome: 'is copying its data',
    request: 'A copy of the data of',
  },
  delete: { title: 'Delete', button: 'Delete service', outcome: 'is being deleted', request: 'The deletion of' },
}

interface Props {
  action: keyof typeof actions
  id: string
  /** Must be memoized: a new function requests a new plan. */
  send: (mode: WriteMode) => Promise<ServiceChange>
  /** The page to open after the write. */
  next: Route
  onClose: () => void
  /** Called if there is no plan, with the error that the dialog shows. */
  onRefused?: (error: ApiError) => void
}

/** Shows the plan of a write and applies it. If it deletes data, the user must type the service's name. */
export function PlanDialog({ action, id, send, next, onClose, onRefused }: Props) {
  const { flash } = useServices()
  const { go } = useRouter()
  const planned = useFetch(useCallback(() => send({ dryRun: 'true' }), [send]))
  const reportRefusal = useEffectEvent((refusal: ApiError) => onRefused?.(refusal))
  useEffect(() => {
    if (planned.error) reportRefusal(planned.error)
  }, [planned.error])
  const [typed, setTyped] = useState('')
  const { run, error, disabledReason } = useAction(id)
  const { title, button, outcome, request } = actions[action]

  const apply = async ({ confirm }: ServiceChange) => {
    await send({ confirm }).catch((err: unknown) => {
      // The plan may have changed, so require confirmation again.
      setTyped('')
      planned.reload()
      throw err
    })
    // The message must stay true, whatever happens to the service next.
    flash({ kind: 'info', text: `${request} ${id} was requested` })
    onClose()
  }

  const { doc } = planned
  const busy = disabledReason && `The service ${outcome}`
  const destructive = needsConfirmation(doc?.plan.effects)
  const blocker = destructive && typed.trim() !== id ? 'Type the name to confirm' : busy
  const submit = (change: ServiceChange) => run(apply(change), () => go(next))
  const confirmButton = doc && !planned.error && !isRefused(doc.plan) && (
    <Button
      variant={action === 'delete' || destructive ? 'danger' : 'primary'}
      disabledReason={blocker}
      onClick={() => submit(doc)}
    >
      {button}
    </Button>
  )
  return (
    <Dialog
      title={`${title} ${id}`}
      actions={confirmButton}
      note={confirmButton && <AlertTitles effects={doc.plan.effects} />}
      busy={busy}
      onClose={onClose}
    >
      {error ? <ErrorNotice error={error} /> : null}
      <Loaded from={planned}>
        {({ plan, fields }) => <Steps plan={plan} fields={action === 'create' || action === 'update' ? fields : []} />}
      </Loaded>
      {confirmButton && destructive ? (
        <NameConfirmation
          label={`This permanently deletes data. Type "${id}" to confirm`}
          value={typed}
          onChange={setTyped}
          disabledReason={blocker}
          onConfirm={() => submit(doc)}
        />
      ) : null}
    </Dialog>
  )
}

/** Plans and applies a merge patch for a service's spec. It keeps the patch that it was opened with. */
export function PatchDialog({
  service: { kind, name },
  spec: initialSpec,
  ...rest
}: Pick<Props, 'action' | 'onClose' | 'onRefused'> & { service: ServiceRef; spec: Values }) {
  const { api } = useServices()
  const [spec] = useState(initialSpec)
  const send = useCallback((mode: WriteMode) => api.patchService(kind, name, { spec }, mode), [api, kind, name, spec])
  return <PlanDialog {...rest} id={serviceId({ kind, name })} send={send} next={{ page: 'service', kind, name }} />
}

const isRefused = (plan: ServicePlan) => plan.blockedBy !== undefined || plan.protected === true

const tones: Record<string, Tone> = { wait: 'warn', delete: 'bad', uninstall: 'bad' }

const columns = {
  Action: (s: ServiceStep) => (
    <Badge plain tone={tones[s.action] ?? 'neutral'}>
      {capitalize(s.action)}
    </Badge>
  ),
  Object: (s: ServiceStep) => (
    <>
      {s.label ? <p>{s.label}</p> : <p className="mono">{`${s.kind}/${s.name}`}</p>}
      {s.detail ? <p className="soft">{s.detail}</p> : null}
    </>
  ),
}

function Steps({ plan, fields }: Pick<ServiceChange, 'plan' | 'fields'>) {
  if (plan.blockedBy) {
    return (
      <Notice kind="warn" live title="This service is in use">
        <p>Unbind or remove its consumers first:</p>
        <Consumers ids={plan.blockedBy} />
      </Notice>
    )
  }
  if (plan.protected) {
    return (
      <Notice kind="warn" live title="This service has deletion protection">
        <p>{`It keeps ${plan.data?.join(', ') ?? 'its data'}. To delete data, edit the service and turn the protection off.`}</p>
      </Notice>
    )
  }
  const steps = plan.steps.filter((step) => !step.implied)
  const settings = fields.filter((f) => !f.implied).map((f) => ({ path: f.path, old: f.from, new: f.to }))
  const warnings = plan.warnings?.filter((text) => !plan.effects?.some((effect) => effect.message === text))
  return (
    <>
      <EffectAlerts effects={plan.effects} />
      {warnings?.map((text) => (
        <Notice key={text} kind="warn">
          <p>{text}</p>
        </Notice>
      ))}
      {settings.length > 0 ? <FieldDiffs label="Changed settings" fields={settings} /> : null}
      {steps.length > 0 ? (
        <Table label="Plan" rows={steps} rowKey={(s) => `${s.action} ${s.kind}/${s.name}`} columns={columns} />
      ) : (
        <p className="soft">No object changes</p>
      )}
    </>
  )
}
