import { act, cleanup, configure } from '@testing-library/react'
import { vi } from 'vitest'

/**
 * Pass to beforeEach. Time then advances only while a test waits (waitFor, findBy), so debounces and retries take no
 * real time and CPU load cannot trigger them early.
 */
export function fakeClock() {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'requestAnimationFrame', 'cancelAnimationFrame'] })
  // Testing Library drives fake timers only through this global.
  vi.stubGlobal('jest', { advanceTimersByTime: (ms: number) => vi.advanceTimersByTime(ms) })
  configure({
    unstable_advanceTimersWrapper: (advance) =>
      act(async () => {
        await vi.dynamicImportSettled() // lazy pages load in real time
        await advance()
      }),
  })
  return () => {
    cleanup()
    vi.useRealTimers()
  }
}
