import { useCallback, useEffect, useRef, useState, useEffectEvent } from 'react'
import { signedInAgain } from '../api/auth-events'
import { addonStreamPath, listStreamPath } from '../api/client'
import { deepEqual } from '../api/json'
import { asApiError, type ApiError } from '../api/problem'
import { openStream, type StreamState } from '../api/stream'
import type { Addon, AddonChart, Addons } from '../api/types'
import { useServices } from '../services'
import { describeTransition, type LastChange } from './last-change'
import { useEvent } from '../ui'

export interface Watched<T> {
  doc: T | undefined
  stream: StreamState
  /** The error of the last read. */
  error: ApiError | undefined
  /** The resource was deleted or never existed. */
  gone: boolean
  /** Reads once, and restarts the watch if the resource was recreated. */
  refresh: () => void
  /** Like refresh, but resolves when the read has ended. */
  reload: () => Promise<void>
}

interface Source<R, T> {
  path: string
  /** The kind of event that carries the document. */
  kind: string
  read: (signal: AbortSignal) => Promise<R>
  /** Merges an update, preserving the identity of unchanged objects. */
  merge: (prev: T | undefined, next: R) => T
}

function useWatched<R, T>(source: Source<R, T>): Watched<T> {
  const { api } = useServices()
  const [doc, setDoc] = useState<T>()
  const [stream, setStream] = useState<StreamState>('connecting')
  const [error, setError] = useState<ApiError>()
  const [gone, setGone] = useState(false)
  const [attempt, setAttempt] = useState(0)
  const reading = useRef<AbortController | undefined>(undefined)
  /** Whether the resource is known to exist. A ref, because callers keep reload across a write that creates it. */
  const found = useRef(false)
  const { path, kind, read, merge } = source

  const update = useCallback(
    (next: R) => {
      found.current = true
      setGone(false)
      setError(undefined)
      setDoc((prev) => merge(prev, next))
    },
    [merge],
  )
  const markGone = useCallback(() => {
    found.current = false
    setGone(true)
  }, [])

  const reload = useCallback(() => {
    reading.current?.abort()
    const abort = new AbortController()
    reading.current = abort
    return read(abort.signal).then(
      (next) => {
        if (abort.signal.aborted) return
        if (!found.current) setAttempt((n) => n + 1) // the stream of a missing resource has ended
        update(next)
      },
      (err: unknown) => {
        if (abort.signal.aborted) return
        const problem = asApiError(err)
        setError(problem)
        if (problem.status === 404) markGone()
      },
    )
  }, [read, update, markGone])
  const refresh = useCallback(() => void reload(), [reload])
  // An effect event, so that a new refresh callback does not reconnect the stream.
  const refreshLatest = useEffectEvent(refresh)

  useEffect(() => {
    const close = openStream({
      open: (last, signal) => api.stream(path, last, signal),
      renew: () => api.renew(),
      onEvent: (event) => {
        if (event.kind === kind) {
          reading.current?.abort() // an in-flight GET may be older than this event
          update(event.data as R)
        } else if (event.kind === 'deleted') markGone()
      },
      onState: (state) => {
        setStream(state)
        if (state === 'absent' || state === 'refused') refreshLatest()
      },
      onNoEvents: () => refreshLatest(),
    })
    return () => {
      close()
      reading.current?.abort()
    }
  }, [api, path, kind, update, markGone, attempt])

  // When the tab becomes visible, check whether the resource was recreated.
  useEvent(document, 'visibilitychange', () => {
    if (gone && document.visibilityState === 'visible') refresh()
  })

  return gone
    ? { doc: undefined, stream: 'over', error, gone, refresh, reload }
    : { doc, stream, error, gone, refresh, reload }
}

/** Watches one chart addon. */
export function useAddon(name: string): Watched<AddonChart> {
  const { api } = useServices()
  const read = useCallback((signal: AbortSignal) => api.addon(name, signal).then((t) => t.doc), [api, name])
  return useWatched({ path: addonStreamPath(name), kind: 'addon', read, merge: latest })
}

function latest(_: AddonChart | undefined, next: AddonChart): AddonChart {
  return next
}

