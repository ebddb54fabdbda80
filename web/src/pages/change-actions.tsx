import type { MouseEvent } from 'react'
import type { AddonChart } from '../api/types'
import { canRebase, type Draft } from '../flow/draft'
import type { EditorState } from '../flow/editor-state'
import type { OwnServices } from '../flow/own-services'
import { Button, Checkbox } from '../ui'
import { AlertTitles, hasAlerts } from './effects'
import { ServiceProgress } from './own-services'

interface Props {
  state: EditorState
  stored: AddonChart | undefined
  draft: Draft | undefined
  own: OwnServices
  /** The plan is being confirmed or written. */
  busy: boolean
  /** Undefined if the server has no atomic installs. */
  atomic: boolean | undefined
  onAtomic: (atomic: boolean) => void
  onInstall: () => void
  onLoadLatest: () => void
  onCancel: () => void
}

/** The buttons that install or cancel a plan. */
export function ActionBar({
  state,
  stored,
  draft,
  own,
  busy,
  atomic,
  onAtomic,
  onInstall,
  onLoadLatest,
  onCancel,
}: Props) {
  const cancel = cancelLabel(stored, draft)
  return (
    <div className="bar" role="group" aria-label="plan actions">
      <Button {...focusOnRelease} variant="primary" disabledReason={state.blocker} onClick={onInstall}>
        {state.verb}
      </Button>
      {draft && state.notices.conflict ? (
        <Button {...focusOnRelease} onClick={onLoadLatest}>
          {canRebase(draft) ? 'Load latest changes' : 'Discard edits and load latest changes'}
        </Button>
      ) : null}
      {cancel ? (
        <Button {...focusOnRelease} disabledReason={busy ? 'Please wait' : undefined} onClick={onCancel}>
          {cancel}
        </Button>
      ) : null}
      {atomic === undefined ? null : (
        <Checkbox
          label={atomicLabel(stored, draft)}
          checked={atomic}
          disabled={busy}
          onChange={(e) => onAtomic(e.target.checked)}
        />
      )}
      <p className="bar-status small soft" aria-live="polite">
        <Status state={state} own={own} />
      </p>
      <ServiceProgress own={own} />
    </div>
  )
}

function cancelLabel(stored: AddonChart | undefined, draft: Draft | undefined): string | undefined {
  if (!draft) return stored?.lastAppliedChart ? undefined : 'Cancel install'
  const editsInputs = stored && !draft.rollback && !draft.patch.version
  return editsInputs ? 'Discard edits' : 'Cancel'
}

function atomicLabel(stored: AddonChart | undefined, draft: Draft | undefined): string {
  if (!stored?.lastAppliedChart) return 'Remove it if it fails'
  return draft?.rollback ? 'Return to the current revision if it fails' : 'Roll back if it fails'
}

function Status({ state: { blocker, verb, shown }, own }: Pick<Props, 'state' | 'own'>) {
  if (own.waitingFor) return 'Keep this tab open. The installation continues when the service is ready.'
  if (blocker) return blocker
  const entries = shown?.planSummary?.entries
  if (hasAlerts(entries)) return <AlertTitles effects={entries} />
  return own.created.length > 0 ? `Select ${verb} to continue.` : `Nothing changes until you select ${verb}.`
}

/** A field can change its height when it loses the focus. During a press, that would move the button from under the pointer. */
const focusOnRelease = {
  onMouseDown: (e: MouseEvent) => e.preventDefault(),
  onMouseUp: (e: MouseEvent<HTMLElement>) => e.currentTarget.focus(),
}
