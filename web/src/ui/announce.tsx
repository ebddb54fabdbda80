import { createContext, useCallback, useContext, useEffect, useRef, useState, type ReactNode } from 'react'

type Announce = (text: string) => void

const Context = createContext<Announce>(() => undefined)

/** Returns a function that announces text to screen readers. */
export function useAnnounce(): Announce {
  return useContext(Context)
}

/** Provides the page's polite live region. Announcements are debounced and repeats are skipped. */
export function Announcer({ children }: { children: ReactNode }) {
  const [text, setText] = useState('')
  const timer = useRef<number | undefined>(undefined)
  const announce = useCallback((next: string) => {
    window.clearTimeout(timer.current)
    timer.current = window.setTimeout(() => setText(next), 500)
  }, [])
  useEffect(() => () => window.clearTimeout(timer.current), [])
  return (
    <Context value={announce}>
      {children}
      <div className="sr-only" role="status" aria-live="polite">
        {text}
      </div>
    </Context>
  )
}
