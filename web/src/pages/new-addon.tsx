import { useState } from 'react'
import { asApiError } from '../api/problem'
import type { PastedProblem, Values } from '../api/types'
import { useAction } from '../flow/action'
import type { Draft } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { checkPasted } from '../flow/pasted-check'
import { Link, useRouter } from '../router'
import { useServices } from '../services'
import { Notice } from '../ui'
import { sanitize, sentence } from '../ui/text'
import { ErrorNotice } from './common'

/** Opens the plan of a new addon, unless its name is taken or its pasted values are refused. The caller renders `notices`. */
export function useNewAddon() {
  const { api } = useServices()
  const { go } = useRouter()
  const [, setDraft] = useDraft()
  const { run, error, disabledReason } = useAction()
  const [taken, setTaken] = useState('')
  const [problems, setProblems] = useState<PastedProblem[]>([])
  /** `written` is set if the draft's values were pasted. */
  const review = (draft: Draft, written?: Values) => {
    const { name } = draft
    setTaken('')
    setProblems([])
    const lookup = api.addon(name).catch((err: unknown) => {
      if (asApiError(err).code !== 'not-found') throw err
    })
    const check = lookup.then((existing) => {
      if (existing) return undefined
      return written ? checkPasted(api, draft, written) : { draft, problems: [] }
    })
    run(check, (checked) => {
      if (!checked) return setTaken(name)
      if (checked.problems.length > 0) return setProblems(checked.problems)
      setDraft(checked.draft)
      go({ page: 'plan', name })
    })
  }
  const notices = error ? (
    <ErrorNotice error={error} />
  ) : taken ? (
    <Notice kind="warn" live title={`Addon ${taken} already exists`}>
      <p className="row tight">
        <Link to={{ page: 'upgrade', name: taken }}>Change chart or version</Link>
        <Link to={{ page: 'values', name: taken }}>Edit values</Link>
      </p>
    </Notice>
  ) : problems.length > 0 ? (
    <PastedProblems problems={problems} />
  ) : null
  return { review, notices, disabledReason, clearProblems: () => setProblems([]) }
}

function PastedProblems({ problems }: { problems: PastedProblem[] }) {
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
