import { useCallback, useEffect, useLayoutEffect, useState, useSyncExternalStore } from 'react'
import { ApiError, asApiError, isResponseLost } from '../api/problem'
import type { AddonChart, Change } from '../api/types'
import { boundService } from '../flow/binding'
import { applyChange, originOf, rebase, type Draft } from '../flow/draft'
import { useDraft, useEditorActivity, useReloadableDraft } from '../flow/draft-context'
import { editorState, type EditorStep } from '../flow/editor-state'
import { useFocusInView } from '../flow/focus-in-view'
import { installReviewed, saveDraft, wasSaved, type LostSave } from '../flow/install'
import { useOwnServices } from '../flow/own-services'
import { versionChange } from '../flow/plan-rows'
import { usePreview } from '../flow/preview'
import { withSecretsKept } from '../flow/rollback'
import { withSuggestions } from '../flow/suggestions'
import { useAddon, useDelayedFlag } from '../flow/watch'
import { UnsavedTracker } from '../form'
import { focusHeading, useIsCurrentPage, useRouter } from '../router'
import { useServices } from '../services'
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
        <Editor name={name} mode={mode} live={doc} reload={reload} onVersions={setVersions} />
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
  /** Receives the plan's change of version, for the heading. */
  onVersions: (versions: string | undefined) => void
}

const savedNotInstalled = new ApiError({
  status: 0,
  code: 'unreachable',
  detail: 'Your change was saved, but not installed',
  hint: 'The server’s response was lost. Install the change, or discard it.',
})

