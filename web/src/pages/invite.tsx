import { useState } from 'react'
import { randomKey, type Api } from '../api/client'
import type { AccountChange } from '../api/types'
import { useAction } from '../flow/action'
import { pathOf } from '../router'
import { useServices } from '../services'
import { Button, Dialog, TextInput } from '../ui'
import { ErrorNotice } from './common'
import { SecretDialog } from './secret-dialog'

/** Applies a change, and returns the link with which the person chooses a password. The server gets only its hash. */
async function createLink(api: Api, change: AccountChange): Promise<string> {
  const secret = randomKey()
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(secret))
  await api.changeAccount({ ...change, linkHash: Array.from(new Uint8Array(digest), (b) => b.toString(16).padStart(2, '0')).join('') })
  return `${window.location.origin}${pathOf({ page: 'welcome' })}#${secret}`
}

function LinkDialog({ email, link, onClose }: { email: string; link: string; onClose: () => void }) {
  return (
    <SecretDialog title={`Invite ${email}`} label="Link" secret={link} onClose={onClose}>
      <p>Send them this link privately. It sets their password once, within seven days.</p>
    </SecretDialog>
  )
}

/** Adds a person to the bundled provider. */
export function AddPersonDialog({ onClose }: { onClose: () => void }) {
  const { api } = useServices()
  const { run, error, disabledReason: busy } = useAction()
  const [email, setEmail] = useState('')
  const [name, setName] = useState('')
  const [roles, setRoles] = useState('')
  const [link, setLink] = useState<string>()
  if (link) return <LinkDialog email={email} link={link} onClose={onClose} />
  const change = {
    action: 'add',
    user: email.trim(),
    name: name.trim(),
    roles: roles
      .trim()
      .split(/\s*,\s*/)
      .filter(Boolean),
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
      <TextInput label="Name in applications" help="Leave empty for the part before the @" value={name} onChange={(e) => setName(e.target.value)} />
      <TextInput label="Roles" help="Optional, separated by commas" value={roles} onChange={(e) => setRoles(e.target.value)} />
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}

export function ResetPasswordDialog({ email, onClose }: { email: string; onClose: () => void }) {
  const { api } = useServices()
  const { run, error, disabledReason: busy } = useAction(email)
  const [link, setLink] = useState<string>()
  if (link) return <LinkDialog email={email} link={link} onClose={onClose} />
  const action = (
    <Button variant="danger" disabledReason={busy} onClick={() => run(createLink(api, { action: 'reset-password', user: email }), setLink)}>
      Reset
    </Button>
  )
  return (
    <Dialog title={`Reset the password of ${email}?`} busy={busy} onClose={onClose} actions={action}>
      <p>Their password, sign-ins, API tokens and passwords for other clients end now. You get a link with which they choose a new password.</p>
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}
