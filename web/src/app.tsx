import {
  lazy,
  Suspense,
  useCallback,
  useEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
  type ComponentType,
} from 'react'
import { Api, type TokenSource } from './api/client'
import { ApiError } from './api/problem'
import { signedInAgain } from './api/auth-events'
import type { Availability, PageConfig } from './api/types'
import { Session } from './auth/session'
import { ForwardedPage, ConfigError, SessionExpiredDialog, SignInPage, Waiting } from './auth/pages'
import { browserId, originOf, renewalFallback } from './auth/addon-host'
import { OpenPage } from './auth/open'
import { useSignOut } from './auth/sign-out'
import { ErrorBoundary } from './error-boundary'
import { DraftProvider } from './flow/draft-context'
import { base, currentAddress, pathOf, RouterProvider, useRouter, type Route } from './router'
import { ServicesContext, useServices, type Flash } from './services'
import { Shell, tabOf } from './shell'
import { PageHeader, backToList } from './pages/common'
import type { Denied } from './pages/home'
import { ListPage } from './pages/list'
import { NotFoundPage } from './pages/not-found'
import { Announcer, Skeleton, useAnnounce, useEvent } from './ui'
import { useFetch } from './flow/watch'

const lazyPages: (() => Promise<unknown>)[] = []

/** Declares a page outside the initial bundle. */
function lazyPage<Props>(load: () => Promise<{ default: ComponentType<Props> }>) {
  lazyPages.push(load)
  return lazy(load)
}

const HomePage = lazyPage(() => import('./pages/home'))
const AddPage = lazyPage(() => import('./pages/add'))
const CatalogChartPage = lazyPage(() => import('./pages/catalog/chart'))
const AddonPage = lazyPage(() => import('./pages/addon'))
const ChangePage = lazyPage(() => import('./pages/change'))
const StoredPlanPage = lazyPage(() => import('./pages/stored-plan'))
const UpgradePage = lazyPage(() => import('./pages/upgrade'))
const RemovePage = lazyPage(() => import('./pages/remove'))
const SetupPage = lazyPage(() => import('./pages/setup'))
const LogsPage = lazyPage(() => import('./pages/logs'))
const RulesPage = lazyPage(() => import('./pages/rules'))
const ServiceListPage = lazyPage(() => import('./pages/services/list'))
const ServicePage = lazyPage(() => import('./pages/services/detail'))
const CreateServicePage = lazyPage(() => import('./pages/services/create'))
const EditServicePage = lazyPage(() => import('./pages/services/edit'))
const TemplatesPage = lazyPage(() => import('./pages/templates'))
const PeoplePage = lazyPage(() => import('./pages/people'))
const TokensPage = lazyPage(() => import('./pages/tokens'))
const ChoosePasswordPage = lazyPage(() => import('./auth/choose-password'))
const AuditPage = lazyPage(() => import('./pages/audit'))
const BackupsPage = lazyPage(() => import('./pages/backups/list'))
const KeptPage = lazyPage(() => import('./pages/kept'))

/** Lazy pages are preloaded after this delay so that navigation is instant. */
const preloadDelayMs = 2000

