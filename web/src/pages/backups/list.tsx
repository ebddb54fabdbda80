import { useCallback, useState } from 'react'
import type { Backup, BackupTask } from '../../api/types'
import { useAction } from '../../flow/action'
import { describeOrigin, useTask } from '../../flow/backup-task'
import { useServices } from '../../services'
import { Ago, Button, Card, Skeleton, Table, useNow } from '../../ui'
import { formatBytes } from '../../ui/bytes'
import { sanitize } from '../../ui/text'
import { AppVersion } from '../chart-facts'
import { ErrorNotice, PageHeader, backToList } from '../common'
import { FollowedTask, TaskProgress } from './progress'
import { RestoreButton } from './restore'

const causes: Partial<Record<string, string>> = {
  Request: 'On request',
  Schedule: 'Scheduled',
  Upgrade: 'Before upgrade',
  Downgrade: 'Before downgrade',
  Restore: 'Before restore',
}

/** Lists the backups in the repository: those of one addon, or all, including those of addons that are not installed. */
export default function BackupsPage({ name }: { name: string | undefined }) {
  const { api } = useServices()
  const now = useNow(15_000)
  const state = useTask(useCallback(() => api.listAddonBackups(name), [api, name]))
  const { status } = state.task ?? {}
  const { run, error, disabledReason } = useAction()
  const [followed, setFollowed] = useState<string>()
  const start = (request: Promise<BackupTask>) => run(request, (task) => setFollowed(task.name))
  const columns = {
    ID: (b: Backup) => <span className="mono nowrap">{b.id}</span>,
    Addon: (b: Backup) => (name ? '' : b.addon),
    Origin: originOf,
    Time: (b: Backup) => <Ago at={b.time} now={now} />,
    Cause: (b: Backup) => (causes[b.cause ?? 'Request'] ?? sanitize(b.cause ?? '')) + (b.live ? ', live' : ''),
    Version: (b: Backup) => (
      <>
        {sanitize(b.version ?? '')}
        <AppVersion version={b.appVersion} />
      </>
    ),
    Size: (b: Backup) => <span className="nowrap">{formatBytes(b.bytes)}</span>,
    Data: (b: Backup) => (
      <>
        {sanitize(b.data?.join(', ') ?? '–')}
        {b.beforeLoss ? (
          <p className="bad-text">Lacks the data that a database lost; {sanitize(b.beforeLoss)} has it</p>
        ) : null}
        {b.leftOut ? <p className="soft">Left out: {sanitize(b.leftOut.join(', '))}</p> : null}
      </>
    ),
    Healthy: healthOf,
    Verified: (b: Backup) => <Trial backup={b} now={now} />,
    Action: (b: Backup) => (
      <div className="row tight nowrap">
        <Button
          small
          aria-label={`Verify ${b.id}`}
          disabledReason={disabledReason}
          onClick={() => start(api.verifyBackup(b.addon, b.id))}
        >
          Verify
        </Button>
        <RestoreButton request={{ addon: b.addon, backup: b.id }} aria-label={`Restore ${b.addon} from ${b.id}`}>
          Restore
        </RestoreButton>
      </div>
    ),
  }
  return (
    <>
      <PageHeader
        title={name ? `Backups of ${name}` : 'Addon backups'}
        pageKey={`backups/${name ?? ''}`}
        back={name ? { to: { page: 'addon', name }, text: name } : backToList}
        sub={name ? undefined : 'You can also restore an addon that is not installed.'}
      >
        <Button disabledReason={disabledReason} onClick={() => start(api.checkRepository())}>
          Check repository
        </Button>
      </PageHeader>
      {status || state.error ? <TaskProgress state={state} /> : <Skeleton label="Loading" />}
      {error ? <ErrorNotice error={error} /> : null}
      {followed ? <FollowedTask key={followed} name={followed} /> : null}
      {status?.phase === 'Succeeded' ? (
        <Card>
          {status.backups ? (
            <Table label="Backups" rows={status.backups} rowKey={(b) => b.id} columns={columns} />
          ) : (
            <p className="soft">No backups found.</p>
          )}
        </Card>
      ) : null}
    </>
  )
}

/** Omits the usual origin, which is an existing addon of this installation. */
function originOf(backup: Backup): string {
  if (!backup.installation || backup.foreign) return sanitize(describeOrigin(backup))
  return backup.removed ? sanitize(`Removed addon ${backup.addonUID?.slice(0, 8) ?? ''}`) : ''
}

function healthOf(backup: Backup) {
  if (backup.healthy === undefined) return ''
  return backup.healthy ? 'Yes' : <span className="bad-text">No</span>
}

function Trial({ backup, now }: { backup: Backup; now: number }) {
  if (backup.trialFailedAt) {
    return (
      <span className="bad-text">
        Failed <Ago at={backup.trialFailedAt} now={now} />
      </span>
    )
  }
  return backup.verifiedAt ? <Ago at={backup.verifiedAt} now={now} /> : 'Never'
}
