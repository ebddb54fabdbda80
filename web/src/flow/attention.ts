import { useCallback } from 'react'
import type { Addon, Service } from '../api/types'
import type { Route } from '../router'
import { useServices } from '../services'
import { count, useEvent } from '../ui'
import { serviceId } from './binding'
import { deployedHealth } from './last-change'
import { useFetch } from './watch'

export const hasFailed = (a: Addon) => a.phase === 'PlanFailed' || a.phase === 'Failed' || a.phase === 'Degraded'

/** A component can fail long before the phase does, such as with a crash loop during a rollout. */
export const failingComponent = (a: Addon) => a.components.find((c) => c.failing)

export const isFailing = (a: Addon) => hasFailed(a) || !!failingComponent(a) || !!a.registrationError || deployedHealth(a) === 'Degraded'

export const needsAttention = (a: Addon) => isFailing(a) || !!a.backups?.failedAt || a.update?.state === 'NeedsReview'

/** A failing service or template instance. */
export interface Failure {
  name: string
  to: Route
  state: string
  message: string
}

const maxTemplateFailures = 5

/** Reads the failures on the other tabs when the page is shown. A feature that is not installed has none. */
export function useOtherFailures(): Failure[] {
  const { api } = useServices()
  const services = useFetch(api.services)
  // The server sorts failed instances first.
  const templates = useFetch(useCallback((signal: AbortSignal) => api.templateInstances({ limit: String(maxTemplateFailures) }, signal), [api]))
  useEvent(document, 'visibilitychange', () => {
    if (document.hidden) return
    services.reload()
    templates.reload()
  })

  const failures: Failure[] = []
  for (const service of services.doc?.services ?? []) {
    const problem = serviceProblem(service)
    if (problem) failures.push({ name: serviceId(service), to: { page: 'service', kind: service.kind, name: service.name }, ...problem })
  }
  const failed = (templates.doc?.instances ?? []).filter((i) => i.phase === 'Failed')
  for (const { name, message = '' } of failed) failures.push({ name: `template/${name}`, to: { page: 'template', name }, state: 'Failed', message })
  const more = (templates.doc?.failed ?? 0) - failed.length
  if (more > 0) failures.push({ name: count(more, 'more template instance'), to: { page: 'templates' }, state: 'Failed', message: '' })
  return failures
}

/** Returns the condition of a service whose backups fail. Waiting for the first one is not a failure. */
export const backupProblem = ({ status }: Service) =>
  status.conditions?.find((c) => c.type === 'BackedUp' && c.status === 'False' && c.reason !== 'NoBackupYet')

function serviceProblem(service: Service): Pick<Failure, 'state' | 'message'> | undefined {
  const { phase, message = '', conditions, copy } = service.status
  if (copy?.phase === 'Failed') return { state: 'Copy failed', message: copy.message ?? message }
  if (phase === 'Blocked') return { state: phase, message }
  const disconnected = conditions?.find((c) => c.type === 'Connected' && c.status === 'False')
  if (disconnected) return { state: 'Not connected', message: disconnected.message }
  const backup = backupProblem(service)
  return backup && { state: 'Backups failing', message: backup.message }
}
