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
import { pathOf, rememberInHistory, useLeaveGuard, useRouter, type Route } from '../router'
import type { Draft } from './draft'
import { Button, Dialog, useEvent } from '../ui'

const DraftContext = createContext<[Draft | undefined, Dispatch<SetStateAction<Draft | undefined>>]>([
  undefined,
  () => undefined,
])

export const useDraft = () => useContext(DraftContext)

/** While typing, the page has input that is not in the draft. While writing, the draft is being stored. */
type Activity = 'idle' | 'typing' | 'writing'

const ActivityContext = createContext<(activity: Activity) => void>(() => undefined)

/** Reports what the editor is doing, which decides whether leaving the page loses edits. */
export function useEditorActivity(activity: Activity) {
  const setActivity = useContext(ActivityContext)
  useLayoutEffect(() => {
    setActivity(activity)
    return () => setActivity('idle')
  }, [activity, setActivity])
}

/**
 * Holds the draft while the user works on it. Any other page drops it, so it cannot end up in a later change. A link to
 * such a page asks first, as do Back and Forward.
 */
export function DraftProvider({ children }: { children: ReactNode }) {
  const { route } = useRouter()
  const state = useState<Draft>()
  const [draft, setDraft] = state
  const [activity, setActivity] = useState<Activity>('idle')
  const [leaving, setLeaving] = useState<{ proceed: () => void }>()
  const [lastRoute, setLastRoute] = useState(route)
  if (route !== lastRoute) {
    setLastRoute(route)
    setLeaving(undefined)
    if (draft && !continues(draft, route)) setDraft(undefined)
  }
  useUnloadWarning(draft !== undefined || activity === 'typing')
  useLeaveGuard({
    blocks: (to) => pathOf(to) !== pathOf(route) && losesEdits(draft, activity, to),
    ask: (proceed) => setLeaving({ proceed }),
  })
  return (
    <DraftContext value={state}>
      <ActivityContext value={setActivity}>{children}</ActivityContext>
      {leaving ? <LeaveDialog onLeave={leaving.proceed} onStay={() => setLeaving(undefined)} /> : null}
    </DraftContext>
  )
}

function LeaveDialog({ onLeave, onStay }: { onLeave: () => void; onStay: () => void }) {
  return (
    <Dialog
      title="Discard your edits?"
      closeText="Keep editing"
      onClose={onStay}
      actions={
        <Button variant="danger" onClick={onLeave}>
          Discard and leave
        </Button>
      }
    >
      <p>They have not been applied, and are lost if you leave this page.</p>
    </Dialog>
  )
}

function losesEdits(draft: Draft | undefined, activity: Activity, to: Route): boolean {
  if (activity === 'writing') return false // the write continues in the background
  if (activity === 'typing') return true
  return draft?.edited === true && !continues(draft, to)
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
    if (!/[?#]/.test(chart + (draft.catalog?.repo ?? ''))) rememberInHistory({ draft: start })
  }, [draft, name])
}

/** Makes the browser ask before it closes or reloads the tab. */
function useUnloadWarning(enabled: boolean) {
  useEvent(enabled ? window : undefined, 'beforeunload', (e) => e.preventDefault())
}
