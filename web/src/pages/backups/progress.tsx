import { useAction } from '../../flow/action'
import type { TaskState } from '../../flow/backup-task'
import { useServices } from '../../services'
import { Button, Notice } from '../../ui'
import { capitalize, sanitize } from '../../ui/text'
import { ErrorNotice } from '../common'

const subjects: Partial<Record<string, string>> = { Backup: 'The backup', Restore: 'The restore', List: 'Reading the repository', Skip: 'Skipping the backup' }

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

function TaskNotice({ state: { task, deleted } }: { state: TaskState }) {
  const { api } = useServices()
  const { run, error, disabledReason } = useAction()
  if (!task) return null
  const { spec, status } = task
  const subject = subjects[spec.action] ?? 'The task'
  const message = <p>{capitalize(sanitize(status.error || status.message || status.phase || 'Waiting for the operator'))}</p>
  if (deleted) return <Notice live kind="warn" title={`${subject} was canceled`} />
  if (status.phase === 'Failed' || status.phase === 'Succeeded') {
    const failed = status.phase === 'Failed'
    if (!failed && spec.action === 'List') return null
    return (
      <Notice live kind={failed ? 'bad' : 'good'} title={failed ? `${subject} failed (${status.reason ?? ''})` : `${subject} succeeded`}>
        {message}
        {spec.action === 'Restore' && !failed && status.backup ? <p className="soft">Backup {status.backup.id} holds the replaced state.</p> : null}
      </Notice>
    )
  }
  if (status.phase === 'Planned' && !spec.confirmed) return null
  const cancelable = spec.action === 'Backup' || spec.confirmed
  const title = spec.action === 'Restore' && !spec.confirmed ? 'Planning the restore' : `${subject} is ${task.deleting ? 'being canceled' : 'in progress'}`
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
