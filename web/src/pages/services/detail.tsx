import { useCallback, useState } from 'react'
import type { WriteMode } from '../../api/client'
import type { Service, Values } from '../../api/types'
import { serviceId, type ServiceRef } from '../../flow/binding'
import { useFetch, usePolled } from '../../flow/watch'
import { useRouter } from '../../router'
import { useServices } from '../../services'
import { Button, Card, Facts, Notice } from '../../ui'
import { capitalize, sanitize, sentence } from '../../ui/text'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { BackupsCard, LastBackup } from './backups'
import { backToServices, CapabilityTable, Consumers, problemsOf, ServicePhase } from './common'
import { PatchDialog, PlanDialog } from './plan-dialog'
import { PrunedNotice } from './pruned'

/** Shows a service's datastore, consumers and operators. */
export default function ServicePage({ kind, name }: ServiceRef) {
  const { api, isAdmin } = useServices()
  const id = serviceId({ kind, name })
  const service = usePolled(useCallback((signal: AbortSignal) => api.service(kind, name, signal), [api, kind, name]))
  const current = service.error ? undefined : service.doc
  const missing = service.error?.status === 404
  const list = useFetch(missing ? api.services : undefined)
  const pruned = missing ? list.doc?.kept?.find((kept) => kept.service === id) : undefined
  return (
    <>
      <PageHeader
        title={id}
        pageKey={`services/${id}`}
        back={backToServices}
        badge={current && <ServicePhase service={current} />}
      >
        {isAdmin && service.doc && !missing ? <Actions service={service.doc} /> : null}
      </PageHeader>
      {pruned ? <PrunedNotice pruned={pruned} /> : <Loaded from={service}>{(doc) => <Details service={doc} />}</Loaded>}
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
      {active && rotates ? (
        <Button onClick={() => setPatch({ action: 'rotate', spec: { passwordRevision } })}>Rotate password</Button>
      ) : null}
      {active ? <Button onClick={() => setDeleting(true)}>Delete</Button> : null}
      {deleting ? (
        <PlanDialog
          action="delete"
          id={serviceId(service)}
          send={remove}
          next={backToServices.to}
          onClose={() => setDeleting(false)}
        />
      ) : null}
      {patch ? <PatchDialog {...patch} service={service} onClose={() => setPatch(undefined)} /> : null}
    </>
  )
}

function Details({ service }: { service: Service }) {
  const { spec, status, summary } = service
  const isManaged = (spec.mode ?? 'managed') === 'managed'
  const managed = isManaged ? spec.managed : undefined
  const hasOwnBackups = status.backup !== undefined || (isManaged && spec.backup !== undefined)
  const unchecked = status.conditions?.find((c) => c.type === 'Connected' && c.status === 'Unknown')
  const facts = {
    Runs: summary?.engine,
    Size: summary?.size,
    Instances: managed?.instances,
    Address: status.address && <span className="mono wrap-anywhere">{status.address}</span>,
    Database: status.databaseName,
    Login: status.binding && `In Secret/${status.binding.name}`,
    Connection: unchecked && sanitize(`Not checked: ${unchecked.message}`),
    'Used by': <Consumers ids={status.usedBy} />,
    Network: managed?.consumersOnly ? 'Only its consumers can connect' : undefined,
    Backup: hasOwnBackups ? undefined : <LastBackup service={service} />,
    'Restored from': status.restore?.archive
      ? [status.restore.archive, status.restore.reached ?? status.restore.time].filter(Boolean).join(' at ')
      : undefined,
    Server: capitalize(summary?.server ?? ''),
    Deletion: capitalize(summary?.deletion ?? ''),
    'To be deleted': summary?.toBeDeleted?.join(', '),
  }
  return (
    <>
      {problemsOf(service).map((text) => (
        <Notice key={text} kind="warn">
          <p>{sentence(text, service.name)}</p>
        </Notice>
      ))}
      <Card title="Overview">
        <Facts facts={facts} />
      </Card>
      {hasOwnBackups ? <BackupsCard service={service} /> : null}
      {status.capabilities ? (
        <Card title="Operators">
          <CapabilityTable capabilities={status.capabilities} />
        </Card>
      ) : null}
    </>
  )
}
