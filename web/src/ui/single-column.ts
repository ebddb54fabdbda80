import { useSyncExternalStore } from 'react'

/** The width at which app.css stacks the columns. */
const query = '(max-width: 60rem)'

function subscribe(changed: () => void) {
  const media = window.matchMedia(query)
  media.addEventListener('change', changed)
  return () => media.removeEventListener('change', changed)
}

/** Whether the window has room for only one column. Use it to reorder elements, because Tab ignores an order set in CSS. */
export function useSingleColumn(): boolean {
  return useSyncExternalStore(subscribe, () => window.matchMedia(query).matches)
}
