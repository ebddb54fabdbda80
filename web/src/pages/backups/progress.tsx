import { useState } from 'react'
import { useAction } from '../../flow/action'
import { useTask, type TaskState } from '../../flow/backup-task'
import { useServices } from '../../services'
import { Button, Checkbox, Notice } from '../../ui'
import { capitalize, sanitize } from '../../ui/text'
import { ErrorNotice } from '../common'

const subjects: Partial<Record<string, string>> = {
  Backup: 'The backup',
  Restore: 'The restore',
  List: 'Reading the repository',
  Skip: 'Skipping the backup',
  Check: 'The repository check',
  Verify: 'The trial restore',
}

/** Shows a task's progress or result, and its warnings. */
export function TaskProgress({ state }: { state: TaskState }) {
  return (
    <>
      {state.error ? <ErrorNotice error={state.error} /> : null}
      <TaskNotice state={state} />
      {state.task?.status.warnings?.map((warning) => (
        <Notice key={warning} kind="warn" title={sanitize(warning)} />
      ))}
    </>
  )
}

/** Follows the task with this name. */
export function FollowedTask({ name }: { name: string }) {
  return <TaskProgress state={useTask(name)} />
}

/** Offers the exits of a restore that can neither finish nor switch back. */
function BlockedNotice({ task, cause }: { task: string; cause: string }) {
  const { api } = useServices()
  const { run, error, disabledReason } = useAction()
  const [accepted, setAccepted] = useState(false)
  return (
    <Notice live kind="bad" title="The restore cannot continue, and the addon stays stopped">
      <p>{capitalize(sanitize(cause))}</p>
      <p className="soft">Fix the cause, restore another backup, or give up.</p>
      <Checkbox
        label="Start the addon although its data may be incomplete"
        checked={accepted}
        onChange={(e) => setAccepted(e.target.checked)}
      />
      {error ? <ErrorNotice error={error} /> : null}
      <div className="row">
        <Button
          small
          variant="danger"
          disabledReason={accepted ? disabledReason : 'Select the checkbox to confirm'}
          onClick={() => run(api.giveUpRestore(task))}
        >
          Give up
        </Button>
      </div>
    </Notice>
  )
}

/** Offers the choice between the previous data and the restored data. */
function UnhealthyNotice({ task, cause }: { task: string; cause: string }) {
  const { api } = useServices()
  const { run, error, disabledReason } = useAction()
  const [confirmed, setConfirmed] = useState(false)
  const disabled = confirmed ? disabledReason : 'Select the checkbox to confirm'
  return (
    <Notice live kind="bad" title="The restored addon is not healthy, so its previous data is kept">
      <p>{capitalize(sanitize(cause))}</p>
      <p className="soft">
        Switching back discards what the addon has written since the restore. Accepting deletes the previous data.
      </p>
      <Checkbox
        label="Delete the other copy of the data"
        checked={confirmed}
        onChange={(e) => setConfirmed(e.target.checked)}
      />
      {error ? <ErrorNotice error={error} /> : null}
      <div className="row">
        <Button small disabledReason={disabled} onClick={() => run(api.cancelBackupTask(task))}>
          Switch back
        </Button>
        <Button small variant="danger" disabledReason={disabled} onClick={() => run(api.acceptRestore(task))}>
          Accept the restore
        </Button>
      </div>
    </Notice>
  )
}

function TaskNotice({ state: { task, deleted } }: { state: TaskState }) {
  const { api } = useServices()
  const { run, error, disabledReason } = useAction()
  if (!task) return null
  const { spec, status } = task
  const subject = subjects[spec.action] ?? 'The task'
  const message = (
    <p>{capitalize(sanitize(status.error || status.message || status.phase || 'Waiting for the operator'))}</p>
  )
  if (deleted) return <Notice live kind="warn" title={`${subject} was canceled`} />
  if (status.phase === 'Failed' || status.phase === 'Succeeded') {
    const failed = status.phase === 'Failed'
    if (!failed && spec.action === 'List') return null
    return (
      <Notice
        live
        kind={failed ? 'bad' : 'good'}
        title={failed ? `${subject} failed (${status.reason ?? ''})` : `${subject} succeeded`}
      >
        {message}
        {spec.action === 'Restore' && !failed && status.backup ? (
          <p className="soft">Backup {status.backup.id} holds the replaced state.</p>
        ) : null}
      </Notice>
    )
  }
  if (status.phase === 'Planned' && !spec.confirmed) return null
  if (status.phase === 'Blocked' && !spec.giveUp) return <BlockedNotice task={task.name} cause={status.message ?? ''} />
  if (status.phase === 'Unhealthy' && !spec.accept && !task.deleting)
    return <UnhealthyNotice task={task.name} cause={status.restore?.lastError ?? ''} />
  const cancelable = spec.action === 'Backup' || (spec.confirmed && !status.restore?.accepted)
  const title =
    spec.action === 'Restore' && !spec.confirmed
      ? 'Planning the restore'
      : `${subject} is ${task.deleting ? 'being canceled' : 'in progress'}`
  return (
    <Notice live title={title}>
      {message}
      {error ? <ErrorNotice error={error} /> : null}
      {cancelable && !task.deleting ? (
        <div className="row">
          <Button small disabledReason={disabledReason} onClick={() => run(api.cancelBackupTask(task.name))}>
            {spec.action === 'Backup' ? 'Cancel backup' : 'Cancel and undo'}
          </Button>
        </div>
      ) : null}
    </Notice>
  )
}
