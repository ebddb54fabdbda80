import { useCallback, useEffect, useLayoutEffect, useState, useSyncExternalStore, type MouseEvent } from 'react'
import { asApiError, type ApiError } from '../api/problem'
import type { AddonChart, Change } from '../api/types'
import { boundService } from '../flow/binding'
import { applyChange, canRebase, originOf, rebase, type Draft } from '../flow/draft'
import { useDraft, useReloadableDraft, useUnloadWarning } from '../flow/draft-context'
import { useFocusInView } from '../flow/focus-in-view'
import { installReviewed, installVerb, saveDraft } from '../flow/install'
import { useOwnServices } from '../flow/own-services'
import { valuesErrors, countBlockers } from '../flow/plan-errors'
import { versionChange } from '../flow/plan-rows'
import { usePreview, type Review } from '../flow/preview'
import { withSuggestions } from '../flow/suggestions'
import { useAddon, useDelayedFlag } from '../flow/watch'
import { UnsavedTracker } from '../form'
import { useIsCurrentPage, useRouter } from '../router'
import { useServices } from '../services'
import { Skeleton, Button, Checkbox, count, Dialog, Notice, useAnnounce } from '../ui'
import { sentence } from '../ui/text'
import { RollbackWithData } from './backups/restore'
import { StreamStatus, PageHeader, OperatorLagNotice, PhaseBadge, ErrorNotice, ManagedNotice } from './common'
import { EffectAlerts, needsConfirmation } from './effects'
import { Inputs } from './inputs'
import { ServicePlans, ServiceProgress } from './own-services'
import { PendingNotice } from './pending'
import { PlanView } from './plan'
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
        back={isNew ? { to: originOf(draft), text: draft.catalog?.name ?? 'Add an addon' } : { to: { page: 'addon', name }, text: name }}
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

