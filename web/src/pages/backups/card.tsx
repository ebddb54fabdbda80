import { useState } from 'react'
import type { AddonBackups, AddonChart, BackupTask } from '../../api/types'
import { useAction } from '../../flow/action'
import { isOverdue } from '../../flow/backup-task'
import { Link } from '../../router'
import { useServices } from '../../services'
import { Ago, Button, Card, Dialog, Facts, Notice, useNow } from '../../ui'
import { sanitize } from '../../ui/text'
import { ErrorNotice } from '../common'
import { CopyDataButton } from './copy'
import { FollowedTask } from './progress'

/** Shows the age of the last complete backup. */
export function LastBackup({ backups: { last, predecessor } }: { backups: AddonBackups }) {
  const now = useNow(15_000)
  if (predecessor) {
    return (
      <>
        None; an earlier addon of this name was backed up <Ago at={predecessor.time} now={now} />
      </>
    )
  }
  if (!last) return 'None'
  return (
    <>
      <Ago at={last.time} now={now} />
      {last.beforeLoss ? ', after a database lost its data' : null}
      {last.healthy === false ? ', while the addon was not healthy' : null}
    </>
  )
}

/** Shows the state of an addon's backups, and follows the task that is running. */
export function BackupsCard({ doc, backups }: { doc: AddonChart; backups: AddonBackups }) {
  const { api, isAdmin } = useServices()
  const { run, error, disabledReason } = useAction()
  const now = useNow(15_000)
  const { name } = doc
  const { repository = {} } = backups
  // The last task stays visible with its result.
  const [followed, setFollowed] = useState(backups.task)
  const [running, setRunning] = useState(backups.task)
  if (running !== backups.task) {
    setRunning(backups.task)
    if (backups.task) setFollowed(backups.task)
  }
  const [skipping, setSkipping] = useState(false)
  const start = (request: Promise<BackupTask>) => {
    setSkipping(false)
    run(request, (task) => setFollowed(task.name))
  }
  const busy = running && backups.taskPhase !== 'Unhealthy'
  const actions = (
    <>
      {doc.temporary ? null : (
        <Button
          disabledReason={busy ? 'A backup or restore is in progress' : disabledReason}
          onClick={() => start(api.backUpAddon(name))}
        >
          Back up now
        </Button>
      )}
      <Link className="button" to={{ page: 'backups', name }}>
        List and restore
      </Link>
      <CopyDataButton name={name} />
      {doc.backupWait ? <Button onClick={() => setSkipping(true)}>Skip backup</Button> : null}
    </>
  )
  return (
    <Card title="Backups" actions={isAdmin && !doc.deleting ? actions : undefined}>
      <div className="stack">
        <Facts
          facts={{
            'Last backup': doc.temporary ? 'None, because the addon is temporary' : <LastBackup backups={backups} />,
            Overdue: backups.dueAt && isOverdue(backups, now) && (
              <span className="warn-text">
                Scheduled <Ago at={backups.dueAt} now={now} />
              </span>
            ),
            Failed: backups.failedAt && (
              <span className="bad-text">
                <Ago at={backups.failedAt} now={now} />: {sanitize(backups.error ?? '')}
              </span>
            ),
            Vanished: backups.missing && <span className="bad-text">{backups.missing.join(', ')}</span>,
            'Trial restore': backups.trial && (
              <span className={backups.trial.error ? 'bad-text' : undefined}>
                <Ago at={backups.trial.time} now={now} />: {sanitize(backups.trial.error ?? 'passed')}
              </span>
            ),
            'Old databases': backups.retainedDatabases
              ?.map((database) => `${database.name} on ${database.service}`)
              .join(', '),
            'Repository checked': repository.checkedAt && <Ago at={repository.checkedAt} now={now} />,
            'Unsaved changes': repository.syncError && (
              <span className="warn-text">{sanitize(repository.syncError)}</span>
            ),
            'In progress': !isAdmin && running,
          }}
        />
        {repository.lostAt ? (
          <Notice kind="bad" title="The repository is missing or was replaced, and its backups are gone" />
        ) : null}
        {repository.damagedAt || repository.error ? (
          <Notice
            kind={repository.damagedAt ? 'bad' : 'warn'}
            title={
              repository.damagedAt
                ? 'The repository is damaged, so some backups may not restore'
                : 'The repository cannot be checked'
            }
          >
            <p>{sanitize(repository.error ?? '')}</p>
          </Notice>
        ) : null}
        {doc.backupWait === 'BackupFailed' ? (
          <Notice kind="warn" title="The change of version waits until a backup succeeds or is skipped">
            <p>A scheduled backup also lets it proceed. To withdraw it, roll back.</p>
          </Notice>
        ) : null}
        {error ? <ErrorNotice error={error} /> : null}
        {followed && isAdmin ? <FollowedTask key={followed} name={followed} /> : null}
      </div>
      {skipping ? (
        <Dialog
          title="Proceed without a backup?"
          onClose={() => setSkipping(false)}
          actions={
            <Button variant="danger" onClick={() => start(api.skipAddonBackup(name))}>
              Proceed
            </Button>
          }
        >
          <p>If the new version changes the data of {name}, a rollback cannot return the current data.</p>
        </Dialog>
      ) : null}
    </Card>
  )
}
