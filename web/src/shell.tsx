import { useCallback, useEffect, useRef, useState, type ReactNode } from 'react'
import type { ApiError } from './api/problem'
import { useFetch } from './flow/watch'
import { Link, useRouter, type Route } from './router'
import { useServices, type Flash } from './services'
import { Badge, Button, Command, Icon, Notice, useEvent } from './ui'
import { ErrorNotice } from './pages/common'

interface Props {
  userName: string
  onSignOut: () => void
  flashes: Flash[]
  onDismiss: (f: Flash) => void
  error: ApiError | undefined
  onRetry: () => void
  children: ReactNode
}

/** The layout around every page of the settings: tabs, flash messages and server errors. */
export function Shell({ userName, onSignOut, flashes, onDismiss, error, onRetry, children }: Props) {
  const { isAdmin } = useServices()
  const nav = (
    <>
      <Link to={{ page: 'list' }} className="brand">
        <Icon name="puzzle" />
        <span>
          zae <small>{window.location.hostname}</small>
        </span>
      </Link>
      <Tabs />
    </>
  )
  return (
    <Layout nav={nav} userName={userName} badge={isAdmin ? null : <Badge plain>Read-only</Badge>} onSignOut={onSignOut}>
      {flashes.map((f, i) => (
        <Notice
          key={i}
          kind={f.kind}
          title={f.text}
          live
          actions={
            <button
              type="button"
              className="flash-close"
              onClick={() => onDismiss(f)}
              aria-label={`dismiss: ${f.text}`}
            >
              <Icon name="close" />
            </button>
          }
        >
          {f.hint ? <p className="soft">{f.hint}</p> : null}
          {f.command ? <Command text={f.command} /> : null}
        </Notice>
      ))}
      {error ? <ErrorNotice error={error} onRetry={onRetry} /> : null}
      {children}
    </Layout>
  )
}

/** The header and offline notice, which the settings share with the home page. */
export function Layout({
  nav,
  badge,
  userName,
  onSignOut,
  children,
}: Pick<Props, 'userName' | 'onSignOut' | 'children'> & { nav: ReactNode; badge?: ReactNode }) {
  const main = useRef<HTMLElement>(null)
  return (
    <>
      <a
        className="skip"
        href="#content"
        onClick={(e) => {
          e.preventDefault()
          main.current?.focus()
        }}
      >
        Skip to content
      </a>
      <header className="top">
        <div className="top-inner">
          {nav}
          <div className="row tight top-user">
            <span className="user-name" title={userName}>
              {userName}
            </span>
            {badge}
            <Button small onClick={onSignOut}>
              Sign out
            </Button>
          </div>
        </div>
      </header>
      <main id="content" ref={main} tabIndex={-1} className="page stack wide">
        <Offline />
        {children}
      </main>
    </>
  )
}

const tabs = {
  home: 'Home',
  list: 'Addons',
  services: 'Services',
  templates: 'Templates',
  people: 'People',
  tokens: 'Tokens',
  audit: 'Audit',
  rules: 'Rules',
} as const

type Tab = keyof typeof tabs

/** The tab of each page. All other pages belong to the addons. */
const tabsByPage: Partial<Record<Route['page'], Tab>> = {
  services: 'services',
  service: 'services',
  'create-service': 'services',
  'edit-service': 'services',
  templates: 'templates',
  template: 'templates',
  people: 'people',
  tokens: 'tokens',
  audit: 'audit',
  rules: 'rules',
  rule: 'rules',
}

export const tabOf = (route: Route): Tab => tabsByPage[route.page] ?? 'list'

/** Reports whether the server has an optional feature. Any error but `unavailable` is left for its page to show. */
function useFeature(probe: (signal: AbortSignal) => Promise<unknown>): boolean {
  const { doc, error, reload } = useFetch(probe)
  const available = doc !== undefined || (error !== undefined && error.code !== 'unavailable')
  useEvent(available ? undefined : document, 'visibilitychange', reload)
  return available
}

function Tabs() {
  const { api, isAdmin, appsDomain } = useServices()
  const services = useFeature(api.services)
  const templates = useFeature(
    useCallback((signal: AbortSignal) => api.templateInstances({ limit: '1' }, signal), [api]),
  )
  const current = tabOf(useRouter().route)
  const optional: Partial<Record<Tab, boolean>> = {
    services,
    templates,
    people: isAdmin && Boolean(appsDomain),
    tokens: isAdmin,
  }
  const shown = (Object.keys(tabs) as Tab[]).filter((tab) => tab === current || optional[tab] !== false)
  const nav = useRef<HTMLElement>(null)
  // On a phone, the tabs scroll sideways.
  useEffect(() => {
    const tab = nav.current?.querySelector<HTMLElement>('[aria-current]')
    if (nav.current && tab) nav.current.scrollLeft = tab.offsetLeft - nav.current.clientWidth / 2
  }, [current, shown.length])
  return (
    <nav ref={nav} aria-label="settings" className="tabs">
      {shown.map((page) => (
        <Link key={page} to={{ page }} aria-current={page === current ? 'true' : undefined}>
          {tabs[page]}
        </Link>
      ))}
    </nav>
  )
}

function Offline() {
  const [online, setOnline] = useState(() => navigator.onLine)
  useEvent(window, 'online', () => setOnline(navigator.onLine))
  useEvent(window, 'offline', () => setOnline(navigator.onLine))
  return (
    <div role="status" className={online ? 'sr-only' : undefined}>
      {online ? null : (
        <Notice kind="warn" title="You are offline. This page may be out of date and will update when you reconnect." />
      )}
    </div>
  )
}
