import { useCallback, useState } from 'react'
import type { User, UserSession } from '../api/types'
import { useAction } from '../flow/action'
import { useDebounced, useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Ago, Badge, Button, Card, Checkbox, Dialog, Facts, Notice, Table, TextInput, useNow, type Tone } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import { ErrorNotice, PageHeader } from './common'
import { AddPersonDialog, ResetPasswordDialog } from './invite'
import { Loaded } from './loaded'
import { PasswordTable } from './passwords'
import { SignInTable } from './sign-ins'

const pageSize = 50
const tones: Record<string, Tone> = { active: 'good', blocked: 'bad', 'needs-name': 'warn', 'needs-password': 'warn' }

const survivesBlock = 'Not ended: keys and sessions that applications issued themselves, on their public paths'

const labelOf = (user: User) => sanitize(user.name ?? user.providerName ?? user.subject)
const statusOf = (user: User) => (
  <Badge plain tone={tones[user.status]}>
    {capitalize(user.status.replace('-', ' '))}
  </Badge>
)

/** Lists the people who have signed in, and lets an admin end their access or choose their names. */
export default function PeoplePage() {
  const [typed, setTyped] = useState('')
  const search = useDebounced(typed.trim())
  return (
    <>
      <PageHeader title="People" pageKey="people" sub="Everyone who has signed in or was added." />
      <div className="narrow">
        <TextInput type="search" label="Search" placeholder="Name or email address" value={typed} onChange={(e) => setTyped(e.target.value)} />
      </div>
      <People key={search} search={search} />
    </>
  )
}

function People({ search }: { search: string }) {
  const { api } = useServices()
  const now = useNow(15_000)
  const [offset, setOffset] = useState(0)
  const [managed, setManaged] = useState<User>()
  const [adding, setAdding] = useState(false)
  const list = useFetch(
    useCallback(
      (signal: AbortSignal) => api.users({ search, limit: String(pageSize), ...(offset ? { offset: String(offset) } : {}) }, signal),
      [api, search, offset],
    ),
  )
  const columns = {
    Name: labelOf,
    Email: (user: User) => sanitize(user.email ?? '–') + (user.emailWithheld ? ' (withheld)' : ''),
    Status: statusOf,
    Sessions: (user: User) => user.sessions.length,
    Passwords: (user: User) => user.passwords?.length ?? 0,
    Verified: (user: User) => (user.verifiedAt ? <Ago at={user.verifiedAt} now={now} /> : '–'),
    Actions: (user: User) => (
      <Button small aria-label={`Manage ${labelOf(user)}`} onClick={() => setManaged(user)}>
        Manage
      </Button>
    ),
  }
  return (
    <Loaded from={list}>
      {({ users, next, warning, bundled }) => (
        <>
          {warning ? <Notice kind="warn" title={capitalize(warning)} /> : null}
          <Card
            foot={
              <div className="row">
                {offset ? <Button onClick={() => setOffset(offset - pageSize)}>Previous</Button> : <Button onClick={list.reload}>Refresh</Button>}
                {next ? <Button onClick={() => setOffset(next)}>Next</Button> : null}
                {bundled ? (
                  <Button onClick={() => setAdding(true)}>Add a person</Button>
                ) : (
                  <span className="soft">Add people and set roles at your identity provider.</span>
                )}
              </div>
            }
          >
            {users.length > 0 ? <Table label="People" rows={users} rowKey={(user) => user.id} columns={columns} /> : <p className="soft">No people found</p>}
          </Card>
          {adding ? (
            <AddPersonDialog
              onClose={() => {
                setAdding(false)
                list.reload()
              }}
            />
          ) : null}
          {managed ? <PersonDialog user={managed} onChanged={list.reload} onClose={() => setManaged(undefined)} /> : null}
        </>
      )}
    </Loaded>
  )
}

