import { useCallback, useState } from 'react'
import type { AuditEntry } from '../api/types'
import { useDebounced, useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Ago, Badge, Button, Card, Checkbox, Table, TextInput, useNow, type Tone } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import { PageHeader } from './common'
import { Loaded } from './loaded'

const pageSize = 50

/** Shows who changed what, newest first. */
export default function AuditPage() {
  const [typed, setTyped] = useState('')
  const search = useDebounced(typed.trim())
  const [dryRuns, setDryRuns] = useState(false)
  return (
    <>
      <PageHeader
        title="Audit log"
        pageKey="audit"
        sub="Changes and reads of logs, newest first. Values are never recorded."
      />
      <div className="narrow stack tight">
        <TextInput
          type="search"
          label="Search"
          placeholder="Addon, service or person"
          value={typed}
          onChange={(e) => setTyped(e.target.value)}
        />
        <Checkbox label="Show dry runs" checked={dryRuns} onChange={(e) => setDryRuns(e.target.checked)} />
      </div>
      <Entries key={`${dryRuns} ${search}`} search={search} dryRuns={dryRuns} />
    </>
  )
}

function Entries({ search, dryRuns }: { search: string; dryRuns: boolean }) {
  const { api } = useServices()
  const now = useNow(15_000)
  /** The cursor of each page after the first, up to the current one. */
  const [cursors, setCursors] = useState<number[]>([])
  const before = cursors.at(-1)
  const log = useFetch(
    useCallback(
      (signal: AbortSignal) =>
        api.audit(
          { limit: String(pageSize), search, dryRuns: String(dryRuns), ...(before ? { before: String(before) } : {}) },
          signal,
        ),
      [api, search, dryRuns, before],
    ),
  )
  const columns = {
    Time: (e: AuditEntry) => <Ago at={e.time} now={now} />,
    User: (e: AuditEntry) => <span title={`${e.subject} (${e.client})`}>{sanitize(e.user || e.subject)}</span>,
    Action: (e: AuditEntry) => <span className="nowrap">{actionOf(e)}</span>,
    Target: (e: AuditEntry) => sanitize(e.target ?? '–'),
    Outcome: (e: AuditEntry) =>
      e.outcome === 'dry-run' ? (
        <span className="faint nowrap">Dry run</span>
      ) : (
        <Badge plain tone={tones[e.outcome]}>
          {capitalize(e.outcome)}
        </Badge>
      ),
    Details: (e: AuditEntry) => <span className="wrap-anywhere">{detailsOf(e) || '–'}</span>,
  }
  return (
    <Loaded from={log}>
      {({ entries, next }) => (
        <Card
          foot={
            <div className="row">
              {before ? (
                <Button onClick={() => setCursors(cursors.slice(0, -1))}>Newer</Button>
              ) : (
                <Button onClick={log.reload}>Refresh</Button>
              )}
              {next ? (
                <Button onClick={() => setCursors(next === before ? cursors : [...cursors, next])}>Older</Button>
              ) : null}
            </div>
          }
        >
          {entries.length > 0 ? (
            <Table
              label="Audit log"
              rows={entries.filter((e) => !e.superseded)}
              rowKey={(e) => String(e.id)}
              columns={columns}
            />
          ) : (
            <p className="soft">No entries</p>
          )}
        </Card>
      )}
    </Loaded>
  )
}

/** Every change, also one of values or access, is stored first and then applied with the operation that installs. */
function actionOf({ action, verb }: AuditEntry): string {
  return verb === 'installAddonChart' ? 'Apply change' : capitalize(action ?? verb)
}

function detailsOf({ code, outcome, summary }: AuditEntry): string {
  const error = code && code !== outcome ? `error: ${code}` : ''
  const text = sanitize([error, summary].filter(Boolean).join('; '))
  const startsWithName = !/^[a-z-]+:? /.test(text) // a user, a digest or the ID of a problem
  return startsWithName ? text : capitalize(text)
}

const tones: Record<string, Tone> = { refused: 'warn', forbidden: 'bad', failed: 'bad', begun: 'warn' }
