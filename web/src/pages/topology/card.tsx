import { useId, type ReactNode } from 'react'
import type { AddonChart, HealthProblem } from '../../api/types'
import { serviceId } from '../../flow/binding'
import { isDown } from '../../flow/problems'
import { useTopology } from '../../flow/topology'
import { useServices } from '../../services'
import { Badge, Card } from '../../ui'
import { Glyph } from '../../ui/icon'
import { RestartButton } from '../restart'
import { AddressNode } from './address'
import { ServiceNode, VolumeNode } from './data'
import { Workloads } from './workloads'
import './topology.css'

interface Props {
  doc: AddonChart
  /** The problems that the page shows. */
  problems: HealthProblem[]
}

const glyphs = {
  address: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18M3 12h18M12 3c-5 5-5 13 0 18 5-5 5-13 0-18',
  workloads: 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9',
  data: 'M4 6c0-4 16-4 16 0S4 10 4 6v12c0 4 16 4 16 0V6M4 12c0 4 16 4 16 0',
}

/** Draws an addon in the order of a request: its address, its workloads with their pods, and its volumes and services. */
export function TopologyCard(props: Props) {
  const { doc } = props
  const onlyPlanned = doc.suspended && !doc.lastAppliedChart && !hasWorkloads(doc)
  return onlyPlanned ? null : <DeployedTopology {...props} />
}

const hasWorkloads = ({ components, jobs, schedules = [] }: AddonChart) =>
  components.length + jobs.length + schedules.length > 0

function DeployedTopology({ doc, problems }: Props) {
  const { isAdmin } = useServices()
  const { doc: topology, error } = useTopology(doc)
  // The pods of an earlier response may be gone, so only the counts remain after an error.
  const workloads = error ? [] : (topology?.workloads ?? [])
  const podsUnknown = error?.message ?? topology?.podsUnknown
  const { volumes = [], services = [] } = topology ?? {}
  const restartAll = isAdmin && doc.components.length > 1 ? <RestartButton doc={doc} /> : null
  const observed = doc.observedGeneration >= doc.generation
  return (
    <Card title="Overview" aside={observed ? restartAll : <Badge tone="busy">Accepted</Badge>}>
      <Tier title="Address" glyph={glyphs.address}>
        <AddressNode doc={doc} down={isDown(problems)} />
      </Tier>
      {hasWorkloads(doc) ? (
        <Tier title="Workloads" glyph={glyphs.workloads} note={podsUnknown && `Pods are not shown: ${podsUnknown}`}>
          <Workloads doc={doc} problems={problems} workloads={workloads} />
        </Tier>
      ) : null}
      {volumes.length + services.length > 0 ? (
        <Tier title="Volumes and services" glyph={glyphs.data} sideBySide>
          {volumes.map((volume) => (
            <VolumeNode key={volume.name} volume={volume} />
          ))}
          {services.map((service) => (
            <ServiceNode key={serviceId(service)} service={service} />
          ))}
        </Tier>
      ) : null}
    </Card>
  )
}

interface TierProps {
  title: string
  glyph: string
  note?: string | undefined
  sideBySide?: boolean
  children: ReactNode
}

function Tier({ title, glyph, note, sideBySide, children }: TierProps) {
  const heading = useId()
  return (
    <div className="topology-tier">
      <span className="topology-mark">
        <Glyph path={glyph} />
      </span>
      <h3 id={heading}>{title}</h3>
      <ul className={sideBySide ? 'topology-nodes side-by-side' : 'topology-nodes'} aria-labelledby={heading}>
        {children}
      </ul>
      {note ? <p className="topology-note small soft">{note}</p> : null}
    </div>
  )
}
