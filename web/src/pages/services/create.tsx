import { useCallback, useState } from 'react'
import type { WriteMode } from '../../api/client'
import type { CreateServiceRequest, Service } from '../../api/types'
import { serviceId } from '../../flow/binding'
import { useFetch } from '../../flow/watch'
import { useServices } from '../../services'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { backToServices } from './common'
import { PlanDialog } from './plan-dialog'
import { kinds, specFields, specOf, type Draft, type SpecField } from './spec-fields'
import { SpecForm } from './spec-form'

const identity: SpecField[] = [
  { path: 'kind', label: 'Kind', options: kinds },
  { path: 'name', label: 'Name', help: 'Up to 40 lowercase letters, digits and hyphens', required: true },
]

/** Creates a service. Nothing is written until its plan is confirmed. */
export default function CreateServicePage() {
  const list = useFetch(useServices().api.services)
  const [request, setRequest] = useState<CreateServiceRequest>()
  return (
    <>
      <PageHeader title="Create a service" pageKey="create-service" back={backToServices} />
      <Loaded from={list}>{({ services }) => <Form services={services} onSubmit={setRequest} />}</Loaded>
      {request ? <Review request={request} onClose={() => setRequest(undefined)} /> : null}
    </>
  )
}

function Form({ services, onSubmit }: { services: Service[]; onSubmit: (request: CreateServiceRequest) => void }) {
  const { api } = useServices()
  const [draft, setDraft] = useState<Draft>({})
  // If backups are unavailable, the form offers no restore.
  const backups = useFetch(useCallback((signal: AbortSignal) => api.backups({}, signal), [api]))
  const archives = (backups.doc?.archives ?? []).flatMap(({ name, spec, status: { lastSuccessfulAt } }) =>
    lastSuccessfulAt
      ? [
          [
            name,
            `postgres/${spec.service}, last backup ${new Date(lastSuccessfulAt).toLocaleString()} (${name})`,
          ] as const,
        ]
      : [],
  )
  const { kind = 'postgres', name = '' } = draft
  const fields = specFields({ kind, services, archives: Object.fromEntries(archives) }, draft)
  return (
    <SpecForm
      fields={[...identity, ...fields]}
      draft={draft}
      onChange={setDraft}
      onSubmit={() => onSubmit({ kind, name: name.trim(), spec: specOf(fields, draft) })}
    />
  )
}

function Review({ request, onClose }: { request: CreateServiceRequest; onClose: () => void }) {
  const { api } = useServices()
  const send = useCallback((mode: WriteMode) => api.createService(request, mode), [api, request])
  return (
    <PlanDialog
      action="create"
      id={serviceId(request)}
      send={send}
      next={{ page: 'service', kind: request.kind, name: request.name }}
      onClose={onClose}
    />
  )
}
