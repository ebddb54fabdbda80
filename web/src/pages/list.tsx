import { memo, useCallback, useDeferredValue, useEffect, useId, useMemo, useState } from 'react'
import type { Addon, Availability, HealthProblem } from '../api/types'
import { needsAction, problemsByAddon, useProblems } from '../flow/problems'
import { describeReference } from '../flow/reference'
import { lastWrites, readyCount, deployedHealth, changeFromStatus, type LastChange } from '../flow/last-change'
import { initialSearch, useScrollRestoration } from '../flow/scroll-restoration'
import { useAddons, useFetch } from '../flow/watch'
import { Link, useRouter, type Route } from '../router'
import { useServices } from '../services'
import { ago, Skeleton, Button, count, Icon, Notice, Select, useAnnounce, useNow } from '../ui'
import { StreamStatus, PageHeader, PhaseBadge, ErrorNotice } from './common'
import { AppVersion } from './chart-facts'
import { OpenLink } from './open-link'
import { ProblemItem, ProblemsUnknown } from './problems'
import { RowActions } from './row-actions'
import { CheckUpdatesButton, UpdateStatus } from './update-status'
import { sanitize } from '../ui/text'
import './list.css'

type Filter = 'all' | 'attention' | 'planned' | 'ready'

/** Number of audit entries to read for the "Last change" column. */
const auditEntries = 500

