import type { AccessEnded, User } from '../api/types'
import { capitalize, sanitize } from '../ui/text'
import { TokenTable } from './token-table'

function Items({ title, items }: { title: string; items: string[] | undefined }) {
  if (!items) return null
  return (
    <>
      <h3>{title}</h3>
      <ul aria-label={title}>
        {items.map((item, i) => (
          <li key={i}>{capitalize(sanitize(item))}</li>
        ))}
      </ul>
    </>
  )
}

/** Shows the server's report of what has ended, and what remains. */
export function AccessReport({ report }: { report: AccessEnded | undefined }) {
  return (
    <>
      <Items title="Ended" items={report?.ended} />
      <Items title="Not ended" items={report?.remaining} />
    </>
  )
}

/** Names the API tokens that a change is about to end. */
export function TokenWarning({ user }: { user: User }) {
  if (!user.tokens) return null
  return (
    <>
      <p className="warn-text">Scripts can no longer make changes with these API tokens:</p>
      <TokenTable tokens={user.tokens} />
    </>
  )
}
