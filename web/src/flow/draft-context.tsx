import {
  createContext,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type Dispatch,
  type ReactNode,
  type SetStateAction,
} from 'react'
import { useRouter, type Route } from '../router'
import type { Draft } from './draft'
import { useEvent } from '../ui'

const DraftContext = createContext<[Draft | undefined, Dispatch<SetStateAction<Draft | undefined>>]>([
  undefined,
  () => undefined,
])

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

/**
 * Remembers a new addon's chart in the history entry, and starts its draft again after a reload if the addon is still
 * `missing`. Unlike a URL, another site cannot set the entry. Inputs are never stored, nor is a reference with a query.
 */
export function useReloadableDraft(name: string, missing: boolean) {
  const [draft, setDraft] = useDraft()
  const remembered = useRef(draft ? undefined : (window.history.state as { draft?: Draft } | null)?.draft)
  useLayoutEffect(() => {
    if (!missing) return
    if (remembered.current?.name === name) setDraft(remembered.current)
    remembered.current = undefined
  }, [missing, name, setDraft])
  useEffect(() => {
    if (!draft || draft.base) return
    const { chart = '', version, digest } = draft.patch
    const start: Draft = { name, base: undefined, patch: { chart, version, digest }, catalog: draft.catalog }
    if (!/[?#]/.test(chart + (draft.catalog?.repo ?? '')))
      window.history.replaceState({ ...(window.history.state as object | null), draft: start }, '')
  }, [draft, name])
}

/** Makes the browser ask before it closes or reloads the tab. */
export function useUnloadWarning(enabled: boolean) {
  useEvent(enabled ? window : undefined, 'beforeunload', (e) => e.preventDefault())
}
