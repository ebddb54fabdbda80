import { useLayoutEffect, useState, type MouseEvent } from 'react'
import { isBackNavigation } from '../router'

/** The list's filter, scroll offset and clicked row when the user navigated away. */
interface ScrollPosition {
  search: string
  y: number
  row?: { name: string; top: number }
}

let saved: ScrollPosition | undefined

/** The current query string, or the saved one when returning through a back link. */
export function initialSearch(): string {
  return window.location.search || (isBackNavigation() ? (saved?.search ?? '') : '')
}

/**
 * Restores the scroll position on back navigation. The returned click handler records an anchor row, because the
 * rows above it may change height.
 */
export function useScrollRestoration(loaded: boolean): (e: MouseEvent) => void {
  const [from] = useState(() => (isBackNavigation() ? saved : undefined))
  // Restore before the first paint.
  useLayoutEffect(() => {
    if (!loaded) return
    if (from) {
      window.scrollTo(0, from.y)
      const { row } = from
      const element = row && document.querySelector(`[data-name="${CSS.escape(row.name)}"]`)
      if (row && element) window.scrollBy(0, element.getBoundingClientRect().top - row.top)
    }
    saved = { ...from, search: window.location.search, y: window.scrollY }
    const onScroll = () => {
      saved = { search: window.location.search, y: window.scrollY }
    }
    window.addEventListener('scroll', onScroll, { passive: true })
    return () => window.removeEventListener('scroll', onScroll)
  }, [loaded, from])
  return (e) => {
    const row = e.target instanceof Element ? e.target.closest<HTMLElement>('[data-name]') : null
    saved = { search: window.location.search, y: window.scrollY }
    if (row?.dataset.name !== undefined) saved.row = { name: row.dataset.name, top: row.getBoundingClientRect().top }
  }
}