function PersonDialog({ user, onChanged, onClose }: { user: User; onChanged: () => void; onClose: () => void }) {
  const { api, flash } = useServices()
  const label = labelOf(user)
  const { run, error, disabledReason: busy } = useAction(label)
  const [name, setName] = useState(user.name ?? '')
  const [take, setTake] = useState(false)
  const [resetting, setResetting] = useState(false)
  const blocked = user.status === 'blocked'
  const finish = () => {
    onClose()
    onChanged()
  }
  const report = (text: string, hint?: string) => {
    finish()
    flash({ kind: 'good', text, hint })
  }
  const change = (request: Promise<unknown>, text: string, hint?: string) => run(request, () => report(text, hint))
  const signOut = () =>
    run(api.endUserSessions(user.id), ({ remaining }) => report(`${label} is signed out`, remaining && `Not ended: ${remaining.join('; ')}`))
  if (resetting && user.email) return <ResetPasswordDialog email={user.email} onClose={finish} />
  const columns = {
    Application: (session: UserSession) => session.addon,
    Expires: (session: UserSession) => new Date(session.expiresAt).toLocaleString(),
    Actions: (session: UserSession) => (
      <Button small disabledReason={busy} onClick={() => change(api.endUserSessions(user.id, session.id), `A session of ${label} was ended`)}>
        End
      </Button>
    ),
  }
  const actions = (
    <>
      <Button disabledReason={busy} onClick={signOut}>
        End all sign-ins
      </Button>
      <Button
        variant={blocked ? 'primary' : 'danger'}
        disabledReason={busy}
        onClick={() =>
          change(api.patchUser(user.id, { blocked: !blocked }), `${label} is ${blocked ? 'unblocked' : 'blocked'}`, blocked ? undefined : survivesBlock)
        }
      >
        {blocked ? 'Unblock' : 'Block'}
      </Button>
    </>
  )
  return (
    <Dialog title={label} closeText="Close" busy={busy} onClose={onClose} actions={actions}>
      <Facts
        facts={{
          Status: statusOf(user),
          'At the provider': sanitize([user.providerName, user.fullName, user.email].filter(Boolean).join(', ')),
          Subject: sanitize(user.subject),
          Roles: sanitize(user.roles?.join(', ') ?? 'None'),
        }}
      />
      {user.emailWithheld ? (
        <Notice kind="warn" title="Applications do not receive this email address, because another person had it first">
          <p className="soft">
            To pass it on, with the accounts that applications find by it, run <code>zae user take-email {user.id}</code>.
          </p>
        </Notice>
      ) : null}
      {user.hasPassword && user.status !== 'removed' ? (
        <div className="row">
          <Button small onClick={() => setResetting(true)}>
            Reset password
          </Button>
        </div>
      ) : null}
      <SignInTable signIns={user.signIns ?? []} busy={busy} onEnd={({ id }) => change(api.endUserSessions(user.id, id), `A sign-in of ${label} was ended`)} />
      {user.sessions.length > 0 ? <Table label="Sessions" rows={user.sessions} rowKey={(session) => session.id} columns={columns} /> : null}
      <PasswordTable
        passwords={user.passwords ?? []}
        busy={busy}
        onRevoke={({ id }) => change(api.revokeUserPassword(user.id, id), `A password of ${label} was revoked`)}
      />
      <TextInput
        label="Name in applications"
        value={name}
        onChange={(e) => {
          setName(e.target.value)
          setTake(false)
        }}
      />
      {error ? <ErrorNotice error={error} /> : null}
      {error?.code === 'name-taken' ? (
        <Checkbox label="Take over this name and its accounts" checked={take} onChange={(e) => setTake(e.target.checked)} />
      ) : null}
      {name !== (user.name ?? '') ? (
        <div className="row">
          <p className="soft">An application that finds its users by name, and not through OpenID Connect, then opens another account.</p>
          <Button disabledReason={busy} onClick={() => change(api.patchUser(user.id, { name, take }), `Applications now see ${sanitize(name)}`)}>
            Set name
          </Button>
        </div>
      ) : null}
    </Dialog>
  )
}
