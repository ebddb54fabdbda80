import { useState } from 'react'
import type { AddonChart } from '../api/types'
import { useDraft } from '../flow/draft-context'
import { withKnownSecrets, withPasted } from '../flow/pasted-import'
import type { Pasted } from '../form/pasted'
import { Button } from '../ui'
import { ImportSummary, Paste } from './paste'

/** Merges a pasted document into the draft of an installed addon. */
export function ImportValues({ stored }: { stored: AddonChart }) {
  const [draft, setDraft] = useDraft()
  /** A document that waits for consent to store its suspected secrets as plain values. */
  const [held, setHeld] = useState<Pasted>()
  const [imported, setImported] = useState<Pasted>()
  if (imported && !draft) setImported(undefined) // the edits were discarded

  const importDocument = (document: Pasted) => {
    const start = draft ?? { name: stored.name, base: stored, patch: {} }
    const pasted = withKnownSecrets(document, start)
    setDraft(withPasted(start, pasted))
    setImported(pasted)
    setHeld(undefined)
  }

  const receive = (pasted: Pasted) => {
    const needsConsent = pasted.left.length > 0
    setImported(undefined)
    setHeld(needsConsent ? pasted : undefined)
    if (!needsConsent) importDocument(pasted)
  }

  return (
    <details className="other-ways">
      <summary>Import a values file</summary>
      <div className="stack">
        <Paste inputs={stored.inputs} onImport={receive} />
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
