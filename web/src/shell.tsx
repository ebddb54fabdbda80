import { useEffect, useRef, useState, type ReactNode } from 'react'
import type { ApiError } from './api/problem'
import { Link } from './router'
import type { Flash } from './services'
import { Button, Icon, Notice } from './ui'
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

/** The layout around every page: header, offline banner and flash messages. */
export function Shell({ userName, onSignOut, flashes, onDismiss, error, onRetry, children }: Props) {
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
          <Link to={{ page: 'list' }} className="brand">
            <Icon name="puzzle" />
            <span className="brand-section">Settings</span>
            <span aria-hidden="true" className="faint brand-section">
              /
            </span>
            <span>Addons</span>
          </Link>
          <nav aria-label="settings" className="row tight">
            <Link to={{ page: 'services' }} className="top-link">
              Services
            </Link>
            <Link to={{ page: 'templates' }} className="top-link">
              Templates
            </Link>
            <Link to={{ page: 'rules' }} className="top-link">
              Rules
            </Link>
            <span className="user-name" title={userName}>
              {userName}
            </span>
            <Button small onClick={onSignOut}>
              Sign out
            </Button>
          </nav>
        </div>
      </header>
      <Offline />
      <main id="content" ref={main} tabIndex={-1} className="page stack wide">
        {flashes.map((f, i) => (
          <div key={i} className="flash">
            <Notice kind={f.kind} title={f.text} live>
              {f.hint ? <p className="soft">{f.hint}</p> : null}
            </Notice>
            <button type="button" className="flash-close" onClick={() => onDismiss(f)} aria-label={`dismiss: ${f.text}`}>
              <Icon name="close" />
            </button>
          </div>
        ))}
        {error ? <ErrorNotice error={error} onRetry={onRetry} /> : null}
        {children}
      </main>
    </>
  )
}

function Offline() {
  const [online, setOnline] = useState(() => navigator.onLine)
  useEffect(() => {
    const update = () => setOnline(navigator.onLine)
    window.addEventListener('online', update)
    window.addEventListener('offline', update)
    return () => {
      window.removeEventListener('online', update)
      window.removeEventListener('offline', update)
    }
  }, [])
  return (
    <div role="status" className={online ? 'sr-only' : 'offline'}>
      {online ? '' : 'You are offline. This page may be out of date and will update when you reconnect.'}
    </div>
  )
}
