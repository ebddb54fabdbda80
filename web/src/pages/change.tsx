import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react'
import { ApiError, asApiError } from '../api/problem'
import type { AddonChart, Install } from '../api/types'
import { changedSince, Changing, type Cancelled } from '../flow/change'
import { errorsOf, refusals } from '../flow/errors'
import { asksHistory, beforeText, NotPutBack, targetOf, type Target } from '../flow/putback'
import { counted, rowsOf } from '../flow/rows'
import { useAddon, useLasting, useRead } from '../flow/watch'
import { fieldAt, readForm, Unsaved } from '../form'
import { rest } from '../form/editing'
import { useHere, useRouter } from '../router'
import { useServices } from '../services'
import { Bones, Button, count, Dialog, Notice, useAnnounce } from '../ui'
import { Inputs } from './inputs'
import { Freshness, Head, OperatorAway, PhaseBadge, Problem } from './parts'
import { lead, PlanView } from './plan'

/** Shows an addon's plan next to its inputs, and lets the user install or discard it. */
export default function ChangePage({ name, mode }: { name: string; mode: 'plan' | 'values' }) {
  const { doc, stream, error, gone, refresh } = useAddon(name)
  const title = mode === 'values' ? `Values for ${name}` : `Plan for ${name}`
  const head = (
    <Head
      title={title}
      pageKey={`${mode}/${name}`}
      back={{ to: { page: 'addon', name }, text: name }}
      badge={
        <>
          {doc ? <PhaseBadge addon={doc} /> : null}
          <Freshness stream={stream} onRefresh={refresh} />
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
        {error ? <Problem error={error} onAgain={refresh} /> : <Loading />}
      </>
    )
  }
  return (
    <>
      {head}
      {error ? <Problem error={error} onAgain={refresh} /> : null}
      <Body doc={doc} mode={mode} connected={stream === 'live'} />
    </>
  )
}

function Loading() {
  return (
    <div className="card">
      <div className="card-body">
        <Bones label="Loading the plan" lines={8} />
      </div>
    </div>
  )
}

const lookFirst = 'Another user changed the addon. Load their changes first.'

const wrongInput = '.form [aria-invalid="true"]'

/** The open confirmation dialog, with the addon as it was when the dialog opened. */
type Asking = { what: 'install' | 'cancel'; doc: AddonChart } | undefined

