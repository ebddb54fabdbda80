import type { ReactNode } from 'react'
import type { ApiError } from '../api/problem'
import { Button, Dialog, Icon } from '../ui'
import type { Ended } from './session'

function Alone({ title, children, busy }: { title: string; children: ReactNode; busy?: boolean }) {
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
    <Alone title="Addons" busy>
      <p className="soft" role="status">
        {label}
      </p>
    </Alone>
  )
}

export function SignInPage({ title, what, hint, onSignIn }: { title: string; what: string; hint?: string; onSignIn: () => void }) {
  return (
    <Alone title={title}>
      <p role="alert">{what}</p>
      {hint ? <p className="soft">{hint}</p> : null}
      <div className="row">
        <Button look="primary" onClick={onSignIn}>
          Sign in
        </Button>
      </div>
    </Alone>
  )
}

/** Shown in the sign-in tab if it cannot close itself. */
export function Beside() {
  return (
    <Alone title="Continue in the other tab">
      <p role="status">Sign-in continues in the original tab. You can close this one.</p>
    </Alone>
  )
}

/** Overlays the page when the session expires, so unsaved edits are kept. */
export function SignInAgain({ ended, onBeside, onHere, onLater }: { ended: Ended; onBeside: () => void; onHere: () => void; onLater: () => void }) {
  if (!ended.asking) {
    return (
      <div className="offline row" role="status">
        <span>Your session has expired. Sign in to load or save changes.</span>
        <Button small onClick={onBeside}>
          Sign in again
        </Button>
      </div>
    )
  }
  return (
    <Dialog
      title="Your session has expired"
      onClose={onLater}
      foot={
        <>
          <Button onClick={onLater}>Not now</Button>
          {ended.tab ? <Button onClick={onHere}>Leave this page to sign in</Button> : null}
          <Button look="primary" icon="open" onClick={onBeside}>
            Sign in again
          </Button>
        </>
      }
    >
      <p>Sign in again to continue. A new tab will open, so your edits on this page are kept.</p>
      <p role="status" className="soft">
        {ended.tab ? besides[ended.tab] : ''}
      </p>
    </Dialog>
  )
}

const besides: Record<NonNullable<Ended['tab']>, string> = {
  open: 'Finish signing in on the new tab. This page will resume automatically.',
  blocked: 'The browser blocked the new tab. Allow pop-ups, or leave this page to sign in and lose unsaved edits.',
  failed: 'Sign-in failed, or the provider is unreachable. Try again.',
}

export function NotAdmin({ who, error, onOther, onLeave }: { who: string; error: ApiError; onOther: () => void; onLeave: () => void }) {
  return (
    <Alone title="Admin access required">
      <p>
        You are signed in as <strong>{who}</strong>, who does not have permission to manage addons.
      </p>
      <p className="soft">{error.message}</p>
      {error.hint ? <p className="soft">{error.hint}</p> : null}
      <div className="row">
        <Button look="primary" onClick={onOther}>
          Sign in as another user
        </Button>
        <Button onClick={onLeave}>Sign out</Button>
      </div>
    </Alone>
  )
}

/** Shown when the sign-in configuration is missing or cannot be loaded. */
export function Broken({ error, onAgain }: { error: ApiError; onAgain: () => void }) {
  return (
    <Alone title="Sign-in unavailable">
      <p role="alert">{error.code === 'unavailable' ? error.message : 'Cannot load the sign-in configuration'}</p>
      <p className="soft">{error.hint ?? 'Check your network connection and try again'}</p>
      <div className="row">
        <Button look="primary" icon="again" onClick={onAgain}>
          Try again
        </Button>
      </div>
    </Alone>
  )
}
