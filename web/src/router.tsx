import {
  createContext,
  useCallback,
  useContext,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
  type AnchorHTMLAttributes,
  type MouseEvent,
  type ReactNode,
  type RefObject,
} from 'react'

export const base = '/portal/settings/addons'

export type Route =
  | { page: 'home' }
  | { page: 'open'; name: string }
  | { page: 'list' }
  | { page: 'add' }
  | { page: 'addon' | 'plan' | 'upgrade' | 'remove' | 'setup' | 'backups'; name: string }
  | { page: 'values'; name: string; section?: 'access' }
  | { page: 'logs'; name: string; workload?: string; pod?: string | undefined }
  | { page: 'create-service'; id?: string }
  | { page: 'services' | 'templates' | 'people' | 'audit' | 'kept' | 'addon-backups' }
  | { page: 'service' | 'edit-service'; kind: string; name: string }
  | { page: 'catalog'; source: string; name: string }
  | { page: 'template'; name: string }
  | { page: 'rules' }
  | { page: 'tokens' | 'password' | 'welcome' }
  | { page: 'rule'; id: string }
  | { page: 'signed-in' }
  | { page: 'signed-out' }
  | { page: 'not-found' }

const topLevel = [
  'home',
  'add',
  'services',
  'create-service',
  'templates',
  'people',
  'tokens',
  'password',
  'welcome',
  'audit',
  'kept',
  'addon-backups',
  'signed-in',
  'signed-out',
] as const
const parts = new Set(['plan', 'upgrade', 'values', 'remove', 'setup', 'backups'])

/** The path, query and fragment of the current page. */
export const currentAddress = () => window.location.pathname + window.location.search + window.location.hash

