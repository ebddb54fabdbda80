import type { AddonChart, JobRun, ScheduledJob, TopologyWorkload } from '../../api/types'
import { sentence } from '../../ui/text'
import { Ago, useNow } from '../../ui/time'
import { WorkloadActions } from '../restart'
import { Node } from './node'
import { Pods } from './pods'

const suspensions: Record<string, string> = {
  Backup: 'Suspended for a backup',
  Restore: 'Suspended for a restore',
  Stopped: 'Suspended while the addon is stopped',
  Upgrade: 'Suspended until the pre-upgrade Jobs have completed',
  Rerun: 'Suspended during a rerun',
  Chart: 'Suspended by the chart',
}

const dateTime = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' })

function NextRun({ schedule, now }: { schedule: ScheduledJob; now: number }) {
  const { suspendedFor, nextRunTime } = schedule
  if (suspendedFor) return suspensions[suspendedFor] ?? 'Suspended'
  if (!nextRunTime) return 'No next run'
  const due = new Date(nextRunTime)
  return (
    <>
      {due.getTime() > now ? 'Next run ' : 'Next run due since '}
      <time dateTime={nextRunTime}>{dateTime.format(due)}</time>
    </>
  )
}

export function LastRun({ run, now }: { run: JobRun | undefined; now: number }) {
  if (!run) return 'No run yet'
  const at = run.finishTime ?? run.startTime
  return (
    <>
      {run.state} {at ? <Ago at={at} now={now} /> : null}
    </>
  )
}

interface Props {
  doc: AddonChart
  schedule: ScheduledJob
  workload: TopologyWorkload | undefined
}

/** Shows a Job that runs on a schedule, with its last and its next run. */
export function ScheduleRow({ doc, schedule, workload }: Props) {
  const now = useNow(10_000)
  const { name, lastRun, failedRun } = schedule
  const succeeded = lastRun?.state === 'Complete'
  const reason = lastRun?.reason ?? failedRun?.reason
  const tone = failedRun ? 'bad' : succeeded ? 'good' : 'neutral'
  return (
    <Node name={`Job ${name}`} state={{ tone, text: <LastRun run={lastRun} now={now} /> }}>
      <span className="small soft">
        <code>{schedule.schedule}</code> ({schedule.timeZone}). <NextRun schedule={schedule} now={now} />
      </span>
      {reason ? <span className={failedRun ? 'small bad-text' : 'small soft'}>{sentence(reason, name)}</span> : null}
      <Pods addon={doc.name} workload={workload} />
      <WorkloadActions doc={doc} schedule={schedule} />
    </Node>
  )
}
