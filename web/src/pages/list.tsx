import { memo, useDeferredValue, useEffect, useId, useMemo, useState } from 'react'
import type { Addon, Availability, HealthProblem, ProblemGroup } from '../api/types'
import {
  isDown,
  isInstallationNotice,
  isOutage,
  isShownElsewhere,
  needsAction,
  problemsByAddon,
  useProblems,
} from '../flow/problems'
import { lastRevision, readyPods, type LastChange } from '../flow/last-change'
import {
  filterLabels,
  filters,
  matchesFilter,
  matchesSearch,
  parseFilter,
  rank,
  type Filter,
} from '../flow/list-filter'
import { initialSearch, useScrollRestoration } from '../flow/scroll-restoration'
import { useAddons } from '../flow/watch'
import { Link, useRouter, type Route } from '../router'
import { useServices } from '../services'
import { ago, Skeleton, Button, count, Icon, useAnnounce, useNow } from '../ui'
import { AppIcon } from '../ui/app-icon'
import { StreamStatus, PageHeader, PhaseBadge, ErrorNotice, UnavailableNotice } from './common'
import { AppVersion } from './chart-facts'
import { OpenLink } from './open-link'
import { ProblemItem, ProblemList, ProblemsUnknown } from './problems'
import { ActionMenu } from './action-menu'
import { actionsOf, useLifecycle } from './lifecycle'
import { CheckUpdatesButton, UpdateStatus } from './update-status'
import { sanitize, sentence } from '../ui/text'
import './list.css'

/** The server's words for an isolated addon that has no roles and no opening. Any other access is shown. */
const defaultAccess = 'any signed-in user'

/** Shows a live list of all addons. */
export function ListPage({ availability }: { availability: Availability | undefined }) {
  const { isAdmin } = useServices()
  const { doc, stream, error, refresh } = useAddons()
  const { go } = useRouter()
  const [query, setQuery] = useState(() => new URLSearchParams(initialSearch()).get('q') ?? '')
  const [show, setShow] = useState<Filter>(() => parseFilter(new URLSearchParams(initialSearch()).get('show')))
  const { problems, groups, loaded: problemsLoaded, error: problemsError, reload: reloadProblems } = useProblems(doc)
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
        (a) => matchesSearch(a, asked, byAddon.get(a.name)) && matchesFilter(a, show, byAddon.get(a.name)),
      ),
    [doc, asked, show, byAddon],
  )
  const all = doc?.addons.length ?? 0
  const countOf = (filter: Filter) => {
    if (filter === 'attention' && !problemsLoaded) return undefined
    return doc?.addons.filter((a) => matchesFilter(a, filter, byAddon.get(a.name))).length
  }
  const backupsOff = problems.some(isInstallationNotice)

  const news = doc?.news
  useEffect(() => {
    if (news && news.length > 0) announce(news.length > 3 ? `${count(news.length, 'addon')} changed` : news.join('; '))
  }, [news, announce])

  const filtering = query !== '' || show !== 'all'
  const found = filtering && doc ? `${shown.length} of ${count(all, 'addon')}` : ''
  useEffect(() => {
    if (found) announce(found)
  }, [found, announce])

  const ranked = [...shown].sort((a, b) => rank(a, byAddon.get(a.name)) - rank(b, byAddon.get(b.name)))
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
            down={isDown(byAddon.get(a.name))}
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
      <ProblemList
        label="Needs attention"
        compact
        problems={outsideRows.filter(needsAction)}
        onChanged={reloadProblems}
      />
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
        <div className="row tight" role="group" aria-label="Show">
          {filters.map((filter) => (
            <Button
              key={filter}
              small
              className="filter"
              aria-pressed={filter === show}
              onClick={() => setShow(filter)}
            >
              {filterLabels[filter]} <span className="filter-count">{countOf(filter)}</span>
            </Button>
          ))}
        </div>
        <span className="small faint result-count">{found}</span>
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
        compact
        problems={outsideRows.filter((group) => !needsAction(group))}
        onChanged={reloadProblems}
      />
      {isAdmin ? (
        <p className="small row">
          <Link to={{ page: 'kept' }}>Data kept by removed addons</Link>
          {backupsOff ? null : <Link to={{ page: 'addon-backups' }}>Restore from a backup</Link>}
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

function latest(a: LastChange | undefined, b: LastChange | undefined): LastChange | undefined {
  if (!a || !b) return a ?? b
  return a.at > b.at ? a : b
}

interface RowProps {
  addon: Addon
  /** The last transition since the page loaded. */
  seen: LastChange | undefined
  problems: HealthProblem[] | undefined
  /** The addon or one of its services has an outage that is not silenced. */
  outage: boolean
  down: boolean
  onSilenced: () => void
}

/** Memoized so that an update re-renders only the affected row. */
const AddonRow = memo(function AddonRow({ addon, seen, problems, outage, down, onSilenced }: RowProps) {
  const to: Route = { page: 'addon', name: addon.name }
  const title = sanitize(addon.title || addon.name)
  const titleIsName = title.toLowerCase() === addon.name
  const subtitle = [titleIsName ? '' : addon.name, addon.address].filter(Boolean).join(' · ')
  const { isAdmin } = useServices()
  const waiting = addon.phase === 'Installing' ? addon.components.filter((c) => c.reason && !c.failing) : []
  // A cause says more than the count of another component's pods.
  const progress = waiting.find((c) => !c.rollingOut) ?? waiting[0]
  const change = latest(lastRevision(addon), seen)
  return (
    <li className={outage ? 'list-row list-outage' : 'list-row'} data-name={addon.name}>
      <div className="cell-app">
        <AppIcon name={addon.icon} title={title} />
        <div className="cell-name">
          <Link to={to}>{title}</Link>
          {subtitle ? (
            <span className="small faint mono truncate" title={subtitle}>
              {subtitle}
            </span>
          ) : null}
          {addon.access && addon.access !== defaultAccess ? (
            <span className="small soft cell-access">Access: {sanitize(addon.access)}</span>
          ) : null}
        </div>
      </div>
      <div className="cell-state">
        <PhaseBadge addon={addon} down={down} />
        {addon.temporary ? <span className="small soft">Temporary</span> : null}
        {addon.components.length > 0 ? <span className="small soft">{readyPods(addon)}</span> : null}
        {progress ? (
          <span className="small soft truncate-2" title={progress.reason}>
            {progress.name}: {progress.reason}
          </span>
        ) : null}
      </div>
      <div className="cell-update small">
        <Version addon={addon} />
        {addon.update ? <UpdateStatus name={addon.name} update={addon.update} inRow /> : null}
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
    <span className="small truncate" title={addon.appVersion && sanitize(`Application ${addon.appVersion}`)}>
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
      <span className="faint truncate-2">
        <time dateTime={new Date(change.at).toISOString()}>{ago(change.at, now)}</time>
        {change.by ? ` by ${sanitize(change.by)}` : ''}
      </span>
    </>
  )
}
