import { useLayoutEffect, useState } from 'react'
import type { ApiError } from '../api/problem'
import type { AddonChart } from '../api/types'
import { originOf, type Draft } from '../flow/draft'
import { useDraft, useReloadableDraft } from '../flow/draft-context'
import { useEditor, type EditorModel } from '../flow/editor'
import { useFocusInView } from '../flow/focus-in-view'
import { chartFailed } from '../flow/plan-errors'
import { versionChange } from '../flow/plan-rows'
import { useAddon, useDelayedFlag } from '../flow/watch'
import { focusHeading, useRouter } from '../router'
import { Skeleton, Notice, useAnnounce, useSingleColumn } from '../ui'
import { ActionBar } from './change-actions'
import { ConfirmationDialog } from './change-confirmation'
import {
  ConflictNotice,
  InheritedNotes,
  KeepSecretsChoice,
  PreviewError,
  RollbackNotices,
  StoredNotices,
} from './change-notices'
import { StreamStatus, PageHeader, OperatorLagNotice, PhaseBadge, ErrorNotice } from './common'
import { needsConfirmation } from './effects'
import { ImportValues } from './import-values'
import { Inputs } from './inputs'
import { ServicePlans } from './own-services'
import { PlanLead, PlanSections } from './plan'
import { revealAndFocus, ChangeChart, PlanAlerts } from './plan-alerts'

type Mode = 'plan' | 'values'

/** Shows an addon's inputs next to a preview of their plan. Nothing is written until the user confirms. */
export default function ChangePage({ name, mode }: { name: string; mode: Mode }) {
  const { doc, stream, error, gone, refresh, reload } = useAddon(name)
  const [draft] = useDraft()
  useReloadableDraft(name, gone)
  const [versions, setVersions] = useState<string>()
  const isNew = draft !== undefined && !draft.base
  return (
    <>
      <PageHeader
        title={titleOf(name, mode, draft)}
        versions={versions}
        pageKey={`${mode}/${name}`}
        back={
          isNew
            ? { to: originOf(draft), text: draft.catalog?.name ?? 'Add an addon' }
            : { to: { page: 'addon', name }, text: name }
        }
        badge={
          <>
            {doc?.suspended ? <PhaseBadge addon={doc} /> : null}
            <StreamStatus stream={stream} onRefresh={refresh} />
          </>
        }
      />
      {error && !gone ? <ErrorNotice error={error} onRetry={refresh} /> : null}
      {doc || isNew ? (
        <Editor name={name} mode={mode} live={doc} reload={reload} loadError={error} onVersions={setVersions} />
      ) : gone ? (
        <Notice kind="warn" live title={`Addon ${name} not found`}>
          <p className="soft">It was removed, or it was previewed but never installed.</p>
        </Notice>
      ) : error ? null : (
        <Loading />
      )}
    </>
  )
}

function titleOf(name: string, mode: Mode, draft: Draft | undefined): string {
  if (mode === 'values') return `Values for ${name}`
  const revision = draft?.rollback?.target?.revision
  return revision ? `Plan for revision ${revision} of ${name}` : `Plan for ${name}`
}

function Loading() {
  return (
    <div className="card">
      <div className="card-body">
        <Skeleton label="Loading the plan" lines={8} />
      </div>
    </div>
  )
}

interface EditorProps {
  name: string
  mode: Mode
  live: AddonChart | undefined
  reload: () => Promise<void>
  /** The error that the page already shows. */
  loadError: ApiError | undefined
  /** Receives the plan's change of version, for the heading. */
  onVersions: (versions: string | undefined) => void
}

