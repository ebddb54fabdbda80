import { isObject } from '../form/tree'
import { mergeValues, type Draft } from './draft'
import { chartFailed } from './plan-errors'
import type { Review } from './preview'

/** Starts a new addon from the chart version and values that a removed one kept. The user's own choices win. */
export function withKeptData(draft: Draft, review: Review): Draft {
  const { patch } = draft
  if (draft.kept) {
    const { replaced } = draft.kept
    return replaced && cannotFetch(review)
      ? { ...draft, kept: {}, patch: { ...patch, version: replaced.version } }
      : draft
  }
  const plan = review.current ? review.doc?.plan : undefined
  if (!plan?.kept) return draft
  const merged = mergeValues(undefined, patch.values, plan.kept.values)
  const values = isObject(merged) ? merged : undefined
  const { version } = plan.kept
  if (draft.versionIsDefault && version && version !== plan.chart?.version) {
    return { ...draft, kept: { replaced: { version: patch.version } }, patch: { ...patch, values, version } }
  }
  return { ...draft, kept: {}, patch: { ...patch, values } }
}

function cannotFetch({ doc, current, error }: Review): boolean {
  if (error) return [400, 404, 422].includes(error.status)
  if (!current || !doc) return false
  return chartFailed(doc) && !doc.plan?.chart?.digest
}
