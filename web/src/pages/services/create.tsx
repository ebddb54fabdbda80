import { useCallback, useState } from 'react'
import type { WriteMode } from '../../api/client'
import type { CreateServiceRequest, PrunedService, Service } from '../../api/types'
import { parseServiceId, serviceId } from '../../flow/binding'
import { useEditorActivity } from '../../flow/draft-context'
import { useFetch } from '../../flow/watch'
import { useServices } from '../../services'
import { Notice } from '../../ui'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { backToServices } from './common'
import { PlanDialog } from './plan-dialog'
import { draftOf, kinds, specFields, specOf, takeBackSpecOf, type Draft, type SpecField } from './spec-fields'
import { SpecForm, type ReviewHandlers } from './spec-form'

const identity: SpecField[] = [
  { path: 'kind', label: 'Kind', options: kinds },
  { path: 'name', label: 'Name', help: 'Up to 40 lowercase letters, digits and hyphens', required: true },
]

/** Creates a service, or brings back the pruned one with an ID. Nothing is written until its plan is confirmed. */
export default function CreateServicePage({ id }: { id?: string | undefined }) {
  const list = useFetch(useServices().api.services)
  return (
    <>
      <PageHeader title="Create a service" pageKey="create-service" back={backToServices} />
      <Loaded from={list}>{({ services, kept = [] }) => <Form id={id} services={services} kept={kept} />}</Loaded>
    </>
  )
}

interface FormProps {
  id: string | undefined
  services: Service[]
  kept: PrunedService[]
}

function Form({ id, services, kept }: FormProps) {
  const { api } = useServices()
  const [initial] = useState<Draft>(() => (id ? { ...parseServiceId(id) } : {}))
  const [edits, setEdits] = useState(initial)
  useEditorActivity(edits === initial ? 'idle' : 'typing')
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
  const kind = edits.kind ?? 'postgres'
  const name = edits.name?.trim() ?? ''
  const pruned = kept.find(({ service }) => service === serviceId({ kind, name }))
  const draft = { ...(pruned && draftOf(pruned.spec)), ...edits }
  const fields = specFields({ kind, services, archives: Object.fromEntries(archives) }, draft)

  // Only what the user has changed is stored, so that another name does not inherit the pruned service's settings.
  const edit = (next: Draft) => {
    const changed = Object.entries(next).filter(([path, text]) => text !== draft[path])
    setEdits({ ...edits, ...Object.fromEntries(changed) })
  }
  const review = (handlers: ReviewHandlers) => {
    const spec = pruned ? takeBackSpecOf(fields, draft, pruned.spec) : specOf(fields, draft)
    return <Review request={{ kind, name, spec }} {...handlers} />
  }
  return (
    <>
      {pruned ? (
        <Notice kind="info" live title={`${pruned.service} was pruned`}>
          <p>The form starts from its earlier settings. The plan shows each setting that you change.</p>
        </Notice>
      ) : null}
      <SpecForm fields={[...identity, ...fields]} draft={draft} onChange={edit} review={review} />
    </>
  )
}

function Review({ request: initialRequest, ...handlers }: ReviewHandlers & { request: CreateServiceRequest }) {
  const { api } = useServices()
  const [request] = useState(initialRequest)
  const send = useCallback((mode: WriteMode) => api.createService(request, mode), [api, request])
  return (
    <PlanDialog
      action="create"
      id={serviceId(request)}
      send={send}
      next={{ page: 'service', kind: request.kind, name: request.name }}
      {...handlers}
    />
  )
}
