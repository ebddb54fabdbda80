import { useState, type MouseEvent } from 'react'
import { asApiError } from '../api/problem'
import type { AddonChart, PastedProblem } from '../api/types'
import { useAction } from '../flow/action'
import type { Draft } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { checkPasted, importPasted } from '../flow/pasted-check'
import { withKnownSecrets } from '../flow/pasted-import'
import type { Pasted } from '../form/pasted'
import { Link, useRouter } from '../router'
import { useServices } from '../services'
import { Notice } from '../ui'
import { ErrorNotice } from './common'
import { PastedProblems } from './pasted-problems'

/** Opens the plan of a new addon, unless its name is taken or its pasted values are refused. The caller renders `notices`. */
export function useNewAddon() {
  const { api } = useServices()
  const { go } = useRouter()
  const [, setDraft] = useDraft()
  const { run, error, disabledReason } = useAction()
  /** The addon that has the name, and the document that was meant for the new one. */
  const [taken, setTaken] = useState<{ addon: AddonChart; pasted: Pasted | undefined }>()
  const [problems, setProblems] = useState<PastedProblem[]>([])

  const clearNotices = () => {
    setTaken(undefined)
    setProblems([])
  }

  /** `pasted` is set if the draft's values are from that document. */
  const review = (draft: Draft, pasted?: Pasted) => {
    const { name } = draft
    clearNotices()
    const lookup = api.addon(name).catch((err: unknown) => {
      if (asApiError(err).code !== 'not-found') throw err
    })
    const check = lookup.then(async (existing) => {
      if (existing) return existing
      return pasted ? checkPasted(api, draft, pasted.written ?? {}) : { draft, problems: [] }
    })
    run(check, (checked) => {
      if ('doc' in checked) return setTaken({ addon: checked.doc, pasted })
      if (checked.problems.length > 0) return setProblems(checked.problems)
      setDraft(checked.draft)
      go({ page: 'plan', name })
    })
  }

  /** Imports the document into the existing addon's draft before its values page opens. */
  const editValues = (e: MouseEvent) => {
    if (!taken?.pasted) return
    e.preventDefault()
    const { name } = taken.addon
    const unchanged = { name, base: taken.addon, patch: {} }
    run(importPasted(api, unchanged, withKnownSecrets(taken.pasted, unchanged)), (checked) => {
      if (checked.problems.length > 0) return setProblems(checked.problems)
      setDraft(checked.draft)
      go({ page: 'values', name })
    })
  }

  const notices = error ? (
    <ErrorNotice error={error} />
  ) : problems.length > 0 ? (
    <PastedProblems problems={problems} />
  ) : taken ? (
    <Notice kind="warn" live title={`Addon ${taken.addon.name} already exists`}>
      <p className="row tight">
        <Link to={{ page: 'upgrade', name: taken.addon.name }}>Change chart or version</Link>
        <Link to={{ page: 'values', name: taken.addon.name }} onClick={editValues}>
          Edit values
        </Link>
      </p>
      {taken.pasted ? (
        <p className="small soft">Edit values imports the document, without its chart and version.</p>
      ) : null}
    </Notice>
  ) : null
  return { review, notices, disabledReason, clearNotices }
}
