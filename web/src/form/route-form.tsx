import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import type { AddonRoute, Change } from '../api/types'
import { isIsolated, isPartlyPublic, sameRoute } from '../flow/route'
import { Card, Checkbox, Fold, Select, TextArea, TextInput } from '../ui'
import { debounceMs } from './edit-buffer'
import type { UnsavedTracker } from './unsaved'

interface Props {
  /** The route with the user's edits. */
  route: AddonRoute | undefined
  /** The settings to return to when the mode changes back to Isolated. */
  initial: AddonRoute | undefined
  /** The addon's host in the mode Isolated. */
  host: string
  disabled: boolean
  unsaved: UnsavedTracker
  onChange: (change: Change) => void
}

type TextField = 'roles' | 'publicPaths' | 'signInPaths' | 'oidcCallbacks' | 'userHeader' | 'groups'

interface Fields extends Record<TextField, string> {
  mode: string
  /** Empty if the route has no access rule. */
  access: string
  passThrough: boolean
  passwords: boolean
}

/** The CRD's patterns. */
const callback = /^(?!https?:)([a-z][a-z0-9.+-]*:)?\/[\w.~@+/:?&=-]*$/
const userHeader = /^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$/
const publicPath = /^(\/\.?[\w~@+-][\w.~@+-]*)+\/?$/

const noAccessRuleHelp =
  'Without a choice, deployed roles stay in force. If there are none, any signed-in user has access, unless the plan is refused.'
const signInRolesHelp =
  'One per line. A user needs any one of them for the sign-in paths. Leave empty to admit any signed-in user.'

function listOf(text: string, separator: RegExp): string[] | undefined {
  const items = text.split(separator).flatMap((item) => item.trim() || [])
  return items.length > 0 ? [...new Set(items)] : undefined
}

function pathError(paths: string[] | undefined): string | undefined {
  const invalid = paths?.find((path) => !publicPath.test(path))
  return invalid && `${invalid} is not a path prefix such as /api. Wildcards are not supported.`
}

/** A public addon has roles only for its sign-in paths. They keep their deployed values unless they are cleared explicitly. */
function parseRoles({ access, roles, signInPaths }: Fields, base: AddonRoute | undefined): string[] | undefined {
  if (access === 'Roles') return listOf(roles, /\n/)
  if (!isPartlyPublic({ access, signInPaths: listOf(signInPaths, /[\s,]/) })) return undefined
  return listOf(roles, /\n/) ?? (base?.roles && [])
}

function parse(fields: Fields, base: AddonRoute | undefined) {
  const { mode, access, publicPaths, passwords, ...more } = fields
  const route: AddonRoute =
    mode === 'Shared'
      ? { mode }
      : {
          ...base,
          mode,
          access: access || undefined,
          roles: parseRoles(fields, base),
          publicPaths: listOf(publicPaths, /[\s,]/),
          passwords: passwords || undefined,
          passThrough: more.passThrough || undefined,
          // These keep their deployed values unless they are cleared explicitly.
          signInPaths: listOf(more.signInPaths, /[\s,]/) ?? (base?.signInPaths && []),
          oidcCallbacks: listOf(more.oidcCallbacks, /[\s,]/) ?? (base?.oidcCallbacks && []),
          groups: listOf(more.groups, /\n/) ?? (base?.groups && []),
          userHeader: more.userHeader.trim() || (base?.userHeader && 'Remote-User'),
        }
  const invalid = route.oidcCallbacks?.find((uri) => !callback.test(uri))
  const errors = {
    roles: route.access === 'Roles' && !route.roles ? 'Enter at least one role' : undefined,
    publicPaths: pathError(route.publicPaths),
    signInPaths: pathError(route.signInPaths),
    oidcCallbacks: invalid && `${invalid} is not a path such as /oauth/callback, or a native application’s URI`,
    userHeader:
      route.userHeader && !userHeader.test(route.userHeader) ? 'Enter a header that starts with X-' : undefined,
  }
  return { route, errors, valid: !Object.values(errors).some(Boolean) }
}

/** The link Change access leads to this form, past the chart's inputs. */
const isLinkTarget = () => window.location.hash === '#access'

/** Describes the paths that need no sign-in, if there are any. */
const publicPathsOf = (route: AddonRoute) => (route.passThrough ? 'All requests pass' : route.publicPaths?.join(', '))

/** Shows what a closed fold must not hide: the error of one of its fields, or else the public paths. */
function FoldedSummary({ route, errors }: Pick<ReturnType<typeof parse>, 'route' | 'errors'>) {
  const error = errors.publicPaths ?? errors.oidcCallbacks ?? errors.signInPaths ?? errors.userHeader
  return error ? <span className="bad-text">{error}</span> : publicPathsOf(route)
}

