import { useCallback, useEffect } from 'react'
import { signedInAgain } from '../api/auth-events'
import type { Api } from '../api/client'
import { ApiError } from '../api/problem'
import { useFetch } from '../flow/watch'
import { Link } from '../router'
import { Button, useEvent } from '../ui'
import { capitalize } from '../ui/text'
import { signInToAddon } from './addon-host'
import { AuthCard, Waiting } from './pages'

interface Props {
  api: Api
  name: string
  origin: string | undefined
  /** Where to go instead of showing an error, if the browser still has a session there. */
  fallback: string | undefined
  userName: string
  onSwitchUser: () => void
}

/** Carries the sign-in to the host of an isolated addon. Tiles link here, and the host redirects here to start or renew a session. */
export function OpenPage({ api, name, origin, fallback, userName, onSwitchUser }: Props) {
  const start = useCallback(
    async (signal: AbortSignal) => {
      const url = await signInToAddon(api, name, origin, signal)
      if (!url) throw new ApiError({ status: 0, code: 'foreign', detail: 'The server returned an invalid address' })
      return url
    },
    [api, name, origin],
  )
  const { doc: url, error, reload } = useFetch(start)
  useEvent(window, signedInAgain, reload)
  // AuthGate handles an ended sign-in.
  const next = error && error.status !== 401 ? fallback : url
  useEffect(() => {
    if (next) window.location.replace(next)
  }, [next])

  if (!error || fallback) return <Waiting label={`Opening ${name}`} />
  const forbidden = error.status === 403
  return (
    <AuthCard title={forbidden ? `You do not have access to ${name}` : `Cannot open ${name}`}>
      <p role="alert">{capitalize(error.message)}</p>
      {error.hint ? <p className="soft">{capitalize(error.hint)}</p> : null}
      <p className="soft">
        You are signed in as <strong>{userName}</strong>.
      </p>
      <div className="row">
        {forbidden ? <Button onClick={onSwitchUser}>Sign in as another user</Button> : null}
        {forbidden || error.status === 400 || error.status === 404 ? null : (
          <Button icon="again" onClick={reload}>
            Try again
          </Button>
        )}
        <Link className="button" to={{ page: 'home' }}>
          Home
        </Link>
      </div>
    </AuthCard>
  )
}
