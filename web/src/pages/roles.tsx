import { useState } from 'react'
import type { User, Users } from '../api/types'
import { useAction } from '../flow/action'
import { useServices } from '../services'
import { Button, Dialog, Select, TextInput } from '../ui'
import { sanitize } from '../ui/text'
import { TokenWarning } from './access-report'
import { ErrorNotice } from './common'

/** The names of the roles that zae itself knows. */
export type OwnRoles = Pick<Users, 'adminRole' | 'viewerRole'>

/** Separates the role that decides a person's access to zae from the others. */
function split(roles: string[], { adminRole, viewerRole }: OwnRoles) {
  const access = [adminRole, viewerRole].find((role) => role && roles.includes(role)) ?? ''
  return { access, others: roles.filter((role) => role !== adminRole && role !== viewerRole) }
}

export function rolesText(roles: string[] | undefined, own: OwnRoles): string {
  const { access, others } = split(roles ?? [], own)
  if (access) others.unshift(access === own.adminRole ? 'zae admin' : 'zae viewer')
  return sanitize(others.join(', ')) || 'None'
}

/** Returns the fields that choose a person's roles, and the chosen roles. */
export function useRoleFields(initial: string[], own: OwnRoles) {
  const start = split(initial, own)
  const [access, setAccess] = useState(start.access)
  const [others, setOthers] = useState(start.others.join(', '))
  // A person can have both of zae's roles, and keeps them until another access is chosen.
  const ownRoles = access === start.access ? initial.filter((role) => !start.others.includes(role)) : [access]
  const roles = [...ownRoles, ...others.split(',').map((role) => role.trim())].filter(Boolean)
  const fields = (
    <>
      <Select label="Access to zae" value={access} onChange={(e) => setAccess(e.target.value)}>
        <option value="">User: opens applications</option>
        {own.viewerRole ? <option value={own.viewerRole}>Viewer: also reads the status of addons</option> : null}
        <option value={own.adminRole}>Admin: manages addons and people</option>
      </Select>
      <TextInput
        label="Roles in applications"
        help="Optional, separated by commas, such as family"
        value={others}
        onChange={(e) => setOthers(e.target.value)}
      />
    </>
  )
  return { roles, fields }
}

export function RolesDialog({
  user,
  label,
  own,
  onClose,
}: {
  user: User
  label: string
  own: OwnRoles
  onClose: () => void
}) {
  const { api, flash } = useServices()
  const { run, error, disabledReason: busy } = useAction(label)
  const before = user.roles ?? []
  const { roles, fields } = useRoleFields(before, own)
  const withdrawn = before.filter((role) => !roles.includes(role))
  const granted = roles.filter((role) => !before.includes(role))

  // The access to zae is one field, so an edit also replaces what another admin has chosen there.
  const editsAccess = split(roles, own).access !== split(before, own).access
  const ownRoles = [own.adminRole, own.viewerRole]
  const removed = editsAccess ? [...withdrawn, ...ownRoles] : withdrawn
  const added = editsAccess ? [...roles.filter((role) => ownRoles.includes(role)), ...granted] : granted

  // The list of people may be old, so the edits apply to the latest roles.
  const saveEdits = async () => {
    const { roles: latest = [] } = await api.user(user.id)
    const kept = latest.filter((role) => !removed.includes(role))
    return api.changeAccount({ action: 'set-roles', user: user.id, roles: [...new Set([...kept, ...added])] })
  }
  const save = () =>
    run(saveEdits(), ({ warnings }) => {
      onClose()
      flash({ kind: 'good', text: `The roles of ${label} are saved`, hint: warnings?.join('; ') })
    })
  const action = (
    <Button variant="primary" disabledReason={busy} onClick={save}>
      Save
    </Button>
  )
  return (
    <Dialog title={`Roles of ${label}`} busy={busy} onClose={onClose} actions={action}>
      {fields}
      {withdrawn.length > 0 ? <p>This withdraws: {rolesText(withdrawn, own)}</p> : null}
      {own.adminRole && withdrawn.includes(own.adminRole) ? <TokenWarning user={user} /> : null}
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}
