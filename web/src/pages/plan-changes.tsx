import type { ObjectDiff, ObjectRef, Plan, PlanRow, PlanSummary } from '../api/types'
import { countBlockers } from '../flow/plan-errors'
import { nameOf, rolloutFields, shortField, sortObjects } from '../flow/plan-rows'
import { count, Fold } from '../ui'
import { sanitize } from '../ui/text'
import { FieldDiffs } from './diff'

const ops = ['add', 'adopt', 'update', 're-run', 'delete', 'keep', 'refused']

/** An object with more changed fields than this starts collapsed. */
const maxExpandedFields = 6

/** Lists each changed object once, with its effects and fields. Deletions and rejections come first. */
export function ObjectChanges({
  plan,
  summary,
  diff,
  open,
}: {
  plan: Plan
  summary: PlanSummary
  diff: ObjectDiff[]
  open: boolean
}) {
  const rows = sortObjects(summary.rows ?? [], (r) => r.object)
  const changed = new Set(rows.map((r) => nameOf(r.object)))
  const kept = sortObjects(plan.objects ?? [], (o) => o).filter((o) => !changed.has(nameOf(o)))
  if (rows.length + kept.length === 0) return null
  const totals: Record<string, number> = { keep: kept.length, refused: countBlockers(plan) }
  const counts = ops.flatMap((op) => {
    const many = totals[op] ?? rows.filter((r) => r.op === op).length
    return many > 0 ? [`${many} ${op}`] : []
  })
  const critical = rows.filter((r) => r.op === 'delete' || r.op === 'refused')
  const others = rows.filter((r) => !critical.includes(r))
  return (
    <Fold title="Objects" summary={counts.join(', ')} open={open}>
      {rows.length === 0 ? (
        <p className="soft">No object changes</p>
      ) : (
        <Objects rows={[...critical, ...others]} plan={plan} diff={diff} />
      )}
      {kept.length > 0 ? (
        <Fold plain small title={`${count(kept.length, 'object')} unchanged`}>
          <ObjectList label="unchanged objects" objects={kept} />
        </Fold>
      ) : null}
    </Fold>
  )
}

function Objects({ rows, plan, diff }: { rows: PlanRow[]; plan: Plan; diff: ObjectDiff[] }) {
  return (
    <ul className="changes" aria-label="Objects that change">
      {rows.map((row) => (
        <Change
          key={`${row.op} ${nameOf(row.object)}`}
          row={row}
          plan={plan}
          diff={diff.find((o) => o.action === 'update' && nameOf(o) === nameOf(row.object))}
        />
      ))}
    </ul>
  )
}

function Change({ row, plan, diff }: { row: PlanRow; plan: Plan; diff: ObjectDiff | undefined }) {
  // The operations of a refused plan are not colored, since none of them will run.
  const inactive = countBlockers(plan) > 0 && row.op !== 'refused'
  const fields = (diff?.fields ?? [])
    .filter((f) => !rolloutFields.includes(f.path))
    .map((f) => ({ ...f, path: shortField(f.path) }))
  // The reason summarizes the same fields.
  const reason =
    fields.length > 0 || row.op === 'add' ? '' : (row.change ?? (row.op === 'adopt' ? 'existing object' : ''))
  const notes = [reason, ...(row.effects ?? [])].filter(Boolean)
  const list = <FieldDiffs label={`Fields of ${nameOf(row.object)}`} fields={fields} />
  return (
    <li>
      <span className={`op op-${inactive ? 'inactive' : row.op}`}>{row.op}</span>
      <p>
        <span className="change-object mono">{nameOf(row.object)}</span>{' '}
        <span className="soft">{sanitize(notes.join('; '))}</span>
      </p>
      {fields.length > maxExpandedFields ? (
        <Fold plain title={count(fields.length, 'field')}>
          {list}
        </Fold>
      ) : fields.length > 0 ? (
        list
      ) : null}
      {diff?.omitted ? <p className="soft">{count(diff.omitted, 'field')} omitted: the diff is too large</p> : null}
    </li>
  )
}

export function ObjectList({ label, objects }: { label: string; objects: ObjectRef[] }) {
  return (
    <ul className="list-plain mono small" aria-label={label}>
      {objects.map((o) => (
        <li key={nameOf(o)}>{nameOf(o)}</li>
      ))}
    </ul>
  )
}
