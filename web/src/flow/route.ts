import { deepEqual, getOwn } from '../api/json'
import type { AddonRoute } from '../api/types'
import { sanitize } from '../ui/text'

export const isIsolated = (route: AddonRoute | undefined) => route?.mode === 'Isolated'

/** Leaves out empty fields, which have no effect. */
const settingsOf = (route: AddonRoute = { mode: 'Shared' }): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries<unknown>(route).filter(([, value]) => (Array.isArray(value) ? value.length > 0 : Boolean(value))),
  )

const withDefaults = (route: AddonRoute | undefined): Record<string, unknown> => ({
  access: 'SignedIn',
  ...settingsOf(route),
})

/**
 * Whether two routes have the same effect. An addon without one is shared. A missing access rule differs from SignedIn,
 * because it keeps deployed roles, and a chart can require a choice.
 */
export const sameRoute = (a: AddonRoute | undefined, b: AddonRoute | undefined) =>
  deepEqual(settingsOf(a), settingsOf(b))

/** A three-way merge: only the settings that ours has changed replace theirs. Access and roles are one setting. */
export function mergeRoutes(
  base: AddonRoute | undefined,
  ours: AddonRoute,
  theirs: AddonRoute | undefined,
): AddonRoute {
  // A shared route has no other settings.
  if (!isIsolated(ours) || !isIsolated(theirs)) return ours

  const before = withDefaults(base)
  const after = withDefaults(ours)
  const edited = Object.keys({ ...before, ...after }).filter((key) => !deepEqual(before[key], after[key]))
  // Anyone can read a shared addon, so isolating it also chooses against public access.
  const endsPublicAccess = !isIsolated(base) && theirs?.access === 'Public'
  if (endsPublicAccess || edited.includes('access') || edited.includes('roles')) edited.push('access', 'roles')

  const edits = Object.fromEntries(edited.map((key) => [key, getOwn<unknown>(ours, key)]))
  return { ...theirs, ...edits, mode: ours.mode }
}

/** Quotes a name with a comma, which would otherwise read as two roles. */
const roleName = (role: string) => (role.includes(',') ? JSON.stringify(role) : role)

/** Describes who can open the paths that need a sign-in. */
const admittedText = ({ roles = [] }: AddonRoute) =>
  roles.length > 0 ? `Users with the role ${sanitize(roles.map(roleName).join(' or '))}` : 'Any signed-in user'

/** Whether a route is public except for its sign-in paths, which its roles then guard. */
export const isPartlyPublic = ({ access, signInPaths = [] }: Pick<AddonRoute, 'access' | 'signInPaths'>) =>
  access === 'Public' && signInPaths.length > 0

type RouteFacts = Record<string, string | undefined>

/** Splits a route's facts into those about who can open the addon, and zae's own wiring. */
export function splitRouteFacts(route: AddonRoute | undefined): { access: RouteFacts; wiring: RouteFacts } {
  const { Mode, 'OpenID Connect callbacks': callbacks, 'User header': header, ...access } = routeFacts(route)
  return { access, wiring: { Mode, 'OpenID Connect callbacks': callbacks, 'User header': header } }
}

/** Describes a route as labeled facts. */
export function routeFacts(route: AddonRoute | undefined): RouteFacts {
  if (!route) return {}
  if (!isIsolated(route))
    return {
      Mode: 'Shared: it runs on the portal’s origin and can act as its users',
      Access: 'Anyone can read its pages, without sign-in',
    }
  const peers = route.peers?.map(({ namespace, podLabels = {} }) =>
    [namespace, ...Object.entries(podLabels).map((label) => label.join('='))].filter(Boolean).join(' '),
  )
  return {
    Mode: 'Isolated',
    Access: route.access === 'Public' ? 'Anyone, without sign-in' : admittedText(route),
    'Pass-through': route.passThrough ? 'All requests, without sign-in' : undefined,
    'OpenID Connect callbacks': route.oidcCallbacks?.join(', '),
    'Public paths': route.publicPaths?.join(', '),
    'Sign-in paths': route.signInPaths?.join(', '),
    'Access to sign-in paths': isPartlyPublic(route) ? admittedText(route) : undefined,
    Passwords: route.passwords ? 'Allowed for other clients' : undefined,
    'User header': route.userHeader,
    'Groups sent': route.groups?.map(sanitize).join(', '),
    'Own clients': route.clients?.map(sanitize).join(', '),
    Peers: peers?.join(', '),
  }
}
