import type { Changes, ModifiedObject, ObjectRef, Plan } from '../api/types'

/** The same operation names as in the CLI's plan. */
export type Op = 'add' | 'adopt' | 'update' | 're-run' | 'delete' | 'keep' | 'refused'

export interface Row {
  op: Op
  object: ObjectRef
  reason: string
  waitsFor: string
}

const maxFields = 3

const dataReason = 'no longer in the chart; its data may be deleted'

const sameObject = (a: ObjectRef) => (b: ObjectRef) => a.kind === b.kind && a.name === b.name

export const nameOf = (o: ObjectRef) => `${o.kind}/${o.name}`

/** Returns one row per object, including unchanged ones. Deleted data comes first. */
export function planRows(plan: Plan): Row[] {
  const changes = plan.changes ?? {}
  const rows = (plan.objects ?? []).map((object): Row => {
    const modified = (changes.modified ?? []).find(sameObject(object))
    const reason = [...imagesOf(changes, object), ...fieldsOf(changes, modified)].join(', ')
    const row = (op: Op, why: string, waits = waitsFor(object)): Row => ({ op, object, reason: why, waitsFor: waits })
    if ((changes.added ?? []).some(sameObject(object))) return row('add', 'new')
    if (modified && reason === '' && (plan.violations ?? []).some((v) => v.startsWith(`${nameOf(object)}: `))) {
      return row('refused', 'rejected by the cluster', '')
    }
    if ((changes.adopted ?? []).some(sameObject(object))) return row('adopt', reason || 'existing object')
    if (!modified && reason === '') return row('keep', '', '')
    if (jobReruns(plan, modified, object)) return row('re-run', reason || 'values or pod template changed')
    if (object.kind === 'Job') return row('update', reason, '')
    return row('update', reason || 'values or chart changed')
  })
  const data = (plan.deletesData ?? []).map((object): Row => ({ op: 'delete', object, reason: dataReason, waitsFor: 'a healthy revision' }))
  const others = (changes.removed ?? []).filter((object) => !deletesData(plan, object))
  const removed = others.map((object): Row => {
    // An older operator reports deleted data only as an effect, and does not wait.
    const holdsData = (plan.effects ?? []).some((e) => e.startsWith(`${nameOf(object)} is deleted; its data`))
    return { op: 'delete', object, reason: holdsData ? dataReason : 'no longer in the chart', waitsFor: 'deletion' }
  })
  return [...data, ...rows, ...removed]
}

/** Whether the server lists the object as data that the plan deletes. */
export function deletesData(plan: Plan | undefined, object: ObjectRef): boolean {
  return (plan?.deletesData ?? []).some(sameObject(object))
}

/** Returns the effects on a row's object, without what the row itself shows: its operation and its fields. */
export function effectsOf(plan: Plan, { object, op }: Row): string[] {
  const prefix = `${nameOf(object)} `
  return (plan.effects ?? [])
    .filter((effect) => effect.startsWith(prefix))
    .map((effect) => effect.slice(prefix.length).replace(/^(rolls its pods): .*/, '$1'))
    .filter((effect) => !(op === 'delete' && effect.startsWith('is deleted; its data')) && !(op === 're-run' && /^runs again($|: .*\)$)/.test(effect)))
}

/** Returns the effects that belong to no changed object. */
export function otherEffects(plan: Plan, rows: Row[]): string[] {
  return (plan.effects ?? []).filter((effect) => !rows.some((r) => r.op !== 'keep' && effect.startsWith(`${nameOf(r.object)} `)))
}

export function countByOp(rows: Row[]): Record<Op, number> {
  const n: Record<Op, number> = { add: 0, adopt: 0, update: 0, 're-run': 0, delete: 0, keep: 0, refused: 0 }
  for (const r of rows) n[r.op]++
  return n
}

function jobReruns(plan: Plan, m: ModifiedObject | undefined, o: ObjectRef): boolean {
  if (o.kind !== 'Job') return false
  return (m?.fields ?? []).length === 0 || (plan.effects ?? []).some((e) => e.startsWith(`${nameOf(o)} runs again`))
}

function waitsFor(o: ObjectRef): string {
  if (o.kind === 'Deployment') return 'rollout'
  return o.kind === 'Job' ? 'completion' : ''
}

function fieldsOf(changes: Changes, m: ModifiedObject | undefined): string[] {
  if (!m) return []
  const images = imagesOf(changes, m).length > 0
  const out: string[] = []
  let more = 0
  for (const f of m.fields ?? []) {
    const left = /^… and (\d+) more$/.exec(f)
    if (left) more += Number(left[1])
    else if (images && f.startsWith('spec.template.spec.') && f.endsWith('].image')) continue
    else if (out.length < maxFields) out.push(shortField(f))
    else more++
  }
  if (more === 0) return out
  if (out.length === 0) return [`${more} more fields`]
  return [...out.slice(0, -1), `${out[out.length - 1] ?? ''} and ${more} more`]
}

export const checksumField = 'spec.template.metadata.annotations[zaentrum.io/values-checksum]'

export function shortField(path: string): string {
  if (path === checksumField) return 'values checksum'
  for (const prefix of ['spec.template.spec.', 'spec.template.', 'spec.']) {
    if (path.startsWith(prefix)) return path.slice(prefix.length)
  }
  return path
}

function imagesOf(changes: Changes, o: ObjectRef): string[] {
  return (changes.images ?? []).filter(sameObject(o)).map(({ from, to }) => {
    const a = splitImage(from)
    const b = splitImage(to)
    return a && b && a[0] === b[0] ? `image ${a[1]} → ${b[1]}` : `image ${from} → ${to}`
  })
}

/** Splits an image into its repository and its tag or digest. */
function splitImage(image: string): [string, string] | undefined {
  const at = image.indexOf('@')
  if (at >= 0) return [image.slice(0, at), image.slice(at + 1)]
  const colon = image.lastIndexOf(':')
  if (colon < 0 || image.slice(colon).includes('/')) return undefined
  return [image.slice(0, colon), image.slice(colon + 1)]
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
