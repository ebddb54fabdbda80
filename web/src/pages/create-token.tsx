import { useId, useState, type SyntheticEvent } from 'react'
import type { Token } from '../api/types'
import { useAction } from '../flow/action'
import { useDebounced, useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Button, Dialog, Notice, Select, TextInput } from '../ui'
import { sanitize } from '../ui/text'
import { ErrorNotice } from './common'
import { SecretDialog } from './secret-dialog'

const namesIn = (text: string) => text.split(/[\s,]+/).filter(Boolean)

/** Creates an API token, and shows it once. It starts from the role with the fewest permissions. */
export function CreateTokenDialog({ onClose }: { onClose: () => void }) {
  const { api } = useServices()
  const { run, error, disabledReason: busy } = useAction()
  const form = useId()
  const [name, setName] = useState('')
  const [scope, setScope] = useState('viewer')
  const [typedAddons, setTypedAddons] = useState('')
  const [days, setDays] = useState(90)
  const [created, setCreated] = useState<Token>()
  if (created?.token) {
    return (
      <SecretDialog title={`${created.name} is created`} label="Token" secret={created.token} onClose={onClose}>
        <p>Store it as a secret of your pipeline, and pass it in ZAE_TOKEN.</p>
        <UnknownAddons names={created.addons ?? []} />
      </SecretDialog>
    )
  }
  const limited = scope === 'some'
  const addons = limited ? namesIn(typedAddons) : []
  const missingName = name.trim() ? undefined : 'Name the token'
  const missingAddons = limited && addons.length === 0 ? 'Name its addons' : undefined
  const disabledReason = busy ?? missingName ?? missingAddons
  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    if (disabledReason) return
    run(api.createToken({ name: name.trim(), role: scope === 'viewer' ? 'viewer' : 'admin', days, addons }), setCreated)
  }
  const action = (
    <Button type="submit" form={form} variant="primary" disabledReason={disabledReason}>
      Create
    </Button>
  )
  return (
    <Dialog title="Create a token" busy={busy} onClose={onClose} actions={action}>
      <form id={form} className="stack" onSubmit={submit}>
        <TextInput
          label="Name"
          help="It appears in the audit log"
          value={name}
          onChange={(e) => setName(e.target.value)}
        />
        <Select label="Role" value={scope} onChange={(e) => setScope(e.target.value)}>
          <option value="viewer">Viewer</option>
          <option value="some">Admin of some addons</option>
          <option value="all">Admin of all addons and services</option>
        </Select>
        {limited ? <AddonsField text={typedAddons} onChange={setTypedAddons} /> : null}
        <Select label="Expires after" value={days} onChange={(e) => setDays(Number(e.target.value))}>
          {[7, 30, 90, 365].map((n) => (
            <option key={n} value={n}>
              {n} days
            </option>
          ))}
        </Select>
      </form>
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}

function AddonsField({ text, onChange }: { text: string; onChange: (text: string) => void }) {
  const settled = useDebounced(text, 800)
  return (
    <>
      <TextInput
        label="Addons"
        help="The only addons that it may change, separated by commas. It can still make them public, and bind any service, such as another addon’s database. A prefix such as shop-pr-* covers the names that start with it, and binds only the services that it creates for a temporary addon."
        value={text}
        onChange={(e) => onChange(e.target.value)}
      />
      <UnknownAddons names={namesIn(settled)} />
    </>
  )
}

/** A token may name an addon that its pipeline adds later, so this only points out a possible typo. */
function UnknownAddons({ names }: { names: string[] }) {
  const { doc } = useFetch(useServices().api.addons)
  const unknown = names.filter((name) => !name.endsWith('-*') && doc?.addons.every((addon) => addon.name !== name))
  if (unknown.length === 0) return null
  return (
    <Notice kind="warn" live title={`No addon is named ${sanitize(unknown.join(' or '))}`}>
      <p>Check the spelling. The token can add an addon with that name.</p>
    </Notice>
  )
}
