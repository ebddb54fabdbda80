import { useCallback, useEffect, useRef, useState } from 'react'
import { streamOf, streamOfAll } from '../api/client'
import { same } from '../api/json'
import { asApiError, type ApiError } from '../api/problem'
import { openStream, type StreamState } from '../api/stream'
import type { Addon, AddonChart, Addons } from '../api/types'
import { useServices } from '../services'
import { seenChange, type LastChange } from './last'

export interface Watched<T> {
  doc: T | undefined
  stream: StreamState
  /** The error of the last read. */
  error: ApiError | undefined
  /** The resource was deleted or never existed. */
  gone: boolean
  /** Reads once, and restarts the watch if the resource was recreated. */
  refresh: () => void
}

interface Source<R, T> {
  path: string
  /** The kind of event that carries the document. */
  kind: string
  read: (signal: AbortSignal) => Promise<R>
  /** Merges an update, preserving the identity of unchanged objects. */
  merge: (was: T | undefined, is: R) => T
}

function useWatched<R, T>(source: Source<R, T>): Watched<T> {
  const { api } = useServices()
  const [doc, setDoc] = useState<T>()
  const [stream, setStream] = useState<StreamState>('connecting')
  const [error, setError] = useState<ApiError>()
  const [gone, setGone] = useState(false)
  const [turn, setTurn] = useState(0)
  const reading = useRef<AbortController | undefined>(undefined)
  const { path, kind, read, merge } = source

  const take = useCallback(
    (is: R) => {
      setError(undefined)
      setDoc((was) => merge(was, is))
    },
    [merge],
  )

  const refresh = useCallback(() => {
    reading.current?.abort()
    const abort = new AbortController()
    reading.current = abort
    read(abort.signal).then(
      (is) => {
        if (abort.signal.aborted) return
        take(is)
        if (gone) {
          setGone(false)
          setTurn((n) => n + 1)
        }
      },
      (err: unknown) => {
        if (abort.signal.aborted) return
        const problem = asApiError(err)
        setError(problem)
        if (problem.status === 404) setGone(true)
      },
    )
  }, [read, take, gone])
  // A ref, so that a new refresh callback does not reconnect the stream.
  const mute = useRef(refresh)
  useEffect(() => {
    mute.current = refresh
  }, [refresh])

  useEffect(() => {
    const close = openStream({
      open: (last, signal) => api.stream(path, last, signal),
      renew: () => api.renew(),
      onEvent: (event) => {
        if (event.kind === kind) {
          reading.current?.abort() // an in-flight GET may be older than this event
          take(event.data as R)
        } else if (event.kind === 'deleted') setGone(true)
      },
      onState: (state) => {
        setStream(state)
        if (state === 'absent' || state === 'refused') mute.current()
      },
      onMute: () => mute.current(),
    })
    return () => {
      close()
      reading.current?.abort()
    }
  }, [api, path, kind, take, turn])

  // When the tab becomes visible, check whether the resource was recreated.
  useEffect(() => {
    if (!gone) return
    const look = () => {
      if (document.visibilityState === 'visible') refresh()
    }
    document.addEventListener('visibilitychange', look)
    return () => document.removeEventListener('visibilitychange', look)
  }, [gone, refresh])

  return gone ? { doc: undefined, stream: 'over', error, gone, refresh } : { doc, stream, error, gone, refresh }
}

/** Watches one chart addon. */
export function useAddon(name: string): Watched<AddonChart> {
  const { api } = useServices()
  const read = useCallback((signal: AbortSignal) => api.addon(name, signal).then((t) => t.doc), [api, name])
  return useWatched({ path: streamOf(name), kind: 'addon', read, merge: latest })
}

function latest(_: AddonChart | undefined, is: AddonChart): AddonChart {
  return is
}

/** The addon list, with the changes observed since the page loaded. */
export interface SeenAddons extends Addons {
  seen: ReadonlyMap<string, LastChange>
  /** Descriptions of the latest update, for screen readers. */
  news: string[]
}

/** Watches the list. Unchanged addons keep their identity, so their rows do not re-render. */
export function useAddons(): Watched<SeenAddons> {
  const { api } = useServices()
  const read = useCallback((signal: AbortSignal) => api.addons(signal), [api])
  return useWatched<Addons, SeenAddons>({ path: streamOfAll, kind: 'addons', read, merge: mergeNow })
}

const mergeNow = (was: SeenAddons | undefined, is: Addons) => mergeAddons(was, is, Date.now())

export function mergeAddons(was: SeenAddons | undefined, is: Addons, now: number): SeenAddons {
  if (!was) return { addons: is.addons, seen: new Map(), news: [] }
  const known = new Map<string, Addon>(was.addons.map((a) => [a.name, a]))
  const changes = new Map<string, LastChange>()
  const addons = is.addons.map((a) => {
    const old = known.get(a.name)
    if (old && same(old, a)) return old
    const text = old ? seenChange(old, a) : 'added'
    if (text !== '') changes.set(a.name, { text, at: now })
    return a
  })
  if (addons.length === was.addons.length && addons.every((a, i) => a === was.addons[i])) return was
  const gone = was.addons.filter((a) => !is.addons.some((b) => b.name === a.name)).map((a) => `${a.name}: removed`)
  const news = [...[...changes].map(([name, c]) => `${name}: ${c.text}`), ...gone]
  return { addons, seen: changes.size > 0 ? new Map([...was.seen, ...changes]) : was.seen, news }
}

/** Returns true once a condition has held for the given number of seconds. */
export function useLasting(lasts: boolean, seconds: number): boolean {
  const [long, setLong] = useState(false)
  useEffect(() => {
    if (!lasts) return
    const timer = setTimeout(() => setLong(true), seconds * 1000)
    return () => {
      clearTimeout(timer)
      setLong(false)
    }
  }, [lasts, seconds])
  return lasts && long
}

/** Fetches on mount, whenever `read` changes, and on demand. */
export function useRead<T>(read: ((signal: AbortSignal) => Promise<T>) | undefined): { doc: T | undefined; error: ApiError | undefined; again: () => void } {
  const [result, setResult] = useState<{ doc?: T; error?: ApiError }>({})
  const [turn, setTurn] = useState(0)
  useEffect(() => {
    if (!read) return
    const abort = new AbortController()
    read(abort.signal).then(
      (doc) => {
        if (!abort.signal.aborted) setResult({ doc })
      },
      (err: unknown) => {
        if (!abort.signal.aborted) setResult((was) => ({ ...was, error: asApiError(err) }))
      },
    )
    return () => abort.abort()
  }, [read, turn])
  const again = useCallback(() => setTurn((n) => n + 1), [])
  return { doc: result.doc, error: result.error, again }
}
