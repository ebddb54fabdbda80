import { lazy, Suspense, useCallback, useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react'
import { Api, type TokenSource } from './api/client'
import { ApiError, asApiError } from './api/problem'
import { signedInAgain } from './api/auth-events'
import type { Availability, PageConfig } from './api/types'
import { Session } from './auth/session'
import { ForwardedPage, ConfigError, NotAdmin, SessionExpiredDialog, SignInPage, Waiting } from './auth/pages'
import { ErrorBoundary } from './error-boundary'
import { DraftProvider } from './flow/draft-context'
import { base, pathOf, RouterProvider, useRouter, type Route } from './router'
import { ServicesContext, useServices, type Flash } from './services'
import { Shell } from './shell'
import { PageHeader } from './pages/common'
import { ListPage } from './pages/list'
import { NotFoundPage } from './pages/not-found'
import { Announcer, Skeleton, useAnnounce } from './ui'

/** Pages outside the initial bundle. */
const lazyPages = {
  add: () => import('./pages/add'),
  catalog: () => import('./pages/catalog/chart'),
  addon: () => import('./pages/addon'),
  change: () => import('./pages/change'),
  storedPlan: () => import('./pages/stored-plan'),
  upgrade: () => import('./pages/upgrade'),
  remove: () => import('./pages/remove'),
  setup: () => import('./pages/setup'),
  logs: () => import('./pages/logs'),
  rules: () => import('./pages/rules'),
  services: () => import('./pages/services/list'),
  service: () => import('./pages/services/detail'),
  createService: () => import('./pages/services/create'),
  editService: () => import('./pages/services/edit'),
  templates: () => import('./pages/templates'),
  audit: () => import('./pages/audit'),
  kept: () => import('./pages/kept'),
}
const AddPage = lazy(lazyPages.add)
const CatalogChartPage = lazy(lazyPages.catalog)
const AddonPage = lazy(lazyPages.addon)
const ChangePage = lazy(lazyPages.change)
const StoredPlanPage = lazy(lazyPages.storedPlan)
const UpgradePage = lazy(lazyPages.upgrade)
const RemovePage = lazy(lazyPages.remove)
const SetupPage = lazy(lazyPages.setup)
const LogsPage = lazy(lazyPages.logs)
const RulesPage = lazy(lazyPages.rules)
const ServiceListPage = lazy(lazyPages.services)
const ServicePage = lazy(lazyPages.service)
const CreateServicePage = lazy(lazyPages.createService)
const EditServicePage = lazy(lazyPages.editService)
const TemplatesPage = lazy(lazyPages.templates)
const AuditPage = lazy(lazyPages.audit)
const KeptPage = lazy(lazyPages.kept)

/** Lazy pages are preloaded after this delay so that navigation is instant. */
const preloadDelayMs = 2000

/** Root component: loads the sign-in configuration, then authenticates. */
export function App() {
  const [config, setConfig] = useState<PageConfig | ApiError>()
  const [attempt, setAttempt] = useState(0)
  useEffect(() => {
    let unmounted = false
    readConfig().then(
      (c) => {
        if (!unmounted) setConfig(c)
      },
      (err: unknown) => {
        if (!unmounted) setConfig(asApiError(err))
      },
    )
    return () => {
      unmounted = true
    }
  }, [attempt])
  return (
    <Announcer>
      <RouterProvider>
        {config === undefined ? (
          <Waiting />
        ) : config instanceof Error ? (
          <ConfigError error={config} onRetry={() => setAttempt((n) => n + 1)} />
        ) : (
          <AuthGate config={config} />
        )}
      </RouterProvider>
    </Announcer>
  )
}

async function readConfig(): Promise<PageConfig> {
  const res = await fetch(`${base}/config.json`, { cache: 'no-store', credentials: 'omit' })
  if (!res.ok) throw new Error('no configuration')
  const config = (await res.json()) as PageConfig
  if (config.issuer === '')
    throw new ApiError({
      status: 0,
      code: 'unavailable',
      detail: 'Sign-in is not configured on this server',
      hint: 'Ask an admin to configure an OpenID issuer for zae serve-api',
    })
  return config
}

function AuthGate({ config }: { config: PageConfig }) {
  const session = useMemo(() => new Session(config), [config])
  const signIn = useSyncExternalStore(session.subscribe, session.getSnapshot)
  const started = useRef<Session>(undefined)
  const { route } = useRouter()
  const announce = useAnnounce()

  useEffect(() => {
    const again = () => announce('Signed in again')
    window.addEventListener(signedInAgain, again)
    return () => window.removeEventListener(signedInAgain, again)
  }, [announce])

  useEffect(() => {
    if (started.current === session) return // StrictMode mounts twice, but a code can be redeemed only once
    started.current = session
    void session.start().then((path) => {
      if (path === undefined) return
      window.history.replaceState(null, '', path)
      window.dispatchEvent(new PopStateEvent('popstate'))
    })
  }, [session])

  // Without a session, redirect to the provider for single sign-on, unless the user just signed out.
  const leaving = signIn.state === 'out' && signIn.why === 'unknown' && route.page !== 'signed-out'
  useEffect(() => {
    if (leaving) void session.signIn()
  }, [leaving, session])

  switch (signIn.state) {
    case 'checking':
      return <Waiting />
    case 'failed':
      return <SignInPage title="Not signed in" what={signIn.what} hint={signIn.hint} onSignIn={() => void session.signIn()} />
    case 'out':
      if (leaving) return <Waiting label="Contacting the sign-in provider" />
      if (signIn.why === 'ended') return <SignInPage title="Your session has expired" what="Sign in again to continue" onSignIn={() => void session.signIn()} />
      return <SignInPage title="Signed out" what="You have been signed out" onSignIn={() => void session.signIn(`${base}/`)} />
    case 'leaving':
      return <Waiting label="Contacting the sign-in provider" />
    case 'forwarded':
      return <ForwardedPage />
    case 'in':
      if (route.page === 'signed-in') return <Waiting />
      // The key resets the page for a different user but preserves it when the same user signs in again.
      return (
        <>
          {signIn.ended ? (
            <SessionExpiredDialog
              ended={signIn.ended}
              onNewTab={() => void session.signInWithNewTab()}
              onRedirect={() => void session.signIn()}
              onDismiss={session.dismissPrompt}
            />
          ) : null}
          <AuthenticatedApp key={signIn.sub} session={session} userName={signIn.userName} />
        </>
      )
  }
}

export function AuthenticatedApp({ session, userName }: { session: Pick<Session, keyof TokenSource | 'signOut' | 'signInAsOther'>; userName: string }) {
  const api = useMemo(() => new Api({ bearer: session }), [session])
  const [flashes, setFlashes] = useState<Flash[]>([])
  const [availability, setAvailability] = useState<Availability>()
  const [isViewer, setIsViewer] = useState(false)
  const [error, setError] = useState<ApiError>()
  const [attempt, setAttempt] = useState(0)

  useEffect(() => {
    const abort = new AbortController()
    Promise.all([api.availability(abort.signal), api.me(abort.signal)]).then(
      ([a, me]) => {
        setAvailability(a)
        setIsViewer(me.isViewer ?? false)
        setError(undefined)
      },
      (err: unknown) => {
        if (!abort.signal.aborted) setError(asApiError(err))
      },
    )
    return () => abort.abort()
  }, [api, attempt])

  useEffect(() => {
    const again = () => setAttempt((n) => n + 1)
    window.addEventListener(signedInAgain, again)
    return () => window.removeEventListener(signedInAgain, again)
  }, [])

  useEffect(() => {
    const timer = setTimeout(() => {
      for (const read of Object.values(lazyPages)) read().catch(() => undefined) // reported on navigation instead
    }, preloadDelayMs)
    return () => clearTimeout(timer)
  }, [])

  const flash = useCallback((f: Flash) => setFlashes((all) => [...all.slice(-2), f]), [])
  // Flash messages survive exactly one navigation.
  const { route } = useRouter()
  const [lastRoute, setLastRoute] = useState(route)
  const [shownFlashes, setShownFlashes] = useState<Flash[]>([])
  if (lastRoute !== route) {
    setLastRoute(route)
    setFlashes((all) => all.filter((f) => !shownFlashes.includes(f)))
    setShownFlashes(flashes)
  }
  const services = useMemo(() => ({ api, flash, isAdmin: !isViewer }), [api, flash, isViewer])

  if (error?.status === 403)
    return <NotAdmin userName={userName} error={error} onOther={() => void session.signInAsOther()} onSignOut={() => void session.signOut()} />
  return (
    <ServicesContext value={services}>
      <Shell
        userName={userName}
        onSignOut={() => void session.signOut()}
        flashes={flashes}
        onDismiss={(f) => setFlashes((all) => all.filter((x) => x !== f))}
        error={error}
        onRetry={() => setAttempt((n) => n + 1)}
      >
        <DraftProvider>
          <ErrorBoundary key={pathOf(route)}>
            <Suspense fallback={<Skeleton label="Loading" lines={6} />}>
              {/* The role decides which controls a page shows. */}
              {availability || error ? <Page availability={availability} /> : <Skeleton label="Loading" lines={6} />}
            </Suspense>
          </ErrorBoundary>
        </DraftProvider>
      </Shell>
    </ServicesContext>
  )
}

const viewerPages = new Set<Route['page']>(['list', 'addon', 'services', 'service', 'templates', 'template', 'audit', 'rules', 'rule', 'not-found'])

function Page({ availability }: { availability: Availability | undefined }) {
  const { route } = useRouter()
  const { isAdmin } = useServices()
  if (!isAdmin && route.page === 'plan') return <StoredPlanPage name={route.name} />
  if (!isAdmin && !viewerPages.has(route.page)) {
    return (
      <PageHeader
        title="Admin access required"
        pageKey="forbidden"
        back={{ to: { page: 'list' }, text: 'Addons' }}
        sub="You can view status, plans, history and the audit log."
      />
    )
  }
  switch (route.page) {
    case 'list':
      return <ListPage availability={availability} />
    case 'add':
      return <AddPage availability={availability} />
    case 'catalog':
      return <CatalogChartPage source={route.source} name={route.name} />
    case 'addon':
      return <AddonPage key={route.name} name={route.name} />
    case 'plan':
    case 'values':
      return <ChangePage key={`${route.page}/${route.name}`} name={route.name} mode={route.page} />
    case 'upgrade':
      return <UpgradePage key={route.name} name={route.name} />
    case 'remove':
      return <RemovePage key={route.name} name={route.name} />
    case 'setup':
      return <SetupPage key={route.name} name={route.name} />
    case 'logs':
      return <LogsPage name={route.name} workload={route.workload} />
    case 'services':
      return <ServiceListPage />
    case 'service':
      return <ServicePage kind={route.kind} name={route.name} />
    case 'create-service':
      return <CreateServicePage />
    case 'edit-service':
      return <EditServicePage kind={route.kind} name={route.name} />
    case 'audit':
      return <AuditPage />
    case 'kept':
      return <KeptPage />
    case 'templates':
      return <TemplatesPage name={undefined} />
    case 'template':
      return <TemplatesPage name={route.name} />
    case 'rules':
      return <RulesPage id={undefined} />
    case 'rule':
      return <RulesPage id={route.id} />
    default:
      return <NotFoundPage />
  }
}
