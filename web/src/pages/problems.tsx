import { useState } from 'react'
import type { ApiError } from '../api/problem'
import type { AddonChart, HealthProblem } from '../api/types'
import { useAction } from '../flow/action'
import { needsAction, nextPage, problemsByAddon, useProblems } from '../flow/problems'
import { Link, useRouter } from '../router'
import { useServices } from '../services'
import { Ago, Button, Icon, Notice, useNow } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import './problems.css'

const weekSeconds = 7 * 24 * 60 * 60

interface Props {
  problem: HealthProblem
  /** Called after the problem was silenced or unsilenced. */
  onChanged: () => void
}

/** Shows a problem in full, with its next step. */
export function ProblemItem({ problem, onChanged }: Props) {
  const { isAdmin } = useServices()
  const now = useNow(30_000)
  const { summary, detail, since, next, silencedUntil } = problem
  const urgency = problem.severity === 'failure' ? 'bad' : 'warn'
  const look = needsAction(problem) ? urgency : 'info'
  return (
    <div className={`problem problem-${look} small`} role="group" aria-label={problem.id}>
      <Icon name={look} />
      <div className="problem-text">
        <p>
          <strong>{sanitize(summary.startsWith('zae') ? summary : capitalize(summary))}</strong>{' '}
          <span className="soft">
            · <Ago at={since} now={now} />
            {silencedUntil ? ` · silenced until ${new Date(silencedUntil).toLocaleString()}` : ''}
          </span>
        </p>
        {detail ? <p>{sanitize(detail)}</p> : null}
        <p className="soft">
          {next.text}: <code>{sanitize(next.command)}</code>
        </p>
      </div>
      <div className="row tight problem-actions">
        <NextStepButton problem={problem} />
        {isAdmin ? <SilenceButton problem={problem} onChanged={onChanged} /> : null}
      </div>
    </div>
  )
}

function NextStepButton({ problem }: { problem: HealthProblem }) {
  const { isAdmin } = useServices()
  const { route } = useRouter()
  const [label, setLabel] = useState('Copy command')
  const page = nextPage(problem, isAdmin)
  if (page && page.to.page !== route.page) {
    return (
      <Link className="button small" to={page.to} aria-label={`${page.label} of ${problem.object.name}`}>
        {page.label}
      </Link>
    )
  }
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(problem.next.command)
      setLabel('Copied')
    } catch {
      setLabel('Cannot copy')
    }
  }
  return (
    <Button small onClick={() => void copy()}>
      {label}
    </Button>
  )
}

function SilenceButton({ problem, onChanged }: Props) {
  const { api } = useServices()
  const { id } = problem
  const { run, error, disabledReason } = useAction(id)
  const button = (text: string, send: () => Promise<unknown>) => (
    <>
      <Button small disabledReason={disabledReason} onClick={() => run(send(), onChanged)}>
        {text}
      </Button>
      {error ? <span role="alert">{error.message}</span> : null}
    </>
  )
  if (problem.silencedUntil) return button('Unsilence', () => api.unsilence(id))
  return needsAction(problem) ? button('Silence for a week', () => api.silence({ id, seconds: weekSeconds })) : null
}

/** Keeps a list that could not be read from looking like an empty one. */
export function ProblemsUnknown({ error }: { error: ApiError | undefined }) {
  return error ? (
    <Notice kind="warn" title="Cannot check for problems">
      <p>{error.message}</p>
    </Notice>
  ) : null
}

/** Shows the problems on an addon's page. */
export function AddonProblems({ doc }: { doc: AddonChart }) {
  const { problems, error, reload } = useProblems(doc)
  const own = problemsByAddon(problems).get(doc.name) ?? []
  return (
    <>
      <ProblemsUnknown error={error} />
      {own.map((problem) => (
        <ProblemItem key={problem.id} problem={problem} onChanged={reload} />
      ))}
    </>
  )
}
