import { useState } from 'react'
import { Api, randomKey } from '../api/client'
import { asApiError, type ApiError } from '../api/problem'
import { Button, Dialog } from '../ui'
import { capitalize } from '../ui/text'
import { browserId } from './addon-host'
import type { Session } from './session'

/** Ends this browser's sessions with isolated addons, and then the page's. The caller renders `dialog`, which reports a failure. */
export function useSignOut(session: Pick<Session, 'token' | 'renew' | 'signOut' | 'signInAsOther'>) {
  const [failure, setFailure] = useState<{ error: ApiError; finish: () => Promise<void> }>()

  const leave = async (finish: () => Promise<void>) => {
    setFailure(undefined)
    try {
      // An expired session must not start a new sign-in here.
      await new Api({ bearer: { token: session.token, renew: session.renew, ended: () => undefined } }).endSessions(
        browserId(false) ?? randomKey(),
      )
    } catch (err) {
      const error = asApiError(err)
      // A server without the endpoint has no sessions, and neither has a blocked user.
      if (error.code !== 'not-found' && error.code !== 'forbidden') return setFailure({ error, finish })
    }
    await finish()
  }

  return {
    signOut: () => void leave(session.signOut),
    /** Signs in as another user, who then returns to `address`. */
    switchUser: (address: string) => void leave(() => session.signInAsOther(address)),
    dialog: failure ? (
      <Dialog
        title="Cannot sign you out of your applications"
        onClose={() => setFailure(undefined)}
        actions={
          <>
            <Button onClick={() => void failure.finish()}>Sign out anyway</Button>
            <Button variant="primary" icon="again" onClick={() => void leave(failure.finish)}>
              Try again
            </Button>
          </>
        }
      >
        <p role="alert">{capitalize(failure.error.message)}</p>
        <p className="soft">
          If you sign out anyway, applications that you opened stay signed in until their sessions expire.
        </p>
      </Dialog>
    ) : null,
  }
}
