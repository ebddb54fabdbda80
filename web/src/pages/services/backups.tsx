import { useCallback } from 'react'
import type { Service, ServiceBackupRun } from '../../api/types'
import { useAction } from '../../flow/action'
import { serviceId } from '../../flow/binding'
import { usePolled } from '../../flow/watch'
import { useServices } from '../../services'
import { Ago, Button, Card, Notice, Table, useNow, Facts } from '../../ui'
import { sanitize, sentence } from '../../ui/text'
import { ErrorNotice } from '../common'
import { Loaded } from '../loaded'

/** Shows the age of the last successful backup. */
export function LastBackup({ service }: { service: Service }) {
  const now = useNow(15_000)
  const { backup } = service.status
  const withAddon = service.summary?.addonBackup
  if (!backup && withAddon) {
    return (
      <span>
        With {withAddon.addon}, <Ago at={withAddon.time} now={now} />
      </span>
    )
  }
  if (!backup) return <span className="faint">None taken by zae</span>
  return (
    <span className={failedCondition(service) ? 'bad-text' : undefined}>
      {backup.lastSuccessfulAt ? <Ago at={backup.lastSuccessfulAt} now={now} /> : 'None yet'}
    </span>
  )
}

const shownRuns = 10

/** Shows a service's backup settings and its latest backups. */
export function BackupsCard({ service }: { service: Service }) {
  const { api, flash, isAdmin } = useServices()
  const { run, error, disabledReason } = useAction()
  const now = useNow(15_000)
  const { kind, name, spec, status } = service
  const list = usePolled(useCallback((signal: AbortSignal) => api.backups({ service: name }, signal), [api, name]))
  const problem = failedCondition(service)
  const first = status.backup?.firstRecoverableAt
  const backUp = () =>
    run(api.requestBackup(kind, name), () =>
      flash({ kind: 'good', text: `A backup of ${serviceId(service)} was requested` }),
    )
  const columns = {
    Started: (b: ServiceBackupRun) => <Ago at={b.startedAt} now={now} />,
    State: (b: ServiceBackupRun) => (
      <span className={b.phase === 'Failed' ? 'bad-text' : undefined}>
        {sanitize([b.phase, b.message].filter(Boolean).join(': '))}
      </span>
    ),
    Name: (b: ServiceBackupRun) => <span className="mono">{b.name}</span>,
  }
  const button = (
    <Button small disabledReason={disabledReason} onClick={backUp}>
      Back up now
    </Button>
  )
  return (
    <Card title="Backups" aside={isAdmin && status.phase !== 'Deleting' ? button : null}>
      <div className="stack">
        {error ? <ErrorNotice error={error} /> : null}
        {problem ? (
          <Notice kind="bad" title="Backups are failing">
            <p>{sentence(problem.message)}</p>
          </Notice>
        ) : null}
        <Facts
          facts={{
            'Last good backup': <LastBackup service={service} />,
            'Restorable from': first && new Date(first).toLocaleString(),
            Destination: spec.backup?.destination,
            Schedule: spec.backup?.schedule && `${spec.backup.schedule} (UTC)`,
            Retention: spec.backup?.retention,
          }}
        />
        <Loaded from={list}>
          {({ archives }) => {
            const runs = archives.find((a) => a.name === status.backup?.archive)?.status.backups ?? []
            return runs.length > 0 ? (
              <Table label="Latest backups" rows={runs.slice(0, shownRuns)} rowKey={(b) => b.name} columns={columns} />
            ) : null
          }}
        </Loaded>
      </div>
    </Card>
  )
}

/** Returns the condition BackedUp if it has a failure to display. */
function failedCondition({ status }: Service) {
  return status.conditions?.find((c) => c.type === 'BackedUp' && c.status === 'False' && c.reason !== 'NoBackupYet')
}
