import { useLayoutEffect, useRef } from 'react'

/** Returns a ref for a form. If content above it grows or shrinks while it has the focus, the focused field stays in view. */
export function useFocusInView() {
  const form = useRef<HTMLDivElement>(null)
  const lastTop = useRef<number>(undefined)
  useLayoutEffect(() => {
    const moved = form.current?.offsetTop !== lastTop.current
    lastTop.current = form.current?.offsetTop
    const focused = document.activeElement
    if (moved && form.current?.contains(focused)) focused?.scrollIntoView({ block: 'nearest' })
  })
  return form
}
