import { useCallback, useState } from 'react'
import type { Service } from '../../api/types'
import { serviceId, type ServiceRef } from '../../flow/binding'
import { useEditorActivity } from '../../flow/draft-context'
import { useFetch } from '../../flow/watch'
import { useServices } from '../../services'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { PatchDialog } from './plan-dialog'
import { draftOf, specFields, specOf } from './spec-fields'
import { SpecForm } from './spec-form'

/** Edits a service. Nothing is written until the plan is confirmed. */
export default function EditServicePage({ kind, name }: ServiceRef) {
  const { api } = useServices()
  const id = serviceId({ kind, name })
  const loaded = useFetch(
    useCallback(
      (signal: AbortSignal) => Promise.all([api.service(kind, name, signal), api.services(signal)]),
      [api, kind, name],
    ),
  )
  return (
    <>
      <PageHeader
        title={`Edit ${id}`}
        pageKey={`edit-service/${id}`}
        back={{ to: { page: 'service', kind, name }, text: id }}
        sub="You will review a plan before anything changes."
      />
      <Loaded from={loaded}>{([current, { services }]) => <Form current={current} services={services} />}</Loaded>
    </>
  )
}

function Form({ current, services }: { current: Service; services: Service[] }) {
  const [draft, setDraft] = useState(() => draftOf(current.spec))
  const fields = specFields({ kind: current.kind, services, current }, draft)
  const patch = specOf(fields, draft, current.spec)
  // A section that was just turned on is a change, even before its required fields are filled in.
  const changed = Object.keys(patch).length > 0 || fields.some((f) => f.required && !draft[f.path])
  useEditorActivity(changed ? 'typing' : 'idle')
  return (
    <SpecForm
      fields={fields}
      draft={draft}
      disabledReason={changed ? undefined : 'No changes yet'}
      onChange={setDraft}
      review={(handlers) => <PatchDialog action="update" service={current} spec={patch} {...handlers} />}
    />
  )
}
