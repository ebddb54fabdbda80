import type { AddonChart } from '../api/types'
import { canRebase, type Draft } from '../flow/draft'
import type { EditorNotices } from '../flow/editor-state'
import type { Review } from '../flow/preview'
import { Button, Checkbox, Notice } from '../ui'
import { sentence } from '../ui/text'
import { RollbackWithData } from './backups/restore'
import { ErrorNotice, ManagedNotice } from './common'
import { PendingNotice } from './pending'

export function ConflictNotice({ draft }: { draft: Draft }) {
  const outcome = canRebase(draft) ? 'keeps your edits on top of them' : 'discards your edits'
  return (
    <Notice kind="warn" live title={`${draft.name} was changed by another user`}>
      <p>Nothing was overwritten. Loading the latest changes {outcome}.</p>
    </Notice>
  )
}

interface PreviewErrorProps {
  name: string
  review: Review
  writeBlocker: string | undefined
  onSave: () => void
}

/** Reports a failed preview. If the server cannot preview the change, the operator can plan it once it is saved. */
export function PreviewError({ name, review: { error, retry }, writeBlocker, onSave }: PreviewErrorProps) {
  if (!error) return null
  if (error.code !== 'unavailable') return <ErrorNotice error={error} title="The preview failed" onRetry={retry} />
  return (
    <Notice kind="warn" title="This change cannot be previewed">
      <p>{sentence([error.message, error.hint].filter(Boolean).join('; '))}</p>
      <p>Save it to see its plan. That suspends {name} until you install or discard the change.</p>
      <div className="row">
        <Button small showReason disabledReason={writeBlocker} onClick={onSave}>
          Save and plan
        </Button>
      </div>
    </Notice>
  )
}

interface StoredNoticesProps {
  stored: AddonChart
  notices: EditorNotices
  /** Receives the generation of the pending change if the user includes it, and otherwise undefined. */
  onAccept: (generation: number | undefined) => void
  onDiscarded: () => void
}

/** Shows how the state of the stored addon affects the plan. */
export function StoredNotices({ stored, notices, onAccept, onDiscarded }: StoredNoticesProps) {
  const { name, generation } = stored
  return (
    <>
      <ManagedNotice addon={stored} />
      {notices.pending ? (
        <PendingNotice doc={stored} onDiscarded={onDiscarded}>
          {notices.pending === 'replaced' ? (
            <p>The rollback replaces it.</p>
          ) : (
            <Checkbox
              label="Include the pending change"
              checked={notices.pending === 'included'}
              onChange={(e) => onAccept(e.target.checked ? generation : undefined)}
            />
          )}
        </PendingNotice>
      ) : null}
      {notices.resumes ? <Notice kind="warn" title={`${name} is suspended. Applying a plan resumes it.`} /> : null}
      {notices.suspendedByAdmin ? (
        <Notice kind="warn" title={`An admin suspended ${name}. Applying a plan resumes it.`} />
      ) : null}
      {notices.endsAtomicInstall ? (
        <Notice kind="warn" title={`An atomic install of ${name} is in progress`}>
          <p>
            Applying a change now ends its automatic rollback, even if the new version fails. Wait for its outcome
            first.
          </p>
        </Notice>
      ) : null}
    </>
  )
}

/** Shows the server's notes on what a draft inherits. */
export function InheritedNotes({ draft }: { draft: Draft }) {
  return draft.inherited?.notes?.map((note) => (
    <Notice key={note} kind="warn">
      <p>{sentence(note, draft.name)}</p>
    </Notice>
  ))
}

interface KeepSecretsProps {
  draft: Draft
  disabled: boolean
  onChange: (kept: boolean) => void
}

/** Offers to keep the current secrets, if a rollback would change them. */
export function KeepSecretsChoice({ draft, disabled, onChange }: KeepSecretsProps) {
  const secrets = draft.rollback?.secrets
  if (!secrets) return null
  return (
    <Notice title="This revision had other secrets or bindings">
      <Checkbox
        label="Keep the current secrets and bindings"
        checked={secrets.kept}
        disabled={disabled}
        onChange={(e) => onChange(e.target.checked)}
      />
    </Notice>
  )
}

/** Shows what a rollback does not restore. */
export function RollbackNotices({ draft, notices }: { draft: Draft; notices: EditorNotices }) {
  const { name, base, rollback } = draft
  if (!rollback) return null
  return (
    <>
      {base && notices.dataNotRolledBack ? (
        <Notice title="This plan does not roll back the data">
          <RollbackWithData doc={base} revision={rollback.target?.revision} />
        </Notice>
      ) : null}
      {rollback.notes.length > 0 ? (
        <Notice kind="warn" title="This revision cannot be fully restored">
          <p>{sentence(rollback.notes.join('; '), name)}</p>
        </Notice>
      ) : null}
    </>
  )
}
