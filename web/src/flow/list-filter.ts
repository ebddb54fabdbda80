import type { Addon, HealthProblem } from '../api/types'
import { isDown, isInstallationNotice, needsAction } from './problems'

/** The list's filters, by their name in the URL. */
export const filterLabels = {
  all: 'All',
  attention: 'Needs attention',
  updates: 'Updates',
  planned: 'Suspended',
} as const

export type Filter = keyof typeof filterLabels

export const filters = Object.keys(filterLabels) as Filter[]

export const parseFilter = (text: string | null): Filter => filters.find((filter) => filter === text) ?? 'all'

/** Includes an addon that is down during a change, although that needs no action yet. */
const isUnsilencedOutage = (problem: HealthProblem) => problem.outage === true && !problem.silencedUntil

const needsAttention = (problems: HealthProblem[]) =>
  problems.some(isUnsilencedOutage) ||
  problems.some((problem) => needsAction(problem) && !isInstallationNotice(problem))

export function matchesFilter(addon: Addon, filter: Filter, problems: HealthProblem[] = []): boolean {
  switch (filter) {
    case 'all':
      return true
    case 'attention':
      return needsAttention(problems)
    case 'updates':
      return addon.update !== undefined
    case 'planned':
      return addon.suspended
  }
}

export function matchesSearch(addon: Addon, query: string, problems: HealthProblem[] = []): boolean {
  const { name, title, chart, address } = addon
  const ofProblems = problems.flatMap(({ summary, detail }) => [summary, detail])
  const badges = isDown(problems) ? 'down outage' : ''
  const text = [name, title, chart?.ref, chart?.version, address, badges, ...ofProblems].join(' ').toLowerCase()
  const words = query.toLowerCase().split(/\s+/)
  return words.every((word) => text.includes(word))
}

/** Sorts outages first, then other problems, and then updates. */
export function rank(addon: Addon, problems: HealthProblem[] = []): number {
  if (problems.some(isUnsilencedOutage)) return 0
  if (needsAttention(problems)) return 1
  return addon.update ? 2 : 3
}
