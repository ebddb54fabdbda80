import type { AddonChart, Component, HealthProblem, JobRun, TopologyWorkload } from '../../api/types'
import { readyReplicas } from '../../flow/last-change'
import { reportsCause } from '../../flow/problems'
import { useNow, type Tone } from '../../ui'
import { sentence } from '../../ui/text'
import { WorkloadActions } from '../restart'
import { Node } from './node'
import { Pods } from './pods'
import { LastRun, ScheduleRow } from './schedule-row'

interface Props {
  doc: AddonChart
  /** The problems that the page shows. Only a pod repeats their causes. */
  problems: HealthProblem[]
}

/** Shows a node for each component and Job, with its pods if they are known. */
export function Workloads({ doc, problems, workloads }: Props & { workloads: TopologyWorkload[] }) {
  const find = (kind: string, name: string) => workloads.find((w) => w.kind === kind && w.name === name)
  return (
    <>
      {doc.components.map((component) => (
        <ComponentNode
          key={component.name}
          doc={doc}
          problems={problems}
          component={component}
          workload={find(component.kind, component.name)}
        />
      ))}
      {doc.jobs.map((job) => (
        <JobNode key={job.name} doc={doc} problems={problems} job={job} workload={find('Job', job.name)} />
      ))}
      {doc.schedules?.map((schedule) => (
        <ScheduleRow key={schedule.name} doc={doc} schedule={schedule} workload={find('Job', schedule.name)} />
      ))}
    </>
  )
}

type NodeProps = Props & { workload: TopologyWorkload | undefined }

/** Whether a problem or a pod already shows this cause. */
function isShown(cause: string, { problems, workload }: NodeProps): boolean {
  const shownByPod = workload?.pods.some((pod) => pod.cause === cause) ?? false
  return shownByPod || reportsCause(problems, cause)
}

function ComponentNode(props: NodeProps & { component: Component }) {
  const { doc, component, workload } = props
  const { name, kind, desired, reason, failing } = component
  const replicas = readyReplicas(component)
  const ready = replicas === desired && !reason
  // While Installing, a reason describes progress unless the component is failing.
  const installing = doc.phase === 'Installing' || doc.observedGeneration < doc.generation
  const progressing = installing && !ready && !failing
  const invalid = Boolean(reason) && !progressing
  const onlyPreviousPodsReady = progressing && replicas === desired
  // The cause omits the command for the logs, which have a link here.
  const cause = component.cause ?? reason
  const invalidTone = failing && replicas === 0 ? 'bad' : 'warn'
  const tone = ready ? 'good' : invalid ? invalidTone : 'busy'
  const counts = <span>{`${replicas}/${desired} pods ready`}</span>
  // All replicas can be ready while the new pods fail.
  const text = onlyPreviousPodsReady ? 'Rolling out' : failing ? <>Failing, {counts}</> : counts
  return (
    <Node name={name} kind={kind} state={{ tone, text }}>
      {cause && !isShown(cause, props) ? (
        <span className={invalid ? 'small warn-text' : 'small soft'}>{sentence(cause, name)}</span>
      ) : null}
      {progressing && !workload ? (
        <progress
          className="meter"
          value={onlyPreviousPodsReady ? undefined : replicas}
          max={desired}
          aria-label={onlyPreviousPodsReady ? `${name}: rolling out` : `${name}: ${replicas} of ${desired} ready`}
        />
      ) : null}
      <Pods addon={doc.name} workload={workload} />
      <WorkloadActions doc={doc} component={name} />
    </Node>
  )
}

const jobTones: Record<string, Tone> = { Complete: 'good', Failed: 'bad', Running: 'busy' }
const reasonClasses: Record<string, string> = { Failed: 'bad-text', Running: 'warn-text' }

function JobNode(props: NodeProps & { job: JobRun }) {
  const { doc, job, workload } = props
  const now = useNow(10_000)
  const state = { tone: jobTones[job.state] ?? 'neutral', text: <LastRun run={job} now={now} /> }
  return (
    <Node name={`Job ${job.name}`} state={state}>
      {job.reason && !isShown(job.reason, props) ? (
        <span className={`small ${reasonClasses[job.state] ?? 'soft'}`}>{sentence(job.reason, job.name)}</span>
      ) : null}
      <Pods addon={doc.name} workload={workload} />
      <WorkloadActions doc={doc} job={job} />
    </Node>
  )
}
