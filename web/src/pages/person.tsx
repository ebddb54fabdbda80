import { useCallback, useState } from 'react'
import type { ApiError } from '../api/problem'
import type { Account, AccessEnded, User, UserSession } from '../api/types'
import { useAction } from '../flow/action'
import { useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Badge, Button, Checkbox, Command, Dialog, Facts, Notice, Table, TextInput, type Tone } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import { AccessReport, TokenWarning } from './access-report'
import { ErrorNotice } from './common'
import { ResetPasswordDialog } from './invite'
import { Loaded } from './loaded'
import { PasswordTable } from './passwords'
import { RolesDialog, rolesText, type OwnRoles } from './roles'
import { SignInTable } from './sign-ins'
import { TokenTable } from './token-table'

const tones: Record<string, Tone> = { active: 'good', blocked: 'bad', 'needs-name': 'warn', 'needs-password': 'warn' }

export const labelOf = (user: User) => sanitize(user.name ?? user.providerName ?? user.subject)
export const statusOf = (user: User) => (
  <Badge plain tone={tones[user.status]}>
    {capitalize(user.status.replace('-', ' '))}
  </Badge>
)

function linkText(expiresAt: string) {
  const expiry = new Date(expiresAt)
  return expiry > new Date() ? `Expires on ${expiry.toLocaleString()}` : 'Expired; reset the password for a new link'
}

/** Shows everything that gives a person access, and lets an admin change or end it. */
export function PersonDialog({
  user,
  own,
  onChanged,
  onClose,
}: {
  user: User
  own: OwnRoles
  onChanged: () => void
  onClose: () => void
}) {
  const { api, flash } = useServices()
  const label = labelOf(user)
  const { run, error, disabledReason: busy } = useAction(label)
  const [name, setName] = useState(user.name ?? '')
  const [take, setTake] = useState(false)
  const [step, setStep] = useState<'reset' | 'roles' | 'remove' | 'block'>()
  const [result, setResult] = useState<{ title: string; report: AccessEnded; offersBlock: boolean }>()
  const blocked = user.status === 'blocked'
  const removed = user.status === 'removed'
  const finish = () => {
    onClose()
    onChanged()
  }
  const succeed = (text: string, report?: AccessEnded, offersBlock = false) => {
    if (report && (report.ended ?? report.remaining)) {
      setResult({ title: text, report, offersBlock })
      return
    }
    finish()
    flash({ kind: 'good', text })
  }
  const change = (request: Promise<{ accessEnded?: AccessEnded }>, text: string) =>
    run(request, ({ accessEnded }) => succeed(text, accessEnded))
  const signOut = () =>
    run(api.endUserSessions(user.id), ({ accessEnded }) => succeed(`${label} is signed out`, accessEnded, !blocked))
  const toggleBlock = () =>
    change(api.patchUser(user.id, { blocked: !blocked }), `${label} is ${blocked ? 'unblocked' : 'blocked'}`)
  const confirmBlock = () => {
    onChanged() // a sign-out may have come first
    setResult(undefined)
    setStep('block')
  }
  const blockButton = (
    <Button
      variant={blocked ? 'primary' : 'danger'}
      disabledReason={busy}
      onClick={blocked ? toggleBlock : confirmBlock}
    >
      {blocked ? 'Unblock' : 'Block'}
    </Button>
  )
  if (result) {
    return (
      <Dialog
        key={result.title}
        title={result.title}
        closeText="Done"
        busy={busy}
        onClose={finish}
        actions={result.offersBlock ? blockButton : undefined}
      >
        <AccessReport report={result.report} />
        {error ? <ErrorNotice error={error} /> : null}
      </Dialog>
    )
  }
  if (step === 'reset') return <ResetPasswordDialog user={user} onClose={finish} />
  if (step === 'roles') return <RolesDialog user={user} label={label} own={own} onClose={finish} />
  if (step === 'remove')
    return (
      <RemoveDialog
        user={user}
        onRemoved={({ accessEnded }) => succeed(`${label} is removed`, accessEnded)}
        onClose={onClose}
      />
    )
  if (step === 'block')
    return <BlockDialog user={user} busy={busy} error={error} onConfirm={toggleBlock} onClose={onClose} />
  const columns = {
    Application: (session: UserSession) => session.addon,
    Expires: (session: UserSession) => new Date(session.expiresAt).toLocaleString(),
    Actions: (session: UserSession) => (
      <Button
        small
        disabledReason={busy}
        onClick={() => change(api.endUserSessions(user.id, session.id), `A session of ${label} was ended`)}
      >
        End
      </Button>
    ),
  }
  const actions = (
    <>
      <Button disabledReason={busy} onClick={signOut}>
        End all sign-ins
      </Button>
      {blockButton}
    </>
  )
  return (
    <Dialog title={label} closeText="Close" busy={busy} onClose={onClose} actions={removed ? undefined : actions}>
      <Facts
        facts={{
          Status: statusOf(user),
          'At the provider': sanitize(
            [...new Set([user.providerName, user.fullName, user.email])].filter(Boolean).join(', '),
          ),
          Subject: !user.hasPassword && sanitize(user.subject),
          Roles: rolesText(user.roles, own),
          Invitation: user.linkExpiresAt && linkText(user.linkExpiresAt),
        }}
      />
      {user.emailWithheld ? (
        <Notice kind="warn" title="Applications do not receive this email address, because another person had it first">
          <p className="soft">To pass it on, with the accounts that applications find by it, run:</p>
          <Command text={`zae user take-email ${user.id}`} />
        </Notice>
      ) : null}
      {user.hasPassword && !removed ? (
        <div className="row">
          <Button small onClick={() => setStep('roles')}>
            Change roles
          </Button>
          <Button small onClick={() => setStep('reset')}>
            Reset password
          </Button>
          <Button small onClick={() => setStep('remove')}>
            Remove
          </Button>
        </div>
      ) : null}
      {user.signIns ? <h3>Sign-ins</h3> : null}
      <SignInTable
        signIns={user.signIns ?? []}
        busy={busy}
        onEnd={({ id }) => change(api.endUserSessions(user.id, id), `A sign-in of ${label} was ended`)}
      />
      {user.sessions.length > 0 ? (
        <>
          <h3>Sessions on applications</h3>
          <Table label="Sessions" rows={user.sessions} rowKey={(session) => session.id} columns={columns} />
        </>
      ) : null}
      {user.passwords ? <h3>Passwords for other clients</h3> : null}
      <PasswordTable
        passwords={user.passwords ?? []}
        busy={busy}
        onRevoke={({ id }) =>
          run(api.revokeUserPassword(user.id, id), () => succeed(`A password of ${label} was revoked`))
        }
      />
      {user.tokens ? (
        <>
          <h3>API tokens</h3>
          <TokenTable tokens={user.tokens} />
        </>
      ) : null}
      <TextInput
        label="Name in applications"
        help={user.status === 'new' ? 'Set automatically when they first open an application' : undefined}
        value={name}
        onChange={(e) => {
          setName(e.target.value)
          setTake(false)
        }}
      />
      {error ? <ErrorNotice error={error} /> : null}
      {error?.code === 'name-taken' ? (
        <Checkbox
          label="Take over this name and its accounts, and end all access of its present holder"
          checked={take}
          onChange={(e) => setTake(e.target.checked)}
        />
      ) : null}
      {name !== (user.name ?? '') ? (
        <div className="row">
          <p className="soft">
            An application that finds its users by name, and not through OpenID Connect, then opens another account.
          </p>
          <Button
            disabledReason={busy}
            onClick={() => change(api.patchUser(user.id, { name, take }), `Applications now see ${sanitize(name)}`)}
          >
            Set name
          </Button>
        </div>
      ) : null}
    </Dialog>
  )
}

