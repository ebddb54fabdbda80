import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ApiError, providerUnavailable } from './problem'
import { signedInAgain } from './auth-events'
import {
  firstByteTimeoutMs,
  openStream,
  Parser,
  idleTimeoutMs,
  type StreamEvent,
  type StreamState,
  hiddenTimeoutMs,
} from './stream'

/** A stream that the test writes to. */
class FakeConnection {
  private out!: ReadableStreamDefaultController<Uint8Array>
  closed = false
  readonly body = new ReadableStream<Uint8Array>({
    start: (c) => void (this.out = c),
    cancel: () => void (this.closed = true),
  })

  constructor(
    readonly lastId: string | undefined,
    signal: AbortSignal,
  ) {
    signal.addEventListener('abort', () => {
      if (this.closed) return
      this.closed = true
      this.out.error(new DOMException('aborted', 'AbortError'))
    })
  }

  send(text: string) {
    this.out.enqueue(new TextEncoder().encode(text))
  }

  end() {
    this.closed = true
    this.out.close()
  }
}

function watch(
  answer: (n: number) => 'stream' | 'hang' | ApiError = () => 'stream',
  renew = () => Promise.resolve(true),
) {
  const wires: FakeConnection[] = []
  const events: StreamEvent[] = []
  const states: StreamState[] = []
  let fallbacks = 0
  let opened = 0
  const close = openStream({
    open: (lastId, signal) => {
      const how = answer(opened++)
      if (how instanceof ApiError) return Promise.reject(how)
      if (how === 'hang')
        return new Promise((_, fail) =>
          signal.addEventListener('abort', () => fail(new DOMException('aborted', 'AbortError'))),
        )
      const wire = new FakeConnection(lastId, signal)
      wires.push(wire)
      return Promise.resolve(new Response(wire.body, { headers: { 'Content-Type': 'text/event-stream' } }))
    },
    renew,
    onEvent: (e) => events.push(e),
    onState: (s) => states.push(s),
    onNoEvents: () => fallbacks++,
    random: () => 1,
  })
  return {
    wires,
    events,
    states,
    close,
    opened: () => opened,
    fallbacks: () => fallbacks,
    last: () => wires[wires.length - 1] as FakeConnection,
  }
}

const addon = (id: string, generation: number) => `event: addon\nid: ${id}\ndata: {"generation":${generation}}\n\n`
const settle = () => vi.advanceTimersByTimeAsync(0)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('openStream', () => {
  it('goes live on the first byte', async () => {
    const w = watch()
    await settle()
    expect(w.states).toEqual([])
    w.last().send('retry: 1000\n\n' + addon('a', 1))
    await settle()
    expect(w.states).toEqual(['live'])
    expect(w.events).toEqual([{ kind: 'addon', data: { generation: 1 } }])
    w.close()
  })

  it('reconnects with the last event ID', async () => {
    const w = watch()
    await settle()
    w.last().send(addon('a', 1) + addon('b', 2))
    await settle()
    w.last().end()
    await settle()
    expect(w.states).toEqual(['live', 'lost'])
    await vi.advanceTimersByTimeAsync(600)
    expect(w.wires.map((x) => x.lastId)).toEqual([undefined, 'b'])
    w.last().send(addon('c', 3))
    await settle()
    expect(w.states).toEqual(['live', 'lost', 'live'])
    w.close()
  })

  it('reconnects after 45 idle seconds', async () => {
    const w = watch()
    await settle()
    w.last().send(addon('a', 1))
    await vi.advanceTimersByTimeAsync(idleTimeoutMs - 1000)
    w.last().send(': still here\n\n')
    await vi.advanceTimersByTimeAsync(idleTimeoutMs - 1000)
    expect(w.opened()).toBe(1)
    await vi.advanceTimersByTimeAsync(2000)
    expect(w.opened()).toBe(2)
    w.close()
  })

  it('falls back to GET behind a buffering proxy', async () => {
    const w = watch(() => 'hang')
    await vi.advanceTimersByTimeAsync(firstByteTimeoutMs + 1)
    expect(w.fallbacks()).toBe(1)
    expect(w.states).toEqual(['lost'])
    w.close()
  })

  it('backs off exponentially', async () => {
    const w = watch(() => new ApiError({ status: 502, code: 'cluster-failed', detail: 'x' }))
    await vi.advanceTimersByTimeAsync(10 * 60_000)
    const first = w.opened()
    expect(first).toBeLessThan(30)
    await vi.advanceTimersByTimeAsync(60_000)
    expect(w.opened() - first).toBeLessThanOrEqual(2)
    w.close()
  })

  it('honors Retry-After', async () => {
    const w = watch(() => new ApiError({ status: 429, code: 'rate-limited', detail: 'x', retryAfter: 20 }))
    await vi.advanceTimersByTimeAsync(19_000)
    expect(w.opened()).toBe(1)
    await vi.advanceTimersByTimeAsync(1_500)
    expect(w.opened()).toBe(2)
    w.close()
  })

  it('reconnects immediately when back online', async () => {
    const w = watch((n) => (n < 5 ? new ApiError({ status: 0, code: 'unreachable', detail: 'x' }) : 'stream'))
    await vi.advanceTimersByTimeAsync(17_000) // after 0, 1, 3, 7 and 15 seconds; the next one is due at 31
    expect(w.opened()).toBe(5)
    window.dispatchEvent(new Event('online'))
    await settle()
    expect(w.opened()).toBe(6)
    w.close()
  })

  it('resumes after a provider outage', async () => {
    const w = watch((n) => (n < 3 ? providerUnavailable() : 'stream'))
    await vi.advanceTimersByTimeAsync(10_000)
    expect(w.opened()).toBe(4)
    w.last().send(addon('a', 1))
    await settle()
    expect(w.states).toEqual(['lost', 'live'])
    w.close()
  })

  it('refreshes an expired token', async () => {
    const renew = vi.fn(() => Promise.resolve(true))
    const w = watch(() => 'stream', renew)
    await settle()
    w.last().send(addon('a', 1) + 'event: end\ndata: {"reason":"expired"}\n\n')
    await vi.advanceTimersByTimeAsync(1000)
    expect(renew).toHaveBeenCalledTimes(1)
    expect(w.opened()).toBe(2)
    w.close()
  })

  it('stops if the refresh fails', async () => {
    const w = watch(
      () => 'stream',
      () => Promise.resolve(false),
    )
    await settle()
    w.last().send('event: end\ndata: {"reason":"expired"}\n\n')
    await vi.advanceTimersByTimeAsync(60_000)
    expect(w.states.at(-1)).toBe('ended')
    expect(w.opened()).toBe(1)
    w.close()
  })

  it('resumes after reauthentication', async () => {
    const w = watch((n) => (n === 1 ? new ApiError({ status: 401, code: 'no-bearer', detail: 'x' }) : 'stream'))
    await settle()
    w.last().send(addon('a', 1))
    await settle()
    w.last().end()
    await vi.advanceTimersByTimeAsync(60_000)
    expect([w.states.at(-1), w.opened()]).toEqual(['ended', 2])
    window.dispatchEvent(new Event(signedInAgain))
    await settle()
    expect(w.wires.map((x) => x.lastId)).toEqual([undefined, 'a'])
    w.close()
  })

  it('stops after a deletion', async () => {
    const w = watch()
    await settle()
    w.last().send('event: deleted\ndata: {"name":"example"}\n\n')
    await vi.advanceTimersByTimeAsync(60_000)
    expect(w.states.at(-1)).toBe('over')
    expect(w.opened()).toBe(1)
    expect(w.events).toEqual([{ kind: 'deleted', data: { name: 'example' } }])
    w.close()
  })

  it.each([
    [404, 'absent'],
    [403, 'refused'],
    [401, 'ended'],
  ] as const)('maps status %i to %s', async (status, state) => {
    const w = watch(() => new ApiError({ status, code: 'x', detail: 'x' }))
    await vi.advanceTimersByTimeAsync(60_000)
    expect(w.states).toEqual([state])
    expect(w.opened()).toBe(1)
    w.close()
  })

  it('emits nothing after close', async () => {
    const w = watch()
    await settle()
    w.last().send(addon('a', 1))
    await settle()
    w.close()
    await vi.advanceTimersByTimeAsync(120_000)
    expect(w.opened()).toBe(1)
    expect(w.states).toEqual(['live'])
  })
})

