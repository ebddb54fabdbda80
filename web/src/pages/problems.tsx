import { useState } from 'react'
import type { ApiError } from '../api/problem'
import type { HealthProblem } from '../api/types'
import { useAction } from '../flow/action'
import { isInstallationNotice, isOutage, isUnusedVolume, needsAction, nextPage, pageTakesStep } from '../flow/problems'
import { Link, useRouter } from '../router'
import { useServices } from '../services'
import { Ago, Badge, Button, Command, count, Fold, Notice, useNow } from '../ui'
import { sentence, withLocalTimes } from '../ui/text'
import { KeptClaimsNote } from './kept-claims'
import { useLifecycle } from './lifecycle'
import './problems.css'

const weekSeconds = 7 * 24 * 60 * 60
const firstProblems = 3

/** A problem, or a group of problems with one cause. */
type Shown = HealthProblem & { ids?: string[]; toBackUp?: string[] }

interface Props {
  problem: Shown
  /** Called after the problem was silenced or unsilenced. */
  onChanged: () => void
}

/** Shows the outages and the first other problems, and the rest on request. There can be one for each of a thousand template instances. */
export function ProblemList({
  label,
  problems,
  compact,
  onChanged,
}: {
  label: string
  problems: Shown[]
  /** Each problem but an outage takes one line until it is expanded. */
  compact?: boolean
  onChanged: () => void
}) {
  const [expanded, setExpanded] = useState(false)
  if (problems.length === 0) return null
  const others = problems.filter((problem) => !isOutage(problem))
  const shown = [...problems.filter(isOutage), ...(expanded ? others : others.slice(0, firstProblems))]
  return (
    <section className="stack tight" aria-label={label}>
      {shown.map((problem) => (
        <ProblemItem key={problem.id} problem={problem} folded={compact && !isOutage(problem)} onChanged={onChanged} />
      ))}
      {shown.length < problems.length ? (
        <Button small variant="quiet" icon="down" className="problem-more" onClick={() => setExpanded(true)}>
          Show {count(problems.length - shown.length, 'more problem')}
        </Button>
      ) : null}
    </section>
  )
}

/** Shows a problem with its next step: a button if the page can take that step, and otherwise a command. */
export function ProblemItem({ problem, folded, onChanged }: Props & { folded?: boolean }) {
  const { isAdmin } = useServices()
  const { object, summary } = problem
  const outage = isOutage(problem)
  const urgency = outage || problem.severity === 'failure' ? 'bad' : 'warn'
  const kind = needsAction(problem) ? urgency : 'info'
  const title = sentence(summary, object.name)
  const permanent = isInstallationNotice(problem)
  const silence = isAdmin ? <SilenceButton problem={problem} onChanged={onChanged} offerForever={permanent} /> : null
  // Every new installation has this notice, so it takes one line until it is expanded.
  if (permanent) {
    return (
      <Notice kind={kind} label={problem.id} className="problem problem-line">
        <Fold plain title="Backups are off, so lost data cannot be restored">
          <div className="problem-text">
            <p>{title}</p>
            <StepCommand next={problem.next} />
            <div className="row tight">{silence}</div>
          </div>
        </Fold>
      </Notice>
    )
  }
  if (folded) {
    return (
      <Notice kind={kind} label={problem.id} className="problem problem-line" actions={<NextStep problem={problem} />}>
        <Fold plain title={title} summary={<Since problem={problem} />}>
          <div className="problem-text">
            <Explanation problem={problem} />
            <div className="row tight">{silence}</div>
          </div>
        </Fold>
      </Notice>
    )
  }
  const actions = (
    <>
      <NextStep problem={problem} />
      {silence}
    </>
  )
  return (
    <Notice kind={kind} label={problem.id} className={outage ? 'problem problem-outage' : 'problem'} actions={actions}>
      <div className="problem-text">
        <p>
          {outage ? <Badge plain>Outage</Badge> : null} <strong>{title}</strong>{' '}
          <span className="small soft problem-time">
            <Since problem={problem} />
          </span>
        </p>
        <Explanation problem={problem} />
      </div>
    </Notice>
  )
}

function Since({ problem: { since, silencedUntil } }: { problem: Shown }) {
  const now = useNow(30_000)
  return (
    <>
      · began <Ago at={since} now={now} />
      {silencedUntil ? ` · silenced until ${new Date(silencedUntil).toLocaleString()}` : ''}
    </>
  )
}

