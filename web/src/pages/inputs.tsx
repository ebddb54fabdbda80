import { useMemo } from 'react'
import type { AddonChart, Change, Service, ValuesSecret } from '../api/types'
import { draftInputs, type Draft } from '../flow/draft'
import { lacksRoute, valuesErrors } from '../flow/plan-errors'
import { isIsolated } from '../flow/route'
import { useFetch } from '../flow/watch'
import { Bindable, InstallForm, RouteForm, SharedModeQuestion, type DeployedValues, type UnsavedTracker } from '../form'
import { useServices } from '../services'

const none: ValuesSecret[] = []

interface Props {
  /** The addon as last planned. */
  doc: AddonChart
  stored: AddonChart | undefined
  draft: Draft | undefined
  previewSecrets: ValuesSecret[] | undefined
  services: Service[] | undefined
  stale: boolean
  unsaved: UnsavedTracker
  disabled: boolean
  onChange: (change: Change) => void
}

/** Connects the install form to the draft and the API. */
export function Inputs({ doc: planned, stored, draft, previewSecrets, services, ...form }: Props) {
  const { api, appsDomain } = useServices()
  const { name } = planned
  const edited = useMemo(() => draft && draftInputs(draft), [draft])
  const { values, secretRefs } = edited ?? planned
  const doc = { ...planned, secretRefs }
  const before = useDeployedValues(name, stored)
  const secret = (planned.inputs ?? []).some((i) => i.secret)
  const listed = secret && stored !== undefined
  const kept = useFetch(
    useMemo(() => (listed ? (signal: AbortSignal) => api.valuesSecrets(name, signal) : undefined), [api, name, listed]),
  )
  const errors = useMemo(() => valuesErrors(planned.planSummary), [planned.planSummary])
  const secrets = kept.doc?.secrets ?? previewSecrets ?? none
  const bindable = useMemo(() => ({ addon: name, services }), [name, services])
  const route = draft?.patch.route ?? stored?.route
  // With a domain, a new addon is about to get its chart's suggestion.
  const asksForMode = !route && lacksRoute(planned) && (stored !== undefined || !appsDomain)
  return (
    <Bindable value={bindable}>
      <InstallForm doc={doc} values={values} errors={errors} kept={secrets} before={before} {...form} />
      {asksForMode ? (
        <SharedModeQuestion hasDomain={Boolean(appsDomain)} disabled={form.disabled} onChange={form.onChange} />
      ) : null}
      {(appsDomain && (stored || route)) || isIsolated(stored?.route) ? (
        <RouteForm
          route={route}
          initial={stored ? stored.route : draft?.inherited?.route}
          host={`${name}.${appsDomain ?? '…'}`}
          disabled={form.disabled}
          unsaved={form.unsaved}
          onChange={form.onChange}
        />
      ) : null}
    </Bindable>
  )
}

/** Returns the deployed inputs. While a change is pending, only the history has them. */
function useDeployedValues(name: string, stored: AddonChart | undefined): DeployedValues | undefined {
  const { api } = useServices()
  const pending = stored?.pending !== undefined
  const history = useFetch(
    useMemo(() => (pending ? (signal: AbortSignal) => api.history(name, signal) : undefined), [api, name, pending]),
  )
  if (!pending) return stored?.lastAppliedChart ? stored : undefined
  const deployed = history.doc?.installs[0]
  return deployed?.valuesLeftOut ? undefined : deployed
}
