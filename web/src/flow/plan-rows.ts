import type { ObjectRef, Plan } from '../api/types'

export const nameOf = (o: ObjectRef) => `${o.kind}/${o.name}`

/** Whether the server lists the object as data that the plan deletes. */
export function deletesData(plan: Plan | undefined, object: ObjectRef): boolean {
  return (plan?.deletesData ?? []).some((data) => nameOf(data) === nameOf(object))
}

export const checksumField = 'spec.template.metadata.annotations[zaentrum.io/values-checksum]'

export function shortField(path: string): string {
  return path.replace(/^spec\.(template\.(spec\.)?)?/, '')
}

const names = new Intl.Collator('en', { numeric: true })

/** Groups by kind in order of appearance, then sorts names naturally (number-2 before number-10). */
export function sortObjects<T>(list: T[], objectOf: (one: T) => ObjectRef): T[] {
  const kinds = [...new Set(list.map((one) => objectOf(one).kind))]
  return [...list].sort((a, b) => kinds.indexOf(objectOf(a).kind) - kinds.indexOf(objectOf(b).kind) || names.compare(objectOf(a).name, objectOf(b).name))
}

/** Formats counts such as "2 Deployment, 1 Secret". */
export function summarizeKinds(objects: ObjectRef[]): string {
  const n = new Map<string, number>()
  for (const o of objects) n.set(o.kind, (n.get(o.kind) ?? 0) + 1)
  return [...n].map(([kind, many]) => `${many} ${kind}`).join(', ')
}
