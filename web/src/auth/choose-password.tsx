import { useState, type ReactNode } from 'react'
import { requestTimeoutMs, type Api } from '../api/client'
import { errorFromResponse, unreachable } from '../api/problem'
import type { Account } from '../api/types'
import { useRequest } from '../flow/request'
import { useFetch } from '../flow/watch'
import { ErrorNotice } from '../pages/common'
import { pathOf } from '../router'
import { Button, TextInput, useEvent } from '../ui'
import { AuthCard, Waiting } from './pages'

const minLength = 12

async function redeemLink(password: string, dryRun = false): Promise<Account> {
  const response = await fetch('/api/portal/link-password', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ secret: window.location.hash.slice(1), password, dryRun }),
    signal: AbortSignal.timeout(requestTimeoutMs),
  }).catch(() => Promise.reject(unreachable()))
  if (!response.ok) throw await errorFromResponse(response)
  return (await response.json()) as Account
}

const checkLink = () => redeemLink('', true)

/** Sets the password of the signed-in user or, without `api`, of the person whose link opened the page. */
export default function ChoosePasswordPage({ api }: { api?: Api }) {
  const [account, setAccount] = useState<Account>()
  const link = useFetch(api ? undefined : checkLink)
  const me = useFetch(api?.me)
  useEvent(window, 'hashchange', () => window.location.reload()) // another link was pasted into this tab
  const home = pathOf({ page: 'home' })
  if (account) {
    return (
      <AuthCard title="Your password is set">
        <p role="status">
          {api
            ? 'Your other browsers and CLIs are signed out. Your API tokens and passwords for other clients still work.'
            : `Sign in with it as ${account.email}.`}
        </p>
        <div className="row">
          <a className="button primary" href={api ? home : `${home}?login=1`}>
            {api ? 'Home' : 'Sign in'}
          </a>
        </div>
      </AuthCard>
    )
  }
  if (link.error) {
    const refused = link.error.status === 403
    return (
      <AuthCard title={refused ? 'This link cannot be used' : 'Cannot check your link'}>
        <ErrorNotice error={link.error} onRetry={refused ? undefined : link.reload} />
        <p>
          If you have already chosen a password, <a href={home}>sign in</a>.
        </p>
      </AuthCard>
    )
  }
  if (!api && !link.doc) return <Waiting label="Checking your link" />
  return (
    <AuthCard title="Choose a password">
      <PasswordForm
        email={(link.doc ?? me.doc)?.email}
        save={(password) => (api ? api.changePassword(password) : redeemLink(password)).then(setAccount)}
      >
        {api ? (
          <a className="button" href={home}>
            Cancel
          </a>
        ) : null}
      </PasswordForm>
    </AuthCard>
  )
}

function PasswordForm({
  email,
  save,
  children,
}: {
  email: string | undefined
  save: (password: string) => Promise<void>
  children: ReactNode
}) {
  const { run, busy, error } = useRequest()
  const [password, setPassword] = useState('')
  const [repeated, setRepeated] = useState('')
  const [submitted, setSubmitted] = useState(false)
  const tooShort = password.length < minLength ? `Enter at least ${minLength} characters` : undefined
  const differs = repeated === password ? undefined : 'The passwords differ'
  return (
    <form
      className="stack"
      onSubmit={(e) => {
        e.preventDefault()
        setSubmitted(true)
        if (!busy && !tooShort && !differs) run(save(password))
      }}
    >
      <TextInput label="You sign in as" autoComplete="username" readOnly value={email ?? ''} />
      <TextInput
        label="New password"
        help={`At least ${minLength} characters. Several unrelated words work well.`}
        error={submitted && tooShort}
        type="password"
        autoComplete="new-password"
        value={password}
        onChange={(e) => setPassword(e.target.value)}
      />
      <TextInput
        label="Repeat it"
        error={submitted && differs}
        type="password"
        autoComplete="new-password"
        value={repeated}
        onChange={(e) => setRepeated(e.target.value)}
      />
      {error ? <ErrorNotice error={error} /> : null}
      <div className="row">
        <Button type="submit" variant="primary" disabledReason={busy}>
          Set password
        </Button>
        {children}
      </div>
    </form>
  )
}
