import { getOwn } from '../../api/json'
import type { TopologyService, TopologyVolume } from '../../api/types'
import { serviceId } from '../../flow/binding'
import { Link } from '../../router'
import { sanitize } from '../../ui/text'
import { Node, type State } from './node'

const volumeStates: Record<string, State> = {
  InUse: { tone: 'good', text: 'In use' },
  Waiting: { tone: 'busy', text: 'Waiting for its pod' },
  Unused: { tone: 'neutral', text: 'Not mounted', icon: 'info' },
  Kept: { tone: 'warn', text: 'Kept' },
  PendingDeletion: { tone: 'warn', text: 'Pending deletion' },
}

export function VolumeNode({ volume: { name, state, usedBy } }: { volume: TopologyVolume }) {
  const users = usedBy ? `, mounted by ${usedBy.join(', ')}` : ''
  return (
    <Node name={sanitize(name)} state={getOwn(volumeStates, state) ?? { tone: 'neutral', text: state, icon: 'info' }}>
      <span className="small soft">{sanitize(`Volume${users}`)}</span>
    </Node>
  )
}

const serviceTones: Record<string, State['tone']> = {
  Ready: 'good',
  Blocked: 'bad',
  Degraded: 'bad',
  Unavailable: 'bad',
  Missing: 'bad',
  Unknown: 'warn',
}

export function ServiceNode({ service }: { service: TopologyService }) {
  const { kind, name, state, engine } = service
  return (
    <Node
      name={<Link to={{ page: 'service', kind, name }}>{serviceId(service)}</Link>}
      state={{ tone: getOwn(serviceTones, state) ?? 'busy', text: state }}
    >
      <span className="small soft">{engine ? `Service, ${sanitize(engine)}` : 'Service'}</span>
    </Node>
  )
}
