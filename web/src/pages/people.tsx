import { useCallback, useState } from 'react'
import type { User, UserSession } from '../api/types'
import { useAction } from '../flow/action'
import { useDebounced, useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Ago, Badge, Button, Card, Checkbox, Dialog, Facts, Notice, Table, TextInput, useNow, type Tone } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import { ErrorNotice, PageHeader } from './common'
import { Loaded } from './loaded'
import { PasswordTable } from './passwords'

const pageSize = 50
const tones: Record<string, Tone> = { active: 'good', blocked: 'bad', 'needs-name': 'warn' }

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
      <PageHeader title="People" pageKey="people" sub="Everyone who has signed in. Accounts and roles are managed at the identity provider." />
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
  const list = useFetch(
    useCallback(
      (signal: AbortSignal) => api.users({ search, limit: String(pageSize), ...(offset ? { offset: String(offset) } : {}) }, signal),
      [api, search, offset],
    ),
  )
  const columns = {
    Name: labelOf,
    Email: (user: User) => sanitize(user.email ?? '–'),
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
      {({ users, next, warning }) => (
        <>
          {warning ? <Notice kind="warn" title={capitalize(warning)} /> : null}
          <Card
            foot={
              <div className="row">
                {offset ? <Button onClick={() => setOffset(offset - pageSize)}>Previous</Button> : <Button onClick={list.reload}>Refresh</Button>}
                {next ? <Button onClick={() => setOffset(next)}>Next</Button> : null}
              </div>
            }
          >
            {users.length > 0 ? <Table label="People" rows={users} rowKey={(user) => user.id} columns={columns} /> : <p className="soft">No people found</p>}
          </Card>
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
  const blocked = user.status === 'blocked'
  const change = (request: Promise<unknown>, text: string) =>
    run(request, () => {
      onClose()
      onChanged()
      flash({ kind: 'good', text })
    })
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
      <Button disabledReason={busy} onClick={() => change(api.endUserSessions(user.id), `The sessions of ${label} were ended`)}>
        End all sessions
      </Button>
      <Button
        variant={blocked ? 'primary' : 'danger'}
        disabledReason={busy}
        onClick={() => change(api.patchUser(user.id, { blocked: !blocked }), `${label} is ${blocked ? 'unblocked' : 'blocked'}`)}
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
          <p className="soft">Applications find accounts by this name, so it decides which accounts this person gets.</p>
          <Button disabledReason={busy} onClick={() => change(api.patchUser(user.id, { name, take }), `Applications now see ${sanitize(name)}`)}>
            Set name
          </Button>
        </div>
      ) : null}
    </Dialog>
  )
}
