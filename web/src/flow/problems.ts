import { useCallback, useEffect } from 'react'
import { signedInAgain } from '../api/auth-events'
import type { HealthProblem } from '../api/types'
import type { Route } from '../router'
import { useServices } from '../services'
import { useEvent } from '../ui'
import { useDebounced, useFetch, type Fetched } from './watch'

const refreshMs = 30_000

/** Fetches again when `changed` does, and twice a minute while the tab is visible, for data that no stream reports. */
export function useRefreshed<T>(read: ((signal: AbortSignal) => Promise<T>) | undefined, changed: unknown): Fetched<T> {
  const fetched = useFetch(read)
  const { doc, error, reload } = fetched
  const settled = useDebounced(changed)
  useEffect(() => {
    if (settled !== undefined) reload()
  }, [settled, reload])

  // A request without a session would keep reopening the sign-in dialog.
  const signedOut = error?.status === 401
  const refresh = useCallback(() => {
    if (!document.hidden && !signedOut) reload()
  }, [signedOut, reload])
  useEvent(document, 'visibilitychange', refresh)
  useEvent(window, signedInAgain, reload)
  useEffect(() => {
    if (doc === undefined && !error) return
    const timer = setTimeout(refresh, refreshMs)
    return () => clearTimeout(timer)
  }, [doc, error, refresh])
  return fetched
}

const none: HealthProblem[] = []

/** Reads the server's list of problems. A server outside a cluster has none. */
export function useProblems(changed?: unknown) {
  const { doc, error, reload } = useRefreshed(useServices().api.problems, changed)
  return { problems: doc?.problems ?? none, error: error?.code === 'unavailable' ? undefined : error, reload }
}

export const needsAction = (problem: HealthProblem) => problem.severity !== 'info' && !problem.silencedUntil

export function problemsByAddon(problems: HealthProblem[]): Map<string, HealthProblem[]> {
  const byAddon = new Map<string, HealthProblem[]>()
  for (const problem of problems) {
    const { kind, name } = problem.object
    if (kind === 'addon') byAddon.set(name, [...(byAddon.get(name) ?? []), problem])
  }
  return byAddon
}

/** Returns the page for a problem's next step, if there is one. A viewer can only open the status. */
export function nextPage({ object: { kind, name }, next: { view } }: HealthProblem, isAdmin: boolean): { label: string; to: Route } | undefined {
  if (!view) return undefined
  if (kind === 'template') return { label: 'Status', to: { page: 'template', name } }
  if (kind === 'service') {
    const [serviceKind = '', serviceName = ''] = name.split('/')
    return { label: 'Status', to: { page: 'service', kind: serviceKind, name: serviceName } }
  }
  if (isAdmin && view === 'logs') return { label: 'Logs', to: { page: 'logs', name } }
  if (isAdmin && view === 'values') return { label: 'Values', to: { page: 'values', name } }
  if (isAdmin && view === 'upgrade') return { label: 'Versions', to: { page: 'upgrade', name } }
  return { label: 'Status', to: { page: 'addon', name } }
}
