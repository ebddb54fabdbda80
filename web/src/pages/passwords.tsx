import { useState } from 'react'
import type { Api } from '../api/client'
import type { NewPassword, Password, PasswordAddon, Passwords } from '../api/types'
import { useRequest } from '../flow/request'
import type { Fetched } from '../flow/watch'
import { Ago, Button, Card, count, Dialog, Facts, Select, Table, TextInput, useNow } from '../ui'
import { sanitize } from '../ui/text'
import { ErrorNotice } from './common'
import { SecretDialog } from './secret-dialog'

interface TableProps {
  passwords: Password[]
  busy?: string | undefined
  onRevoke: (password: Password) => void
}

export function PasswordTable({ passwords, busy, onRevoke }: TableProps) {
  const now = useNow(15_000)
  const columns = {
    Application: (p: Password) => p.addon,
    Client: (p: Password) => sanitize(p.name),
    Created: (p: Password) => <Ago at={p.createdAt} now={now} />,
    Used: (p: Password) => (p.usedAt ? <Ago at={p.usedAt} now={now} /> : 'Never'),
    Actions: (p: Password) => (
      <Button
        small
        disabledReason={busy}
        aria-label={`Revoke ${sanitize(p.name)} for ${p.addon}`}
        onClick={() => onRevoke(p)}
      >
        Revoke
      </Button>
    ),
  }
  return passwords.length > 0 ? (
    <Table label="Passwords" rows={passwords} rowKey={(p) => p.id} columns={columns} />
  ) : null
}

const durationText = (hours: number) =>
  hours >= 48 ? count(Math.floor(hours / 24), 'day') : count(Math.ceil(hours), 'hour')

/** Lets a user create and revoke their passwords. It is hidden if no application of theirs accepts one. */
export function OwnPasswords({ api, from: { doc, error, reload } }: { api: Api; from: Fetched<Passwords> }) {
  const [dialog, setDialog] = useState<Password | 'create'>()
  const close = () => {
    setDialog(undefined)
    reload()
  }
  if (!doc || doc.addons.length + doc.passwords.length === 0) return null
  return (
    <Card title="Passwords for other clients">
      <div className="stack">
        <p className="soft">
          Git, calendar apps and file managers need a password of their own.
          {doc.lifetimeSeconds
            ? ` Sign in here every ${durationText(doc.lifetimeSeconds / 3600)} to keep them working.`
            : null}
        </p>
        {error ? <ErrorNotice error={error} onRetry={reload} /> : null}
        <PasswordTable passwords={doc.passwords} onRevoke={setDialog} />
        <div className="row">
          {doc.addons.length > 0 ? <Button onClick={() => setDialog('create')}>Create a password</Button> : null}
        </div>
      </div>
      {dialog === 'create' ? <CreateDialog api={api} addons={doc.addons} onClose={close} /> : null}
      {typeof dialog === 'object' ? <RevokeDialog api={api} password={dialog} onClose={close} /> : null}
    </Card>
  )
}

function CreateDialog({ api, addons, onClose }: { api: Api; addons: PasswordAddon[]; onClose: () => void }) {
  const { run, busy, error } = useRequest()
  const [addon, setAddon] = useState(addons[0])
  const [name, setName] = useState('')
  const [created, setCreated] = useState<NewPassword>()
  if (!addon) return null
  if (created) return <CreatedDialog addon={addon} created={created} onClose={onClose} />
  const disabled = busy ?? (name.trim() ? undefined : 'Name the client')
  const create = () => run(api.createPassword({ addon: addon.name, name }).then(setCreated))
  const action = (
    <Button variant="primary" disabledReason={disabled} onClick={create}>
      Create
    </Button>
  )
  return (
    <Dialog title="Create a password" busy={busy} onClose={onClose} actions={action}>
      <Select
        label="Application"
        value={addon.name}
        disabled={Boolean(busy)}
        onChange={(e) => setAddon(addons.find((a) => a.name === e.target.value))}
      >
        {addons.map((a) => (
          <option key={a.name} value={a.name}>
            {sanitize(a.title)}
          </option>
        ))}
      </Select>
      <TextInput
        label="Client"
        help="A name by which you will recognize it, such as phone"
        value={name}
        onChange={(e) => setName(e.target.value)}
        onKeyDown={(e) => {
          if (e.key === 'Enter' && !disabled) create()
        }}
      />
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}

function CreatedDialog({
  addon,
  created,
  onClose,
}: {
  addon: PasswordAddon
  created: NewPassword
  onClose: () => void
}) {
  return (
    <SecretDialog
      title={`Connect a client to ${sanitize(addon.title)}`}
      label="Password"
      secret={created.password}
      onClose={onClose}
    >
      {addon.help ? <p>{sanitize(addon.help)}</p> : null}
      <Facts facts={{ Address: <code>{addon.url}</code>, 'User name': <code>{sanitize(created.username)}</code> }} />
    </SecretDialog>
  )
}

function RevokeDialog({ api, password, onClose }: { api: Api; password: Password; onClose: () => void }) {
  const { run, busy, error } = useRequest()
  const action = (
    <Button variant="danger" disabledReason={busy} onClick={() => run(api.revokePassword(password.id).then(onClose))}>
      Revoke
    </Button>
  )
  return (
    <Dialog title={`Revoke ${sanitize(password.name)}?`} busy={busy} onClose={onClose} actions={action}>
      <p>The client loses its access to {password.addon}.</p>
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}
