import { useState } from 'react'
import { useAction } from '../flow/action'
import type { Draft } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { checkPasted, type Imported, type Refusal } from '../flow/pasted-check'
import { withPasted } from '../flow/pasted-import'
import type { Pasted } from '../form/pasted'
import { useServices } from '../services'
import { ErrorNotice } from './common'
import { ImportSummary, Paste } from './paste'
import { PastedProblems } from './pasted-problems'

/** Merges a document into the draft. `unedited` is the draft to start from if there is none. */
export function ImportValues({ unedited }: { unedited: Draft }) {
  const { api } = useServices()
  const { run, error } = useAction()
  const [draft, setDraft] = useDraft()
  const [refused, setRefused] = useState<{ pasted: Pasted; refusal: Refusal }>()
  const [imported, setImported] = useState<Imported>()
  if (imported && !draft) setImported(undefined) // the edits were discarded

  const importDocument = (pasted: Pasted, allowPlainSecrets = false) => {
    const start = draft ?? unedited
    setImported(undefined)
    setRefused(undefined)
    run(checkPasted(api, start, pasted, allowPlainSecrets), (checked) => {
      if ('problems' in checked) return setRefused({ pasted, refusal: checked })
      setDraft(withPasted(start, checked))
      setImported(checked)
    })
  }

  return (
    <details className="other-ways">
      <summary>Import a values file</summary>
      <div className="stack">
        <Paste onImport={importDocument} />
        {error ? <ErrorNotice error={error} /> : null}
        {refused ? (
          <PastedProblems refusal={refused.refusal} onAllowPlain={() => importDocument(refused.pasted, true)} />
        ) : null}
        {imported ? (
          <ImportSummary pasted={imported} moved={imported.moved}>
            {imported.ref ? <p className="small soft">The chart and its version are not imported.</p> : null}
          </ImportSummary>
        ) : null}
      </div>
    </details>
  )
}