function Editor({ name, mode, live, reload, onVersions }: EditorProps) {
  const { api, flash, username, appsDomain } = useServices()
  const { go } = useRouter()
  const isCurrentPage = useIsCurrentPage()
  const announce = useAnnounce()
  const [draft, setDraft] = useDraft()
  const [unsaved] = useState(() => new UnsavedTracker())
  const typing = useSyncExternalStore(unsaved.subscribe, unsaved.getSnapshot)
  // From the click on Install, live updates are ignored so that the plan cannot change under the confirmation.
  const [frozen, setFrozen] = useState<{ step: Exclude<EditorStep, 'editing'>; stored: AddonChart | undefined }>()
  const stored = frozen ? frozen.stored : live
  const step = frozen?.step ?? 'editing'
  useEditorActivity(step === 'writing' ? 'writing' : typing ? 'typing' : 'idle')
  /** The generation whose stored change the user chose to install. Opening its plan counts as that choice. */
  const [accepted, setAccepted] = useState(mode === 'plan' && !draft ? live?.generation : undefined)
  const [mismatch, setMismatch] = useState(false)
  const [atomic, setAtomic] = useState(false)
  const [error, setError] = useState<ApiError>()
  const review = usePreview(name, stored, draft)
  const { doc, current } = review
  const own = useOwnServices(doc, draft)
  const suggested = draft && !frozen ? withSuggestions(draft, review, appsDomain, own.services) : draft
  // Before paint, so that the plan without the suggestions cannot be installed.
  useLayoutEffect(() => {
    if (suggested !== draft) setDraft((now) => (now === draft ? suggested : now))
  }, [draft, suggested, setDraft])

  // If the response to a save is lost, only the stored addon can show that it succeeded.
  const [lostSave, setLostSave] = useState<LostSave>()
  const [recovered, setRecovered] = useState<{ sent: Draft; saved: AddonChart }>()
  if (lostSave && stored && wasSaved(lostSave, stored, username)) {
    setLostSave(undefined)
    setRecovered({ sent: lostSave.draft, saved: stored })
    setAccepted(stored.generation)
    setError(savedNotInstalled)
  }
  // Before paint, so that the user's own change is never shown as a conflict.
  useLayoutEffect(() => {
    if (recovered) setDraft((now) => (now && now !== recovered.sent ? rebase(now, recovered.saved) : undefined))
  }, [recovered, setDraft])

  const state = editorState({
    stored,
    draft,
    review,
    accepted,
    step,
    typing,
    mismatch,
    serviceBlocker: own.blocker,
    atomic,
  })
  const { hasPlan, shown, notices, announcement } = state
  const versions = shown && versionChange(shown)
  useLayoutEffect(() => onVersions(versions), [onVersions, versions])
  // The last plan is dimmed if its replacement is slow.
  const dimmed = useDelayedFlag(hasPlan && !current, 1) ? 'stale' : ''
  const form = useFocusInView()
  const singleColumn = useSingleColumn()

  useEffect(() => {
    if (announcement) announce(announcement)
  }, [announcement, announce])

  const edit = useCallback(
    (change: Change) => {
      setMismatch(false)
      setDraft((old) => applyChange({ name, base: stored, patch: {}, ...old, edited: true }, change))
    },
    [setDraft, name, stored],
  )

  const keepSecrets = (kept: boolean) => {
    setMismatch(false)
    setDraft((old) => old && withSecretsKept(old, kept))
  }

  const loadLatest = async () => {
    try {
      const [latest] = await Promise.all([api.addon(name), reload()])
      setDraft((old) => (old?.name === name ? rebase(old, latest.doc) : old))
      setError(undefined)
    } catch (err) {
      setError(asApiError(err))
    }
  }

  /** Unbinds a planned service that another user has created, so that sharing it is an explicit choice. */
  const unbind = (id: string) =>
    edit({
      clearSecrets: Object.entries(draft?.patch.secretRefs ?? {}).flatMap(([path, ref]) =>
        boundService(ref) === id ? [path] : [],
      ),
    })

  /** Stores the draft and, if a reviewed plan is passed, creates its services first and installs it afterwards. */
  const write = async (reviewed?: AddonChart) => {
    setFrozen({ step: 'writing', stored })
    setError(undefined)
    setMismatch(false)
    let saved: number | undefined
    let failure: ApiError | undefined
    try {
      if (reviewed) await own.provision(unbind)
      if (draft) saved = await saveDraft(api, draft, reviewed)
      if (reviewed && (await installReviewed(api, reviewed, saved ?? reviewed.generation, atomic))) {
        announce(`${name} is being installed`)
        if (isCurrentPage()) go({ page: 'addon', name })
        else setDraft((now) => (now === draft ? undefined : now))
        return
      }
    } catch (err) {
      failure = asApiError(err)
      if (draft && saved === undefined && isResponseLost(failure)) setLostSave({ draft, previewed: reviewed })
    }
    if (!isCurrentPage())
      flash({
        kind: 'warn',
        text: `${name} was not installed: ${failure?.message ?? 'its plan needs review'}`,
        hint: failure?.hint,
      })
    await reload()
    if (saved !== undefined) {
      setDraft((now) => (now === draft ? undefined : now))
      setAccepted(saved)
      setLostSave(undefined)
    }
    setError(failure)
    setMismatch(reviewed !== undefined && !failure)
    setFrozen(undefined)
  }

  const submit = (reviewed?: AddonChart) => {
    // Text that is still being typed, or is invalid, is not part of the plan.
    if (typing) {
      const valid = unsaved.send()
      announce(valid ? 'Review the updated plan before installing' : 'Fix this input before installing')
      if (!valid) requestAnimationFrame(focusInvalidInput)
      return
    }
    if (needsConfirmation(reviewed?.planSummary?.entries)) setFrozen({ step: 'confirming', stored })
    else void write(reviewed)
  }

  const discardEdits = () => {
    unsaved.drop()
    setDraft(undefined)
    setError(undefined)
    announce('Edits discarded')
    focusHeading()
    if (!stored) go({ page: 'list' })
    else if (mode === 'plan' && !stored.suspended) go({ page: 'addon', name })
  }

  const afterPendingDiscarded = () => {
    if (draft || mode === 'values') void loadLatest()
    else go({ page: 'addon', name })
  }

  const planBody = {
    className: `plan-body stack tight ${dimmed}`,
    'aria-busy': !current && !review.error,
    role: 'group',
  }
  const sections = shown ? (
    <PlanSections doc={shown} diff={review.diff}>
      <ServicePlans own={own} />
    </PlanSections>
  ) : null

  return (
    <>
      {draft && notices.conflict ? <ConflictNotice draft={draft} /> : null}
      {notices.planChanged ? <Notice kind="warn" live title="The plan has changed. Review it again." /> : null}
      {error && !notices.conflict ? <ErrorNotice error={error} /> : null}
      <PreviewError name={name} review={review} writeBlocker={state.writeBlocker} onSave={() => submit()} />
      {stored ? <OperatorLagNotice doc={stored} /> : null}
      <div className="columns plan-layout">
        <div className="plan-column">
          <div className={`plan-alerts stack tight ${dimmed}`}>
            {draft ? <KeepSecretsChoice draft={draft} disabled={state.locked} onChange={keepSecrets} /> : null}
            {shown && state.showsAlerts ? <PlanAlerts doc={shown} /> : null}
            {stored ? (
              <StoredNotices
                stored={stored}
                notices={notices}
                onAccept={setAccepted}
                onDiscarded={afterPendingDiscarded}
              />
            ) : null}
            {draft ? <InheritedNotes draft={draft} /> : null}
            {draft ? <RollbackNotices draft={draft} notices={notices} /> : null}
          </div>
          {hasPlan ? (
            <div {...planBody} aria-label="plan">
              {shown ? (
                <PlanLead doc={shown} diff={review.diff} onChange={state.canSuggest ? edit : undefined} />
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
          {stored && mode === 'values' && !state.locked ? (
            <ImportValues unedited={{ name, base: stored, patch: {} }} />
          ) : null}
        </div>
        {singleColumn && sections ? (
          <div {...planBody} aria-label="rest of the plan">
            {sections}
          </div>
        ) : null}
      </div>
      {hasPlan ? (
        <ActionBar
          state={state}
          stored={stored}
          draft={draft}
          own={own}
          busy={step !== 'editing'}
          atomic={doc?.features?.includes('atomic') ? atomic : undefined}
          onAtomic={setAtomic}
          onInstall={() => submit(doc)}
          onLoadLatest={() => void loadLatest()}
          onCancel={draft ? discardEdits : () => go({ page: 'remove', name })}
        />
      ) : null}
      {step === 'confirming' && doc ? (
        <ConfirmationDialog
          doc={doc}
          verb={state.verb}
          onConfirm={() => void write(doc)}
          onClose={() => setFrozen(undefined)}
        />
      ) : null}
    </>
  )
}

function focusInvalidInput() {
  const invalid = document.querySelector<HTMLElement>('.form [aria-invalid="true"]')
  if (invalid) revealAndFocus(invalid)
}
