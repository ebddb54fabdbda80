import { ApiError } from './problem'
import { parse } from './json'
import { signedInAgain } from './auth-events'

export interface StreamEvent {
  kind: string
  data: unknown
}

export type StreamState =
  | 'connecting'
  | 'live'
  | 'lost' // disconnected or timed out; reconnecting
  | 'paused' // the tab is hidden
  | 'absent' // 404 or 405
  | 'refused' // 403
  | 'over' // the watched addon was deleted
  | 'ended' // the session expired; resumes after sign-in

export interface StreamOptions {
  /** Opens the stream, or rejects with an ApiError. */
  open: (lastEventId: string | undefined, signal: AbortSignal) => Promise<Response>
  /** Refreshes the token after the server reports that it expired. */
  renew: () => Promise<boolean>
  onEvent: (event: StreamEvent) => void
  onState: (state: StreamState) => void
  /** Called when a connection ends without any event (e.g. behind a buffering proxy), to fall back to a GET. */
  onNoEvents?: () => void
  random?: () => number
}

/** Three missed heartbeats. */
export const idleTimeoutMs = 45_000
/** Detects buffering proxies, which never deliver the first byte. */
export const firstByteTimeoutMs = 15_000
/**
 * Hidden tabs disconnect after this long. Browsers allow six HTTP/1.1 connections per host, so six open streams
 * would block all other requests.
 */
export const hiddenTimeoutMs = 30_000
const minBackoffMs = 500
const maxBackoffMs = 30_000

/** Reads a stream and reconnects as needed, until the returned function is called. */
export function openStream(o: StreamOptions): () => void {
  const reader = new Reader(o)
  void reader.run()
  return () => reader.close()
}

class Reader {
  private closed = false
  private state: StreamState = 'connecting'
  private lastId: string | undefined
  private current: AbortController | undefined
  private wake: (() => void) | undefined
  /** Stops waiting for sign-in. */
  private release: (() => void) | undefined
  private paused = false
  private resume: (() => void) | undefined
  private hiddenTimer: ReturnType<typeof setTimeout> | undefined
  private lastDataAt = 0

  constructor(private readonly o: StreamOptions) {
    window.addEventListener('online', this.onOnline)
    document.addEventListener('visibilitychange', this.onVisibilityChange)
    this.onVisibilityChange()
  }

  close() {
    this.closed = true
    window.removeEventListener('online', this.onOnline)
    document.removeEventListener('visibilitychange', this.onVisibilityChange)
    this.current?.abort()
    this.wake?.()
    this.release?.()
    this.resume?.()
    clearTimeout(this.hiddenTimer)
  }

  /** Skips the backoff. */
  private readonly onOnline = () => this.wake?.()

  /** Background tabs throttle timers, so the idle timeout is rechecked when the tab becomes visible. */
  private readonly onVisibilityChange = () => {
    clearTimeout(this.hiddenTimer)
    if (document.visibilityState === 'hidden') {
      this.hiddenTimer = setTimeout(this.pause, hiddenTimeoutMs)
      return
    }
    this.paused = false
    this.resume?.()
    if (this.state === 'live' && Date.now() - this.lastDataAt > idleTimeoutMs) this.current?.abort()
    this.wake?.()
  }

  private readonly pause = () => {
    this.paused = true
    this.current?.abort()
    this.wake?.()
  }

  private setState(state: StreamState) {
    if (this.closed || this.state === state) return
    this.state = state
    this.o.onState(state)
  }

  async run() {
    let failures = 0
    while (!this.closed) {
      if (this.isPaused()) {
        await this.waitUntilVisible()
        failures = 0
        continue
      }
      const end = await this.connect()
      if (this.isClosed()) return
      if (end.final === 'ended') {
        await this.waitForSignIn()
        continue
      }
      if (this.isPaused() && !end.final) continue
      if (end.final) {
        this.setState(end.final)
        return
      }
      this.setState('lost')
      failures = end.gotEvent ? 0 : failures + 1
      if (!end.gotEvent) this.o.onNoEvents?.()
      if (end.expired && !(await this.o.renew())) {
        await this.waitForSignIn()
        continue
      }
      const random = this.o.random ?? Math.random
      const pause = Math.min(minBackoffMs * 2 ** failures, maxBackoffMs)
      await this.sleep(Math.max(pause * (0.5 + random() / 2), (end.retryAfter ?? 0) * 1000))
    }
  }

