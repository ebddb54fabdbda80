import type { ObjectDiff, ObjectRef, Plan, PlanRow, PlanSummary } from '../api/types'
import { countBlockers } from '../flow/plan-errors'
import { checksumField, deletesData, nameOf, shortField, sortObjects, summarizeKinds } from '../flow/plan-rows'
import { Card, count } from '../ui'
import { sanitize } from '../ui/text'
import { FieldDiffs } from './diff'

const ops = ['add', 'adopt', 'update', 're-run', 'delete', 'keep', 'refused']

/** Longer lists are collapsed into a summary. */
const maxExpandedRows = 12

/** An object with more changed fields than this starts collapsed. */
const maxExpandedFields = 6

/** Lists each changed object once, with its effects and fields. Deleted data and wider access have their own notices above. */
export function ChangesCard({ plan, summary, diff }: { plan: Plan; summary: PlanSummary; diff: ObjectDiff[] }) {
  const rows = summary.rows ?? []
  const effects = (summary.effects ?? []).filter((effect) => !summary.serious?.includes(effect))
  const changed = new Set(rows.map((r) => nameOf(r.object)))
  const kept = sortObjects(plan.objects ?? [], (o) => o).filter((o) => !changed.has(nameOf(o)))
  const hasObjects = rows.length + kept.length > 0
  if (!hasObjects && effects.length === 0) return null
  const shown = sortObjects(rows, (r) => r.object).filter((r) => !deletesData(plan, r.object))
  const totals: Record<string, number> = { keep: kept.length, refused: countBlockers(plan) }
  const counts = ops.flatMap((op) => {
    const many = totals[op] ?? rows.filter((r) => r.op === op).length
    return many > 0 ? [`${many} ${op}`] : []
  })
  // Deletions and rejections come first and are never collapsed.
  const critical = shown.filter((r) => r.op === 'delete' || r.op === 'refused')
  const others = shown.filter((r) => !critical.includes(r))
  const folded = shown.length > maxExpandedRows ? others : []
  const expanded = folded.length > 0 ? critical : [...critical, ...others]
  return (
    <Card title="Changes" aside={hasObjects ? <span className="counts small">Plan: {counts.join(', ')}</span> : null}>
      <div className="stack tight">
        {hasObjects && rows.length === 0 ? <p className="soft">No object changes</p> : null}
        {expanded.length > 0 ? <Objects label="Objects that change" rows={expanded} plan={plan} diff={diff} /> : null}
        {folded.length > 0 ? (
          <details>
            <summary>
              {folded.length} {critical.length > 0 ? 'other objects' : 'objects'} that change: {summarizeKinds(folded.map((r) => r.object))}
            </summary>
            <Objects label={critical.length > 0 ? 'Other objects that change' : 'Objects that change'} rows={folded} plan={plan} diff={diff} />
          </details>
        ) : null}
        {effects.length > 0 ? (
          <ul className="list-plain small" aria-label="other effects">
            {effects.map((effect) => (
              <li key={effect}>{sanitize(effect)}</li>
            ))}
          </ul>
        ) : null}
        {kept.length > 0 ? (
          <details>
            <summary>{count(kept.length, 'object')} unchanged</summary>
            <ObjectList label="unchanged objects" objects={kept} />
          </details>
        ) : null}
      </div>
    </Card>
  )
}

function Objects({ label, rows, plan, diff }: { label: string; rows: PlanRow[]; plan: Plan; diff: ObjectDiff[] }) {
  return (
    <ul className="changes" aria-label={label}>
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
  // The checksum is always masked.
  const fields = (diff?.fields ?? []).filter((f) => f.path !== checksumField).map((f) => ({ ...f, path: shortField(f.path) }))
  const total = fields.length + (diff?.omitted ?? 0)
  // The reason summarizes the same fields.
  const reason = fields.length > 0 || row.op === 'add' ? '' : (row.change ?? (row.op === 'adopt' ? 'existing object' : ''))
  const notes = [reason, ...(row.effects ?? []), row.waitsFor && `waits for ${row.waitsFor}`].filter(Boolean)
  const list = <FieldDiffs label={`Fields of ${nameOf(row.object)}`} fields={fields} />
  return (
    <li>
      <span className={`op op-${inactive ? 'inactive' : row.op}`}>{row.op}</span>
      <p>
        <span className="change-object mono">{nameOf(row.object)}</span> <span className="soft">{sanitize(notes.join('; '))}</span>
      </p>
      {total > maxExpandedFields || diff?.omitted ? (
        <details>
          <summary>{count(total, 'field')}</summary>
          {list}
          {diff?.omitted ? <p className="faint">{count(diff.omitted, 'more field')} not shown</p> : null}
        </details>
      ) : fields.length > 0 ? (
        list
      ) : null}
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
