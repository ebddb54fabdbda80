import { createContext, useContext, useState, type Dispatch, type ReactNode, type SetStateAction } from 'react'
import { useRouter, type Route } from '../router'
import type { Draft } from './draft'
import { useEvent } from '../ui'

const DraftContext = createContext<[Draft | undefined, Dispatch<SetStateAction<Draft | undefined>>]>([undefined, () => undefined])

export const useDraft = () => useContext(DraftContext)

/** Holds the draft while the user works on it. Any other page drops it, so it cannot end up in a later change. */
export function DraftProvider({ children }: { children: ReactNode }) {
  const { route } = useRouter()
  const state = useState<Draft>()
  const [draft, setDraft] = state
  const [lastRoute, setLastRoute] = useState(route)
  if (route !== lastRoute) {
    setLastRoute(route)
    if (draft && !continues(draft, route)) setDraft(undefined)
  }
  useUnloadWarning(draft !== undefined)
  return <DraftContext value={state}>{children}</DraftContext>
}

function continues(draft: Draft, route: Route): boolean {
  if (route.page === 'plan' || route.page === 'values' || route.page === 'upgrade') return route.name === draft.name
  if (route.page === 'catalog') return route.source === draft.catalog?.source && route.name === draft.catalog.name
  return route.page === 'rule' || (route.page === 'add' && !draft.base)
}

/** Makes the browser ask before it closes or reloads the tab. */
export function useUnloadWarning(enabled: boolean) {
  useEvent(enabled ? window : undefined, 'beforeunload', (e) => e.preventDefault())
}
