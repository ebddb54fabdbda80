import { useCallback, useState } from 'react'
import type { WriteMode } from '../../api/client'
import type { Service } from '../../api/types'
import { serviceId, type ServiceRef } from '../../flow/binding'
import { usePolled } from '../../flow/watch'
import { useServices } from '../../services'
import { Button, Card } from '../../ui'
import { sanitize } from '../../ui/text'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { backToServices, CapabilityTable, Consumers, ServicePhase } from './common'
import { PlanDialog } from './plan-dialog'

/** Shows a service's datastore, consumers and operators. */
export default function ServicePage({ kind, name }: ServiceRef) {
  const { api } = useServices()
  const id = serviceId({ kind, name })
  const service = usePolled(useCallback((signal: AbortSignal) => api.service(kind, name, signal), [api, kind, name]))
  const remove = useCallback((mode: WriteMode) => api.deleteService(kind, name, mode), [api, kind, name])
  const [deleting, setDeleting] = useState(false)
  const current = service.error ? undefined : service.doc
  return (
    <>
      <PageHeader title={id} pageKey={`services/${id}`} back={backToServices} badge={current && <ServicePhase service={current} />}>
        {current && current.status.phase !== 'Deleting' ? (
          <Button variant="danger" onClick={() => setDeleting(true)}>
            Delete
          </Button>
        ) : null}
      </PageHeader>
      <Loaded from={service}>{(doc) => <Details service={doc} />}</Loaded>
      {deleting ? <PlanDialog verb="Delete" id={id} send={remove} next={backToServices.to} onClose={() => setDeleting(false)} /> : null}
    </>
  )
}

const connectedText: Record<string, string> = { True: 'Yes', False: 'No', Unknown: 'Not checked' }

function Details({ service: { spec, status } }: { service: Service }) {
  const { mode = 'managed' } = spec
  const connected = status.conditions?.find((c) => c.type === 'Connected')
  const facts = {
    Status: sanitize(status.message ?? ''),
    Mode: mode,
    Datastore: status.datastore?.ref,
    Provenance: status.datastore?.provenance,
    'Chart version': status.datastore?.chartVersion,
    ...(mode === 'managed' ? { Instances: spec.managed?.instances, Storage: spec.managed?.storage, 'Deletion policy': spec.deletionPolicy } : {}),
    'Deletion protection': spec.deletionProtection ? 'On' : undefined,
    'Connection Secret': status.binding?.name,
    Connected: connected && [connectedText[connected.status], sanitize(connected.message)].filter(Boolean).join(': '),
    'Used by': <Consumers ids={status.usedBy} />,
  }
  return (
    <>
      <Card title="Overview">
        <dl className="facts">{Object.entries(facts).flatMap(([label, value]) => (value ? [<dt key={label}>{label}</dt>, <dd key={`${label} value`}>{value}</dd>] : []))}</dl>
      </Card>
      {status.capabilities ? (
        <Card title="Capabilities">
          <CapabilityTable capabilities={status.capabilities} />
        </Card>
      ) : null}
    </>
  )
}
