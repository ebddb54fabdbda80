import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import type { AddonRoute, Change } from '../api/types'
import { isIsolated, sameRoute } from '../flow/route'
import { Card, Checkbox, Select, TextArea, TextInput } from '../ui'
import { debounceMs } from './edit-buffer'
import type { UnsavedTracker } from './unsaved'

interface Props {
  /** The route with the user's edits. */
  route: AddonRoute | undefined
  /** The settings to start from when the mode changes to Isolated. */
  initial: AddonRoute | undefined
  /** The addon's host in the mode Isolated. */
  host: string
  disabled: boolean
  unsaved: UnsavedTracker
  onChange: (change: Change) => void
}

interface Fields {
  mode: string
  access: string
  roles: string
  publicPaths: string
  passwords: boolean
}

/** The CRD's pattern. */
const publicPath = /^(\/\.?[\w~@+-][\w.~@+-]*)+\/?$/

function listOf(text: string, separator: RegExp): string[] | undefined {
  const items = text.split(separator).flatMap((item) => item.trim() || [])
  return items.length > 0 ? [...new Set(items)] : undefined
}

function parse({ mode, access, roles, publicPaths, passwords }: Fields, base: AddonRoute | undefined) {
  const route: AddonRoute =
    mode === 'Shared'
      ? { mode }
      : {
          ...base,
          mode,
          access,
          roles: access === 'Roles' ? listOf(roles, /\n/) : undefined,
          publicPaths: listOf(publicPaths, /[\s,]/),
          passwords: passwords || undefined,
        }
  const invalid = route.publicPaths?.find((path) => !publicPath.test(path))
  const errors = {
    roles: route.access === 'Roles' && !route.roles ? 'Enter at least one role' : undefined,
    publicPaths: invalid && `${invalid} is not a path prefix such as /api. Wildcards are not supported.`,
  }
  return { route, errors, valid: !errors.roles && !errors.publicPaths }
}

/** Edits an addon's mode, access rule and public paths. Its other settings are left as they are. */
export function RouteForm({ route, initial, host, disabled, unsaved, onChange }: Props) {
  // Holds the fields while they are invalid or being typed.
  const [edit, setEdit] = useState<Fields>()
  const from = isIsolated(route) ? route : initial
  const fields: Fields = edit ?? {
    mode: route?.mode ?? 'Shared',
    access: from?.access ?? 'SignedIn',
    roles: from?.roles?.join('\n') ?? '',
    publicPaths: from?.publicPaths?.join(', ') ?? '',
    passwords: from?.passwords ?? false,
  }
  const { route: edited, errors, valid } = parse(fields, from)

  const send = (next: Fields) => {
    const parsed = parse(next, from)
    if (parsed.valid && !sameRoute(parsed.route, route)) onChange({ route: parsed.route })
    return parsed.valid
  }
  const finish = (next: Fields) => setEdit(send(next) ? undefined : next)

  const sendTyped = useEffectEvent(send)
  useEffect(() => {
    if (!edit) return
    const timer = setTimeout(() => sendTyped(edit), debounceMs)
    return () => clearTimeout(timer)
  }, [edit])

  const flush = useRef<() => boolean>(() => true)
  const dirty = edit !== undefined && !(valid && sameRoute(edited, route))
  useLayoutEffect(() => {
    flush.current = () => !edit || send(edit)
  })
  useLayoutEffect(() => unsaved.setDirty('route', dirty), [unsaved, dirty])
  useEffect(() => unsaved.register('route', { send: () => flush.current(), drop: () => setEdit(undefined) }), [unsaved])

  const text = (name: 'roles' | 'publicPaths') => ({
    value: name === 'roles' ? fields.roles : fields.publicPaths,
    readOnly: disabled,
    onChange: (e: { target: { value: string } }) => setEdit({ ...fields, [name]: e.target.value }),
    onBlur: () => finish(fields),
  })
  return (
    <Card title="Address and access">
      <div className="form stack">
        <Select
          label="Mode"
          help={
            fields.mode === 'Isolated'
              ? `Served at ${host}, with an identity that is valid for this addon alone`
              : 'The addon can act as its users, including admins'
          }
          value={fields.mode}
          disabled={disabled}
          onChange={(e) => finish({ ...fields, mode: e.target.value })}
        >
          <option value="Isolated">Isolated: on its own host</option>
          <option value="Shared">Shared: on the portal’s origin</option>
        </Select>
        {fields.mode === 'Isolated' ? (
          <>
            <Select label="Access" value={fields.access} disabled={disabled} onChange={(e) => finish({ ...fields, access: e.target.value })}>
              <option value="SignedIn">Any signed-in user</option>
              <option value="Roles">Users with a role</option>
              <option value="Public">Anyone, without sign-in</option>
            </Select>
            {fields.access === 'Roles' ? (
              <TextArea label="Roles" help="One per line. A user needs any one of them." rows={2} error={errors.roles} {...text('roles')} />
            ) : null}
            <TextInput
              label="Public paths"
              help="Prefixes that need no sign-in, for the application’s own API clients. Separate them with commas."
              error={errors.publicPaths}
              {...text('publicPaths')}
            />
            <Checkbox
              label="Let users create passwords for clients such as Git"
              checked={fields.passwords}
              disabled={disabled}
              onChange={(e) => finish({ ...fields, passwords: e.target.checked })}
            />
          </>
        ) : null}
      </div>
    </Card>
  )
}
