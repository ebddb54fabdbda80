import { useCallback } from 'react'
import type { AddonChart, Install } from '../api/types'
import { useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Ago, Button, Card, Notice, useNow } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import { RollbackWithData } from './backups/restore'
import { useLifecycle } from './lifecycle'
import { AppVersion, shortDigest } from './chart-facts'

/** Lists the revisions with what each one changed. Each earlier one has a button that previews a rollback. */
export function Revisions({ doc }: { doc: AddonChart }) {
  const { api, isAdmin } = useServices()
  const now = useNow(15_000)
  const { name } = doc
  const { rollBack, dialog, disabledReason: busy } = useLifecycle(name)
  // The operator updates the history together with the status.
  const statusKey = `${doc.observedGeneration} ${doc.phase} ${doc.jobs.map((j) => j.state).join()}`
  const { doc: history } = useFetch(
    // oxlint-disable-next-line react/exhaustive-deps -- reload when the status changes
    useCallback((signal: AbortSignal) => api.history(name, signal), [api, name, statusKey]),
  )
  const installs = history?.installs ?? []
  if (installs.length < 2) return null
  const failing = doc.phase === 'Degraded' || doc.components.some((component) => component.failing)

  return (
    <Card title="Revisions">
      {dialog}
      <ul className="events">
        {installs.map((revision, i) => (
          <li key={`${label(revision)} ${revision.installedAt} ${revision.chart.digest ?? ''}`}>
            <span className="faint">
              <Ago at={revision.installedAt} now={now} />
            </span>
            <div className="row spread">
              <Summary revision={revision} deployed={i === 0} failing={failing} />
              {i === 0 || !isAdmin ? null : (
                <Button
                  small
                  aria-label={`Roll back to ${label(revision)}`}
                  disabledReason={doc.deleting ? 'The addon is being removed' : busy}
                  onClick={() => rollBack(revision.revision)}
                >
                  Roll back
                </Button>
              )}
            </div>
          </li>
        ))}
      </ul>
    </Card>
  )
}

const label = ({ chartVersion, chart, revision }: Install) =>
  sanitize(chartVersion || chart.version || 'Archive URL') + (revision ? ` (revision ${revision})` : '')

function Summary({ revision, deployed, failing }: { revision: Install; deployed: boolean; failing: boolean }) {
  // The deployed revision may still be rolling out.
  const neverReady = !revision.ready && (!deployed || failing)
  const details = [...(revision.changes ?? []), ...(revision.changedBy ? [`by ${revision.changedBy}`] : [])]
  return (
    <div className="stack tight">
      <span>
        {label(revision)}
        <AppVersion version={revision.appVersion} />{' '}
        <code className="small faint">{shortDigest(revision.chart.digest)}</code>
        {deployed ? <span className="soft"> deployed{neverReady ? ', but' : ''}</span> : null}
        {neverReady ? <span className="warn-text"> never became Ready</span> : null}
      </span>
      {details.length > 0 ? <span className="small soft">{capitalize(sanitize(details.join('; ')))}</span> : null}
    </div>
  )
}

/** Reports an install that the server will undo if it fails, or has undone. */
export function AtomicNotice({ doc }: { doc: AddonChart }) {
  const { name, atomic } = doc
  if (!atomic || atomic.state === 'Succeeded') return null
  if (atomic.state === 'Pending') {
    const undo = atomic.revision ? `rolls back to revision ${atomic.revision}` : 'removes it'
    return (
      <Notice
        title={
          atomic.irreversible
            ? 'This install cannot be undone automatically'
            : `If ${name} does not become healthy, the server ${undo}`
        }
      >
        <p className="soft">
          {atomic.irreversible
            ? sanitize(atomic.note ?? '')
            : `The deadline is ${new Date(atomic.deadline).toLocaleTimeString()}. You can close this page.`}
        </p>
      </Notice>
    )
  }
  const outcomes: Record<string, string> = { Failed: 'was not undone', Removing: 'the addon is being removed' }
  return (
    <Notice
      kind="warn"
      live
      title={`The install failed and ${outcomes[atomic.state] ?? `was rolled back to revision ${atomic.revision}`}`}
    >
      <p>{sanitize(`${name} ${atomic.reason ?? ''}`)}</p>
      {atomic.note ? <p className="soft">{sanitize(atomic.note)}</p> : null}
      {atomic.state === 'RolledBack' ? <p>The data was not rolled back.</p> : null}
      {atomic.state === 'RolledBack' && doc.backups?.beforeUpgrade?.revision === atomic.revision ? (
        <RollbackWithData doc={doc} revision={atomic.revision} />
      ) : null}
    </Notice>
  )
}
