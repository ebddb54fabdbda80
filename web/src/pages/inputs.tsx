import { useMemo } from 'react'
import type { AddonChart, ValuesSecret } from '../api/types'
import type { ChangeController } from '../flow/change-controller'
import { parseValuesErrors } from '../flow/plan-errors'
import type { AddonSpec } from '../flow/revert'
import { useFetch } from '../flow/watch'
import { Bindable, InstallForm, type UnsavedTracker } from '../form'
import { useServices } from '../services'
import { Notice } from '../ui'

const none: ValuesSecret[] = []

interface Props {
  doc: AddonChart
  /** Includes optimistic updates. */
  values: AddonChart['values']
  controller: ChangeController
  unsaved: UnsavedTracker
  /** Why the last write failed. */
  failure: string | undefined
  /** The deployed spec, if known. */
  before: AddonSpec | undefined
  busy: boolean
  disabled: boolean
}

/** Connects the install form to the API. */
export function Inputs({ doc, values, controller, before, unsaved, failure, busy, disabled }: Props) {
  const { api } = useServices()
  const { name } = doc
  const secret = (doc.inputs ?? []).some((i) => i.secret)
  const kept = useFetch(useMemo(() => (secret ? (signal: AbortSignal) => api.valuesSecrets(name, signal) : undefined), [api, name, secret]))
  const errors = useMemo(() => parseValuesErrors(doc.plan), [doc.plan])
  const secrets = kept.doc?.secrets ?? none
  // If services are unavailable, the form simply offers no binding.
  const services = useFetch(secret ? api.services : undefined).doc?.services
  const bindable = useMemo(() => ({ addon: name, services: (services ?? []).filter((s) => s.status.binding && s.status.phase !== 'Deleting') }), [name, services])
  return (
    <Bindable value={bindable}>
      {doc.lastAppliedChart ? null : <KeptSecretsNotice doc={doc} secrets={secrets} />}
      <InstallForm doc={doc} values={values} errors={errors} kept={secrets} before={before} unsaved={unsaved} failure={failure} busy={busy} disabled={disabled} onSent={controller.onSent} onChange={controller.edit} />
    </Bindable>
  )
}

/** Points out unused secrets that were kept from a previous install with the same name. */
function KeptSecretsNotice({ doc, secrets }: { doc: AddonChart; secrets: ValuesSecret[] }) {
  const there = new Set(secrets.filter((s) => s.kept && !s.generated).flatMap((s) => s.keys))
  const left = (doc.inputs ?? []).filter((i) => i.secret && !i.keys && there.has(i.path) && !Object.hasOwn(doc.secretRefs, i.path)).map((i) => i.path)
  if (left.length === 0) return null
  return (
    <Notice title={`Secrets were kept from a previous install of ${doc.name}`}>
      <p>
        To reuse <code>{left.join(', ')}</code>, select Use existing Secret on the field.
      </p>
    </Notice>
  )
}
