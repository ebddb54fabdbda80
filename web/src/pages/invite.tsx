import { useState } from 'react'
import { randomKey, type Api } from '../api/client'
import type { Account, AccountChange, User } from '../api/types'
import { useAction } from '../flow/action'
import { pathOf } from '../router'
import { useServices } from '../services'
import { Button, Dialog, Notice, TextInput } from '../ui'
import { AccessReport, TokenWarning } from './access-report'
import { ErrorNotice } from './common'
import { useRoleFields, type OwnRoles } from './roles'
import { SecretDialog } from './secret-dialog'

interface Link {
  url: string
  account: Account
}

/** Applies a change, and returns the link with which the person chooses a password. The server gets only its hash. */
async function createLink(api: Api, change: AccountChange): Promise<Link> {
  const secret = randomKey()
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(secret))
  const account = await api.changeAccount({
    ...change,
    linkHash: Array.from(new Uint8Array(digest), (b) => b.toString(16).padStart(2, '0')).join(''),
  })
  return { url: `${window.location.origin}${pathOf({ page: 'welcome' })}#${secret}`, account }
}

function LinkDialog({ link: { url, account }, onClose }: { link: Link; onClose: () => void }) {
  return (
    <SecretDialog title={`Invite ${account.email}`} label="Link" secret={url} onClose={onClose}>
      {account.warnings?.map((warning) => (
        <Notice key={warning} kind="warn" title={warning} />
      ))}
      <AccessReport report={account.accessEnded} />
      <p>Send them this link privately. It sets their password once, within seven days.</p>
    </SecretDialog>
  )
}

/** Adds a person to the bundled provider. */
export function AddPersonDialog({ own, onClose }: { own: OwnRoles; onClose: () => void }) {
  const { api } = useServices()
  const { run, error, disabledReason: busy } = useAction()
  const [email, setEmail] = useState('')
  const [name, setName] = useState('')
  const { roles, fields } = useRoleFields([], own)
  const [link, setLink] = useState<Link>()
  if (link) return <LinkDialog link={link} onClose={onClose} />
  const change = {
    action: 'add',
    user: email.trim(),
    name: name.trim(),
    roles,
  }
  const action = (
    <Button
      variant="primary"
      disabledReason={busy ?? (change.user ? undefined : 'Enter an email address')}
      onClick={() => run(createLink(api, change), setLink)}
    >
      Add
    </Button>
  )
  return (
    <Dialog title="Add a person" busy={busy} onClose={onClose} actions={action}>
      <TextInput label="Email address" type="email" value={email} onChange={(e) => setEmail(e.target.value)} />
      <TextInput
        label="Name in applications"
        help="Leave empty for the part before the @"
        value={name}
        onChange={(e) => setName(e.target.value)}
      />
      {fields}
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}

export function ResetPasswordDialog({ user, onClose }: { user: User; onClose: () => void }) {
  const email = user.email ?? user.id
  const { api } = useServices()
  const { run, error, disabledReason: busy } = useAction(email)
  const [link, setLink] = useState<Link>()
  if (link) return <LinkDialog link={link} onClose={onClose} />
  const action = (
    <Button
      variant="danger"
      disabledReason={busy}
      onClick={() => run(createLink(api, { action: 'reset-password', user: email }), setLink)}
    >
      Reset
    </Button>
  )
  return (
    <Dialog title={`Reset the password of ${email}?`} busy={busy} onClose={onClose} actions={action}>
      <p>
        Their password, sign-ins and passwords for other clients end now. You get a link with which they choose a new
        password.
      </p>
      <TokenWarning user={user} />
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}
