import { useCallback } from 'react'
import type { Backup } from '../../api/types'
import { useTask } from '../../flow/backup-task'
import { useServices } from '../../services'
import { Ago, Card, Skeleton, Table, useNow } from '../../ui'
import { sanitize } from '../../ui/text'
import { PageHeader, backToList } from '../common'
import { TaskProgress } from './progress'
import { RestoreButton } from './restore'

const causes: Partial<Record<string, string>> = {
  Request: 'On request',
  Schedule: 'Scheduled',
  Upgrade: 'Before upgrade',
  Downgrade: 'Before downgrade',
  Restore: 'Before restore',
}

function formatBytes(bytes = 0): string {
  const power = Math.floor(Math.log2(Math.max(bytes, 1)) / 10)
  return power === 0 ? `${bytes} B` : `${(bytes / 1024 ** power).toFixed(1)} ${'KMGTPE'.charAt(power - 1)}iB`
}

/** Lists the backups in the repository: those of one addon, or all, including those of addons that are not installed. */
export default function BackupsPage({ name }: { name: string | undefined }) {
  const { api } = useServices()
  const now = useNow(15_000)
  const state = useTask(useCallback(() => api.listAddonBackups(name), [api, name]))
  const { status } = state.task ?? {}
  const columns = {
    ID: (b: Backup) => <span className="mono">{b.id}</span>,
    Addon: (b: Backup) => b.addon,
    Time: (b: Backup) => <Ago at={b.time} now={now} />,
    Cause: (b: Backup) => (causes[b.cause ?? 'Request'] ?? sanitize(b.cause ?? '')) + (b.live ? ', live' : ''),
    Version: (b: Backup) => sanitize(b.version ?? '–'),
    Size: (b: Backup) => formatBytes(b.bytes),
    Data: (b: Backup) => sanitize(b.data?.join(', ') ?? '–'),
    'Left out': (b: Backup) => sanitize(b.leftOut?.join(', ') ?? '–'),
    Action: (b: Backup) => (
      <RestoreButton request={{ addon: b.addon, backup: b.id }} aria-label={`Restore ${b.addon} from ${b.id}`}>
        Restore
      </RestoreButton>
    ),
  }
  return (
    <>
      <PageHeader
        title={name ? `Backups of ${name}` : 'Addon backups'}
        pageKey={`backups/${name ?? ''}`}
        back={name ? { to: { page: 'addon', name }, text: name } : backToList}
        sub={name ? undefined : 'You can also restore an addon that is not installed.'}
      />
      {status || state.error ? <TaskProgress state={state} /> : <Skeleton label="Loading" />}
      {status?.phase === 'Succeeded' ? (
        <Card>
          {status.backups ? <Table label="Backups" rows={status.backups} rowKey={(b) => b.id} columns={columns} /> : <p className="soft">No backups found.</p>}
        </Card>
      ) : null}
    </>
  )
}