function atomicLabel(stored: AddonChart | undefined, draft: Draft | undefined): string {
  if (!stored?.lastAppliedChart) return 'Remove it if it fails'
  return draft?.rollback ? 'Return to the current revision if it fails' : 'Roll back if it fails'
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

function Editor({ name, mode, live, reload, onVersions }: EditorProps) {
  const { api, flash, appsDomain } = useServices()
  const { go } = useRouter()
  const isCurrentPage = useIsCurrentPage()
  const announce = useAnnounce()
  const [draft, setDraft] = useDraft()
  const [unsaved] = useState(() => new UnsavedTracker())
  const typing = useSyncExternalStore(unsaved.subscribe, unsaved.getSnapshot)
  useUnloadWarning(typing)
  // From the click on Install, live updates are ignored so that the plan cannot change under the confirmation.
  const [frozen, setFrozen] = useState<{ step: 'confirming' | 'writing'; stored: AddonChart | undefined }>()
  const stored = frozen ? frozen.stored : live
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

  const baseGeneration = draft?.base?.generation ?? 0
  const conflict = draft !== undefined && ((stored?.generation ?? 0) > baseGeneration || (current && doc?.generation !== baseGeneration))
  const superseded = !draft && accepted !== undefined && stored?.suspended === true && stored.generation > accepted
  const replacesPending = draft?.rollback?.notes.length === 0
  const undecided = stored?.pending !== undefined && accepted !== stored.generation && !replacesPending
  const hasPlan = draft !== undefined || stored?.suspended === true
  const writeBlocker = blockerOf({ deleting: stored?.deleting === true, writing: frozen?.step === 'writing', conflict, undecided })
  const reviewBlocker = planBlocker(review) ?? own.blocker
  const installBlocker = writeBlocker ?? reviewBlocker
  const locked = stored?.deleting === true || frozen !== undefined || conflict
  // A suggested route is derived from the planned one, so it would overwrite newer edits.
  const canSuggest = current && !typing && !locked
  const verb = installVerb(stored, draft, doc)

  const waiting = draft ? doc === stored : !doc?.plan && !current
  const shown = hasPlan && !waiting ? doc : undefined
  // A new addon's first plan lacks the suggested route, and may be refused for that alone.
  const awaitsRoute = !stored && draft?.patch.route !== undefined && !doc?.route && !current
  const versions = shown && versionChange(shown)
  useLayoutEffect(() => onVersions(versions), [onVersions, versions])
  // The last plan is dimmed if its replacement is slow.
  const dimmed = useDelayedFlag(hasPlan && !current, 1) ? 'stale' : ''
  const form = useFocusInView()

  const status = hasPlan && current ? (reviewBlocker ?? 'The plan is ready to install') : ''
  useEffect(() => {
    if (status) announce(status)
  }, [status, announce])

  const edit = useCallback(
    (change: Change) => {
      setMismatch(false)
      setDraft((old) => applyChange(old ?? { name, base: stored, patch: {} }, change))
    },
    [setDraft, name, stored],
  )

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
    edit({ clearSecrets: Object.entries(draft?.patch.secretRefs ?? {}).flatMap(([path, ref]) => (boundService(ref) === id ? [path] : [])) })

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
    }
    if (!isCurrentPage()) flash({ kind: 'warn', text: `${name} was not installed: ${failure?.message ?? 'its plan needs review'}`, hint: failure?.hint })
    await reload()
    if (saved !== undefined) {
      setDraft((now) => (now === draft ? undefined : now))
      setAccepted(saved)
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
    } else if (needsConfirmation(reviewed?.planSummary?.entries)) setFrozen({ step: 'confirming', stored })
    else void write(reviewed)
  }

  const discardEdits = () => {
    unsaved.drop()
    setDraft(undefined)
    setError(undefined)
    announce('Edits discarded')
    if (!stored) go({ page: 'list' })
    else if (mode === 'plan' && !stored.suspended) go({ page: 'addon', name })
  }

  return (
    <>
      {conflict ? (
        <Notice kind="warn" live title={`${name} was changed by another user`}>
          <p>Nothing was overwritten. Loading the latest changes {canRebase(draft) ? 'keeps your edits on top of them' : 'discards your edits'}.</p>
          <div className="row">
            <Button small onClick={() => void loadLatest()}>
              Load latest changes
            </Button>
          </div>
        </Notice>
      ) : null}
      {mismatch || superseded ? <Notice kind="warn" live title="The plan has changed. Review it again." /> : null}
      {error && !conflict ? <ErrorNotice error={error} /> : null}
      {review.error?.code === 'unavailable' ? (
        <Notice kind="warn" title="This change cannot be previewed">
          <p>{sentence([review.error.message, review.error.hint].filter(Boolean).join('; '))}</p>
          <p>Save it to see its plan. That suspends {name} until you install or discard the change.</p>
          <div className="row">
            <Button small showReason disabledReason={writeBlocker} onClick={() => submit()}>
              Save and plan
            </Button>
          </div>
        </Notice>
      ) : review.error ? (
        <ErrorNotice error={review.error} title="The preview failed" onRetry={review.retry} />
      ) : null}
      {stored ? <OperatorLagNotice doc={stored} /> : null}
      <div className="columns plan-layout">
        <div className={`plan-alerts stack tight ${dimmed}`}>
          {shown && !awaitsRoute ? <PlanAlerts doc={shown} /> : null}
          {stored ? <ManagedNotice addon={stored} /> : null}
          {stored?.pending ? (
            <PendingNotice doc={stored} onDiscarded={() => (draft || mode === 'values' ? void loadLatest() : go({ page: 'addon', name }))}>
              {replacesPending ? (
                <p>The rollback replaces it.</p>
              ) : (
                <Checkbox
                  label="Include the pending change"
                  checked={!undecided}
                  onChange={(e) => setAccepted(e.target.checked ? stored.generation : undefined)}
                />
              )}
            </PendingNotice>
          ) : stored?.suspended && stored.lastAppliedChart ? (
            <Notice kind="warn" title={`${name} is suspended. Applying a plan resumes it.`} />
          ) : null}
          {stored?.pending && stored.keepSuspended ? <Notice kind="warn" title={`An admin suspended ${name}. Applying a plan resumes it.`} /> : null}
          {draft && !draft.rollback && stored?.atomic?.state === 'Pending' ? (
            <Notice kind="warn" title={`An atomic install of ${name} is in progress`}>
              <p>Applying a change now ends its automatic rollback, even if the new version fails. Wait for its outcome first.</p>
            </Notice>
          ) : null}
          {draft?.rollback && draft.base && (draft.base.backups || draft.rollback.target?.chart.digest !== draft.base.lastAppliedChart?.digest) ? (
            <Notice title="This plan does not roll back the data">
              <RollbackWithData doc={draft.base} revision={draft.rollback.target?.revision} />
            </Notice>
          ) : null}
          {draft?.rollback?.notes.length ? (
            <Notice kind="warn" title="This revision cannot be fully restored">
              <p>{sentence(draft.rollback.notes.join('; '), name)}</p>
            </Notice>
          ) : null}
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
              disabled={locked}
              onChange={edit}
            />
          ) : null}
        </div>
        {hasPlan ? (
          <div className={`stack tight ${dimmed}`} aria-busy={!current && !review.error} role="group" aria-label="plan">
            {shown ? (
              <PlanView doc={shown} diff={review.diff} onChange={canSuggest ? edit : undefined}>
                <ServicePlans own={own} />
              </PlanView>
            ) : review.error ? (
              <ChangeChart name={name} isNew={!doc} />
            ) : (
              <Loading />
            )}
          </div>
        ) : (
          <Notice title="No changes yet">
            <p>Edit a value to preview its plan. {name} is not affected until you apply it.</p>
          </Notice>
        )}
      </div>
      {hasPlan ? (
        <div className="bar" role="group" aria-label="plan actions">
          <Button {...focusOnRelease} variant="primary" disabledReason={installBlocker} onClick={() => submit(doc)}>
            {verb}
          </Button>
          {draft || !stored?.lastAppliedChart ? (
            <Button {...focusOnRelease} disabledReason={frozen ? 'Please wait' : undefined} onClick={draft ? discardEdits : () => go({ page: 'remove', name })}>
              {!draft ? 'Cancel install' : stored && !draft.rollback && !draft.patch.version ? 'Discard edits' : 'Cancel'}
            </Button>
          ) : null}
          {doc?.features?.includes('atomic') ? (
            <Checkbox label={atomicLabel(stored, draft)} checked={atomic} disabled={frozen !== undefined} onChange={(e) => setAtomic(e.target.checked)} />
          ) : null}
          <p className="bar-status small soft" aria-live="polite">
            {own.waitingFor
              ? 'Keep this tab open. The installation continues when the service is ready.'
              : (installBlocker ?? (own.created.length > 0 ? `Select ${verb} to continue.` : `Nothing changes until you select ${verb}.`))}
          </p>
          <ServiceProgress own={own} />
        </div>
      ) : null}
      {frozen?.step === 'confirming' && doc ? (
        <ConfirmationDialog doc={doc} verb={verb} onConfirm={() => void write(doc)} onClose={() => setFrozen(undefined)} />
      ) : null}
    </>
  )
}