interface BlockProps {
  user: User
  busy: string | undefined
  error: ApiError | undefined
  onConfirm: () => void
  onClose: () => void
}

/** Confirms every block, because the person can create a credential at any time. It reads those that they have now. */
function BlockDialog({ user, busy, error, onConfirm, onClose }: BlockProps) {
  const { api } = useServices()
  const current = useFetch(useCallback(() => api.user(user.id), [api, user.id]))
  const loading = current.doc === undefined && current.error === undefined
  const action = (
    <Button variant="danger" disabledReason={loading ? 'Loading their credentials' : busy} onClick={onConfirm}>
      Block
    </Button>
  )
  return (
    <Dialog title={`Block ${labelOf(user)}?`} busy={busy} onClose={onClose} actions={action}>
      <p>They are signed out, and cannot sign in again. Any API token or password for another client is deleted.</p>
      <Loaded from={current}>{(doc) => <DeletedCredentials user={doc} />}</Loaded>
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}

function DeletedCredentials({ user }: { user: User }) {
  if (!user.tokens && !user.passwords) return null
  return (
    <>
      <p className="warn-text">These are deleted, and unblocking does not bring them back:</p>
      <ul className="bullets">
        {user.tokens?.map((token) => (
          <li key={token.id}>API token {sanitize(token.name)}</li>
        ))}
        {user.passwords?.map((password) => (
          <li key={password.id}>
            Password {sanitize(password.name)} for {password.addon}
          </li>
        ))}
      </ul>
    </>
  )
}

function RemoveDialog({
  user,
  onRemoved,
  onClose,
}: {
  user: User
  onRemoved: (account: Account) => void
  onClose: () => void
}) {
  const { api } = useServices()
  const { run, error, disabledReason: busy } = useAction(labelOf(user))
  const action = (
    <Button
      variant="danger"
      disabledReason={busy}
      onClick={() => run(api.changeAccount({ action: 'remove', user: user.id }), onRemoved)}
    >
      Remove
    </Button>
  )
  return (
    <Dialog title={`Remove ${labelOf(user)}?`} busy={busy} onClose={onClose} actions={action}>
      <p>They are signed out, and their passwords and roles are deleted. Applications keep their data.</p>
      <TokenWarning user={user} />
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}
