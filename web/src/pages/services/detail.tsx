import { useCallback, useState } from 'react'
import type { WriteMode } from '../../api/client'
import type { Service, Values } from '../../api/types'
import { serviceId, type ServiceRef } from '../../flow/binding'
import { usePolled } from '../../flow/watch'
import { useRouter } from '../../router'
import { useServices } from '../../services'
import { Button, Card, Facts } from '../../ui'
import { capitalize, sanitize, sentence } from '../../ui/text'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { BackupsCard, hasBackupsOff } from './backups'
import { backToServices, CapabilityTable, Consumers, ServicePhase } from './common'
import { PatchDialog, PlanDialog } from './plan-dialog'

/** Shows a service's datastore, consumers and operators. */
export default function ServicePage({ kind, name }: ServiceRef) {
  const { api, isAdmin } = useServices()
  const id = serviceId({ kind, name })
  const service = usePolled(useCallback((signal: AbortSignal) => api.service(kind, name, signal), [api, kind, name]))
  const current = service.error ? undefined : service.doc
  return (
    <>
      <PageHeader title={id} pageKey={`services/${id}`} back={backToServices} badge={current && <ServicePhase service={current} />}>
        {isAdmin && service.doc && service.error?.status !== 404 ? <Actions service={service.doc} /> : null}
      </PageHeader>
      <Loaded from={service}>{(doc) => <Details service={doc} />}</Loaded>
    </>
  )
}

function Actions({ service }: { service: Service }) {
  const { api } = useServices()
  const { go } = useRouter()
  const { kind, name, spec, status } = service
  const remove = useCallback((mode: WriteMode) => api.deleteService(kind, name, mode), [api, kind, name])
  const [deleting, setDeleting] = useState(false)
  const [patch, setPatch] = useState<{ action: 'rotate' | 'copy'; spec: Values }>()
  const active = status.phase !== 'Deleting'
  const rotates = (kind === 'postgres' || kind === 'redis') && (spec.mode ?? 'managed') === 'managed'
  const passwordRevision = Math.max(spec.passwordRevision ?? 0, status.passwordRevision ?? 0) + 1
  return (
    <>
      {active && status.copy?.phase === 'Failed' ? (
        <Button variant="primary" onClick={() => setPatch({ action: 'copy', spec: { copyData: true } })}>
          Retry copy
        </Button>
      ) : null}
      {/* A deletion that protection holds is resolved by editing. */}
      <Button onClick={() => go({ page: 'edit-service', kind, name })}>Edit</Button>
      {active && rotates ? <Button onClick={() => setPatch({ action: 'rotate', spec: { passwordRevision } })}>Rotate password</Button> : null}
      {active ? <Button onClick={() => setDeleting(true)}>Delete</Button> : null}
      {deleting ? <PlanDialog action="delete" id={serviceId(service)} send={remove} next={backToServices.to} onClose={() => setDeleting(false)} /> : null}
      {patch ? <PatchDialog {...patch} service={service} onClose={() => setPatch(undefined)} /> : null}
    </>
  )
}

const connectedText: Record<string, string> = { True: 'Yes', False: 'No', Unknown: 'Not checked' }

function Details({ service }: { service: Service }) {
  const { isAdmin } = useServices()
  const { spec, status } = service
  const { mode = 'managed' } = spec
  const connected = status.conditions?.find((c) => c.type === 'Connected')
  const facts = {
    Status: sentence(status.message ?? '', service.name),
    Mode: capitalize(mode),
    Datastore: status.datastore?.ref,
    Provenance: capitalize(status.datastore?.provenance ?? ''),
    Version: status.datastore?.version,
    'Chart version': status.datastore?.chartVersion,
    ...(mode === 'managed'
      ? { Instances: spec.managed?.instances, Storage: status.datastore?.storage?.size ?? spec.managed?.storage, 'Deletion policy': spec.deletionPolicy }
      : {}),
    'Deletion protection': spec.deletionProtection ? 'On' : undefined,
    Backups: isAdmin && hasBackupsOff(service) ? 'Off' : undefined,
    'Restored from': status.restore?.archive ? [status.restore.archive, status.restore.reached ?? status.restore.time].filter(Boolean).join(' at ') : undefined,
    'Data copy': status.copy && sanitize([status.copy.phase, status.copy.message].filter(Boolean).join(': ')),
    'Connection Secret': status.binding?.name,
    Connected: connected && [connectedText[connected.status], sanitize(connected.message)].filter(Boolean).join(': '),
    'Used by': <Consumers ids={status.usedBy} />,
  }
  return (
    <>
      <Card title="Overview">
        <Facts facts={facts} />
      </Card>
      {status.backup || (spec.backup && mode === 'managed') ? <BackupsCard service={service} /> : null}
      {status.capabilities ? (
        <Card title="Capabilities">
          <CapabilityTable capabilities={status.capabilities} />
        </Card>
      ) : null}
    </>
  )
}
