import { useState } from 'react'
import { asApiError } from '../api/problem'
import { useAction } from '../flow/action'
import type { Draft } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { Link, useRouter } from '../router'
import { useServices } from '../services'
import { Notice } from '../ui'
import { ErrorNotice } from './common'

/** Opens the plan of a new addon, unless its name is taken. The caller renders `notices`. */
export function useNewAddon() {
  const { api } = useServices()
  const { go } = useRouter()
  const [, setDraft] = useDraft()
  const { run, error, disabledReason } = useAction()
  const [taken, setTaken] = useState('')
  const review = (draft: Draft) => {
    const { name } = draft
    setTaken('')
    const lookup = api.addon(name).catch((err: unknown) => {
      if (asApiError(err).code !== 'not-found') throw err
    })
    run(lookup, (existing) => {
      if (existing) return setTaken(name)
      setDraft(draft)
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
  ) : null
  return { review, notices, disabledReason }
}
