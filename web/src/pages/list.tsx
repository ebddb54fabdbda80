import { memo, useCallback, useDeferredValue, useEffect, useId, useMemo, useRef, useState } from 'react'
import type { Addon, Availability } from '../api/types'
import { redactReference } from '../flow/reference'
import { lastWrites, readyCount, deployedHealth, changeFromStatus, type LastChange } from '../flow/last-change'
import { initialSearch, useScrollRestoration } from '../flow/scroll-restoration'
import { useAddons, useFetch } from '../flow/watch'
import { Link, useRouter, type Route } from '../router'
import { useServices } from '../services'
import { ago, Skeleton, Button, count, Icon, Notice, Select, useAnnounce, useNow } from '../ui'
import { StreamStatus, PageHeader, PhaseBadge, ErrorNotice } from './common'
import { sanitize } from '../ui/text'
import './list.css'

type Filter = 'all' | 'attention' | 'planned' | 'ready'

/** Number of audit entries to read for the "Last change" column. */
const auditEntries = 500

/** Shows a live list of all addons. */
export function ListPage({ availability }: { availability: Availability | undefined }) {
  const { api } = useServices()
  const { doc, stream, error, refresh } = useAddons()
  const { go } = useRouter()
  const [query, setQuery] = useState(() => new URLSearchParams(initialSearch()).get('q') ?? '')
  const [show, setShow] = useState<Filter>(() => parseFilter(new URLSearchParams(initialSearch()).get('show')))
  const audit = useFetch(useCallback((signal: AbortSignal) => api.audit(auditEntries, undefined, signal), [api]))
  const search = useId()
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

  return (
    <>
      <PageHeader title="Addons" pageKey="list" badge={<StreamStatus stream={stream} onRefresh={refresh} />}>
        <Button variant="primary" icon="plus" onClick={() => go({ page: 'add' })}>
          Add
        </Button>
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
          <input id={search} type="search" className="control" placeholder="Search by name, chart, address or reason" value={query} onChange={(e) => setQuery(e.target.value)} autoComplete="off" spellCheck={false} />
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
            <Button variant="primary" icon="plus" onClick={() => go({ page: 'add' })}>
              Add an addon
            </Button>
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
      ) : (
        <div className="card list-card">
          <div className="list-head small faint" aria-hidden="true">
            <span>Addon</span>
            <span>State</span>
            <span>Components</span>
            <span>Last change</span>
            <span />
          </div>
          <ul className="list" aria-label="addons" onClickCapture={press}>
            {shown.map((a) => (
              <AddonRow key={a.name} addon={a} last={latest(writes.get(a.name), doc.seen.get(a.name))} />
            ))}
          </ul>
        </div>
      )}
    </>
  )
}

function parseFilter(text: string | null): Filter {
  return text === 'attention' || text === 'planned' || text === 'ready' ? text : 'all'
}

