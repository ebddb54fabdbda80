import { deepEqual } from '../api/json'
import type { AddonRoute } from '../api/types'
import { sanitize } from '../ui/text'

export const isIsolated = (route: AddonRoute | undefined) => route?.mode === 'Isolated'

const withDefaults = ({ mode, access = 'SignedIn', roles = [], publicPaths = [], peers = [] }: AddonRoute = { mode: 'Shared' }) => ({
  mode,
  access,
  roles,
  publicPaths,
  peers,
})

/** Whether two routes have the same effect. An addon without one is shared. */
export const sameRoute = (a: AddonRoute | undefined, b: AddonRoute | undefined) => deepEqual(withDefaults(a), withDefaults(b))

function accessText({ access, roles = [] }: AddonRoute): string {
  if (access === 'Roles') return `Users with the role ${sanitize(roles.join(' or '))}`
  return access === 'Public' ? 'Anyone, without sign-in' : 'Any signed-in user'
}

/** Describes a route as labeled facts. */
export function routeFacts(route: AddonRoute | undefined): Record<string, string | undefined> {
  if (!route) return {}
  if (!isIsolated(route))
    return { Mode: 'Shared: it runs on the portal’s origin and can act as its users', Access: 'Anyone can read its pages, without sign-in' }
  const peers = route.peers?.map(({ namespace, podLabels = {} }) =>
    [namespace, ...Object.entries(podLabels).map((label) => label.join('='))].filter(Boolean).join(' '),
  )
  return { Mode: 'Isolated', Access: accessText(route), 'Public paths': route.publicPaths?.join(', '), Peers: peers?.join(', ') }
}
