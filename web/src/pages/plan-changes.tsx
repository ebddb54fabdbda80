import type { ObjectDiff, Plan } from '../api/types'
import { countBlockers } from '../flow/plan-errors'
import {
  checksumField,
  countByOp,
  deletesData,
  effectsOf,
  nameOf,
  otherEffects,
  planRows,
  shortField,
  sortObjects,
  summarizeKinds,
  type Row,
} from '../flow/plan-rows'
import { Card, count } from '../ui'
import { sanitize } from '../ui/text'
import { FieldDiffs } from './diff'

/** Longer lists are collapsed into a summary. */
const maxExpandedRows = 12

/** An object with more changed fields than this starts collapsed. */
const maxExpandedFields = 6

/** Lists each changed object once, with its effects and fields. Deleted data has its own notice above. */
export function ChangesCard({ plan, diff }: { plan: Plan; diff: ObjectDiff[] }) {
  const rows = planRows(plan)
  const effects = otherEffects(plan, rows)
  if (rows.length === 0 && effects.length === 0) return null
  const n = countByOp(rows)
  const changed = rows.filter((r) => r.op !== 'keep')
  const shown = sortObjects(
    changed.filter((r) => !deletesData(plan, r.object)),
    (r) => r.object,
  )
  const kept = sortObjects(
    rows.filter((r) => r.op === 'keep'),
    (r) => r.object,
  )
  const counts = Object.entries({ ...n, refused: countBlockers(plan) }).flatMap(([op, many]) => (many > 0 ? [`${many} ${op}`] : []))
  // Deletions and rejections come first and are never collapsed.
  const critical = shown.filter((r) => r.op === 'delete' || r.op === 'refused')
  const others = shown.filter((r) => !critical.includes(r))
  const folded = shown.length > maxExpandedRows ? others : []
  const expanded = folded.length > 0 ? critical : [...critical, ...others]
  return (
    <Card title="Changes" aside={rows.length > 0 ? <span className="counts small">Plan: {counts.join(', ')}</span> : null}>
      <div className="stack tight">
        {changed.length === 0 && rows.length > 0 ? <p className="soft">No object changes</p> : null}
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
            <ul className="mono small list-plain">
              {kept.map((r) => (
                <li key={nameOf(r.object)}>{nameOf(r.object)}</li>
              ))}
            </ul>
          </details>
        ) : null}
      </div>
    </Card>
  )
}

function Objects({ label, rows, plan, diff }: { label: string; rows: Row[]; plan: Plan; diff: ObjectDiff[] }) {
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

function Change({ row, plan, diff }: { row: Row; plan: Plan; diff: ObjectDiff | undefined }) {
  // The operations of a refused plan are not colored, since none of them will run.
  const inactive = countBlockers(plan) > 0 && row.op !== 'refused'
  // The checksum is always masked.
  const fields = (diff?.fields ?? []).filter((f) => f.path !== checksumField).map((f) => ({ ...f, path: shortField(f.path) }))
  const total = fields.length + (diff?.omitted ?? 0)
  // The reason summarizes the same fields.
  const reason = fields.length > 0 || row.op === 'add' ? '' : row.reason
  const notes = [reason, ...effectsOf(plan, row), row.waitsFor && `waits for ${row.waitsFor}`].filter(Boolean)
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
