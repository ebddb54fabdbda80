import { useLayoutEffect, useState, type MouseEvent } from 'react'
import { cameBack } from '../router'

/** The list's filter, scroll offset and clicked row when the user navigated away. */
interface Place {
  search: string
  y: number
  row?: { name: string; top: number }
}

let left: Place | undefined

/** The current query string, or the saved one when returning through a back link. */
export function leftSearch(): string {
  return window.location.search || (cameBack() ? (left?.search ?? '') : '')
}

/**
 * Restores the scroll position on back navigation. The returned click handler records an anchor row, because the
 * rows above it may change height.
 */
export function usePlace(there: boolean): (e: MouseEvent) => void {
  const [from] = useState(() => (cameBack() ? left : undefined))
  // Restore before the first paint.
  useLayoutEffect(() => {
    if (!there) return
    if (from) {
      window.scrollTo(0, from.y)
      const { row } = from
      const element = row && document.querySelector(`[data-name="${CSS.escape(row.name)}"]`)
      if (row && element) window.scrollBy(0, element.getBoundingClientRect().top - row.top)
    }
    left = { ...from, search: window.location.search, y: window.scrollY }
    const moved = () => {
      left = { search: window.location.search, y: window.scrollY }
    }
    window.addEventListener('scroll', moved, { passive: true })
    return () => window.removeEventListener('scroll', moved)
  }, [there, from])
  return (e) => {
    const row = e.target instanceof Element ? e.target.closest<HTMLElement>('[data-name]') : null
    left = { search: window.location.search, y: window.scrollY }
    if (row?.dataset.name !== undefined) left.row = { name: row.dataset.name, top: row.getBoundingClientRect().top }
  }
}