export function routeOf(address: string): Route {
  const pathname = address.replace(/[?#].*/s, '')
  if (pathname !== base && !pathname.startsWith(`${base}/`)) return { page: 'not-found' }
  let segments: string[]
  try {
    segments = pathname
      .slice(base.length)
      .split('/')
      .filter((w) => w !== '')
      .map(decodeURIComponent)
  } catch {
    return { page: 'not-found' }
  }
  const [first, second, third, ...more] = segments
  if (first === 'addon' && second !== undefined && third === 'logs' && more.length < 3)
    return { page: 'logs', name: second, workload: more[0] ?? '', pod: more[1] }
  if (first === 'services' && second !== undefined && third !== undefined && more.join('/') === 'edit')
    return { page: 'edit-service', kind: second, name: third }
  if (more.length > 0) return { page: 'not-found' }
  if (first === undefined || first === 'index.html') return { page: 'list' }
  if (first === 'addon' && second !== undefined) {
    if (third === undefined) return { page: 'addon', name: second }
    return parts.has(third) ? { page: third as 'plan', name: second } : { page: 'not-found' }
  }
  if (first === 'services' && second !== undefined && third !== undefined)
    return { page: 'service', kind: second, name: third }
  if (first === 'create-service' && second !== undefined && third !== undefined)
    return { page: 'create-service', id: `${second}/${third}` }
  if (first === 'catalog' && second !== undefined && third !== undefined)
    return { page: 'catalog', source: second, name: third }
  if (third !== undefined) return { page: 'not-found' }
  if (first === 'open' && second !== undefined) return { page: 'open', name: second }
  if (first === 'templates' && second !== undefined) return { page: 'template', name: second }
  if (first === 'rules') return second === undefined ? { page: 'rules' } : { page: 'rule', id: second }
  return { page: topLevel.find((page) => page === first && second === undefined) ?? 'not-found' }
}

export function pathOf(route: Route): string {
  switch (route.page) {
    case 'list':
    case 'not-found':
      return `${base}/`
    case 'addon':
      return `${base}/addon/${encodeURIComponent(route.name)}`
    case 'plan':
    case 'upgrade':
    case 'remove':
    case 'setup':
    case 'backups':
      return `${base}/addon/${encodeURIComponent(route.name)}/${route.page}`
    case 'values':
      return `${base}/addon/${encodeURIComponent(route.name)}/values${route.section ? `#${route.section}` : ''}`
    case 'logs': {
      const source = route.workload ? [route.workload, route.pod ?? ''].filter(Boolean) : []
      return `${base}/addon/${[route.name, 'logs', ...source].map(encodeURIComponent).join('/')}`
    }
    case 'service':
      return `${base}/services/${encodeURIComponent(route.kind)}/${encodeURIComponent(route.name)}`
    case 'create-service':
      return `${base}/create-service${route.id ? `/${route.id}` : ''}`
    case 'edit-service':
      return `${pathOf({ ...route, page: 'service' })}/edit`
    case 'catalog':
      return `${base}/catalog/${encodeURIComponent(route.source)}/${encodeURIComponent(route.name)}`
    case 'open':
      return `${base}/open/${encodeURIComponent(route.name)}`
    case 'template':
      return `${base}/templates/${encodeURIComponent(route.name)}`
    case 'rule':
      return `${base}/rules/${encodeURIComponent(route.id)}`
    default:
      return `${base}/${route.page}`
  }
}

interface NavigateOptions {
  replace?: boolean
  /** Treat as back navigation and restore the scroll position. */
  back?: boolean
}

interface Router {
  route: Route
  /** With `replace`, no history entry is added. */
  go: (to: Route, options?: NavigateOptions) => void
  /** Like `go`, but the guard may ask the user first. */
  leave: (to: Route, options?: NavigateOptions) => void
  setGuard: (guard: Guard | undefined) => void
}

interface Guard {
  /** Whether the user must be asked before going to a route. */
  blocks: (to: Route) => boolean
  /** Calls `proceed` unless the user decides to stay. */
  ask: (proceed: () => void) => void
}

const Context = createContext<Router | undefined>(undefined)

const navigateEvent = 'zae:moved'

let returned = false

window.addEventListener('popstate', () => {
  returned = true
})

const currentEntry = () => ({ address: currentAddress(), state: window.history.state as unknown })

/** The history entry of the page that is shown. When popstate fires, the browser has already left it. */
let shownEntry = currentEntry()

/** Adds fields to the state of the current history entry. */
export function rememberInHistory(fields: object) {
  window.history.replaceState({ ...(window.history.state as object | null), ...fields }, '')
  shownEntry = currentEntry()
}

/**
 * Lets a guard decide about Back and Forward. They cannot be canceled, so the shown entry is pushed again while the guard
 * asks. The destination is then one step back.
 */
function useTraversalGuard(guard: RefObject<Guard | undefined>) {
  // A layout effect, so that this listener runs before the one that renders the destination.
  useLayoutEffect(() => {
    let confirmed = false
    const track = () => {
      shownEntry = currentEntry()
    }
    const onPopState = () => {
      const blocked = !confirmed && guard.current?.blocks(routeOf(window.location.pathname))
      confirmed = false
      if (!blocked) return track()
      window.history.pushState(shownEntry.state, '', shownEntry.address)
      guard.current?.ask(() => {
        confirmed = true
        window.history.back()
      })
    }
    track()
    window.addEventListener('popstate', onPopState)
    window.addEventListener(navigateEvent, track)
    return () => {
      window.removeEventListener('popstate', onPopState)
      window.removeEventListener(navigateEvent, track)
    }
  }, [guard])
}

/** The previous route, if known. */
export function previousRoute(): Route | undefined {
  const state = window.history.state as { from?: unknown } | null
  return typeof state?.from === 'string' ? routeOf(state.from) : undefined
}

/** Whether the current page was reached by back navigation. */
export const isBackNavigation = () => returned

function subscribe(changed: () => void) {
  window.addEventListener('popstate', changed)
  window.addEventListener(navigateEvent, changed)
  return () => {
    window.removeEventListener('popstate', changed)
    window.removeEventListener(navigateEvent, changed)
  }
}

export function RouterProvider({ children }: { children: ReactNode }) {
  const pathname = useSyncExternalStore(subscribe, () => window.location.pathname)
  const route = useMemo(() => routeOf(pathname), [pathname])
  const go = useCallback((to: Route, options?: NavigateOptions) => {
    returned = options?.back === true
    const path = pathOf(to)
    if (options?.replace) window.history.replaceState(null, '', path)
    else if (path !== window.location.pathname) window.history.pushState({ from: window.location.pathname }, '', path)
    window.dispatchEvent(new Event(navigateEvent))
  }, [])
  const guard = useRef<Guard>(undefined)
  useTraversalGuard(guard)
  const setGuard = useCallback((next: Guard | undefined) => {
    guard.current = next
  }, [])
  const leave = useCallback(
    (to: Route, options?: NavigateOptions) => {
      if (guard.current?.blocks(to)) guard.current.ask(() => go(to, options))
      else go(to, options)
    },
    [go],
  )
  const router = useMemo(() => ({ route, go, leave, setGuard }), [route, go, leave, setGuard])
  return <Context value={router}>{children}</Context>
}

export function useRouter(): Router {
  const router = useContext(Context)
  if (!router) throw new Error('useRouter must be used inside RouterProvider')
  return router
}

/**
 * Returns a function that reports whether the user is still on this page, so that slow requests do not navigate
 * them back. It compares URLs because a component may unmount before its page does.
 */
export function useIsCurrentPage(): () => boolean {
  const [at] = useState(() => window.location.pathname)
  return useCallback(() => window.location.pathname === at, [at])
}

/** Lets `guard` decide about links, Back and Forward while the component is mounted. Only one component may have a guard. */
export function useLeaveGuard(guard: Guard) {
  const { setGuard } = useRouter()
  useLayoutEffect(() => {
    setGuard(guard)
    return () => setGuard(undefined)
  })
}

interface LinkProps extends Omit<AnchorHTMLAttributes<HTMLAnchorElement>, 'href'> {
  to: Route
  /** Treat as back navigation. */
  back?: boolean
  children: ReactNode
}

/** Client-side link. Clicks with a modifier key keep the browser's default behavior. */
export function Link({ to, back, onClick, children, ...rest }: LinkProps) {
  const { leave } = useRouter()
  const press = (e: MouseEvent<HTMLAnchorElement>) => {
    onClick?.(e)
    if (e.defaultPrevented || e.button !== 0 || e.metaKey || e.ctrlKey || e.shiftKey || e.altKey) return
    e.preventDefault()
    leave(to, back ? { back } : undefined)
  }
  return (
    <a {...rest} href={pathOf(to)} onClick={press}>
      {children}
    </a>
  )
}

/** Sets the document title, and focuses the heading when `key` changes. */
export function usePage(title: string, heading: RefObject<HTMLElement | null>, key: string) {
  useEffect(() => {
    document.title = title
  }, [title])
  // Runs before paint and before the list restores its scroll position.
  useLayoutEffect(() => {
    window.scrollTo(0, 0)
    heading.current?.focus({ preventScroll: true })
  }, [key, heading])
}

/** Moves the focus to the page's heading. Call it when the focused control is about to be removed. */
export function focusHeading() {
  document.querySelector<HTMLElement>('main h1')?.focus({ preventScroll: true })
}
