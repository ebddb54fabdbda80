import { memo, useDeferredValue, useEffect, useId, useMemo, useState } from 'react'
import type { Addon, Availability, HealthProblem, ProblemGroup } from '../api/types'
import {
  isInstallationNotice,
  isOutage,
  isShownElsewhere,
  needsAction,
  problemsByAddon,
  useProblems,
} from '../flow/problems'
import { describeReference } from '../flow/reference'
import { lastRevision, readyCount, deployedHealth, type LastChange } from '../flow/last-change'
import { initialSearch, useScrollRestoration } from '../flow/scroll-restoration'
import { useAddons } from '../flow/watch'
import { Link, useRouter, type Route } from '../router'
import { useServices } from '../services'
import { ago, Skeleton, Button, count, Icon, Select, useAnnounce, useNow } from '../ui'
import { StreamStatus, PageHeader, PhaseBadge, ErrorNotice, UnavailableNotice } from './common'
import { AppVersion } from './chart-facts'
import { OpenLink } from './open-link'
import { ProblemItem, ProblemList, ProblemsUnknown } from './problems'
import { ActionMenu } from './action-menu'
import { actionsOf, useLifecycle } from './lifecycle'
import { CheckUpdatesButton, UpdateStatus } from './update-status'
import { sanitize, sentence } from '../ui/text'
import './list.css'

type Filter = 'all' | 'attention' | 'planned' | 'ready'

