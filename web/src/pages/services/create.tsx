import { useCallback, useState, type SyntheticEvent } from 'react'
import type { WriteMode } from '../../api/client'
import type { CreateServiceRequest, Service } from '../../api/types'
import { serviceId } from '../../flow/binding'
import { useFetch } from '../../flow/watch'
import { useServices } from '../../services'
import { Button, Card, Select, TextInput } from '../../ui'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { backToServices } from './common'
import { PlanDialog } from './plan-dialog'
import { kinds, specFields, specOf, type Draft, type SpecField } from './spec-fields'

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
      <Loaded from={list}>{({ services }) => <Form existing={services} onSubmit={setRequest} />}</Loaded>
      {request ? <Review request={request} onClose={() => setRequest(undefined)} /> : null}
    </>
  )
}

function Form({ existing, onSubmit }: { existing: Service[]; onSubmit: (request: CreateServiceRequest) => void }) {
  const [draft, setDraft] = useState<Draft>({})
  const { kind = 'postgres', name = '' } = draft
  const fields = specFields(kind, draft, existing)
  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    onSubmit({ kind, name: name.trim(), spec: specOf(fields, draft) })
  }
  return (
    <form onSubmit={submit} className="narrow">
      <Card
        foot={
          <Button type="submit" variant="primary">
            Plan
          </Button>
        }
      >
        <div className="stack">
          {[...identity, ...fields].map((field) => (
            <Control key={field.path} field={field} value={draft[field.path]} onChange={(text) => setDraft({ ...draft, [field.path]: text })} />
          ))}
        </div>
      </Card>
    </form>
  )
}

function Control({ field, value, onChange }: { field: SpecField; value: string | undefined; onChange: (text: string) => void }) {
  const { label, help, required, numeric, options } = field
  if (!options) return <TextInput label={label} help={help} required={required} type={numeric ? 'number' : 'text'} value={value ?? ''} onChange={(e) => onChange(e.target.value)} />
  return (
    <Select label={label} required={required} value={value ?? Object.keys(options)[0]} onChange={(e) => onChange(e.target.value)}>
      {Object.entries(options).map(([option, text]) => (
        <option key={option} value={option}>
          {text}
        </option>
      ))}
    </Select>
  )
}

function Review({ request, onClose }: { request: CreateServiceRequest; onClose: () => void }) {
  const { api } = useServices()
  const send = useCallback((mode: WriteMode) => api.createService(request, mode), [api, request])
  return <PlanDialog verb="Create" id={serviceId(request)} send={send} next={{ page: 'service', kind: request.kind, name: request.name }} onClose={onClose} />
}
