import { useState } from 'react'
import type { AddonChart, JobRun, ScheduledJob } from '../api/types'
import { useAction } from '../flow/action'
import { Link } from '../router'
import { useServices } from '../services'
import { Button, Dialog } from '../ui'
import { ErrorNotice } from './common'

interface Props {
  doc: AddonChart
  /** Without a component or Job, the button restarts all components. */
  component?: string
  job?: JobRun
  schedule?: ScheduledJob
}

/** The buttons below a component or Job. */
export function WorkloadActions(props: Props) {
  const workload = props.job?.name ?? props.schedule?.name ?? props.component ?? ''
  if (!useServices().isAdmin) return null
  return (
    <div className="row tight workload-actions">
      <Link
        className="button quiet small"
        aria-label={`Logs of ${workload}`}
        to={{ page: 'logs', name: props.doc.name, workload }}
      >
        Logs
      </Link>
      <RestartButton {...props} />
    </div>
  )
}

function blockedReason({ doc, job, schedule }: Props): string | undefined {
  if (doc.deleting) return 'The addon is being removed'
  if (doc.pending) return 'A change is pending'
  if (doc.suspended) return 'The addon is suspended'
  const run = job ?? schedule?.lastRun
  if (run && run.state !== 'Complete' && run.state !== 'Failed') return 'The Job has not finished'
  return undefined
}

/** States what the confirmation starts. */
function effectText(props: Props): string {
  if (props.schedule) return 'The Job runs now. Its schedule is suspended until that run has finished.'
  if (props.job) return 'The Job runs again. Its previous run is deleted, together with its logs.'
  return `${downtimeText(props)} The logs of the old pods are deleted with them.`
}

/** States which of the restarted components will be down. */
function downtimeText({ doc, component }: Props): string {
  const restarted = doc.components.filter(({ name }) => component === undefined || name === component)
  const down = restarted.filter((c) => c.restartDowntime).map((c) => c.name)
  if (down.length === 0) return 'The pods are replaced with a rolling update, so the restart causes no downtime.'
  return `${new Intl.ListFormat('en').format(down)} will be down until the new pods are ready.`
}

/** Restarts components or reruns a Job, after a confirmation. */
export function RestartButton(props: Props) {
  const { doc, component } = props
  const job = props.job ?? props.schedule
  const { api, flash } = useServices()
  const { run, error, disabledReason: busy } = useAction()
  const [confirming, setConfirming] = useState(false)
  const close = () => setConfirming(false)
  const verb = job ? 'Rerun' : 'Restart'
  const workload = job?.name ?? component
  const target = workload ?? 'all components'
  const confirm = () =>
    run(job ? api.rerun(doc.name, job.name) : api.restart(doc.name, component), () => {
      close()
      flash({ kind: 'good', text: `${verb} of ${target} requested` })
    })
  return (
    <>
      <Button
        small
        variant="quiet"
        aria-label={`${verb} ${target}`}
        disabledReason={blockedReason(props)}
        showReason={workload !== undefined}
        onClick={() => setConfirming(true)}
      >
        {workload ? verb : 'Restart all'}
      </Button>
      {confirming ? (
        <Dialog
          title={`${verb} ${target}?`}
          onClose={close}
          actions={
            <Button variant="primary" disabledReason={busy} onClick={confirm}>
              {verb}
            </Button>
          }
        >
          <p>{effectText(props)}</p>
          {error ? <ErrorNotice error={error} /> : null}
        </Dialog>
      ) : null}
    </>
  )
}
