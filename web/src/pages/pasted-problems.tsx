import type { PastedProblem } from '../api/types'
import { Notice } from '../ui'
import { sanitize, sentence } from '../ui/text'

export function PastedProblems({ problems }: { problems: PastedProblem[] }) {
  return (
    <Notice kind="bad" live title="The pasted values do not fit the chart">
      <ul>
        {problems.map(({ message, hint }) => (
          <li key={message}>
            {sanitize(message)}. <span className="soft">{sentence(hint)}</span>
          </li>
        ))}
      </ul>
      <p>Correct the document, and paste it again.</p>
    </Notice>
  )
}
