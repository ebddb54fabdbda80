import { useCallback } from 'react'
import type { AddonChart, EventLog } from '../api/types'
import { useDebounced, useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Ago, Card, count, Fold, Skeleton, useNow } from '../ui'
import { sentence } from '../ui/text'

type AddonEvent = EventLog['events'][number]

/** Debounce for reloading events after the addon changes. */
const eventsDebounceMs = 1500

/** Older events are folded, unless they are warnings. */
const recentEvents = 3

/** Shows the addon's events. They are reloaded when it changes, not polled. */
export function Events({ doc }: { doc: AddonChart }) {
  const { api } = useServices()
  const settled = useDebounced(doc, eventsDebounceMs)
  // An error is ignored, because the page works without events.
  const { doc: log } = useFetch(
    useCallback((signal: AbortSignal) => api.eventLog(settled.name, signal), [api, settled]),
  )
  const events = [...(log?.events ?? [])].reverse()
  const causes = currentCauses(doc)
  // Without the newest warning, a failed rollout would seem to end with an earlier event.
  const newestWarning = events.find((event) => event.type === 'Warning')
  const repeatsCause = (event: AddonEvent) =>
    event !== newestWarning && causes.some((cause) => event.note.includes(cause))
  const shown = events.filter((event, i) => (i < recentEvents || event.type === 'Warning') && !repeatsCause(event))
  const folded = events.filter((event) => !shown.includes(event))
  return (
    <Card title="Events">
      {log === undefined ? (
        <Skeleton label="Loading events" lines={2} />
      ) : events.length === 0 ? (
        <p className="soft small">No events in the last hour</p>
      ) : (
        <EventList addon={doc.name} events={shown} />
      )}
      {folded.length > 0 ? (
        <Fold plain small title={count(folded.length, 'more event')}>
          <EventList addon={doc.name} events={folded} />
        </Fold>
      ) : null}
    </Card>
  )
}

/** Returns the causes of the failing components and Jobs, which the page shows above the events. */
function currentCauses({ components, jobs }: AddonChart): string[] {
  const ofComponents = components.filter((c) => c.failing).flatMap((c) => c.cause || c.reason || [])
  const ofJobs = jobs.filter((job) => job.state === 'Failed').flatMap((job) => job.reason || [])
  return [...ofComponents, ...ofJobs]
}

function EventList({ addon, events }: { addon: string; events: AddonEvent[] }) {
  const now = useNow(15_000)
  return (
    <ul className="events">
      {events.map((event, i) => (
        <li key={i}>
          <span className="faint">
            <Ago at={event.at} now={now} />
          </span>
          <p className={event.type === 'Warning' ? 'warn-text' : undefined}>
            <strong>{event.reason}:</strong> {sentence(event.note, addon)}
            {event.count > 1 ? <span className="faint"> ({event.count} times)</span> : null}
          </p>
        </li>
      ))}
    </ul>
  )
}
