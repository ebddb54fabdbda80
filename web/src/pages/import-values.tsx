import { useState } from 'react'
import type { AddonChart, PastedProblem } from '../api/types'
import { useAction } from '../flow/action'
import { useDraft } from '../flow/draft-context'
import { importPasted } from '../flow/pasted-check'
import { withKnownSecrets } from '../flow/pasted-import'
import type { Pasted } from '../form/pasted'
import { useServices } from '../services'
import { Button } from '../ui'
import { ErrorNotice } from './common'
import { ImportSummary, Paste } from './paste'
import { PastedProblems } from './pasted-problems'

/** Merges a pasted document into the draft of an installed addon. */
export function ImportValues({ stored }: { stored: AddonChart }) {
  const { api } = useServices()
  const { run, error } = useAction()
  const [draft, setDraft] = useDraft()
  const [problems, setProblems] = useState<PastedProblem[]>([])
  /** A document that waits for consent to store its suspected secrets as plain values. */
  const [held, setHeld] = useState<Pasted>()
  const [imported, setImported] = useState<Pasted>()
  if (imported && !draft) setImported(undefined) // the edits were discarded

  const importDocument = (document: Pasted) => {
    const start = draft ?? { name: stored.name, base: stored, patch: {} }
    const pasted = withKnownSecrets(document, start)
    setHeld(undefined)
    run(importPasted(api, start, pasted), (checked) => {
      if (checked.problems.length > 0) return setProblems(checked.problems)
      setDraft(checked.draft)
      setImported(pasted)
    })
  }

  const receive = (pasted: Pasted) => {
    const needsConsent = pasted.left.length > 0
    setImported(undefined)
    setProblems([])
    setHeld(needsConsent ? pasted : undefined)
    if (!needsConsent) importDocument(pasted)
  }

  return (
    <details className="other-ways">
      <summary>Import a values file</summary>
      <div className="stack">
        <Paste inputs={stored.inputs} onImport={receive} />
        {error ? <ErrorNotice error={error} /> : null}
        {problems.length > 0 ? <PastedProblems problems={problems} /> : null}
        {held ? (
          <ImportSummary pasted={held} onDrop={() => setHeld(undefined)}>
            <div className="row">
              <Button small onClick={() => importDocument(held)}>
                Send them as plain values anyway
              </Button>
            </div>
          </ImportSummary>
        ) : null}
        {imported ? (
          <ImportSummary pasted={imported}>
            {imported.ref ? <p className="small soft">The chart and its version are not imported.</p> : null}
          </ImportSummary>
        ) : null}
      </div>
    </details>
  )
}
