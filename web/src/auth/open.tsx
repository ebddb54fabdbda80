import { useCallback, useEffect } from 'react'
import { signedInAgain } from '../api/auth-events'
import type { Api } from '../api/client'
import { ApiError } from '../api/problem'
import { useFetch } from '../flow/watch'
import { Link } from '../router'
import { Button, useEvent } from '../ui'
import { safeLink } from '../ui/link'
import { capitalize } from '../ui/text'
import { AuthCard, Waiting } from './pages'

/** Carries the sign-in to the host of an isolated addon, which redirects here if the browser has no session with it. */
export function OpenPage({ api, name, userName, onSwitchUser }: { api: Api; name: string; userName: string; onSwitchUser: () => void }) {
  const start = useCallback(
    async (signal: AbortSignal) => {
      const query = new URLSearchParams(window.location.search)
      const { url } = await api.startSession({ addon: name, challenge: query.get('challenge') ?? '', to: query.get('to') ?? undefined }, signal)
      if (!safeLink(url)) throw new ApiError({ status: 0, code: 'foreign', detail: 'The server returned an invalid address' })
      return url
    },
    [api, name],
  )
  const { doc: url, error, reload } = useFetch(start)
  useEvent(window, signedInAgain, reload)
  useEffect(() => {
    if (url) window.location.replace(url + window.location.hash)
  }, [url])

  if (!error) return <Waiting label={`Opening ${name}`} />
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
