import { useState, type MouseEvent } from 'react'
import { asApiError } from '../api/problem'
import type { AddonChart } from '../api/types'
import { useAction } from '../flow/action'
import type { Draft } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { checkPasted, type Refusal } from '../flow/pasted-check'
import { withPasted } from '../flow/pasted-import'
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
  const [refused, setRefused] = useState<{ refusal: Refusal; allowPlain: () => void }>()

  const clearNotices = () => {
    setTaken(undefined)
    setRefused(undefined)
  }

  /** Merges a document into a draft, if there is one, and opens the draft's page. */
  const open = (draft: Draft, pasted: Pasted | undefined, allowPlainSecrets = false) => {
    const show = (shown: Draft | undefined) => {
      setDraft(shown)
      go({ page: draft.base ? 'values' : 'plan', name: draft.name })
    }
    if (!pasted) return show(draft)
    setRefused(undefined)
    run(checkPasted(api, draft, pasted, allowPlainSecrets), (checked) => {
      if ('problems' in checked) setRefused({ refusal: checked, allowPlain: () => open(draft, pasted, true) })
      else show(withPasted(draft, checked))
    })
  }

  const review = (draft: Draft, pasted?: Pasted) => {
    clearNotices()
    const lookup = api.addon(draft.name).catch((err: unknown) => {
      if (asApiError(err).code !== 'not-found') throw err
    })
    run(lookup, (existing) => {
      if (existing) setTaken({ addon: existing.doc, pasted })
      else open(draft, pasted)
    })
  }

  /** Imports the document into the existing addon's draft before its values page opens. */
  const editValues = (e: MouseEvent) => {
    if (!taken?.pasted) return
    e.preventDefault()
    open({ name: taken.addon.name, base: taken.addon, patch: {} }, taken.pasted)
  }

  const notices = error ? (
    <ErrorNotice error={error} />
  ) : refused ? (
    <PastedProblems refusal={refused.refusal} onAllowPlain={refused.allowPlain} />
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
  return { review, notices, disabledReason, clearNotices, isRefused: refused !== undefined }
}
