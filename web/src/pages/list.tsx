import { memo, useCallback, useDeferredValue, useEffect, useId, useMemo, useState } from 'react'
import type { Addon, Availability } from '../api/types'
import { failingComponent, hasFailed, isFailing, needsAttention, useOtherFailures, type Failure } from '../flow/attention'
import { redactReference } from '../flow/reference'
import { lastWrites, readyCount, deployedHealth, changeFromStatus, type LastChange } from '../flow/last-change'
import { initialSearch, useScrollRestoration } from '../flow/scroll-restoration'
import { useAddons, useFetch } from '../flow/watch'
import { Link, useRouter, type Route } from '../router'
import { useServices } from '../services'
import { ago, Badge, Skeleton, Button, count, Icon, Notice, Select, useAnnounce, useNow } from '../ui'
import { StreamStatus, PageHeader, PhaseBadge, ErrorNotice } from './common'
import { AppVersion } from './chart-facts'
import { OpenLink } from './open-link'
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
  const failures = useOtherFailures()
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
  const shown = useMemo(() => (doc?.addons ?? []).filter((a) => matches(a, asked) && matchesFilter(a, show)), [doc, asked, show])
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

  const failing = shown.filter(needsAttention).sort((a, b) => Number(isFailing(b)) - Number(isFailing(a)))
  const others = shown.filter((a) => !needsAttention(a))
  const otherFailures = query === '' && (show === 'all' || show === 'attention') ? failures : []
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
          <AddonRow key={a.name} addon={a} last={latest(writes.get(a.name), doc?.seen.get(a.name))} />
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
      {failing.length + otherFailures.length > 0 ? (
        <section className="card list-card attention" aria-labelledby={attention}>
          <h2 id={attention} className="list-title">
            Needs attention
          </h2>
          {failing.length > 0 ? rows('addons that need attention', failing) : null}
          {otherFailures.length > 0 ? (
            <ul aria-label="failing services and templates">
              {otherFailures.map((failure) => (
                <FailureRow key={failure.name} failure={failure} />
              ))}
            </ul>
          ) : null}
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
      {isAdmin ? (
        <p className="small row">
          <Link to={{ page: 'kept' }}>Data kept by removed addons</Link>
          <Link to={{ page: 'addon-backups' }}>Restore from a backup</Link>
        </p>
      ) : null}
    </>
  )
}

function FailureRow({ failure: { name, to, state, message } }: { failure: Failure }) {
  return (
    <li className="attention-other">
      <Link to={to}>{name}</Link>
      <Badge tone="bad">{state}</Badge>
      <span className="small soft">{sanitize(message)}</span>
    </li>
  )
}

function parseFilter(text: string | null): Filter {
  return text === 'attention' || text === 'planned' || text === 'ready' ? text : 'all'
}

function matches(a: Addon, query: string): boolean {
  const text = `${a.name} ${a.title ?? ''} ${a.chart?.ref ?? ''} ${a.chart?.version ?? ''} ${a.address ?? ''} ${reasonsOf(a)
    .map((r) => r.text)
    .join(' ')}`.toLowerCase()
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

/** Lists an addon's problems, most important first. */
function reasonsOf(a: Addon): { text: string; look: 'bad-text' | 'warn-text' | 'soft' }[] {
  const unhealthy = failingComponent(a) ?? a.components.find((c) => c.reason)
  const message = hasFailed(a) ? (a.message ?? '') : ''
  return [
    ...(message ? [{ text: message, look: a.phase === 'Degraded' ? ('warn-text' as const) : ('bad-text' as const) }] : []),
    // The message of a Degraded addon describes the failure. While Installing, a reason is progress unless the component is failing.
    ...(unhealthy?.reason && !(a.phase === 'Degraded' && message)
      ? [{ text: `${unhealthy.name}: ${unhealthy.reason}`, look: a.phase === 'Installing' && !unhealthy.failing ? ('soft' as const) : ('warn-text' as const) }]
      : []),
    ...(a.backups?.failedAt ? [{ text: `Backup failed: ${a.backups.error ?? ''}`, look: 'bad-text' as const }] : []),
    ...(a.registrationError ? [{ text: `Not registered: ${a.registrationError}`, look: 'bad-text' as const }] : []),
  ]
}

function matchesFilter(a: Addon, show: Filter): boolean {
  switch (show) {
    case 'attention':
      return needsAttention(a)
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

/** Memoized so that an update re-renders only the affected row. */
const AddonRow = memo(function AddonRow({ addon, last }: { addon: Addon; last: LastChange | undefined }) {
  const to: Route = { page: 'addon', name: addon.name }
  const title = sanitize(addon.title || addon.name)
  const where = addon.chart ? redactReference(addon.chart.ref) : addon.address
  const reasons = reasonsOf(addon)
  const { isAdmin } = useServices()
  const broken = failingComponent(addon)
  const hasPods = addon.components.length > 0 || addon.chart?.lastApplied !== undefined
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
        ) : reasons.length === 0 ? (
          <span className="faint wide-only">–</span>
        ) : null}
        {reasons.map((r) => (
          <span key={r.text} className={`${r.look} truncate-2`} title={r.text}>
            {r.text}
          </span>
        ))}
        {isAdmin && hasPods && isFailing(addon) ? (
          <Link to={{ page: 'logs', name: addon.name, workload: broken?.name ?? '' }} aria-label={`Logs of ${broken?.name ?? addon.name}`}>
            Logs
          </Link>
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
