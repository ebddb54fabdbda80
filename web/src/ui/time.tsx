import { useSyncExternalStore } from 'react'

/** Formats a relative time like the CLI does. */
export function ago(at: number, now: number): string {
  const s = Math.max(0, Math.round((now - at) / 1000))
  if (s < 5) return 'just now'
  if (s < 90) return `${s} s ago`
  if (s < 90 * 60) return `${Math.round(s / 60)} min ago`
  if (s < 36 * 3600) return `${Math.round(s / 3600)} h ago`
  return `${Math.round(s / 86400)} d ago`
}

/** Shared by all subscribers with the same interval, so 500 rows need only one timer. */
class Clock {
  private readonly listeners = new Set<() => void>()
  private timer: ReturnType<typeof setInterval> | undefined
  private time = Date.now()

  constructor(private readonly every: number) {}

  subscribe = (changed: () => void) => {
    if (this.listeners.size === 0) this.timer = setInterval(this.tick, this.every)
    this.listeners.add(changed)
    return () => {
      this.listeners.delete(changed)
      if (this.listeners.size === 0) clearInterval(this.timer)
    }
  }

  /** The time of the last tick, refreshed if the clock was idle. */
  now = () => {
    if (Date.now() - this.time >= this.every) this.time = Date.now()
    return this.time
  }

  private readonly tick = () => {
    this.time = Date.now()
    for (const changed of this.listeners) changed()
  }
}

const clocks = new Map<number, Clock>()

function clockOf(every: number): Clock {
  const known = clocks.get(every)
  if (known) return known
  const clock = new Clock(every)
  clocks.set(every, clock)
  return clock
}

/** Returns the current time, updated at an interval in milliseconds. */
export function useNow(every: number): number {
  const clock = clockOf(every)
  return useSyncExternalStore(clock.subscribe, clock.now)
}

/** A relative time with the absolute time as its tooltip. */
export function Ago({ at, now }: { at: string; now: number }) {
  const time = Date.parse(at)
  if (Number.isNaN(time)) return null
  return (
    <time dateTime={at} title={new Date(time).toLocaleString()}>
      {ago(time, now)}
    </time>
  )
}
