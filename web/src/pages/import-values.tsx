import { useLayoutEffect, useRef, useState } from 'react'
import { deepEqual } from '../api/json'
import { useAction } from '../flow/action'
import type { Draft } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { checkPasted, type Imported, type Refusal } from '../flow/pasted-check'
import { withPasted, withPastedSince } from '../flow/pasted-import'
import type { Pasted } from '../form/pasted'
import type { UnsavedTracker } from '../form/unsaved'
import { useServices } from '../services'
import { Fold, Notice } from '../ui'
import { ErrorNotice } from './common'
import { ImportSummary, Paste, type DocumentBox } from './paste'
import { PastedProblems } from './pasted-problems'

type Outcome =
  | { type: 'refused'; refusal: Refusal; allowPlain: () => void }
  | { type: 'imported'; document: Imported }
  | { type: 'unchanged' }

interface Props {
  /** The draft to start from if there is none. */
  unedited: Draft
  unsaved: UnsavedTracker
  locked: boolean
}

/** Merges a document into the draft. A refused one stays in its box, where it can be corrected. */
export function ImportValues({ unedited, unsaved, locked }: Props) {
  const { api } = useServices()
  const { run, error, disabledReason } = useAction()
  const [draft, setDraft] = useDraft()
  const [outcome, setOutcome] = useState<Outcome>()
  if (outcome?.type === 'imported' && !draft) setOutcome(undefined) // the edits were discarded
  const result = useScrollToResult(outcome ?? error)

  const importDocument = (start: Draft, pasted: Pasted, box: DocumentBox, allowPlainSecrets = false) => {
    setOutcome(undefined)
    run(checkPasted(api, start, pasted, allowPlainSecrets), (checked) => {
      if ('problems' in checked) {
        const allowPlain = () => importDocument(start, pasted, box, true)
        const keys = checked.problems.find((problem) => problem.keys)?.keys
        if (keys) box.mark(keys)
        return setOutcome({ type: 'refused', refusal: checked, allowPlain })
      }
      box.clear()
      const changesNothing = deepEqual(withPasted(start, checked)?.patch ?? {}, start.patch)
      if (changesNothing) return setOutcome({ type: 'unchanged' })
      setDraft((now) => withPastedSince(start, now ?? unedited, checked))
      setOutcome({ type: 'imported', document: checked })
    })
  }

  return (
    <Fold plain title="Import a values file">
      <div className="stack">
        <Paste
          unsaved={unsaved}
          disabledReason={locked ? 'The form cannot be edited now' : disabledReason}
          onImport={(pasted, box) => importDocument(draft ?? unedited, pasted, box)}
        />
        {outcome || error ? (
          <div ref={result}>
            {error ? <ErrorNotice error={error} /> : null}
            {outcome ? <OutcomeNotice outcome={outcome} /> : null}
          </div>
        ) : null}
      </div>
    </Fold>
  )
}

function OutcomeNotice({ outcome }: { outcome: Outcome }) {
  if (outcome.type === 'refused') return <PastedProblems refusal={outcome.refusal} onAllowPlain={outcome.allowPlain} />
  if (outcome.type === 'unchanged') return <Notice live title="Nothing changed: the form already has these values" />
  const { document } = outcome
  return (
    <ImportSummary pasted={document} moved={document.moved}>
      {document.ref ? <p className="small soft">The chart and its version are not imported.</p> : null}
    </ImportSummary>
  )
}

/** Returns a ref for an element that scrolls into view with each result, unless the user has moved on to the form. */
function useScrollToResult(result: unknown) {
  const element = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const editsForm = document.activeElement?.closest('.form')
    if (result && !editsForm) element.current?.scrollIntoView({ block: 'nearest' })
  }, [result])
  return element
}
