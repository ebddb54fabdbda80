import type { AddonChart, Component, HealthProblem } from '../api/types'
import { readyReplicas } from '../flow/last-change'
import { reportsCause } from '../flow/problems'
import { useServices } from '../services'
import { Badge, Card, Icon } from '../ui'
import { sentence } from '../ui/text'
import { RestartButton, WorkloadActions } from './restart'
import { ScheduleRow } from './schedule-row'

interface Props {
  doc: AddonChart
  /** The problems that the page shows. Their causes are not repeated. */
  problems: HealthProblem[]
}

/** Shows a row for each component and Job, and one for a registration that is not complete. */
export function Progress({ doc, problems }: Props) {
  const { isAdmin } = useServices()
  const restartAll = isAdmin && doc.components.length > 1 ? <RestartButton doc={doc} /> : null
  const done = doc.phase === 'Ready' && doc.registered
  if (doc.components.length === 0 && doc.jobs.length === 0 && !doc.lastAppliedChart && doc.suspended) return null
  const observed = doc.observedGeneration >= doc.generation
  return (
    <Card title={done ? 'Components' : 'Progress'} aside={observed ? restartAll : <Badge tone="busy">Accepted</Badge>}>
      <ul className="progress">
        {doc.components.map((component) => (
          <ComponentRow key={component.name} doc={doc} problems={problems} component={component} />
        ))}
        {doc.jobs.map((j) => (
          <li key={`job ${j.name}`}>
            <span className={j.state === 'Complete' ? 'good-text' : j.state === 'Failed' ? 'bad-text' : 'faint'}>
              <Icon name={j.state === 'Complete' ? 'good' : j.state === 'Failed' ? 'bad' : 'clock'} />
            </span>
            <div className="stack tight">
              <span>Job {j.name}</span>
              {j.reason && !reportsCause(problems, j.reason) ? (
                <span
                  className={`small ${j.state === 'Failed' ? 'bad-text' : j.state === 'Running' ? 'warn-text' : 'soft'}`}
                >
                  {sentence(j.reason, j.name)}
                </span>
              ) : null}
              <WorkloadActions doc={doc} job={j} />
            </div>
            <span className="small faint">{j.state}</span>
          </li>
        ))}
        {doc.schedules?.map((schedule) => (
          <ScheduleRow key={`schedule ${schedule.name}`} doc={doc} schedule={schedule} />
        ))}
        {(doc.registered && !doc.registrationError) || (doc.suspended && !doc.lastAppliedChart) ? null : (
          <li>
            <span className={doc.registrationError ? 'bad-text' : 'faint'}>
              <Icon name={doc.registrationError ? 'bad' : 'clock'} />
            </span>
            <div className="stack tight">
              <span>Registration</span>
              {doc.registrationError ? <span className="small bad-text">{doc.registrationError}</span> : null}
            </div>
            <span className="small faint">
              {doc.registrationError ? 'Refused' : doc.phase === 'Ready' ? 'In progress' : 'Waiting for Ready'}
            </span>
          </li>
        )}
      </ul>
    </Card>
  )
}

function ComponentRow({ doc, problems, component }: Props & { component: Component }) {
  const { name, desired, reason, failing } = component
  const replicas = readyReplicas(component)
  const ready = replicas === desired && !reason
  // While Installing, a reason describes progress unless the component is failing.
  const installing = doc.phase === 'Installing' || doc.observedGeneration < doc.generation
  const progressing = installing && !ready && !failing
  const invalid = Boolean(reason) && !progressing
  const onlyPreviousPodsReady = progressing && replicas === desired
  // The cause omits the command for the logs, which have a link here.
  const cause = component.cause ?? reason
  return (
    <li>
      <span className={ready ? 'good-text' : invalid ? 'warn-text' : 'faint'}>
        <Icon name={ready ? 'good' : invalid ? 'warn' : 'clock'} />
      </span>
      <div className="stack tight">
        <span>{name}</span>
        {cause && !reportsCause(problems, cause) ? (
          <span className={invalid ? 'small warn-text' : 'small soft'}>{sentence(cause, name)}</span>
        ) : null}
        <WorkloadActions doc={doc} component={name} />
      </div>
      <span className="small faint">{onlyPreviousPodsReady ? 'Rolling out' : `${replicas}/${desired} pods ready`}</span>
      {onlyPreviousPodsReady ? (
        <progress className="meter" aria-label={`${name}: rolling out`} />
      ) : progressing ? (
        <progress
          className="meter"
          value={replicas}
          max={desired}
          aria-label={`${name}: ${replicas} of ${desired} ready`}
        />
      ) : null}
    </li>
  )
}