/** The addon list, with the changes observed since the page loaded. */
export interface AddonList extends Addons {
  seen: ReadonlyMap<string, LastChange>
  /** Descriptions of the latest update, for screen readers. */
  news: string[]
}

/** Watches the list. Unchanged addons keep their identity, so their rows do not re-render. */
export function useAddons(): Watched<AddonList> {
  const { api } = useServices()
  const read = useCallback((signal: AbortSignal) => api.addons(signal), [api])
  return useWatched<Addons, AddonList>({ path: listStreamPath, kind: 'addons', read, merge: mergeNow })
}

const mergeNow = (prev: AddonList | undefined, next: Addons) => mergeAddons(prev, next, Date.now())

export function mergeAddons(prev: AddonList | undefined, next: Addons, now: number): AddonList {
  if (!prev) return { addons: next.addons, seen: new Map(), news: [] }
  const known = new Map<string, Addon>(prev.addons.map((a) => [a.name, a]))
  const changes = new Map<string, LastChange>()
  const addons = next.addons.map((a) => {
    const old = known.get(a.name)
    if (old && deepEqual(old, a)) return old
    const text = old ? describeTransition(old, a) : 'added'
    if (text !== '') changes.set(a.name, { text, at: now })
    return a
  })
  if (addons.length === prev.addons.length && addons.every((a, i) => a === prev.addons[i])) return prev
  const gone = prev.addons.filter((a) => !next.addons.some((b) => b.name === a.name)).map((a) => `${a.name}: removed`)
  const news = [...[...changes].map(([name, c]) => `${name}: ${c.text}`), ...gone]
  return { addons, seen: changes.size > 0 ? new Map([...prev.seen, ...changes]) : prev.seen, news }
}

/** Returns true once a condition has held for the given number of seconds. */
export function useDelayedFlag(condition: boolean, seconds: number): boolean {
  const [long, setLong] = useState(false)
  useEffect(() => {
    if (!condition) return
    const timer = setTimeout(() => setLong(true), seconds * 1000)
    return () => {
      clearTimeout(timer)
      setLong(false)
    }
  }, [condition, seconds])
  return condition && long
}

/** Returns a value once it has stopped changing. The default delay suits typing. */
export function useDebounced<T>(value: T, delayMs = 300): T {
  const [settled, setSettled] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), delayMs)
    return () => clearTimeout(timer)
  }, [value, delayMs])
  return settled
}

/** Fetches on mount, whenever `read` changes, and on demand. */
export function useFetch<T>(read: ((signal: AbortSignal) => Promise<T>) | undefined): Fetched<T> {
  const [result, setResult] = useState<{ doc?: T; error?: ApiError }>({})
  const [attempt, setAttempt] = useState(0)
  useEffect(() => {
    if (!read) return
    const abort = new AbortController()
    read(abort.signal).then(
      (doc) => {
        if (!abort.signal.aborted) setResult({ doc })
      },
      (err: unknown) => {
        if (!abort.signal.aborted) setResult((prev) => ({ ...prev, error: asApiError(err) }))
      },
    )
    return () => abort.abort()
  }, [read, attempt])
  const reload = useCallback(() => setAttempt((n) => n + 1), [])
  return { doc: result.doc, error: result.error, reload }
}

export interface Fetched<T> {
  doc: T | undefined
  error: ApiError | undefined
  reload: () => void
}

/** Like useFetch, but reloads shortly after each response while the tab is visible. */
export function usePolled<T>(read: (signal: AbortSignal) => Promise<T>, pollIntervalMs = 3000): Fetched<T> {
  const { doc, error, reload } = useFetch(read)
  useEvent(window, signedInAgain, reload)
  useEffect(() => {
    // Polling without a session would keep reopening the sign-in dialog.
    if ((doc === undefined && !error) || error?.status === 401) return
    const tick = () => {
      if (document.hidden) timer = setTimeout(tick, pollIntervalMs)
      else reload()
    }
    let timer = setTimeout(tick, pollIntervalMs)
    return () => clearTimeout(timer)
  }, [doc, error, reload, pollIntervalMs])
  return { doc, error, reload }
}
