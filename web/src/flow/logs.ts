import { useCallback, useEffect, useState } from 'react'
import { logStreamPath, type Api } from '../api/client'
import { asApiError, type ApiError } from '../api/problem'
import { openStream } from '../api/stream'
import type { LogLine, Logs, StreamEnd } from '../api/types'
import { useServices } from '../services'

/** The page drops older lines beyond this number. */
export const maxLines = 5000

interface LogView {
  /** Undefined until the first response. */
  lines?: LogLine[]
  notes: string[]
  error?: ApiError | undefined
}

type Update = (change: (view: LogView) => LogView) => void

/** Reads or follows an addon's logs. `query` is a query string. */
export function useLogs(name: string, query: string, follow: boolean): LogView & { reload: () => void } {
  const { api } = useServices()
  const [attempt, setAttempt] = useState(0)
  const key = `${name} ${query} ${follow} ${attempt}`
  const [state, setState] = useState<{ key: string; view: LogView }>()
  useEffect(() => {
    const update: Update = (change) =>
      setState((was) => ({ key, view: change(was?.key === key ? was.view : { notes: [] }) }))
    return (follow ? followLogs : readLogs)(api, name, query, update)
  }, [api, name, query, follow, key])
  const reload = useCallback(() => setAttempt((n) => n + 1), [])
  return { ...(state?.key === key ? state.view : { notes: [] }), reload }
}

function append(view: LogView, logs: Logs): LogView {
  const lines = [...(view.lines ?? []), ...logs.lines]
  const dropped = lines.length > maxLines ? [`Only the last ${maxLines} lines are shown`] : []
  return { lines: lines.slice(-maxLines), notes: [...new Set([...view.notes, ...(logs.notes ?? []), ...dropped])] }
}

function readLogs(api: Api, name: string, query: string, update: Update): () => void {
  const abort = new AbortController()
  api.logs(name, query, abort.signal).then(
    (logs) => {
      if (!abort.signal.aborted) update((view) => append(view, logs))
    },
    (err: unknown) => {
      if (!abort.signal.aborted) update((view) => ({ ...view, error: asApiError(err) }))
    },
  )
  return () => abort.abort()
}

const finalNotes: Partial<Record<StreamEnd['reason'], string>> = {
  finished: 'The Job has finished',
  limit: 'Following stopped at the size limit; select Refresh to continue',
}

/** Pads the fraction of a UTC timestamp, so that string order is time order. Date would drop the nanoseconds. */
function sortable(time: string): string {
  const [seconds = '', fraction = ''] = time.replace('Z', '').split('.')
  return `${seconds}.${fraction.padEnd(9, '0')}`
}

function followLogs(api: Api, name: string, query: string, update: Update): () => void {
  // A resumed stream repeats lines. `last` holds each container's last time, and `resumed` its value at the reconnect.
  const last = new Map<string, string>()
  let resumed = new Map<string, string>()
  const source = (line: LogLine) => `${line.pod}/${line.container}`
  const note = (text: string) => update((view) => append(view, { lines: [], notes: [text] }))
  const close = openStream({
    open: async (lastEventId, signal) => {
      resumed = new Map(last)
      try {
        return await api.stream(logStreamPath(name, query), lastEventId, signal)
      } catch (err) {
        const error = asApiError(err)
        if (!signal.aborted) update((view) => ({ ...view, error }))
        if (error.code === 'unavailable' || error.status === 400) close() // retrying cannot help
        throw err
      }
    },
    renew: () => api.renew(),
    onState: (state) => {
      if (state === 'live') update((view) => append(view, { lines: [] }))
    },
    onEvent: ({ kind, data }) => {
      if (kind === 'logs') {
        const logs = data as Logs
        const lines = logs.lines.filter((line) => sortable(line.time) > (resumed.get(source(line)) ?? ''))
        for (const line of lines) last.set(source(line), sortable(line.time))
        update((view) => append(view, { ...logs, lines }))
      }
      if (kind === 'deleted') note(`${name} was removed`)
      const final = kind === 'end' ? finalNotes[(data as StreamEnd).reason] : undefined
      if (final) {
        note(final)
        close()
      }
    },
  })
  return close
}
