import type { Change, PlanEntry } from '../api/types'
import { Link } from '../router'
import { Button } from '../ui'
import { sentence } from '../ui/text'

interface Props {
  label: string
  addon: string
  entries: PlanEntry[]
  /** Edits the draft. With it, a suggested route has a button. */
  onChange?: ((change: Change) => void) | undefined
}

/** Lists entries of a plan, with a link to the rule of each guardrail's warning. */
export function EntryList({ label, addon, entries, onChange }: Props) {
  if (entries.length === 0) return null
  // All entries suggest the same route.
  const lastSuggestion = entries.findLastIndex((entry) => entry.suggestedRoute)
  return (
    <ul className={entries.length > 1 ? 'list-plain bullets' : 'list-plain'} aria-label={label}>
      {entries.map(({ id, subject, message, problem, suggestedRoute }, i) => {
        const rule = id === 'guardrail' ? subject : undefined
        return (
          <li key={i}>
            {sentence(problem ?? message, addon)} <RuleLink id={rule} />
            {i === lastSuggestion && onChange ? (
              <Button small onClick={() => onChange({ route: suggestedRoute })}>
                Use the suggestion
              </Button>
            ) : null}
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
