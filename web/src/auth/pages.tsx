import { useEffect, type ReactNode } from 'react'
import type { ApiError } from '../api/problem'
import { Button, Dialog, Icon, Notice } from '../ui'
import type { ExpiryPrompt } from './session'

export function AuthCard({ title, children, busy }: { title: string; children: ReactNode; busy?: boolean }) {
  useEffect(() => {
    document.title = title
  }, [title])
  return (
    <main className="auth-page" aria-busy={busy}>
      <div className="card auth-card">
        <div className="card-body stack">
          <span className="mark" aria-hidden="true">
            <Icon name="puzzle" />
          </span>
          <h1>{title}</h1>
          {children}
        </div>
      </div>
    </main>
  )
}

export function Waiting({ label = 'Checking your session' }: { label?: string }) {
  return (
    <AuthCard title="Signing in" busy>
      <p className="soft" role="status">
        {label}
      </p>
    </AuthCard>
  )
}

export function SignInPage({
  title,
  what,
  hint,
  onSignIn,
}: {
  title: string
  what: string
  hint?: string
  onSignIn: () => void
}) {
  return (
    <AuthCard title={title}>
      <p role="alert">{what}</p>
      {hint ? <p className="soft">{hint}</p> : null}
      <div className="row">
        <Button variant="primary" onClick={onSignIn}>
          Sign in
        </Button>
      </div>
    </AuthCard>
  )
}

/** Shown in the sign-in tab if it cannot close itself. */
export function ForwardedPage() {
  return (
    <AuthCard title="Continue in the other tab">
      <p role="status">Sign-in continues in the original tab. You can close this one.</p>
    </AuthCard>
  )
}

/** Overlays the page when the session expires, so unsaved edits are kept. */
export function SessionExpiredDialog({
  ended,
  onNewTab,
  onRedirect,
  onDismiss,
}: {
  ended: ExpiryPrompt
  onNewTab: () => void
  onRedirect: () => void
  onDismiss: () => void
}) {
  if (!ended.asking) {
    return (
      <Notice
        kind="warn"
        live
        title="Your session has expired. Sign in to load or save changes."
        actions={
          <Button small onClick={onNewTab}>
            Sign in again
          </Button>
        }
      />
    )
  }
  return (
    <Dialog
      title="Your session has expired"
      onClose={onDismiss}
      closeText="Not now"
      actions={
        <>
          {ended.tab ? <Button onClick={onRedirect}>Leave this page to sign in</Button> : null}
          <Button variant="primary" icon="open" onClick={onNewTab}>
            Sign in again
          </Button>
        </>
      }
    >
      <p>Sign in again to continue. A new tab will open, so your edits on this page are kept.</p>
      <p role="status" className="soft">
        {ended.tab ? tabMessages[ended.tab] : ''}
      </p>
    </Dialog>
  )
}

const tabMessages: Record<NonNullable<ExpiryPrompt['tab']>, string> = {
  open: 'Finish signing in on the new tab. This page will resume automatically.',
  blocked: 'The browser blocked the new tab. Allow pop-ups, or leave this page to sign in and lose unsaved edits.',
  failed: 'Sign-in failed, or the provider is unreachable. Try again.',
}

/** Shown when the sign-in configuration is missing or cannot be loaded. */
export function ConfigError({ error, onRetry }: { error: ApiError; onRetry: () => void }) {
  return (
    <AuthCard title="Sign-in unavailable">
      <p role="alert">{error.code === 'unavailable' ? error.message : 'Cannot load the sign-in configuration'}</p>
      <p className="soft">{error.hint ?? 'Check your network connection and try again'}</p>
      <div className="row">
        <Button variant="primary" icon="again" onClick={onRetry}>
          Try again
        </Button>
      </div>
    </AuthCard>
  )
}