/** Shows a live list of all addons. */
export function ListPage({ availability }: { availability: Availability | undefined }) {
  const { isAdmin } = useServices()
  const { doc, stream, error, refresh } = useAddons()
  const { go } = useRouter()
  const [query, setQuery] = useState(() => new URLSearchParams(initialSearch()).get('q') ?? '')
  const [show, setShow] = useState<Filter>(() => parseFilter(new URLSearchParams(initialSearch()).get('show')))
  const { problems, groups, error: problemsError, reload: reloadProblems } = useProblems(doc)
  const byAddon = useMemo(() => problemsByAddon(problems), [problems])
  const inRows = useMemo(() => problemsByAddon(groups.filter(belongsInRow)), [groups])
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

  const asked = useDeferredValue(query)
  const shown = useMemo(
    () =>
      (doc?.addons ?? []).filter(
        (a) => matches(a, asked, byAddon.get(a.name)) && matchesFilter(a, show, byAddon.get(a.name)),
      ),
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

  const ranked = [...shown].sort((a, b) => rank(byAddon.get(a.name)) - rank(byAddon.get(b.name)))
  const outsideRows = groups.filter((group) => !belongsInRow(group) && !isShownElsewhere(group))
  const rows = (
    <>
      <div className="list-head small faint" aria-hidden="true">
        <span>Addon</span>
        <span>State</span>
        <span>Version</span>
        <span>Last change</span>
        <span />
      </div>
      <ul className="list" aria-label="addons" onClickCapture={press}>
        {ranked.map((a) => (
          <AddonRow
            key={a.name}
            addon={a}
            seen={doc?.seen.get(a.name)}
            problems={inRows.get(a.name)}
            outage={byAddon.get(a.name)?.some(isOutage) ?? false}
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
      <UnavailableNotice availability={availability} />
      {error && stream !== 'live' ? <ErrorNotice error={error} onRetry={refresh} /> : null}
      {error ? null : <ProblemsUnknown error={problemsError} />}
      <ProblemList label="Needs attention" problems={outsideRows.filter(needsAction)} onChanged={reloadProblems} />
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
            placeholder="Search by name, chart or problem"
            value={query}
            onChange={(e) => setQuery(e.target.value)}
            autoComplete="off"
            spellCheck={false}
          />
        </div>
        <div className="show">
          <Select
            label={<span className="sr-only">Show</span>}
            value={show}
            onChange={(e) => setShow(parseFilter(e.target.value))}
          >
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
      ) : (
        <div className="card list-card">{rows}</div>
      )}
      <ProblemList
        label="Other notices"
        problems={outsideRows.filter((group) => !needsAction(group))}
        onChanged={reloadProblems}
      />
      {isAdmin ? (
        <p className="small row">
          <Link to={{ page: 'kept' }}>Data kept by removed addons</Link>
          <Link to={{ page: 'addon-backups' }}>Restore from a backup</Link>
        </p>
      ) : null}
    </>
  )
}

/** Outages, and problems of the installation or of several addons, are shown once, outside the list. */
function belongsInRow(group: ProblemGroup): boolean {
  const ofOneAddon = group.object.kind === 'addon' && group.ids.length === 1
  return ofOneAddon && !isOutage(group) && !isInstallationNotice(group)
}

const needsAttention = (problems: HealthProblem[]) =>
  problems.some((problem) => needsAction(problem) && !isInstallationNotice(problem))

function rank(problems: HealthProblem[] = []): number {
  if (problems.some(isOutage)) return 0
  return needsAttention(problems) ? 1 : 2
}

function parseFilter(text: string | null): Filter {
  return text === 'attention' || text === 'planned' || text === 'ready' ? text : 'all'
}

function matches(a: Addon, query: string, problems: HealthProblem[] = []): boolean {
  const text = [
    a.name,
    a.title,
    a.chart?.ref,
    a.chart?.version,
    a.address,
    ...problems.flatMap((p) => [p.summary, p.detail]),
  ]
    .join(' ')
    .toLowerCase()
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

function matchesFilter(a: Addon, show: Filter, problems: HealthProblem[] = []): boolean {
  switch (show) {
    case 'attention':
      return needsAttention(problems)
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
  /** The last transition since the page loaded. */
  seen: LastChange | undefined
  problems: HealthProblem[] | undefined
  outage: boolean
  onSilenced: () => void
}

/** Memoized so that an update re-renders only the affected row. */
const AddonRow = memo(function AddonRow({ addon, seen, problems, outage, onSilenced }: RowProps) {
  const to: Route = { page: 'addon', name: addon.name }
  const title = sanitize(addon.title || addon.name)
  const where = addon.chart ? describeReference(addon.chart.ref) : addon.address
  const needsName = title !== addon.name && !where?.startsWith(`${addon.name} `)
  const { isAdmin } = useServices()
  const progress = addon.phase === 'Installing' ? addon.components.find((c) => c.reason && !c.failing) : undefined
  const change = latest(lastRevision(addon), seen)
  return (
    <li className={outage ? 'list-row list-outage' : 'list-row'} data-name={addon.name}>
      <div className="cell-name">
        <Link to={to}>{title}</Link>
        <span className="small faint mono truncate" title={where}>
          {needsName ? `${addon.name} · ` : ''}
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
        {addon.components.length > 0 ? <span className="small soft">{readyCount(addon)} ready</span> : null}
        {progress ? (
          <span className="small soft truncate-2" title={progress.reason}>
            {progress.name}: {progress.reason}
          </span>
        ) : null}
      </div>
      <div className="cell-update small">
        <Version addon={addon} />
        {addon.update ? <UpdateStatus name={addon.name} update={addon.update} /> : null}
      </div>
      <div className="cell-last small">{change ? <LastChangeCell change={change} /> : null}</div>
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

function RowActions({ addon }: { addon: Addon }) {
  const lifecycle = useLifecycle(addon.name)
  const entries = actionsOf(
    { ...addon, external: !addon.chart, deployed: addon.chart?.lastApplied !== undefined, setup: addon.hasSetup },
    lifecycle,
  )
  return (
    <>
      <ActionMenu name={addon.name} entries={entries} inRow />
      {lifecycle.dialog}
    </>
  )
}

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
      <span className="truncate-2">{sentence(sanitize(change.text))}</span>
      <time className="faint" dateTime={new Date(change.at).toISOString()}>
        {ago(change.at, now)}
      </time>
    </>
  )
}
