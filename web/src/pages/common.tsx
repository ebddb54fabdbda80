import { useEffect, useRef, type ReactNode } from 'react'
import type { ApiError } from '../api/problem'
import type { StreamState } from '../api/stream'
import type { Addon, AddonChart, Phase, Availability } from '../api/types'
import { Link, usePage, type Route } from '../router'
import { countMissingInputs } from '../flow/plan-errors'
import { deployedHealth } from '../flow/last-change'
import { useDelayedFlag } from '../flow/watch'
import { Badge, Button, Command, Icon, Notice, useAnnounce, type Tone } from '../ui'
import { sentence } from '../ui/text'

export const backToList = { to: { page: 'list' }, text: 'Addons' } as const

/** Page title with a back link and actions. It receives focus on navigation. */
export function PageHeader({
  title,
  versions,
  back,
  badge,
  children,
  sub,
  pageKey,
}: {
  title: string
  /** A change of version, which follows the title. */
  versions?: string | undefined
  back?: { to: Route; text: string }
  badge?: ReactNode
  children?: ReactNode
  sub?: ReactNode
  pageKey: string
}) {
  const heading = useRef<HTMLHeadingElement>(null)
  usePage(`${title} · Settings`, heading, pageKey)
  return (
    <div className="head">
      {back ? (
        <Link to={back.to} back className="back">
          <Icon name="back" />
          {back.text}
        </Link>
      ) : null}
      <div className="head-line">
        <div className="row">
          <h1 ref={heading} tabIndex={-1}>
            {title}
            {versions ? (
              <>
                {' '}
                <span className="head-versions">{versions}</span>
              </>
            ) : null}
          </h1>
          {badge}
        </div>
        {children ? <div className="row tight">{children}</div> : null}
      </div>
      {sub ? <div className="soft head-sub">{sub}</div> : null}
    </div>
  )
}

/** Shows an API error and its hint. The trace ID is omitted for invalid requests and conflicts. */
export function ErrorNotice({
  error,
  title,
  onRetry,
}: {
  error: ApiError
  title?: string
  onRetry?: (() => void) | undefined
}) {
  return (
    <Notice kind="bad" live title={title ?? sentence(error.message)}>
      {title ? <p>{sentence(error.message)}</p> : null}
      {error.hint ? <p className="soft">{sentence(error.hint)}</p> : null}
      {error.note ? <p className="soft">{sentence(error.note)}</p> : null}
      {error.trace && error.status !== 400 && error.status !== 409 ? (
        <p className="small faint">Trace ID: {error.trace}</p>
      ) : null}
      {onRetry ? (
        <div className="row">
          <Button small icon="again" onClick={onRetry}>
            Try again
          </Button>
        </div>
      ) : null}
    </Notice>
  )
}

const tones: Record<Phase, Tone> = {
  '': 'busy',
  Planned: 'neutral',
  PlanFailed: 'bad',
  Installing: 'busy',
  Ready: 'good',
  Degraded: 'warn',
  Failed: 'bad',
}

/**
 * Shows the addon's phase, or that it is down. For a suspended addon, shows the deployed health and the state of any
 * pending change.
 */
export function PhaseBadge({ addon, down = false }: { addon: Addon | AddonChart; down?: boolean }) {
  if ('deleting' in addon && addon.deleting) return <Badge tone="busy">Removing</Badge>
  if ('address' in addon && addon.address !== undefined)
    return <Badge>{addon.registered ? 'Registered' : 'Not registered'}</Badge>
  const phase = addon.phase ?? ''
  const health = deployedHealth(addon)
  const downBadge = down ? <Badge tone="bad">Down</Badge> : undefined
  if (health) {
    return (
      <span className="row tight">
        {downBadge ?? <Badge tone={tones[health]}>{health}</Badge>}
        <Badge tone="warn">Suspended</Badge>
        {!addon.pending ? null : phase === 'Planned' ? (
          <Badge>Change planned</Badge>
        ) : (
          <Badge tone="bad">Change refused</Badge>
        )}
      </span>
    )
  }
  if (downBadge) return downBadge
  if ('plan' in addon && phase === 'PlanFailed' && countMissingInputs(addon) > 0) return <Badge>Inputs needed</Badge>
  if (phase === 'Installing' && addon.components.some((c) => c.failing))
    return <Badge tone="warn">Installing, failing</Badge>
  return <Badge tone={tones[phase]}>{phase || 'Waiting for the operator'}</Badge>
}

/** Warns if the page is not receiving live updates. The normal state is not shown, because it would read as the addon's health. */
export function StreamStatus({ stream, onRefresh }: { stream: StreamState; onRefresh: () => void }) {
  const long = useDelayedFlag(stream === 'lost' || stream === 'connecting', 3)
  const announce = useAnnounce()
  const lost = useRef(false)
  useEffect(() => {
    if (long && stream === 'lost') {
      lost.current = true
      announce('Live updates interrupted')
    } else if (stream === 'live' && lost.current) {
      lost.current = false
      announce('Live updates resumed')
    }
  }, [long, stream, announce])
  if (stream === 'live') return <span className="sr-only">Live updates are on</span>
  if (stream === 'absent' || stream === 'refused' || stream === 'ended' || long) {
    return (
      <span className="stream-status row tight">
        <Badge tone="warn">{stream === 'absent' ? 'No live updates' : 'Live updates interrupted'}</Badge>
        <Button small variant="quiet" icon="again" onClick={onRefresh}>
          Refresh
        </Button>
      </span>
    )
  }
  return null
}

/** Warns that another tool applies the resource. */
export function ManagedNotice({ addon }: { addon: AddonChart }) {
  if (!addon.managedBy) return null
  return (
    <Notice kind="warn" title={`${addon.name} is managed by ${addon.managedBy}`}>
      <p>
        Changes made here may be reverted the next time its manifest is applied. That can also remove the values that
        the manifest omits, and any PVC that depends on them. Change the manifest instead.
      </p>
    </Notice>
  )
}

/** Warns when the operator is slow to observe the latest generation. */
export function OperatorLagNotice({ doc }: { doc: AddonChart }) {
  const lagging = useDelayedFlag(
    doc.observedGeneration < doc.generation && !doc.deleting && !doc.backupWait && !doc.backups?.task,
    15,
  )
  if (!lagging) return null
  return (
    <Notice kind="warn" live title={`The operator has not reconciled ${doc.name} yet`}>
      <p>
        The addon is at generation {doc.generation}, but the operator last observed {doc.observedGeneration}. It will
        catch up when the operator is available.
      </p>
      <p className="soft">To diagnose this, run:</p>
      <Command text="zae check" />
    </Notice>
  )
}

/** Explains why the server cannot install charts, if it cannot. */
export function UnavailableNotice({ availability }: { availability: Availability | undefined }) {
  if (!availability || availability.available) return null
  return (
    <Notice kind="warn" title="This server cannot install charts">
      <p>{sentence(availability.note ?? '')}</p>
    </Notice>
  )
}