function Body({ doc, mode, connected }: { doc: AddonChart; mode: 'plan' | 'values'; connected: boolean }) {
  const { api, begun, flash } = useServices()
  const { go } = useRouter()
  const here = useHere()
  const announce = useAnnounce()
  const name = doc.name
  const changing = useMemo(() => Changing.of(api, name, begun), [api, name, begun])
  const state = useSyncExternalStore(changing.subscribe, changing.now)
  const [unsaved] = useState(() => new Unsaved())
  const unsent = useSyncExternalStore(unsaved.subscribe, unsaved.now)
  const [asking, setAsking] = useState<Asking>()
  const [canceling, setCanceling] = useState(false)
  const [problem, setProblem] = useState<ApiError>()
  const busy = state.writing || state.installing || canceling

  // A layout effect runs before the user can type.
  useLayoutEffect(() => changing.begin(doc), [changing, doc])
  useEffect(() => {
    // Adopt other users' changes only if there are no unsaved edits and no open dialog.
    const untouched = unsaved.now() === 'nothing' && asking === undefined && !canceling
    if (changing.seen(doc, untouched) === 'adopted') announce(`Another user changed ${name}. Showing the latest version.`)
  }, [changing, unsaved, doc, state.writing, asking, canceling, announce, name])

  useEffect(() => {
    const warn = (e: BeforeUnloadEvent) => {
      if (unsaved.now() !== 'nothing' || changing.now().writing) e.preventDefault()
    }
    const leave = () => changing.leave(unsaved.send)
    window.addEventListener('beforeunload', warn)
    window.addEventListener('pagehide', leave)
    return () => {
      window.removeEventListener('beforeunload', warn)
      window.removeEventListener('pagehide', leave)
    }
  }, [changing, unsaved])
  // If a write fails after navigation, report it on the next page.
  useEffect(
    () => () => {
      void changing.unseen().then((err) => {
        if (err && !here()) flash({ kind: 'bad', text: `Your last edit to ${name} was not saved: ${err.message}`, hint: err.hint })
      })
    },
    [changing, here, flash, name],
  )

  useReconnected(connected, changing, unsaved)
  // Clear the error once the failed edit is discarded or undone.
  const failed = unsent === 'failed'
  useEffect(() => {
    if (!failed) return
    return () => {
      if (!changing.now().writing) changing.over()
    }
  }, [failed, changing])

  // The stream may briefly lag our last write. If it stays behind, the addon was recreated.
  const another = useLasting(changing.isOld(doc), 10)
  useEffect(() => {
    if (another) changing.accept(doc)
  }, [another, changing, doc])

  const planned = doc.observedGeneration >= doc.generation && !!doc.phase
  const current = planned && !state.writing && !changing.isOld(doc)
  const slow = useLasting(!current, 1)
  const refused = refusals(doc.plan)
  useEffect(() => {
    if (!current || !doc.suspended) return
    if (refused > 0) announce(`The plan is refused, ${count(refused, 'reason')}`)
    else if (doc.phase === 'Planned') announce('The plan is ready to install')
  }, [current, refused, doc.suspended, doc.phase, doc.observedGeneration, announce])

  const runs = doc.lastAppliedChart !== undefined
  const whyNot = whyNotInstalled(doc, { current, writing: state.writing, elsewhere: state.elsewhere, unsent: unsent === 'failed' })

  const install = useCallback(async () => {
    setAsking(undefined)
    if (await changing.install(doc)) {
      unsaved.drop()
      announce(`${name} is being installed`)
      if (here()) go({ page: 'addon', name })
    } else if (!here()) {
      const { error } = changing.now()
      flash({ kind: 'warn', text: `${name} was not installed: ${error?.message ?? 'the plan has changed'}`, hint: error?.hint })
    }
  }, [changing, unsaved, doc, announce, go, here, flash, name])

  const rows = doc.plan ? counted(rowsOf(doc.plan)) : undefined
  const destroys = (rows?.delete ?? 0) > 0
  const leadTo = (wrong: HTMLElement | null) => {
    if (wrong) lead(wrong)
    announce('Fix this input before installing')
  }
  const decide = () => {
    // Invalid fields were never sent, so the plan does not include them.
    const wrong = document.querySelector<HTMLElement>(wrongInput)
    if (wrong) return leadTo(wrong)
    // Pending edits produce a new plan, which the user must review first.
    const fine = unsaved.send()
    if (changing.now().writing) announce('Saving your edits. Review the updated plan before installing.')
    else if (!fine) requestAnimationFrame(() => leadTo(document.querySelector<HTMLElement>(wrongInput)))
    else if (destroys) setAsking({ what: 'install', doc })
    else void install()
  }

  const back = useTarget(doc, changing)
  const cancel = useCancel(changing, back.installs, (err) => setProblem(err))
  const deletes = doc.suspended && !runs
  const asked = asking?.doc ?? doc
  const gives = async () => {
    setProblem(undefined)
    setCanceling(true)
    const done = await cancel(asked)
    setCanceling(false)
    if (!done) {
      // If the page is still open, the dialog shows the error.
      if (!here()) flash({ kind: 'warn', text: `${name} was not ${asked.lastAppliedChart ? 'reverted' : 'cancelled'}. Check its status.` })
      return
    }
    unsaved.drop() // otherwise unmounting would send the discarded edits
    setAsking(undefined)
    flash(done)
    if (here()) go(asked.lastAppliedChart ? { page: 'addon', name } : { page: 'list' })
  }

  const form = useMemo(() => readForm(doc.inputs ?? [], doc.groups ?? []), [doc.inputs, doc.groups])
  const fieldOf = useCallback(
    (path: string) => {
      if (path === '') return undefined
      const field = fieldAt(form, path) ?? form.fields.find((f) => f.input.path.startsWith(`${path}.`)) // or a group's first field
      return field?.id ?? rest
    },
    [form],
  )

  const stay = () => {
    setAsking(undefined)
    setProblem(undefined)
  }
  /** The field of the missing secret that blocked the revert. */
  const lost = problem instanceof NotPutBack ? fieldOf(problem.secret) : undefined
  const anew = () => {
    stay()
    // Wait until the dialog has restored focus.
    requestAnimationFrame(() => {
      const control = document.getElementById(lost ?? '')
      if (control) lead(control)
    })
  }

  return (
    <>
      {state.elsewhere !== undefined ? (
        <Notice kind="warn" live title={`${name} was changed by another user`}>
          <p>It is now at generation {state.elsewhere}. Nothing was overwritten. Your unsaved edits are kept so you can retry them.</p>
          <div className="row">
            <Button
              small
              onClick={() => {
                changing.accept(doc)
                announce('Showing the latest plan')
              }}
            >
              Load latest changes
            </Button>
          </div>
        </Notice>
      ) : null}
      {state.moved ? <Notice kind="warn" live title="The plan has changed. Review it again before installing." /> : null}
      {state.error ? <Problem error={state.error} /> : null}
      <OperatorAway doc={doc} />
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
          <Inputs doc={doc} values={state.values ?? doc.values} changing={changing} before={back.target?.runs ? back.target.to : undefined} unsaved={unsaved} failure={state.error?.message ?? (state.elsewhere === undefined ? undefined : 'Another user changed the addon')} busy={state.writing} disabled={doc.deleting === true || state.installing || state.elsewhere !== undefined} />
        </div>
      </div>
      {doc.suspended ? (
        <div className="bar" role="group" aria-label="plan actions">
          <Button look="primary" whyNot={busy && !whyNot ? 'Please wait' : whyNot} showWhy={false} onClick={decide}>
            Install
          </Button>
          <Button whyNot={busy ? 'Please wait' : state.elsewhere === undefined ? undefined : lookFirst} showWhy={false} onClick={() => setAsking({ what: 'cancel', doc })}>
            {deletes ? 'Cancel' : 'Discard changes'}
          </Button>
          <p className="bar-status small soft" aria-live="polite">
            {state.installing ? 'Starting the install' : (whyNot ?? 'Nothing changes until you install')}
          </p>
        </div>
      ) : null}
      {asking?.what === 'install' && state.elsewhere === undefined ? (
        <Dialog
          title={`Install this plan for ${name}?`}
          onClose={() => setAsking(undefined)}
          foot={
            <>
              <Button onClick={() => setAsking(undefined)}>No</Button>
              <Button look="danger" onClick={() => void install()}>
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
      {asking?.what === 'cancel' && state.elsewhere === undefined ? (
        <Dialog
          title={deletes ? `Cancel ${name}?` : `Discard changes to ${name}?`}
          onClose={stay}
          foot={
            <>
              <Button onClick={stay}>No</Button>
              {lost === undefined ? null : <Button onClick={anew}>Set the secret</Button>}
              <Button
                look={deletes ? 'danger' : 'primary'}
                whyNot={canceling ? 'Please wait' : deletes || back.target ? undefined : back.looking ? 'Loading the deployed revision' : 'No known revision to revert to'}
                showWhy={false}
                onClick={() => void gives()}
              >
                {deletes ? `Cancel ${name}` : 'Revert'}
              </Button>
            </>
          }
        >
          {problem ? <Problem error={problem} title={deletes ? `Could not cancel ${name}` : `Could not revert ${name}`} /> : null}
          {deletes ? <p>This addon was never installed. Its plan and the secrets you entered will be deleted.</p> : <GoesBack doc={doc} target={back.target} looking={back.looking} error={back.error} />}
        </Dialog>
      ) : null}
    </>
  )
}

const none: Install[] = []

interface Back {
  target: Target | undefined
  installs: Install[]
  looking: boolean
  error: ApiError | undefined
}

/** Finds the revert target, loading the history if the change was not started in this tab. */
function useTarget(doc: AddonChart, changing: Changing): Back {
  const { api } = useServices()
  const { name } = doc
  const before = changing.canPutBack()
  const asks = asksHistory(doc, before)
  const runs = doc.lastAppliedChart?.digest
  // eslint-disable-next-line react-hooks/exhaustive-deps -- reload after an install
  const { doc: history, error } = useRead(useMemo(() => (asks ? (signal: AbortSignal) => api.history(name, signal) : undefined), [api, name, asks, runs]))
  const looking = asks && !history && !error
  const installs = history?.installs ?? none
  const target = useMemo(() => (looking ? undefined : targetOf(doc, before, installs)), [looking, doc, before, installs])
  return { target, installs, looking, error }
}

function GoesBack({ doc, target, looking, error }: Omit<Back, 'installs'> & { doc: AddonChart }) {
  const { name } = doc
  const runs = doc.lastAppliedChart?.version ?? 'unknown version'
  if (target?.runs) {
    const asked = target.to.chart.version ?? runs
    return asked === runs ? (
      <p>The chart, values and secrets revert to the deployed revision ({runs}). Nothing restarts.</p>
    ) : (
      <p>
        The chart, values and secrets revert to the previous desired version, {asked} (deployed: {runs}). This change was never installed.
      </p>
    )
  }
  if (looking) return <p>Loading the deployed revision of {name}</p>
  const unknown = error ? `Cannot read the history of ${name}: ${error.message}.` : `The deployed values of ${name} were not recorded because they were too large or contained a secret.`
  if (!target) return <p>{unknown} Set the values you want and install them instead.</p>
  return (
    <p>
      {unknown} The addon reverts to the previous pending change ({beforeText(target.to)}). The deployed revision ({runs}) keeps running.
    </p>
  )
}

/** After a reconnect, clears connection errors and retries failed edits, at most once per successful write. */
function useReconnected(connected: boolean, changing: Changing, unsaved: Unsaved) {
  /** Our generation at the time of the last retry. */
  const tried = useRef<number>(undefined)
  const was = useRef(connected)
  useEffect(() => {
    const back = connected && !was.current
    was.current = connected
    const { writing, elsewhere, error, own } = changing.now()
    // Rejected writes would fail again, and conflicts need the user's review.
    const away = error?.code === 'unreachable' || error?.code === 'no-provider'
    if (!back || writing || elsewhere !== undefined || !away) return
    if (unsaved.now() !== 'failed') changing.over()
    else if (tried.current !== own) {
      tried.current = own
      unsaved.again()
    }
  }, [connected, changing, unsaved])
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
export function whyNotInstalled(doc: AddonChart, now: { current: boolean; writing: boolean; elsewhere: number | undefined; unsent: boolean }): string | undefined {
  if (doc.deleting) return 'The addon is being removed'
  if (now.elsewhere !== undefined) return lookFirst
  if (now.writing) return 'Saving your edits'
  if (now.unsent) return 'You have unsaved edits'
  if (!now.current) return 'Planning in progress'
  // The plan view shows the details.
  if (!doc.plan) return 'No plan available'
  if (doc.phase === 'Failed') return 'The plan could not be applied'
  const errors = errorsOf(doc.plan)
  const refused = refusals(doc.plan)
  if (refused === 0) return doc.phase === 'PlanFailed' ? 'The plan is refused' : undefined
  if (errors.length === refused) return errors.every((e) => e.message.startsWith('is required')) ? `${count(errors.length, 'input')} missing` : count(errors.length, 'values error')
  return `The plan is refused (${refused})`
}

/** Returns a function that discards the pending change and resolves to a flash message on success. */
function useCancel(changing: Changing, installs: Install[], failed: (err: ApiError) => void) {
  const { api, begun } = useServices()
  return async (now: AddonChart) => {
    const { name } = now
    try {
      if (!now.lastAppliedChart) {
        // The displayed addon may lag our last write.
        const generation = Math.max(now.generation, changing.now().own)
        try {
          await api.remove(name, false, generation)
        } catch (err) {
          const theirs = await changedSince(api, name, generation, asApiError(err))
          if (theirs === undefined) throw err
          changing.theirs(theirs)
          return undefined
        }
        begun.delete(name)
        return { kind: 'good' as const, text: `${name} was cancelled; nothing was installed` }
      }
      return told(name, await changing.cancel(now, installs), failed)
    } catch (err) {
      failed(asApiError(err))
      return undefined
    }
  }
}

function told(name: string, { came, to }: Cancelled, failed: (err: ApiError) => void) {
  switch (came) {
    case 'reverted':
      return { kind: 'good' as const, text: `${name} was reverted to ${beforeText(to)}; nothing was installed` }
    case 'unchanged':
      return { kind: 'good' as const, text: `${name} is unchanged (${beforeText(to)}); nothing was installed` }
    case 'installed':
      return { kind: 'info' as const, text: `${name} is already being installed` }
    case 'conflict':
      return { kind: 'warn' as const, text: `${name} was changed by another user, so your request was not applied` }
    case 'no-target':
      failed(new ApiError({ status: 0, code: 'conflict', detail: `The deployed values of ${name} were not recorded`, hint: 'Set the values you want and install them instead' }))
      return undefined
    default:
      failed(came)
      return undefined
  }
}