function Editor({ name, mode, live, reload, loadError, onVersions }: EditorProps) {
  const { go } = useRouter()
  const announce = useAnnounce()
  const editor = useEditor({ name, live, reload, opensPlan: mode === 'plan' })
  const { draft, stored, review, state, write } = editor
  const { doc } = review
  const { notices } = state
  const versions = state.shown && versionChange(state.shown)
  useLayoutEffect(() => onVersions(versions), [onVersions, versions])

  const isErrorExplained = notices.conflict || write.error?.message === loadError?.message

  const submit = (reviewed?: AddonChart) => {
    // Text that is still being typed, or is invalid, is not part of the plan.
    if (editor.typing) {
      const valid = editor.unsaved.send()
      announce(valid ? 'Review the updated plan before installing' : 'Fix this input before installing')
      if (!valid) requestAnimationFrame(focusInvalidInput)
      return
    }
    if (!reviewed) write.send()
    else if (needsConfirmation(reviewed.planSummary?.entries)) write.askToConfirm()
    else editor.install(reviewed)
  }

  const discardEdits = () => {
    editor.discard()
    focusHeading()
    if (!stored) go({ page: 'list' })
    else if (mode === 'plan' && !stored.suspended) go({ page: 'addon', name })
  }

  return (
    <>
      {draft && notices.conflict ? <ConflictNotice draft={draft} /> : null}
      {notices.planChanged ? <Notice kind="warn" live title="The plan has changed. Review it again." /> : null}
      {write.error && !isErrorExplained ? <ErrorNotice error={write.error} /> : null}
      <PreviewError name={name} review={review} writeBlocker={state.writeBlocker} onSave={() => submit()} />
      {stored ? <OperatorLagNotice doc={stored} /> : null}
      <PlanAndForm name={name} mode={mode} editor={editor} />
      {state.hasPlan ? (
        <ActionBar
          state={state}
          stored={stored}
          draft={draft}
          own={editor.own}
          busy={write.step !== 'editing'}
          atomic={doc?.features?.includes('atomic') ? editor.atomic : undefined}
          onAtomic={editor.setAtomic}
          onInstall={() => submit(doc)}
          onLoadLatest={write.loadLatest}
          onCancel={draft ? discardEdits : () => go({ page: 'remove', name })}
        />
      ) : null}
      {write.step === 'confirming' && doc ? (
        <ConfirmationDialog doc={doc} verb={state.verb} onConfirm={() => editor.install(doc)} onClose={write.cancel} />
      ) : null}
    </>
  )
}

function PlanAndForm({ name, mode, editor }: { name: string; mode: Mode; editor: EditorModel }) {
  const { go } = useRouter()
  const { draft, stored, review, own, state, write, unsaved, edit, keepSecrets } = editor
  const { doc, current } = review
  const { hasPlan, shown, notices } = state
  // The last plan is dimmed if its replacement is slow.
  const dimmed = useDelayedFlag(hasPlan && !current, 1) ? 'stale' : ''
  const form = useFocusInView()
  const singleColumn = useSingleColumn()

  const isFirstInstall = doc?.plan !== undefined && !doc.lastAppliedChart && !chartFailed(doc)
  const offersImport = isFirstInstall || (stored !== undefined && mode === 'values')

  const afterPendingDiscarded = () => {
    if (draft || mode === 'values') write.loadLatest()
    else go({ page: 'addon', name })
  }

  const planBody = {
    className: `plan-body stack tight ${dimmed}`,
    'aria-busy': !current && !review.error,
    role: 'group',
  }
  const sections = shown ? <PlanSections doc={shown} /> : null

  return (
    <div className="columns plan-layout">
      <div className="plan-column">
        <div className={`plan-alerts stack tight ${dimmed}`}>
          {draft ? <KeepSecretsChoice draft={draft} disabled={state.locked} onChange={keepSecrets} /> : null}
          {shown && state.showsAlerts ? <PlanAlerts doc={shown} /> : null}
          {stored ? (
            <StoredNotices
              stored={stored}
              notices={notices}
              onAccept={write.accept}
              onDiscarded={afterPendingDiscarded}
            />
          ) : null}
          {draft ? <InheritedNotes draft={draft} /> : null}
          {draft ? <RollbackNotices draft={draft} notices={notices} /> : null}
        </div>
        {hasPlan ? (
          <div {...planBody} aria-label="plan">
            {shown ? (
              <PlanLead doc={shown} diff={review.diff} onChange={state.canSuggest ? edit : undefined}>
                <ServicePlans own={own} />
              </PlanLead>
            ) : review.error ? (
              <ChangeChart name={name} isNew={!doc} />
            ) : (
              <Loading />
            )}
            {singleColumn ? null : sections}
          </div>
        ) : (
          <Notice title="No changes yet">
            <p>Edit a value to preview its plan. {name} is not affected until you apply it.</p>
          </Notice>
        )}
      </div>
      <div className="plan-form stack" ref={form}>
        {doc ? (
          <Inputs
            doc={doc}
            stored={stored}
            draft={draft}
            previewSecrets={review.secrets}
            services={own.services}
            stale={!current}
            unsaved={unsaved}
            disabled={state.locked}
            onChange={edit}
          />
        ) : null}
        {offersImport ? (
          <ImportValues unedited={{ name, base: stored, patch: {} }} unsaved={unsaved} locked={state.locked} />
        ) : null}
      </div>
      {singleColumn && sections ? (
        <div {...planBody} aria-label="rest of the plan">
          {sections}
        </div>
      ) : null}
    </div>
  )
}

function focusInvalidInput() {
  const invalid = document.querySelector<HTMLElement>('.form [aria-invalid="true"]')
  if (invalid) revealAndFocus(invalid)
}