  private async waitForSignIn() {
    this.setState('ended')
    await new Promise<void>((done) => {
      const go = () => {
        window.removeEventListener(signedInAgain, go)
        this.release = undefined
        done()
      }
      this.release = go
      window.addEventListener(signedInAgain, go)
    })
    this.setState('connecting')
  }

  private async waitUntilVisible() {
    this.setState('paused')
    await new Promise<void>((done) => {
      this.resume = done
    })
    this.resume = undefined
    this.setState('connecting')
  }

  private isPaused(): boolean {
    return this.paused
  }

  private isClosed(): boolean {
    return this.closed
  }

  private sleep(ms: number): Promise<void> {
    return new Promise((done) => {
      const timer = setTimeout(() => finish(), ms)
      const finish = () => {
        clearTimeout(timer)
        this.wake = undefined
        done()
      }
      this.wake = finish
    })
  }

  /** Reads one connection until it ends. */
  private async connect(): Promise<{ gotEvent: boolean; final?: StreamState; expired?: boolean; retryAfter?: number }> {
    const abort = new AbortController()
    this.current = abort
    let watchdog = setTimeout(() => abort.abort(), firstByteTimeoutMs)
    const onData = () => {
      this.lastDataAt = Date.now()
      clearTimeout(watchdog)
      watchdog = setTimeout(() => abort.abort(), idleTimeoutMs)
    }
    let gotEvent = false
    try {
      const res = await this.o.open(this.lastId, abort.signal)
      if (!(res.headers.get('Content-Type') ?? '').startsWith('text/event-stream') || !res.body) {
        abort.abort()
        return { gotEvent }
      }
      const parser = new Parser()
      const body = res.body.getReader()
      const text = new TextDecoder()
      for (;;) {
        const { value, done } = await body.read()
        if (done) return { gotEvent }
        onData()
        if (!this.closed) this.setState('live')
        for (const e of parser.feed(text.decode(value, { stream: true }))) {
          if (this.closed) return { gotEvent }
          if (e.id !== undefined) this.lastId = e.id
          gotEvent = true
          const data = parse(e.data)
          this.o.onEvent({ kind: e.kind, data })
          if (e.kind === 'deleted') return { gotEvent, final: 'over' }
          if (e.kind === 'end') return { gotEvent, expired: (data as { reason?: string }).reason === 'expired' }
        }
      }
    } catch (err) {
      if (!(err instanceof ApiError)) return { gotEvent } // disconnected, timed out or closed
      switch (err.status) {
        case 401:
          return { gotEvent, final: 'ended' }
        case 403:
          return { gotEvent, final: 'refused' }
        case 404:
        case 405:
          return { gotEvent, final: 'absent' }
        default:
          return err.retryAfter === undefined ? { gotEvent } : { gotEvent, retryAfter: err.retryAfter }
      }
    } finally {
      clearTimeout(watchdog)
      abort.abort()
      if (this.current === abort) this.current = undefined
    }
  }
}

interface RawEvent {
  kind: string
  id: string | undefined
  data: string
}

/** Incremental parser for server-sent events. */
export class Parser {
  private buffer = ''
  private kind = ''
  private id: string | undefined
  private data: string[] = []

  feed(chunk: string): RawEvent[] {
    const out: RawEvent[] = []
    this.buffer += chunk
    for (;;) {
      const end = /\r\n|\n|\r(?!$)/.exec(this.buffer) // a \r at the very end may be half of \r\n
      if (!end) return out
      const line = this.buffer.slice(0, end.index)
      this.buffer = this.buffer.slice(end.index + end[0].length)
      const event = this.line(line)
      if (event) out.push(event)
    }
  }

  private line(line: string): RawEvent | undefined {
    if (line === '') {
      const event =
        this.data.length > 0 ? { kind: this.kind || 'message', id: this.id, data: this.data.join('\n') } : undefined
      this.kind = ''
      this.data = []
      return event
    }
    if (line.startsWith(':')) return undefined
    const colon = line.indexOf(':')
    const field = colon < 0 ? line : line.slice(0, colon)
    const value = colon < 0 ? '' : line.slice(colon + 1).replace(/^ /, '')
    if (field === 'event') this.kind = value
    else if (field === 'id') this.id = value
    else if (field === 'data') this.data.push(value)
    return undefined
  }
}
