import type { PlanEntry } from '../api/types'
import { Link } from '../router'
import { sentence } from '../ui/text'

/** Lists entries of a plan, with a link to the rule of each guardrail's warning. */
export function EntryList({ label, addon, entries }: { label: string; addon: string; entries: PlanEntry[] }) {
  if (entries.length === 0) return null
  return (
    <ul className={entries.length > 1 ? 'list-plain bullets' : 'list-plain'} aria-label={label}>
      {entries.map(({ id, subject, message }, i) => {
        const rule = id === 'guardrail' ? subject : undefined
        return (
          <li key={i}>
            {sentence(rule ? message.replace(`${rule}: `, '') : message, addon)} <RuleLink id={rule} />
          </li>
        )
      })}
    </ul>
  )
}

export function RuleLink({ id }: { id: string | undefined }) {
  if (!id) return null
  return (
    <Link to={{ page: 'rule', id }} className="small">
      {id}
    </Link>
  )
}