/** A field can change its height when it loses the focus. During a press, that would move the button from under the pointer. */
const focusOnRelease = {
  onMouseDown: (e: MouseEvent) => e.preventDefault(),
  onMouseUp: (e: MouseEvent<HTMLElement>) => e.currentTarget.focus(),
}

function focusInvalidInput() {
  const invalid = document.querySelector<HTMLElement>('.form [aria-invalid="true"]')
  if (invalid) revealAndFocus(invalid)
}

function ConfirmationDialog({ doc, verb, onConfirm, onClose }: { doc: AddonChart; verb: string; onConfirm: () => void; onClose: () => void }) {
  return (
    <Dialog
      title={`Confirm the plan for ${doc.name}`}
      onClose={onClose}
      actions={
        <Button variant="danger" onClick={onConfirm}>
          {verb}
        </Button>
      }
    >
      <EffectAlerts effects={doc.planSummary?.entries} name={doc.name} />
    </Dialog>
  )
}

/** Returns why nothing may be written, if that is so. */
function blockerOf(state: Record<'deleting' | 'writing' | 'conflict' | 'undecided', boolean>): string | undefined {
  if (state.deleting) return 'The addon is being removed'
  if (state.writing) return 'Saving the change and checking its plan'
  if (state.conflict) return 'Another user changed the addon. Load their changes first.'
  return state.undecided ? 'Include or discard the pending change first' : undefined
}

/** Returns why the plan cannot be installed, if that is so. The plan view shows the details. */
function planBlocker({ doc, current, error }: Review): string | undefined {
  if (!current && !error) return 'Planning in progress'
  if (error || !doc?.plan) return 'No plan available'
  if (doc.phase === 'Failed') return 'The plan could not be applied'
  const errors = valuesErrors(doc.planSummary)
  const refused = countBlockers(doc.plan)
  if (refused === 0) return doc.phase === 'PlanFailed' ? 'The plan is refused' : undefined
  if (errors.length === refused) return errors.every((e) => e.missing) ? `${count(errors.length, 'input')} missing` : count(errors.length, 'values error')
  return `The plan is refused (${refused})`
}