describe('hidden tabs', () => {
  const setVisibility = (how: 'visible' | 'hidden') => {
    vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(how)
    document.dispatchEvent(new Event('visibilitychange'))
  }

  it('pauses, then resumes when visible', async () => {
    const w = watch()
    await settle()
    w.last().send(addon('a', 1))
    await settle()
    setVisibility('hidden')
    await vi.advanceTimersByTimeAsync(hiddenTimeoutMs - 1000)
    expect(w.last().closed).toBe(false)
    await vi.advanceTimersByTimeAsync(1001)
    expect(w.last().closed).toBe(true)
    expect(w.states.at(-1)).toBe('paused')
    await vi.advanceTimersByTimeAsync(10 * 60_000)
    expect([w.opened(), w.fallbacks()]).toEqual([1, 0])
    setVisibility('visible')
    await settle()
    expect(w.states.at(-1)).toBe('connecting')
    expect(w.wires.map((x) => x.lastId)).toEqual([undefined, 'a'])
    w.last().send(addon('b', 2))
    await settle()
    expect(w.states).toEqual(['live', 'paused', 'connecting', 'live'])
    w.close()
  })

  it('stays connected if hidden briefly', async () => {
    const w = watch()
    await settle()
    w.last().send(addon('a', 1))
    setVisibility('hidden')
    await vi.advanceTimersByTimeAsync(hiddenTimeoutMs - 1000)
    setVisibility('visible')
    await vi.advanceTimersByTimeAsync(10_000)
    expect([w.opened(), w.last().closed, w.states.at(-1)]).toEqual([1, false, 'live'])
    w.close()
  })

  it('does not retry while paused', async () => {
    setVisibility('hidden')
    const w = watch(() => new ApiError({ status: 502, code: 'cluster-failed', detail: 'x' }))
    await vi.advanceTimersByTimeAsync(hiddenTimeoutMs + 1)
    const tried = w.opened()
    await vi.advanceTimersByTimeAsync(10 * 60_000)
    expect([w.opened(), w.states.at(-1)]).toEqual([tried, 'paused'])
    setVisibility('visible')
    await settle()
    expect(w.opened()).toBe(tried + 1)
    w.close()
  })
})

describe('event parser', () => {
  it('accepts any chunk size and line ending', () => {
    const text = ': hello\r\nevent: addon\r\nid: x\r\ndata: {"a":\r\ndata: 1}\r\n\r\nevent: end\ndata:{}\n\n'
    for (let size = 1; size < text.length; size++) {
      const parser = new Parser()
      const events = []
      for (let at = 0; at < text.length; at += size) events.push(...parser.feed(text.slice(at, at + size)))
      expect(events).toEqual([
        { kind: 'addon', id: 'x', data: '{"a":\n1}' },
        { kind: 'end', id: 'x', data: '{}' },
      ])
    }
  })
})