function Explanation({ problem }: { problem: Shown }) {
  const { object, impact, next } = problem
  const needsCommand = !problem.toBackUp && !pageTakesStep(next)
  return (
    <>
      {impact ? <p className="small">{sentence(impact, object.name)}</p> : null}
      <Detail problem={problem} />
      {needsCommand ? <StepCommand next={next} /> : null}
      {!next.action && (next.view === 'values' || next.view === 'upgrade') ? (
        <p className="small soft">{next.text}</p>
      ) : null}
    </>
  )
}

function Detail({ problem }: { problem: Shown }) {
  const { object, detail } = problem
  if (!detail) return null
  if (isUnusedVolume(problem)) return <KeptClaimsNote note={detail} className="small soft" />
  return <p className="small soft">{sentence(withLocalTimes(detail), object.name)}</p>
}

function StepCommand({ next }: Pick<HealthProblem, 'next'>) {
  return (
    <>
      <p className="small soft">{next.text}:</p>
      <Command text={next.command} />
    </>
  )
}

function NextStep({ problem }: { problem: Shown }) {
  const { isAdmin } = useServices()
  const { route } = useRouter()
  const { object, next } = problem
  const onAddonPage = route.page === 'addon'
  // An addon's own page has buttons for both actions.
  if (isAdmin && !onAddonPage) {
    if (problem.toBackUp) return <BackupButton names={problem.toBackUp} />
    if (next.action === 'rollback') return <RollbackButton name={object.name} />
    if (next.action === 'backup') return <BackupButton names={[object.name]} />
  }
  const page = nextPage(problem, isAdmin)
  if (!page || page.to.page === route.page) return null
  return (
    <Link className="button small" to={page.to} aria-label={`${page.label} of ${object.name}`}>
      {page.label}
    </Link>
  )
}

function RollbackButton({ name }: { name: string }) {
  const { rollBack, dialog, disabledReason } = useLifecycle(name)
  return (
    <>
      <Button
        variant="primary"
        aria-label={`Roll back ${name}`}
        disabledReason={disabledReason}
        onClick={() => rollBack()}
      >
        Roll back
      </Button>
      {dialog}
    </>
  )
}

/** Starts the backups. For a single addon, it opens the addon's page, which shows the progress. */
function BackupButton({ names }: { names: string[] }) {
  const { api, flash } = useServices()
  const { go } = useRouter()
  const name = names.length === 1 ? names[0] : undefined
  const target = name ?? count(names.length, 'addon')
  const { run, error, disabledReason } = useAction(`Cannot back up ${target}`)
  const onStarted = () => (name ? go({ page: 'addon', name }) : flash({ kind: 'good', text: `Backing up ${target}` }))
  const start = () => run(Promise.all(names.map((addon) => api.backUpAddon(addon))), onStarted)
  return (
    <>
      <Button small aria-label={`Back up ${target}`} disabledReason={disabledReason} onClick={start}>
        Back up
      </Button>
      {error ? <span role="alert">{sentence(error.message, name)}</span> : null}
    </>
  )
}

function SilenceButton({ problem, onChanged, offerForever }: Props & { offerForever?: boolean }) {
  const { api } = useServices()
  const { ids = [problem.id] } = problem
  const { run, error, disabledReason } = useAction(problem.id)
  // One at a time, because all silences are stored in one object.
  const sendEach = async (send: (id: string) => Promise<unknown>) => {
    for (const id of ids) await send(id)
  }
  const button = (text: string, send: (id: string) => Promise<unknown>) => (
    <Button small variant="quiet" disabledReason={disabledReason} onClick={() => run(sendEach(send), onChanged)}>
      {text}
    </Button>
  )
  if (!problem.silencedUntil && !needsAction(problem)) return null
  return (
    <>
      {problem.silencedUntil
        ? button('Unsilence', (id) => api.unsilence(id))
        : button('Silence for a week', (id) => api.silence({ id, seconds: weekSeconds }))}
      {offerForever && !problem.silencedUntil
        ? button('Silence permanently', (id) => api.silence({ id, forever: true }))
        : null}
      {error ? <span role="alert">{sentence(error.message)}</span> : null}
    </>
  )
}

/** Keeps a list that could not be read from looking like an empty one. */
export function ProblemsUnknown({ error }: { error: ApiError | undefined }) {
  return error ? (
    <Notice kind="warn" title="Cannot check for problems">
      <p>{sentence(error.message)}</p>
    </Notice>
  ) : null
}
