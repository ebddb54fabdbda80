import { useCallback, useEffect, useMemo } from 'react'
import { signedInAgain } from '../api/auth-events'
import type { HealthProblem, ProblemGroup } from '../api/types'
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

const none: ProblemGroup[] = []

/** A group of several addons has only a command as its step, so this adds the addons whose own step is a backup. */
function withBackupTargets(group: ProblemGroup, problems: HealthProblem[]): ProblemGroup & { toBackUp?: string[] } {
  if (group.ids.length < 2) return group
  const members = problems.filter(
    ({ id, kind, next }) => next.action === 'backup' && kind === group.kind && group.ids.includes(id),
  )
  return members.length > 1 ? { ...group, toBackUp: members.map(({ object }) => object.name) } : group
}

/** Reads the server's list of problems. A server outside a cluster has none. */
export function useProblems(changed?: unknown) {
  const { doc, error, reload } = useRefreshed(useServices().api.problems, changed)
  const groups = useMemo(() => doc?.groups?.map((group) => withBackupTargets(group, doc.problems)) ?? none, [doc])
  const unsupported = error?.code === 'unavailable'
  const loaded = doc !== undefined || unsupported
  return { problems: doc?.problems ?? none, groups, loaded, error: unsupported ? undefined : error, reload }
}

export const needsAction = (problem: HealthProblem) => problem.severity !== 'info' && !problem.silencedUntil

export const isOutage = (problem: HealthProblem) => problem.outage === true && needsAction(problem)

/** Whether the server reports that the addon itself is down. Silencing the problem does not change that. */
export const isDown = (problems: HealthProblem[] = []) =>
  problems.some((problem) => problem.outage === true && problem.object.kind === 'addon')

/** Whether one of the problems already shows this cause. */
export const reportsCause = (problems: HealthProblem[], cause: string | undefined) =>
  cause ? problems.some(({ detail }) => detail?.includes(cause)) : false

/** Whether the problem lies in the installation's settings, although it names an addon. */
export const isInstallationNotice = (problem: HealthProblem) => problem.reason === 'BackupsOff'

/** Whether the problem's detail is the note about an addon's kept PVCs. */
export const isUnusedVolume = (problem: HealthProblem) => problem.kind === 'volume-unused'

/** An addon's badges and notices already show a pending change. */
export const isShownElsewhere = (problem: HealthProblem) => problem.kind === 'change-pending'

/** Returns the problems of each addon and of the services that it uses, outages first. */
export function problemsByAddon(problems: HealthProblem[]): Map<string, HealthProblem[]> {
  const byAddon = new Map<string, HealthProblem[]>()
  const sorted = problems
    .filter((problem) => !isShownElsewhere(problem))
    .sort((a, b) => Number(isOutage(b)) - Number(isOutage(a)))
  for (const problem of sorted) {
    const names = problem.object.kind === 'addon' ? [problem.object.name] : (problem.affects ?? [])
    for (const name of names) byAddon.set(name, [...(byAddon.get(name) ?? []), problem])
  }
  return byAddon
}

/** Whether the page can do what the step's command does. A status page replaces only a command that prints the status. */
export function pageTakesStep({ action, view, command, printsStatus }: HealthProblem['next']): boolean {
  if (action || command === '') return true
  return view === 'status' ? Boolean(printsStatus) : Boolean(view)
}

/** Returns the page for a problem's next step, if there is one. A viewer can only open the status. */
export function nextPage(
  { object: { kind, name }, next: { view } }: HealthProblem,
  isAdmin: boolean,
): { label: string; to: Route } | undefined {
  if (!view) return undefined
  if (kind === 'template') return { label: 'Status', to: { page: 'template', name } }
  if (kind === 'service') {
    const [serviceKind = '', serviceName = ''] = name.split('/')
    return { label: 'Status', to: { page: 'service', kind: serviceKind, name: serviceName } }
  }
  if (view === 'plan') return { label: 'Plan', to: { page: 'plan', name } }
  if (isAdmin && view === 'logs') return { label: 'Logs', to: { page: 'logs', name } }
  if (isAdmin && view === 'values') return { label: 'Values', to: { page: 'values', name } }
  if (isAdmin && view === 'upgrade') return { label: 'Versions', to: { page: 'upgrade', name } }
  return { label: 'Status', to: { page: 'addon', name } }
}
