import { useCallback, useMemo, useRef, useState } from 'react'
import type { Api } from '../api/client'
import { ApiError, asApiError } from '../api/problem'
import type { AddonChart, CreateServiceRequest, Input, Service, ServiceChange, ServiceStep } from '../api/types'
import { useServices } from '../services'
import { boundService, parseServiceId, serviceId, type ServiceRef } from './binding'
import type { Draft } from './draft'
import { useFetch } from './watch'

const pollIntervalMs = 1000

/** Returns KIND/NAME of the services, named after the addon, that a draft newly binds. */
const ownServices = (draft: Draft | undefined) => [
  ...new Set(
    Object.values(draft?.patch.secretRefs ?? {})
      .flatMap((ref) => boundService(ref) ?? [])
      .filter((id) => id.endsWith(`/${draft?.name}`)),
  ),
]

/** Returns the request that creates a service with the settings of the inputs that ask for its kind. */
function creationOf(id: string, inputs: Input[]): CreateServiceRequest {
  const ref = parseServiceId(id)
  const settings = inputs.flatMap((input) => (input.service === ref.kind ? (input.serviceSettings ?? []) : []))
  if (settings.length === 0) return ref
  const extensions = settings.flatMap((s) => s.extensions ?? [])
  const locale = settings.find((s) => s.locale)?.locale
  return {
    ...ref,
    spec: { managed: { ...settings[0], ...(extensions.length > 0 && { extensions }), ...(locale && { locale }) } },
  }
}

const stepId = (step: ServiceStep) => `${step.action} ${step.kind}/${step.name}`

/**
 * Creates a service, unless its plan has steps that the user has not seen. `sent` collects the
 * services whose creation was requested, and may have succeeded even if the response was lost.
 */
async function createReviewed(
  api: Api,
  { service, plan }: ServiceChange,
  inputs: Input[],
  sent: Set<string>,
): Promise<Service> {
  const id = serviceId(service)
  const request = creationOf(id, inputs)
  const existing = sent.has(id) ? (await api.services()).services.find((s) => serviceId(s) === id) : undefined
  if (existing && !existing.status.usedBy?.length) return existing
  // Creating another service may have made some of the reviewed steps unnecessary.
  const now = await api.createService(request, { dryRun: 'true' })
  const reviewed = new Set(plan.steps.map(stepId))
  if (!now.plan.steps.every((step) => reviewed.has(stepId(step)))) {
    throw new ApiError({ status: 0, code: 'conflict', detail: `The plan for ${id} has changed. Review it again.` })
  }
  sent.add(id)
  return (await api.createService(request, { confirm: now.confirm })).service
}

/** Plans the creation of services. */
function useDryRuns(requests: CreateServiceRequest[]) {
  const key = JSON.stringify(requests) // stable across renders
  const { api } = useServices()
  const plan = useCallback(
    () =>
      Promise.all(
        (JSON.parse(key) as CreateServiceRequest[]).map((request) => api.createService(request, { dryRun: 'true' })),
      ),
    [api, key],
  )
  return useFetch(requests.length > 0 ? plan : undefined)
}

export type OwnServices = ReturnType<typeof useOwnServices>

/**
 * Lists the services that an addon can be bound to, and plans and creates its own. The list is not refreshed in the
 * background, so that a service that another user creates cannot take the place of a planned one.
 */
export function useOwnServices(doc: AddonChart | undefined, draft: Draft | undefined) {
  const { api } = useServices()
  const inputs = doc?.inputs ?? []
  const list = useFetch(inputs.some((i) => i.secret) ? api.services : undefined)
  const [created, setCreated] = useState<Service[]>([])
  const services = useMemo(
    () =>
      list.doc && [
        ...list.doc.services,
        ...created.filter((s) => !list.doc?.services.some((other) => serviceId(other) === serviceId(s))),
      ],
    [list.doc, created],
  )
  const own = services ? ownServices(draft) : []
  const missing = own.filter((id) => !services?.some((s) => serviceId(s) === id))

  const dryRuns = useDryRuns(missing.map((id) => creationOf(id, inputs)))
  const plans = (dryRuns.doc ?? []).filter((change) => missing.includes(serviceId(change.service)))

  const [waitingFor, setWaitingFor] = useState<Service>()
  const stopped = useRef(false)
  const sent = useRef(new Set<string>())

  const waitUntilReady = async ({ kind, name }: ServiceRef) => {
    while (!stopped.current) {
      const service = await api.service(kind, name).catch((err: unknown) => {
        if ([401, 403, 404].includes(asApiError(err).status)) throw err
      })
      if (service?.status.phase === 'Ready') return
      if (service) setWaitingFor(service)
      await new Promise((done) => setTimeout(done, pollIntervalMs))
    }
    throw new ApiError({ status: 0, code: 'busy', detail: `${kind}/${name} is not ready yet` })
  }

  /** Creates the missing services and waits for all of the addon's own. After a failure, calling it again continues. */
  const provision = async (onTaken: (id: string) => void) => {
    stopped.current = false
    try {
      for (const change of plans) {
        const service = await createReviewed(api, change, inputs, sent.current).catch((err: unknown) => {
          const { code } = asApiError(err)
          if (code === 'name-taken') {
            onTaken(serviceId(change.service))
            list.reload()
          } else if (code === 'conflict') dryRuns.reload()
          throw err
        })
        setCreated((all) => [...all, service])
      }
      for (const id of own) await waitUntilReady(parseServiceId(id))
    } finally {
      setWaitingFor(undefined)
    }
  }

  const wanted = inputs.some((i) => i.service)
  // If services are unavailable, the form simply offers none.
  const listError = wanted && list.error?.code !== 'unavailable' ? list.error : undefined
  const planError = missing.length > 0 ? dryRuns.error : undefined
  const planning = (wanted && !list.doc && !list.error) || plans.length < missing.length
  return {
    /** Undefined until they are loaded, and if they are unavailable. */
    services,
    plans,
    created,
    waitingFor,
    provision,
    stopWaiting: () => {
      stopped.current = true
    },
    error: listError ?? planError,
    retry: listError ? list.reload : dryRuns.reload,
    /** Why the plan cannot be installed yet. */
    blocker: planError ? 'The service cannot be created' : planning ? 'Planning in progress' : undefined,
  }
}