/** Edits an addon's route. Its peers and own clients are left as they are. */
export function RouteForm({ route, initial, host, disabled, unsaved, onChange }: Props) {
  // Holds the edited fields while they are invalid or being typed. The others follow the route, which may change.
  const [edit, setEdit] = useState<Partial<Fields>>()
  // Making an addon public drops its roles until it has a sign-in path, which is entered afterwards.
  const [lastRoles, setLastRoles] = useState<string[]>()
  const from = isIsolated(route) ? route : initial
  const fields: Fields = {
    mode: route?.mode ?? 'Shared',
    access: from?.access ?? '',
    roles: (from?.roles ?? lastRoles)?.join('\n') ?? '',
    publicPaths: from?.publicPaths?.join(', ') ?? '',
    passwords: from?.passwords ?? false,
    passThrough: from?.passThrough ?? false,
    signInPaths: from?.signInPaths?.join(', ') ?? '',
    oidcCallbacks: from?.oidcCallbacks?.join(', ') ?? '',
    groups: from?.groups?.join('\n') ?? '',
    userHeader: from?.userHeader ?? '',
    ...edit,
  }
  const { route: edited, errors, valid } = parse(fields, from)

  const send = (next: Partial<Fields>) => {
    const parsed = parse({ ...fields, ...next }, from)
    if (from?.roles) setLastRoles(parsed.route.access === 'Public' ? from.roles : undefined)
    if (parsed.valid && !sameRoute(parsed.route, route)) onChange({ route: parsed.route })
    return parsed.valid
  }
  const finish = (next: Partial<Fields>) => setEdit(send(next) ? undefined : next)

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

  const card = useRef<HTMLElement>(null)
  const [unfolded, setUnfolded] = useState(() => isLinkTarget() && publicPathsOf(edited) !== undefined)
  useEffect(() => {
    if (!isLinkTarget()) return
    card.current?.scrollIntoView({ block: 'start' })
    card.current?.focus({ preventScroll: true })
  }, [])

  const text = (name: TextField) => ({
    value: fields[name],
    readOnly: disabled,
    onChange: (e: { target: { value: string } }) => setEdit({ ...edit, [name]: e.target.value }),
    onBlur: () => finish({ ...edit }),
  })
  return (
    <Card title="Address and access" focusRef={card}>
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
          onChange={(e) => finish({ ...edit, mode: e.target.value })}
        >
          <option value="Isolated">Isolated: on its own host</option>
          <option value="Shared">Shared: on the portal’s origin</option>
        </Select>
        {fields.mode === 'Isolated' ? (
          <>
            <Select
              label="Access"
              help={fields.access === '' ? noAccessRuleHelp : undefined}
              value={fields.access}
              disabled={disabled}
              onChange={(e) => finish({ ...edit, access: e.target.value })}
            >
              {from?.access ? null : <option value="">Not chosen</option>}
              <option value="SignedIn">Any signed-in user</option>
              <option value="Roles">Users with a role</option>
              <option value="Public">Anyone, without sign-in</option>
            </Select>
            {fields.access === 'Roles' || isPartlyPublic(edited) ? (
              <TextArea
                label="Roles"
                help={fields.access === 'Roles' ? 'One per line. A user needs any one of them.' : signInRolesHelp}
                rows={2}
                error={errors.roles}
                {...text('roles')}
              />
            ) : null}
            <Fold
              plain
              title="Public paths and sign-in"
              summary={!unfolded && <FoldedSummary route={edited} errors={errors} />}
              open={unfolded}
              onToggle={setUnfolded}
            >
              <div className="stack">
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
                  onChange={(e) => finish({ ...edit, passwords: e.target.checked })}
                />
                <Checkbox
                  label="Let all requests through"
                  help="Exposes the application, which must then check its own clients. The access rule decides only who gets an identity."
                  checked={fields.passThrough}
                  disabled={disabled}
                  onChange={(e) => finish({ ...edit, passThrough: e.target.checked })}
                />
                <TextInput
                  label="OpenID Connect callbacks"
                  help="The application’s redirect paths. Separate them with commas."
                  error={errors.oidcCallbacks}
                  {...text('oidcCallbacks')}
                />
                <TextInput
                  label="Sign-in paths"
                  help="Prefixes that always need a sign-in. Separate them with commas."
                  error={errors.signInPaths}
                  {...text('signInPaths')}
                />
                <TextInput
                  label="User header"
                  help="Also carries the user’s name"
                  error={errors.userHeader}
                  {...text('userHeader')}
                />
                <TextArea
                  label="Groups sent"
                  help="One per line. The addon learns only these of a user’s groups. This does not limit who can open it; roles do."
                  rows={2}
                  {...text('groups')}
                />
              </div>
            </Fold>
          </>
        ) : null}
      </div>
    </Card>
  )
}
