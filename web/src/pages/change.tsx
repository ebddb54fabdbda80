import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react'
import { ApiError, asApiError } from '../api/problem'
import type { AddonChart, Install } from '../api/types'
import { conflictingGeneration, ChangeController, type CancelResult } from '../flow/change-controller'
import { parseValuesErrors, countBlockers } from '../flow/plan-errors'
import { needsHistory, describeSpec, RevertError, revertTarget, type RevertTarget } from '../flow/revert'
import { countByOp, planRows } from '../flow/plan-rows'
import { useAddon, useDelayedFlag, useFetch } from '../flow/watch'
import { fieldAt, buildForm, UnsavedTracker } from '../form'
import { extraValuesId } from '../form/edit-buffer'
import { useIsCurrentPage, useRouter } from '../router'
import { useServices } from '../services'
import { Skeleton, Button, count, Dialog, Notice, useAnnounce } from '../ui'
import { Inputs } from './inputs'
import { StreamStatus, PageHeader, OperatorLagNotice, PhaseBadge, ErrorNotice } from './common'
import { revealAndFocus, PlanView } from './plan'

/** Shows an addon's plan next to its inputs, and lets the user install or discard it. */
export default function ChangePage({ name, mode }: { name: string; mode: 'plan' | 'values' }) {
  const { doc, stream, error, gone, refresh } = useAddon(name)
  const title = mode === 'values' ? `Values for ${name}` : `Plan for ${name}`
  const head = (
    <PageHeader
      title={title}
      pageKey={`${mode}/${name}`}
      back={{ to: { page: 'addon', name }, text: name }}
      badge={
        <>
          {doc ? <PhaseBadge addon={doc} /> : null}
          <StreamStatus stream={stream} onRefresh={refresh} />
        </>
      }
    />
  )
  if (gone) {
    return (
      <>
        {head}
        <Notice kind="warn" live title={`Addon ${name} not found`}>
          <p className="soft">It may have been removed.</p>
        </Notice>
      </>
    )
  }
  if (!doc) {
    return (
      <>
        {head}
        {error ? <ErrorNotice error={error} onRetry={refresh} /> : <Loading />}
      </>
    )
  }
  return (
    <>
      {head}
      {error ? <ErrorNotice error={error} onRetry={refresh} /> : null}
      <Body doc={doc} mode={mode} connected={stream === 'live'} />
    </>
  )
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

const conflictReason = 'Another user changed the addon. Load their changes first.'

const invalidInputSelector = '.form [aria-invalid="true"]'

/** The open confirmation dialog, with the addon as it was when the dialog opened. */
type Confirmation = { what: 'install' | 'cancel'; doc: AddonChart } | undefined

function Body({ doc, mode, connected }: { doc: AddonChart; mode: 'plan' | 'values'; connected: boolean }) {
  const { api, pendingChanges, flash } = useServices()
  const { go } = useRouter()
  const isCurrentPage = useIsCurrentPage()
  const announce = useAnnounce()
  const name = doc.name
  const controller = useMemo(() => ChangeController.of(api, name, pendingChanges), [api, name, pendingChanges])
  const state = useSyncExternalStore(controller.subscribe, controller.getSnapshot)
  const [unsaved] = useState(() => new UnsavedTracker())
  const unsent = useSyncExternalStore(unsaved.subscribe, unsaved.getSnapshot)
  const [confirmation, setConfirmation] = useState<Confirmation>()
  const [canceling, setCanceling] = useState(false)
  const [problem, setProblem] = useState<ApiError>()
  const busy = state.writing || state.installing || canceling

  // A layout effect runs before the user can type.
  useLayoutEffect(() => controller.begin(doc), [controller, doc])
  useEffect(() => {
    // Adopt other users' changes only if there are no unsaved edits and no open dialog.
    const untouched = unsaved.getSnapshot() === 'nothing' && confirmation === undefined && !canceling
    if (controller.observe(doc, untouched) === 'adopted') announce(`Another user changed ${name}. Showing the latest version.`)
  }, [controller, unsaved, doc, state.writing, confirmation, canceling, announce, name])

  useEffect(() => {
    const warn = (e: BeforeUnloadEvent) => {
      if (unsaved.getSnapshot() !== 'nothing' || controller.getSnapshot().writing) e.preventDefault()
    }
    const leave = () => controller.flushOnUnload(unsaved.send)
    window.addEventListener('beforeunload', warn)
    window.addEventListener('pagehide', leave)
    return () => {
      window.removeEventListener('beforeunload', warn)
      window.removeEventListener('pagehide', leave)
    }
  }, [controller, unsaved])
  // If a write fails after navigation, report it on the next page.
  useEffect(
    () => () => {
      void controller.unreportedError().then((err) => {
        if (err && !isCurrentPage()) flash({ kind: 'bad', text: `Your last edit to ${name} was not saved: ${err.message}`, hint: err.hint })
      })
    },
    [controller, isCurrentPage, flash, name],
  )

  useRetryOnReconnect(connected, controller, unsaved)
  // Clear the error once the failed edit is discarded or undone.
  const failed = unsent === 'failed'
  useEffect(() => {
    if (!failed) return
    return () => {
      if (!controller.getSnapshot().writing) controller.clearError()
    }
  }, [failed, controller])

  // The stream may briefly lag our last write. If it stays behind, the addon was recreated.
  const recreated = useDelayedFlag(controller.isStale(doc), 10)
  useEffect(() => {
    if (recreated) controller.accept(doc)
  }, [recreated, controller, doc])

  const planned = doc.observedGeneration >= doc.generation && !!doc.phase
  const current = planned && !state.writing && !controller.isStale(doc)
  const slow = useDelayedFlag(!current, 1)
  const refused = countBlockers(doc.plan)
  useEffect(() => {
    if (!current || !doc.suspended) return
    if (refused > 0) announce(`The plan is refused, ${count(refused, 'reason')}`)
    else if (doc.phase === 'Planned') announce('The plan is ready to install')
  }, [current, refused, doc.suspended, doc.phase, doc.observedGeneration, announce])

  const deployed = doc.lastAppliedChart !== undefined
  const disabledReason = installBlocker(doc, { current, writing: state.writing, conflict: state.conflict, unsent: unsent === 'failed' })

  const install = useCallback(async () => {
    setConfirmation(undefined)
    if (await controller.install(doc)) {
      unsaved.drop()
      announce(`${name} is being installed`)
      if (isCurrentPage()) go({ page: 'addon', name })
    } else if (!isCurrentPage()) {
      const { error } = controller.getSnapshot()
      flash({ kind: 'warn', text: `${name} was not installed: ${error?.message ?? 'the plan has changed'}`, hint: error?.hint })
    }
  }, [controller, unsaved, doc, announce, go, isCurrentPage, flash, name])

  const rows = doc.plan ? countByOp(planRows(doc.plan)) : undefined
  const destroys = (rows?.delete ?? 0) > 0
  const focusInvalid = (invalid: HTMLElement | null) => {
    if (invalid) revealAndFocus(invalid)
    announce('Fix this input before installing')
  }
  const onInstallClick = () => {
    // Invalid fields were never sent, so the plan does not include them.
    const invalid = document.querySelector<HTMLElement>(invalidInputSelector)
    if (invalid) return focusInvalid(invalid)
    // Pending edits produce a new plan, which the user must review first.
    const fine = unsaved.send()
    if (controller.getSnapshot().writing) announce('Saving your edits. Review the updated plan before installing.')
    else if (!fine) requestAnimationFrame(() => focusInvalid(document.querySelector<HTMLElement>(invalidInputSelector)))
    else if (destroys) setConfirmation({ what: 'install', doc })
    else void install()
  }

  const back = useRevertTarget(doc, controller)
  const cancel = useCancel(controller, back.installs, (err) => setProblem(err))
  const deletes = doc.suspended && !deployed
  const asked = confirmation?.doc ?? doc
  const confirmCancel = async () => {
    setProblem(undefined)
    setCanceling(true)
    const done = await cancel(asked)
    setCanceling(false)
    if (!done) {
      // If the page is still open, the dialog shows the error.
      if (!isCurrentPage()) flash({ kind: 'warn', text: `${name} was not ${asked.lastAppliedChart ? 'reverted' : 'cancelled'}. Check its status.` })
      return
    }
    unsaved.drop() // otherwise unmounting would send the discarded edits
    setConfirmation(undefined)
    flash(done)
    if (isCurrentPage()) go(asked.lastAppliedChart ? { page: 'addon', name } : { page: 'list' })
  }

  const form = useMemo(() => buildForm(doc.inputs ?? [], doc.groups ?? []), [doc.inputs, doc.groups])
  const fieldOf = useCallback(
    (path: string) => {
      if (path === '') return undefined
      const field = fieldAt(form, path) ?? form.fields.find((f) => f.input.path.startsWith(`${path}.`)) // or a group's first field
      return field?.id ?? extraValuesId
    },
    [form],
  )

  const closeDialog = () => {
    setConfirmation(undefined)
    setProblem(undefined)
  }
  /** The field of the missing secret that blocked the revert. */
  const lost = problem instanceof RevertError ? fieldOf(problem.secret) : undefined
  const focusMissingSecret = () => {
    closeDialog()
    // Wait until the dialog has restored focus.
    requestAnimationFrame(() => {
      const control = document.getElementById(lost ?? '')
      if (control) revealAndFocus(control)
    })
  }

  return (
    <>
      {state.conflict !== undefined ? (
        <Notice kind="warn" live title={`${name} was changed by another user`}>
          <p>It is now at generation {state.conflict}. Nothing was overwritten. Your unsaved edits are kept so you can retry them.</p>
          <div className="row">
            <Button
              small
              onClick={() => {
                controller.accept(doc)
                announce('Showing the latest plan')
              }}
            >
              Load latest changes
            </Button>
          </div>
        </Notice>
      ) : null}
      {state.planChanged ? <Notice kind="warn" live title="The plan has changed. Review it again before installing." /> : null}
      {state.error ? <ErrorNotice error={state.error} /> : null}
      <OperatorLagNotice doc={doc} />
      {!doc.suspended && mode === 'plan' ? (
        <Notice title={`The plan for ${name} is already installed`}>
          <div className="row">
            <Button small onClick={() => go({ page: 'addon', name })}>
              View status
            </Button>
          </div>
        </Notice>
      ) : null}
      <div className="columns">
        <div className={slow && !current ? 'stack wide stale' : 'stack wide'} aria-busy={!current} role="group" aria-label="plan">
          {doc.suspended || mode === 'plan' ? <PlanPart doc={doc} planned={planned} fieldOf={fieldOf} /> : <Unchanged doc={doc} />}
        </div>
        <div className="stack wide">
          <Inputs doc={doc} values={state.values ?? doc.values} controller={controller} before={back.target?.deployed ? back.target.to : undefined} unsaved={unsaved} failure={state.error?.message ?? (state.conflict === undefined ? undefined : 'Another user changed the addon')} busy={state.writing} disabled={doc.deleting === true || state.installing || state.conflict !== undefined} />
        </div>
      </div>
      {doc.suspended ? (
        <div className="bar" role="group" aria-label="plan actions">
          <Button variant="primary" disabledReason={busy && !disabledReason ? 'Please wait' : disabledReason} showReason={false} onClick={onInstallClick}>
            Install
          </Button>
          <Button disabledReason={busy ? 'Please wait' : state.conflict === undefined ? undefined : conflictReason} showReason={false} onClick={() => setConfirmation({ what: 'cancel', doc })}>
            {deletes ? 'Cancel' : 'Discard changes'}
          </Button>
          <p className="bar-status small soft" aria-live="polite">
            {state.installing ? 'Starting the install' : (disabledReason ?? 'Nothing changes until you install')}
          </p>
        </div>
      ) : null}
      {confirmation?.what === 'install' && state.conflict === undefined ? (
        <Dialog
          title={`Install this plan for ${name}?`}
          onClose={() => setConfirmation(undefined)}
          foot={
            <>
              <Button onClick={() => setConfirmation(undefined)}>No</Button>
              <Button variant="danger" onClick={() => void install()}>
                Install
              </Button>
            </>
          }
        >
          <p>This deletes {count(rows?.delete ?? 0, 'object')}:</p>
          <ul className="mono small list-plain">
            {(doc.plan?.changes?.removed ?? []).map((o) => (
              <li key={`${o.kind}/${o.name}`}>
                {o.kind}/{o.name}
                {o.kind === 'PersistentVolumeClaim' ? ': its data may be deleted' : ''}
              </li>
            ))}
          </ul>
        </Dialog>
      ) : null}
      {confirmation?.what === 'cancel' && state.conflict === undefined ? (
        <Dialog
          title={deletes ? `Cancel ${name}?` : `Discard changes to ${name}?`}
          onClose={closeDialog}
          foot={
            <>
              <Button onClick={closeDialog}>No</Button>
              {lost === undefined ? null : <Button onClick={focusMissingSecret}>Set the secret</Button>}
              <Button
                variant={deletes ? 'danger' : 'primary'}
                disabledReason={canceling ? 'Please wait' : deletes || back.target ? undefined : back.loading ? 'Loading the deployed revision' : 'No known revision to revert to'}
                showReason={false}
                onClick={() => void confirmCancel()}
              >
                {deletes ? `Cancel ${name}` : 'Revert'}
              </Button>
            </>
          }
        >
          {problem ? <ErrorNotice error={problem} title={deletes ? `Could not cancel ${name}` : `Could not revert ${name}`} /> : null}
          {deletes ? <p>This addon was never installed. Its plan and the secrets you entered will be deleted.</p> : <RevertSummary doc={doc} target={back.target} loading={back.loading} error={back.error} />}
        </Dialog>
      ) : null}
    </>
  )
}

const none: Install[] = []

interface RevertInfo {
  target: RevertTarget | undefined
  installs: Install[]
  loading: boolean
  error: ApiError | undefined
}

/** Finds the revert target, loading the history if the change was not started in this tab. */
function useRevertTarget(doc: AddonChart, controller: ChangeController): RevertInfo {
  const { api } = useServices()
  const { name } = doc
  const before = controller.original()
  const needed = needsHistory(doc, before)
  const deployed = doc.lastAppliedChart?.digest
  // oxlint-disable-next-line react/exhaustive-deps -- reload after an install
  const { doc: history, error } = useFetch(useMemo(() => (needed ? (signal: AbortSignal) => api.history(name, signal) : undefined), [api, name, needed, deployed]))
  const loading = needed && !history && !error
  const installs = history?.installs ?? none
  const target = useMemo(() => (loading ? undefined : revertTarget(doc, before, installs)), [loading, doc, before, installs])
  return { target, installs, loading, error }
}

function RevertSummary({ doc, target, loading, error }: Omit<RevertInfo, 'installs'> & { doc: AddonChart }) {
  const { name } = doc
  const deployed = doc.lastAppliedChart?.version ?? 'unknown version'
  if (target?.deployed) {
    const asked = target.to.chart.version ?? deployed
    return asked === deployed ? (
      <p>The chart, values and secrets revert to the deployed revision ({deployed}). Nothing restarts.</p>
    ) : (
      <p>
        The chart, values and secrets revert to the previous desired version, {asked} (deployed: {deployed}). This change was never installed.
      </p>
    )
  }
  if (loading) return <p>Loading the deployed revision of {name}</p>
  const unknown = error ? `Cannot read the history of ${name}: ${error.message}.` : `The deployed values of ${name} were not recorded because they were too large or contained a secret.`
  if (!target) return <p>{unknown} Set the values you want and install them instead.</p>
  return (
    <p>
      {unknown} The addon reverts to the previous pending change ({describeSpec(target.to)}). The deployed revision ({deployed}) keeps running.
    </p>
  )
}

/** After a reconnect, clears connection errors and retries failed edits, at most once per successful write. */
function useRetryOnReconnect(connected: boolean, controller: ChangeController, unsaved: UnsavedTracker) {
  /** Our generation at the time of the last retry. */
  const tried = useRef<number>(undefined)
  const was = useRef(connected)
  useEffect(() => {
    const back = connected && !was.current
    was.current = connected
    const { writing, conflict, error, ownGeneration } = controller.getSnapshot()
    // Rejected writes would fail again, and conflicts need the user's review.
    const offline = error?.code === 'unreachable' || error?.code === 'no-provider'
    if (!back || writing || conflict !== undefined || !offline) return
    if (unsaved.getSnapshot() !== 'failed') controller.clearError()
    else if (tried.current !== ownGeneration) {
      tried.current = ownGeneration
      unsaved.retryFailed()
    }
  }, [connected, controller, unsaved])
}

function PlanPart({ doc, planned, fieldOf }: { doc: AddonChart; planned: boolean; fieldOf: (path: string) => string | undefined }) {
  if (!doc.plan && !planned) {
    return (
      <>
        <p className="soft" role="status">
          Waiting for the operator to plan {doc.name}
        </p>
        <Loading />
      </>
    )
  }
  return <PlanView doc={doc} fieldOf={fieldOf} />
}

function Unchanged({ doc }: { doc: AddonChart }) {
  return (
    <Notice title="No changes yet">
      <p>Edit a value to see a plan. {doc.name} is not affected until you install it.</p>
    </Notice>
  )
}

/** Returns why the Install button is disabled, if it is. */
export function installBlocker(doc: AddonChart, now: { current: boolean; writing: boolean; conflict: number | undefined; unsent: boolean }): string | undefined {
  if (doc.deleting) return 'The addon is being removed'
  if (now.conflict !== undefined) return conflictReason
  if (now.writing) return 'Saving your edits'
  if (now.unsent) return 'You have unsaved edits'
  if (!now.current) return 'Planning in progress'
  // The plan view shows the details.
  if (!doc.plan) return 'No plan available'
  if (doc.phase === 'Failed') return 'The plan could not be applied'
  const errors = parseValuesErrors(doc.plan)
  const refused = countBlockers(doc.plan)
  if (refused === 0) return doc.phase === 'PlanFailed' ? 'The plan is refused' : undefined
  if (errors.length === refused) return errors.every((e) => e.message.startsWith('is required')) ? `${count(errors.length, 'input')} missing` : count(errors.length, 'values error')
  return `The plan is refused (${refused})`
}

/** Returns a function that discards the pending change and resolves to a flash message on success. */
function useCancel(controller: ChangeController, installs: Install[], failed: (err: ApiError) => void) {
  const { api, pendingChanges } = useServices()
  return async (now: AddonChart) => {
    const { name } = now
    try {
      if (!now.lastAppliedChart) {
        // The displayed addon may lag our last write.
        const generation = Math.max(now.generation, controller.getSnapshot().ownGeneration)
        try {
          await api.remove(name, false, generation)
        } catch (err) {
          const theirs = await conflictingGeneration(api, name, generation, asApiError(err))
          if (theirs === undefined) throw err
          controller.markConflict(theirs)
          return undefined
        }
        pendingChanges.delete(name)
        return { kind: 'good' as const, text: `${name} was cancelled; nothing was installed` }
      }
      return cancelMessage(name, await controller.cancel(now, installs), failed)
    } catch (err) {
      failed(asApiError(err))
      return undefined
    }
  }
}

function cancelMessage(name: string, { outcome, to }: CancelResult, failed: (err: ApiError) => void) {
  switch (outcome) {
    case 'reverted':
      return { kind: 'good' as const, text: `${name} was reverted to ${describeSpec(to)}; nothing was installed` }
    case 'unchanged':
      return { kind: 'good' as const, text: `${name} is unchanged (${describeSpec(to)}); nothing was installed` }
    case 'installed':
      return { kind: 'info' as const, text: `${name} is already being installed` }
    case 'conflict':
      return { kind: 'warn' as const, text: `${name} was changed by another user, so your request was not applied` }
    case 'no-target':
      failed(new ApiError({ status: 0, code: 'conflict', detail: `The deployed values of ${name} were not recorded`, hint: 'Set the values you want and install them instead' }))
      return undefined
    default:
      failed(outcome)
      return undefined
  }
}