/** Root component: loads the sign-in configuration, then authenticates. */
export function App() {
  const { doc: config, error, reload } = useFetch(readConfig)
  return (
    <Announcer>
      <RouterProvider>
        {config ? <Entry config={config} /> : error ? <ConfigError error={error} onRetry={reload} /> : <Waiting />}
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

/** An invited person cannot sign in yet. */
function Entry({ config }: { config: PageConfig }) {
  if (useRouter().route.page !== 'welcome') return <AuthGate config={config} />
  return (
    <ErrorBoundary>
      <Suspense>
        <ChoosePasswordPage />
      </Suspense>
    </ErrorBoundary>
  )
}

function AuthGate({ config }: { config: PageConfig }) {
  const session = useMemo(() => new Session(config), [config])
  const signIn = useSyncExternalStore(session.subscribe, session.getSnapshot)
  const started = useRef<Session>(undefined)
  const { route } = useRouter()
  const announce = useAnnounce()

  useEvent(window, signedInAgain, () => announce('Signed in again'))
  useEvent(window, 'storage', session.onStorage)
  useEvent(document, 'click', session.onClick)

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
  const leaving =
    signIn.state === 'out' &&
    (signIn.why === 'unknown' ? route.page !== 'signed-out' : signIn.why === 'ended' && route.page === 'open')
  // The renewal of an addon's session asks the user nothing. If it fails, they continue with the session that they have.
  const [fallback] = useState(() => renewalFallback(config.appOrigins))
  const ended =
    signIn.state === 'failed' ||
    (signIn.state === 'out' && signIn.why === 'ended') ||
    (signIn.state === 'in' && signIn.ended !== undefined)
  const returnTo = ended ? fallback : undefined
  useEffect(() => {
    if (returnTo) window.location.replace(returnTo)
  }, [returnTo])
  useEffect(() => {
    if (leaving && !returnTo) void (fallback ? session.signInWithoutPrompt() : session.signIn())
  }, [leaving, returnTo, fallback, session])
  if (returnTo) return <Waiting />

  switch (signIn.state) {
    case 'checking':
      return <Waiting />
    case 'failed':
      return (
        <SignInPage
          title="Not signed in"
          what={signIn.what}
          hint={signIn.hint}
          onSignIn={() => void session.signIn()}
        />
      )
    case 'out':
      if (leaving) return <Waiting label="Contacting the sign-in provider" />
      if (signIn.why === 'ended')
        return (
          <SignInPage
            title="Your session has expired"
            what="Sign in again to continue"
            onSignIn={() => void session.signIn()}
          />
        )
      return (
        <SignInPage
          title="Signed out"
          what="You have been signed out"
          onSignIn={() => void session.signIn(pathOf({ page: 'home' }))}
        />
      )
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
          <AuthenticatedApp
            key={signIn.sub}
            session={session}
            userName={signIn.userName}
            appOrigins={config.appOrigins}
            fallback={fallback}
          />
        </>
      )
  }
}

interface AuthenticatedProps {
  session: TokenSource & Pick<Session, 'signOut' | 'signInAsOther'>
  userName: string
  appOrigins?: string | undefined
  fallback?: string | undefined
}

export function AuthenticatedApp({ session, userName, appOrigins, fallback }: AuthenticatedProps) {
  const api = useMemo(() => new Api({ bearer: session }), [session])
  const { route, go } = useRouter()
  const { signOut, switchUser, dialog } = useSignOut(session)
  useEffect(() => {
    const browser = browserId(false)
    if (browser) api.claimBrowser(browser).catch(() => undefined) // opening an application claims it too
  }, [api])
  const [denied, setDenied] = useState<Denied>()
  const deny = useCallback(
    (error: ApiError) => {
      setDenied({ error, address: currentAddress() })
      go({ page: 'home' }, { replace: true })
    },
    [go],
  )
  return (
    <>
      {dialog}
      {route.page === 'open' ? (
        <OpenPage
          api={api}
          name={route.name}
          origin={originOf(appOrigins, route.name)}
          fallback={fallback}
          userName={userName}
          onSwitchUser={() => switchUser(currentAddress())}
        />
      ) : route.page === 'password' ? (
        <ErrorBoundary>
          <Suspense>
            <ChoosePasswordPage api={api} />
          </Suspense>
        </ErrorBoundary>
      ) : route.page === 'home' ? (
        <ErrorBoundary>
          <Suspense>
            <HomePage api={api} userName={userName} denied={denied} onSignOut={signOut} onSwitchUser={switchUser} />
          </Suspense>
        </ErrorBoundary>
      ) : (
        <Settings api={api} userName={userName} onSignOut={signOut} onDenied={deny} />
      )}
    </>
  )
}

function Settings({
  api,
  userName,
  onSignOut,
  onDenied,
}: {
  api: Api
  userName: string
  onSignOut: () => void
  onDenied: (error: ApiError) => void
}) {
  const [flashes, setFlashes] = useState<Flash[]>([])
  const server = useFetch(
    useCallback((signal: AbortSignal) => Promise.all([api.availability(signal), api.me(signal)]), [api]),
  )
  const { doc: [availability, me] = [], error, reload } = server
  const isViewer = me?.isViewer ?? false
  useEvent(window, signedInAgain, reload)

  useEffect(() => {
    if (error?.status === 403) onDenied(error)
  }, [error, onDenied])

  useEffect(() => {
    const timer = setTimeout(() => {
      for (const read of lazyPages) read().catch(() => undefined) // reported on navigation instead
    }, preloadDelayMs)
    return () => clearTimeout(timer)
  }, [])

  const flash = useCallback((f: Flash) => setFlashes((all) => [...all.slice(-2), f]), [])
  // Flash messages survive exactly one navigation, and only within their tab.
  const { route } = useRouter()
  const [lastRoute, setLastRoute] = useState(route)
  const [shownFlashes, setShownFlashes] = useState<Flash[]>([])
  if (lastRoute !== route) {
    setLastRoute(route)
    const sameTab = tabOf(route) === tabOf(lastRoute)
    setFlashes((all) => all.filter((f) => sameTab && !shownFlashes.includes(f)))
    setShownFlashes(flashes)
  }
  const appsDomain = availability?.appsDomain
  const username = me?.username
  const services = useMemo(
    () => ({ api, flash, isAdmin: !isViewer, username, appsDomain }),
    [api, flash, isViewer, username, appsDomain],
  )

  if (error?.status === 403) return null
  return (
    <ServicesContext value={services}>
      <Shell
        userName={me?.username || userName}
        onSignOut={onSignOut}
        flashes={flashes}
        onDismiss={(f) => setFlashes((all) => all.filter((x) => x !== f))}
        error={error}
        onRetry={reload}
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

const viewerPages = new Set<Route['page']>([
  'list',
  'addon',
  'services',
  'service',
  'templates',
  'template',
  'audit',
  'rules',
  'rule',
  'not-found',
])

function Page({ availability }: { availability: Availability | undefined }) {
  const { route } = useRouter()
  const { isAdmin } = useServices()
  if (!isAdmin && route.page === 'plan') return <StoredPlanPage name={route.name} />
  if (!isAdmin && !viewerPages.has(route.page)) {
    return (
      <PageHeader
        title="Admin access required"
        pageKey="forbidden"
        back={backToList}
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
      return <LogsPage name={route.name} workload={route.workload} pod={route.pod} />
    case 'services':
      return <ServiceListPage />
    case 'service':
      return <ServicePage kind={route.kind} name={route.name} />
    case 'create-service':
      return <CreateServicePage id={route.id} />
    case 'edit-service':
      return <EditServicePage kind={route.kind} name={route.name} />
    case 'people':
      return <PeoplePage />
    case 'tokens':
      return <TokensPage />
    case 'audit':
      return <AuditPage />
    case 'backups':
      return <BackupsPage name={route.name} />
    case 'addon-backups':
      return <BackupsPage name={undefined} />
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
