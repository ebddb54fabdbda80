import type { AddonChart, Plan, PlanSummary, PlanValuesError } from '../api/types'
import { sanitize } from '../ui/text'

export function valuesErrors(summary: PlanSummary | undefined): PlanValuesError[] {
  return (summary?.valuesErrors ?? []).map((e) => ({ ...e, path: sanitize(e.path), message: sanitize(e.message) }))
}

/** Counts the problems that block a plan. */
export function countBlockers(plan: Plan | undefined): number {
  return (plan?.violations ?? []).length + (plan?.valuesErrors ?? []).length
}

/** Whether the plan is refused because its chart needs a route, and the addon has none. */
export function lacksRoute({ plan, planSummary }: Pick<AddonChart, 'plan' | 'planSummary'>): boolean {
  return !plan?.route && (planSummary?.violations ?? []).some((v) => v.rule === 'chart-restriction')
}

/** Whether the plan failed because the chart is missing or unreadable, which no input can fix. */
export function chartFailed(doc: Pick<AddonChart, 'phase' | 'plan'>): boolean {
  return (doc.phase === 'PlanFailed' || doc.phase === 'Failed') && countBlockers(doc.plan) === 0
}

/** Counts missing inputs if they are all that blocks a first install. That is a normal state, not a failure. */
export function countMissingInputs(doc: Pick<AddonChart, 'lastAppliedChart' | 'plan' | 'planSummary'>): number {
  const errors = valuesErrors(doc.planSummary)
  if (doc.lastAppliedChart || errors.length !== countBlockers(doc.plan)) return 0
  return errors.every((e) => e.missing) ? errors.length : 0
}

/** Whether the status describes the stored spec. */
export const isPlanned = (doc: AddonChart) => doc.observedGeneration >= doc.generation && doc.phase !== ''
