import type { Refusal } from '../flow/pasted-check'
import { Button, Notice } from '../ui'
import { sanitize, sentence } from '../ui/text'
import { Paths } from './paste'

/** Shows why a document was not imported. */
export function PastedProblems({ refusal, onAllowPlain }: { refusal: Refusal; onAllowPlain: () => void }) {
  if (refusal.problems.length === 0)
    return (
      <Notice kind="warn" live title="The document may contain secrets">
        <div>
          These look like secrets but will be stored as plain values, visible to anyone who can view the addon:{' '}
          <Paths of={refusal.plainSecrets.map((path) => sanitize(path))} />
        </div>
        <div className="row">
          <Button small onClick={onAllowPlain}>
            Send them as plain values anyway
          </Button>
        </div>
      </Notice>
    )
  return (
    <Notice kind="bad" live title="The values do not fit the chart">
      <ul>
        {refusal.problems.map(({ message, hint }) => (
          <li key={message}>
            {sanitize(message)}. <span className="soft">{sentence(hint)}</span>
          </li>
        ))}
      </ul>
      <p>Nothing was imported. Correct the document, and import it again.</p>
    </Notice>
  )
}
