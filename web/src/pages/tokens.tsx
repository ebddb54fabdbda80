import { useState } from 'react'
import type { Token } from '../api/types'
import { useAction } from '../flow/action'
import { useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Button, Card, Dialog, Select, Table, TextInput, useNow } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import { ErrorNotice, PageHeader } from './common'
import { Loaded } from './loaded'
import { SecretDialog } from './secret-dialog'
import { usageColumns } from './token-table'

/** Lists, creates and revokes the API tokens of scripts. */
export default function TokensPage() {
  const list = useFetch(useServices().api.tokens)
  const now = useNow(15_000)
  const [dialog, setDialog] = useState<Token | 'create'>()
  const close = () => {
    setDialog(undefined)
    list.reload()
  }
  const columns = {
    Name: (t: Token) => (
      <>
        {t.name}
        {t.problem ? <p className="small warn-text">{capitalize(t.problem)}</p> : null}
      </>
    ),
    Owner: (t: Token) => sanitize(t.owner),
    ...usageColumns(now),
    Expires: (t: Token) => new Date(t.expiresAt).toLocaleDateString(),
    Actions: (t: Token) => (
      <Button small aria-label={`Revoke ${t.name}`} onClick={() => setDialog(t)}>
        Revoke
      </Button>
    ),
  }
  return (
    <>
      <PageHeader
        title="API tokens"
        pageKey="tokens"
        sub="Scripts pass a token in ZAE_TOKEN. It never has more rights than the admin who created it."
      />
      <Loaded from={list}>
        {({ tokens }) => (
          <Card
            foot={
              <Button variant="primary" onClick={() => setDialog('create')}>
                Create a token
              </Button>
            }
          >
            {tokens.length > 0 ? (
              <Table label="API tokens" rows={tokens} rowKey={(t) => t.id} columns={columns} />
            ) : (
              <p className="soft">No tokens yet</p>
            )}
          </Card>
        )}
      </Loaded>
      {dialog === 'create' ? <CreateDialog onClose={close} /> : null}
      {typeof dialog === 'object' ? <RevokeDialog token={dialog} onClose={close} /> : null}
    </>
  )
}

function CreateDialog({ onClose }: { onClose: () => void }) {
  const { api } = useServices()
  const { run, error, disabledReason: busy } = useAction()
  const [name, setName] = useState('')
  const [role, setRole] = useState('admin')
  const [addons, setAddons] = useState('')
  const [days, setDays] = useState(90)
  const [created, setCreated] = useState<Token>()
  if (created?.token) {
    return (
      <SecretDialog title={`${created.name} is created`} label="Token" secret={created.token} onClose={onClose}>
        <p>Store it as a secret of your pipeline, and pass it in ZAE_TOKEN.</p>
      </SecretDialog>
    )
  }
  const create = () =>
    run(
      api.createToken({
        name: name.trim(),
        role,
        days,
        addons: role === 'admin' ? addons.split(/[\s,]+/).filter(Boolean) : [],
      }),
      setCreated,
    )
  const action = (
    <Button variant="primary" disabledReason={busy ?? (name.trim() ? undefined : 'Name the token')} onClick={create}>
      Create
    </Button>
  )
  return (
    <Dialog title="Create a token" busy={busy} onClose={onClose} actions={action}>
      <TextInput
        label="Name"
        help="It appears in the audit log"
        value={name}
        onChange={(e) => setName(e.target.value)}
      />
      <Select label="Role" value={role} onChange={(e) => setRole(e.target.value)}>
        <option value="admin">Admin</option>
        <option value="viewer">Viewer</option>
      </Select>
      {role === 'admin' ? (
        <TextInput
          label="Addons"
          help="The only addons that it may change, separated by commas. Leave empty for all. It can still make them public, and bind any service, such as another addon’s database. A prefix such as shop-pr-* covers the names that start with it, and binds only the services that it creates for a temporary addon."
          value={addons}
          onChange={(e) => setAddons(e.target.value)}
        />
      ) : null}
      <Select label="Expires after" value={days} onChange={(e) => setDays(Number(e.target.value))}>
        {[7, 30, 90, 365].map((n) => (
          <option key={n} value={n}>
            {n} days
          </option>
        ))}
      </Select>
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}

function RevokeDialog({ token, onClose }: { token: Token; onClose: () => void }) {
  const { api } = useServices()
  const { run, error, disabledReason: busy } = useAction(token.name)
  const action = (
    <Button variant="danger" disabledReason={busy} onClick={() => run(api.revokeToken(token.id), onClose)}>
      Revoke
    </Button>
  )
  return (
    <Dialog title={`Revoke ${token.name}?`} busy={busy} onClose={onClose} actions={action}>
      <p>Scripts that use it stop working.</p>
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}