function matches(a: Addon, query: string): boolean {
  const text = `${a.name} ${a.title ?? ''} ${a.chart?.ref ?? ''} ${a.chart?.version ?? ''} ${a.address ?? ''} ${reasonsOf(a).map((r) => r.text).join(' ')}`.toLowerCase()
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

/** Lists an addon's problems, most important first. */
function reasonsOf(a: Addon): { text: string; look: 'bad-text' | 'warn-text' | 'soft' }[] {
  const unhealthy = failingComponent(a) ?? a.components.find((c) => c.reason)
  const message = failing(a) ? (a.message ?? '') : ''
  return [
    ...(message ? [{ text: message, look: a.phase === 'Degraded' ? ('warn-text' as const) : ('bad-text' as const) }] : []),
    // Skip a reason that the message already includes. While Installing, it is progress unless the component is failing.
    ...(unhealthy?.reason && !message.includes(unhealthy.reason) ? [{ text: `${unhealthy.name}: ${unhealthy.reason}`, look: a.phase === 'Installing' && !unhealthy.failing ? ('soft' as const) : ('warn-text' as const) }] : []),
    ...(a.registrationError ? [{ text: `Not registered: ${a.registrationError}`, look: 'bad-text' as const }] : []),
  ]
}

const failing = (a: Addon) => a.phase === 'PlanFailed' || a.phase === 'Failed' || a.phase === 'Degraded'

/** A component can fail long before the phase does, such as with a crash loop during a rollout. */
const failingComponent = (a: Addon) => a.components.find((c) => c.failing)

function matchesFilter(a: Addon, show: Filter): boolean {
  switch (show) {
    case 'attention':
      return failing(a) || !!failingComponent(a) || !!a.registrationError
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
  const broken = failingComponent(addon)
  const change = last ?? changeFromStatus(addon)
  return (
    <li className="list-row" data-name={addon.name}>
      <div className="cell-name">
        <Link to={to}>{title}</Link>
        <span className="small faint mono truncate" title={where}>
          {addon.title && addon.title !== addon.name ? `${addon.name} · ` : ''}
          {where}
        </span>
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
        {broken || addon.phase === 'Degraded' ? (
          <Link to={{ page: 'logs', name: addon.name, workload: broken?.name ?? '' }} aria-label={`Logs of ${broken?.name ?? addon.name}`}>
            Logs
          </Link>
        ) : null}
      </div>
      <div className="cell-last small">{change ? <LastChangeCell change={change} /> : <span className="faint wide-only">–</span>}</div>
      <Actions addon={addon} />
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
  return <span className="small">{deployed ?? desired ?? ''}</span>
}

function LastChangeCell({ change }: { change: LastChange }) {
  const now = useNow(30_000)
  return (
    <>
      <span className="truncate">{change.text}</span>
      <time className="faint" dateTime={new Date(change.at).toISOString()}>
        {ago(change.at, now)}
      </time>
    </>
  )
}

/** Approximate height of a menu item, in pixels. */
const entryHeight = 44

/** The menu renders only while open, because 500 rows would otherwise need 3,000 links. */
function Actions({ addon }: { addon: Addon }) {
  const [open, setOpen] = useState<'up' | 'down' | undefined>()
  const { go } = useRouter()
  const box = useRef<HTMLDivElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  const list = useId()
  useEffect(() => {
    if (!open) return
    const closeIfOutside = (e: Event) => {
      if (e.target instanceof Node && !box.current?.contains(e.target)) setOpen(undefined)
    }
    const escape = (e: KeyboardEvent) => {
      if (e.key !== 'Escape') return
      setOpen(undefined)
      button.current?.focus()
    }
    document.addEventListener('pointerdown', closeIfOutside)
    document.addEventListener('focusin', closeIfOutside)
    document.addEventListener('keydown', escape)
    return () => {
      document.removeEventListener('pointerdown', closeIfOutside)
      document.removeEventListener('focusin', closeIfOutside)
      document.removeEventListener('keydown', escape)
    }
  }, [open])
  const name = addon.name
  const entries: { text: string; to: Route }[] = addon.chart
    ? [
        ...(addon.suspended ? [{ text: 'Plan', to: { page: 'plan', name } as const }] : []),
        { text: addon.suspended && !addon.chart.lastApplied ? 'Change chart or version' : 'Upgrade', to: { page: 'upgrade', name } },
        { text: 'Values', to: { page: 'values', name } },
        ...(addon.chart.lastApplied ? [{ text: 'Logs', to: { page: 'logs', name } as const }] : []),
        ...(addon.registered ? [{ text: 'Setup', to: { page: 'setup', name } as const }] : []),
        addon.suspended && !addon.chart.lastApplied ? { text: 'Cancel', to: { page: 'remove', name } } : { text: 'Remove', to: { page: 'remove', name } },
      ]
    : [
        ...(addon.registered ? [{ text: 'Setup', to: { page: 'setup', name } as const }] : []),
        { text: 'Remove', to: { page: 'remove', name } },
      ]
  // Open upwards if there is no room below.
  const press = () => {
    const at = button.current?.getBoundingClientRect()
    const high = entries.length * entryHeight
    setOpen(open ? undefined : at && at.bottom + high > window.innerHeight && at.top > high ? 'up' : 'down')
  }
  return (
    <div className="cell-actions" ref={box}>
      <button ref={button} type="button" className="button quiet small" aria-expanded={open !== undefined} aria-controls={open ? list : undefined} onClick={press}>
        <span aria-hidden="true">Actions</span>
        <span className="sr-only">Actions for {name}</span>
        <Icon name="down" />
      </button>
      {open ? (
        <ul id={list} className={open === 'up' ? 'menu up' : 'menu'}>
          {entries.map((e) => (
            <li key={e.text}>
              <Link
                to={e.to}
                onClick={(ev) => {
                  ev.preventDefault()
                  go(e.to)
                }}
              >
                {e.text}
              </Link>
            </li>
          ))}
        </ul>
      ) : null}
    </div>
  )
}
