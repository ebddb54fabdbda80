import type { AddonChart, ObjectRef, PlanEntry } from '../api/types'
import { sanitize } from '../ui/text'
import { isOlder } from './reference'

export const nameOf = (o: ObjectRef) => `${o.kind}/${o.name}`

/** The annotations with which the operator replaces pods. Their values are always masked. */
export const rolloutFields = [
  'spec.template.metadata.annotations[zaentrum.io/values-checksum]',
  'spec.template.metadata.annotations[zaentrum.io/variables]',
]

export function shortField(path: string): string {
  return path.replace(/^spec\.(template\.(spec\.)?)?/, '')
}

const names = new Intl.Collator('en', { numeric: true })

/** Groups by kind in order of appearance, then sorts names naturally (number-2 before number-10). */
export function sortObjects<T>(list: T[], objectOf: (one: T) => ObjectRef): T[] {
  const kinds = [...new Set(list.map((one) => objectOf(one).kind))]
  return [...list].sort(
    (a, b) =>
      kinds.indexOf(objectOf(a).kind) - kinds.indexOf(objectOf(b).kind) ||
      names.compare(objectOf(a).name, objectOf(b).name),
  )
}

const places = ['alert', 'row', 'note', 'warning', 'unchanged', 'detail'] as const

/** Returns the entries that the server assigns to a part of the page. An entry with an unknown place is a note. */
export function entriesAt(doc: AddonChart, place: (typeof places)[number]): PlanEntry[] {
  const placeOf = (entry: PlanEntry) => places.find((known) => known === entry.place) ?? 'note'
  return (doc.planSummary?.entries ?? []).filter((entry) => placeOf(entry) === place)
}

/** Whether an entry names data that the plan stops using, but keeps. */
export const isKeptData = (entry: PlanEntry) => entry.id === 'object-kept'

/** Formats the deployed and the planned version of the chart, if they differ. */
export function versionChange(doc: AddonChart): string | undefined {
  const deployed = doc.deployedVersion ?? doc.lastAppliedChart?.version
  const planned = doc.plan?.chart?.version
  if (!deployed || !planned || deployed === planned) return undefined
  return sanitize(`${deployed} → ${planned}${isOlder(planned, deployed) ? ' (downgrade)' : ''}`)
}
