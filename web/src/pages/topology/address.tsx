import type { AddonChart } from '../../api/types'
import { AddressLink } from '../open-link'
import { Node, type State } from './node'

function stateOf(doc: AddonChart, down: boolean): State {
  if (doc.registrationError) return { tone: 'bad', text: 'Registration refused' }
  if (!doc.registered) return { tone: 'neutral', text: doc.phase === 'Ready' ? 'Registering' : 'Waiting for Ready' }
  // The component that is down may be a worker, which the address does not lead to.
  const hasReadyPod = doc.components.some((component) => component.ready > 0)
  if (down) return hasReadyPod ? { tone: 'warn', text: 'A component is down' } : { tone: 'bad', text: 'Unavailable' }
  if (doc.certificate?.ready === false) return { tone: 'warn', text: 'No certificate' }
  return { tone: 'good', text: 'Registered' }
}

/** Shows where users open an addon. It has no address until it is registered with a tile. */
export function AddressNode({ doc, down }: { doc: AddonChart; down: boolean }) {
  const missing = <span className="topology-none">{doc.registered ? 'No page of its own' : 'No address yet'}</span>
  return (
    <Node name={doc.url ? <AddressLink url={doc.url} /> : missing} state={stateOf(doc, down)}>
      {doc.registrationError ? <span className="small bad-text">{doc.registrationError}</span> : null}
    </Node>
  )
}