/** Shows a live list of all addons. */
export function ListPage({ availability }: { availability: Availability | undefined }) {
  const { api, isAdmin } = useServices()
  const { doc, stream, error, refresh } = useAddons()
  const { go } = useRouter()
  const [query, setQuery] = useState(() => new URLSearchParams(initialSearch()).get('q') ?? '')
  const [show, setShow] = useState<Filter>(() => parseFilter(new URLSearchParams(initialSearch()).get('show')))
  const audit = useFetch(useCallback((signal: AbortSignal) => api.audit({ limit: String(auditEntries) }, signal), [api]))
  const { problems, error: problemsError, reload: reloadProblems } = useProblems(doc)
  const byAddon = useMemo(() => problemsByAddon(problems), [problems])
  const search = useId()
  const attention = useId()
  const press = useScrollRestoration(doc !== undefined)
  const announce = useAnnounce()

  useEffect(() => {
    const params = new URLSearchParams()
    if (query) params.set('q', query)
    if (show !== 'all') params.set('show', show)
    const text = params.toString()
    window.history.replaceState(window.history.state, '', window.location.pathname + (text ? `?${text}` : ''))
  }, [query, show])

  const writes = useMemo(() => lastWrites(audit.doc?.entries ?? []), [audit.doc])
  const asked = useDeferredValue(query)
  const shown = useMemo(
    () => (doc?.addons ?? []).filter((a) => matches(a, asked, byAddon.get(a.name)) && matchesFilter(a, show, byAddon.get(a.name))),
    [doc, asked, show, byAddon],
  )
  const all = doc?.addons.length ?? 0

  const news = doc?.news
  useEffect(() => {
    if (news && news.length > 0) announce(news.length > 3 ? `${count(news.length, 'addon')} changed` : news.join('; '))
  }, [news, announce])

  const filtering = query !== '' || show !== 'all'
  const found = filtering && doc ? `${shown.length} of ${count(all, 'addon')}` : ''
  useEffect(() => {
    if (found) announce(found)
  }, [found, announce])

  const failing = shown.filter((a) => byAddon.get(a.name)?.some(needsAction))
  const others = shown.filter((a) => !byAddon.get(a.name)?.some(needsAction))
  const showsOtherProblems = query === '' && (show === 'all' || show === 'attention')
  const otherProblems = showsOtherProblems ? problems.filter((p) => p.object.kind !== 'addon') : []
  const urgent = otherProblems.filter(needsAction)
  const rows = (label: string, addons: Addon[]) => (
    <>
      <div className="list-head small faint" aria-hidden="true">
        <span>Addon</span>
        <span>State</span>
        <span>Components</span>
        <span>Update</span>
        <span>Last change</span>
        <span />
      </div>
      <ul className="list" aria-label={label} onClickCapture={press}>
        {addons.map((a) => (
          <AddonRow
            key={a.name}
            addon={a}
            last={latest(writes.get(a.name), doc?.seen.get(a.name))}
            problems={byAddon.get(a.name)}
            onSilenced={reloadProblems}
          />
        ))}
      </ul>
    </>
  )

  return (
    <>
      <PageHeader title="Addons" pageKey="list" badge={<StreamStatus stream={stream} onRefresh={refresh} />}>
        {all > 0 ? <CheckUpdatesButton /> : null}
        {isAdmin ? (
          <Button variant="primary" icon="plus" onClick={() => go({ page: 'add' })}>
            Add
          </Button>
        ) : null}
      </PageHeader>
      {availability && !availability.available ? (
        <Notice kind="warn" title="This server cannot install charts">
          <p>{availability.note}</p>
        </Notice>
      ) : null}
      {error && stream !== 'live' ? <ErrorNotice error={error} onRetry={refresh} /> : null}
      {error ? null : <ProblemsUnknown error={problemsError} />}
      <div className="list-bar">
        <div className="search">
          <label htmlFor={search} className="sr-only">
            Search addons
          </label>
          <Icon name="search" />
          <input
            id={search}
            type="search"
            className="control"
            placeholder="Search by name, chart, address or reason"
            value={query}
            onChange={(e) => setQuery(e.target.value)}
            autoComplete="off"
            spellCheck={false}
          />
        </div>
        <div className="show">
          <Select label={<span className="sr-only">Show</span>} value={show} onChange={(e) => setShow(parseFilter(e.target.value))}>
            <option value="all">All</option>
            <option value="attention">Needs attention</option>
            <option value="planned">Planned or suspended</option>
            <option value="ready">Ready</option>
          </Select>
        </div>
        <span className="small faint result-count">{doc ? found || count(all, 'addon') : ''}</span>
      </div>
      {failing.length + urgent.length > 0 ? (
        <section className="card list-card attention" aria-labelledby={attention}>
          <h2 id={attention} className="list-title">
            Needs attention
          </h2>
          <OtherProblems problems={urgent} onChanged={reloadProblems} />
          {failing.length > 0 ? rows('addons that need attention', failing) : null}
        </section>
      ) : null}
      {doc === undefined ? (
        error ? null : (
          <div className="card list-card">
            <div className="card-body">
              <Skeleton label="Loading the list of addons" lines={6} />
            </div>
          </div>
        )
      ) : all === 0 ? (
        <div className="card empty">
          <div className="card-body stack">
            <span className="mark" aria-hidden="true">
              <Icon name="puzzle" />
            </span>
            <h2>No addons yet</h2>
            <p className="soft">An addon is a Helm chart that the platform installs and manages.</p>
            {isAdmin ? (
              <Button variant="primary" icon="plus" onClick={() => go({ page: 'add' })}>
                Add an addon
              </Button>
            ) : null}
          </div>
        </div>
      ) : shown.length === 0 ? (
        <div className="card empty">
          <div className="card-body stack">
            <h2>No matching addons</h2>
            <Button
              onClick={() => {
                setQuery('')
                setShow('all')
              }}
            >
              Show all
            </Button>
          </div>
        </div>
      ) : others.length > 0 ? (
        <div className="card list-card">{rows('addons', others)}</div>
      ) : null}
      <OtherProblems problems={otherProblems.filter((p) => !needsAction(p))} onChanged={reloadProblems} />
      {isAdmin ? (
        <p className="small row">
          <Link to={{ page: 'kept' }}>Data kept by removed addons</Link>
          <Link to={{ page: 'addon-backups' }}>Restore from a backup</Link>
        </p>
      ) : null}
    </>
  )
}

const firstProblems = 5

/** Shows problems that belong to no addon. There can be one for each of a thousand template instances. */
function OtherProblems({ problems, onChanged }: { problems: HealthProblem[]; onChanged: () => void }) {
  const [expanded, setExpanded] = useState(false)
  if (problems.length === 0) return null
  const shown = expanded ? problems : problems.slice(0, firstProblems)
  return (
    <div className="other-problems">
      {shown.map((problem) => (
        <ProblemItem key={problem.id} problem={problem} onChanged={onChanged} />
      ))}
      {shown.length < problems.length ? (
        <Button small onClick={() => setExpanded(true)}>
          Show {count(problems.length - shown.length, 'more problem')}
        </Button>
      ) : null}
    </div>
  )
}

function parseFilter(text: string | null): Filter {
  return text === 'attention' || text === 'planned' || text === 'ready' ? text : 'all'
}

function matches(a: Addon, query: string, problems: HealthProblem[] = []): boolean {
  const text = [a.name, a.title, a.chart?.ref, a.chart?.version, a.address, ...problems.flatMap((p) => [p.summary, p.detail])].join(' ').toLowerCase()
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

function matchesFilter(a: Addon, show: Filter, problems: HealthProblem[] = []): boolean {
  switch (show) {
    case 'attention':
      return problems.some(needsAction)
    case 'planned':
      return a.suspended
    case 'ready':
      return a.phase === 'Ready' || deployedHealth(a) === 'Ready' || (a.address !== undefined && a.registered)
    default:
      return true
  }
}

function latest(a: LastChange | undefined, b: LastChange | undefined): LastChange | undefined {
  if (!a || !b) return a ?? b
  return a.at > b.at ? a : b
}

interface RowProps {
  addon: Addon
  last: LastChange | undefined
  problems: HealthProblem[] | undefined
  onSilenced: () => void
}

/** Memoized so that an update re-renders only the affected row. */
const AddonRow = memo(function AddonRow({ addon, last, problems, onSilenced }: RowProps) {
  const to: Route = { page: 'addon', name: addon.name }
  const title = sanitize(addon.title || addon.name)
  const where = addon.chart ? describeReference(addon.chart.ref) : addon.address
  const { isAdmin } = useServices()
  const progress = addon.phase === 'Installing' ? addon.components.find((c) => c.reason && !c.failing) : undefined
  const change = last ?? changeFromStatus(addon)
  return (
    <li className="list-row" data-name={addon.name}>
      <div className="cell-name">
        <Link to={to}>{title}</Link>
        <span className="small faint mono truncate" title={where}>
          {addon.title && addon.title !== addon.name ? `${addon.name} · ` : ''}
          {where}
        </span>
        {addon.access ? (
          <span className="small soft truncate-2" title={sanitize(addon.access)}>
            Access: {sanitize(addon.access)}
          </span>
        ) : null}
      </div>
      <div className="cell-state">
        <PhaseBadge addon={addon} />
        <Version addon={addon} />
      </div>
      <div className="cell-components small">
        {addon.components.length > 0 ? (
          <span>
            <span className="phone-only faint">Components </span>
            {readyCount(addon)} ready
          </span>
        ) : (
          <span className="faint wide-only">–</span>
        )}
        {progress ? (
          <span className="soft truncate-2" title={progress.reason}>
            {progress.name}: {progress.reason}
          </span>
        ) : null}
      </div>
      <div className="cell-update small">
        {addon.update ? <UpdateStatus name={addon.name} update={addon.update} /> : <span className="faint wide-only">–</span>}
      </div>
      <div className="cell-last small">{change ? <LastChangeCell change={change} /> : <span className="faint wide-only">–</span>}</div>
      <div className="cell-actions">
        <OpenLink url={addon.url} className="quiet small" />
        {isAdmin ? <RowActions addon={addon} /> : null}
      </div>
      {problems?.map((problem) => (
        <ProblemItem key={problem.id} problem={problem} onChanged={onSilenced} />
      ))}
    </li>
  )
})

function Version({ addon }: { addon: Addon }) {
  if (!addon.chart) return <span className="small faint">By address</span>
  const deployed = addon.deployedVersion ?? addon.chart.lastApplied?.version
  const desired = addon.desiredVersion ?? addon.chart.version
  if (deployed && desired && deployed !== desired) {
    return (
      <span className="small">
        {deployed} deployed, <span className="faint">{desired} desired</span>
      </span>
    )
  }
  return (
    <span className="small">
      {deployed ?? desired ?? ''}
      <AppVersion version={addon.appVersion} />
    </span>
  )
}

function LastChangeCell({ change }: { change: LastChange }) {
  const now = useNow(30_000)
  return (
    <>
      <span className="truncate-2">{change.text}</span>
      <time className="faint" dateTime={new Date(change.at).toISOString()}>
        {ago(change.at, now)}
      </time>
    </>
  )
}
