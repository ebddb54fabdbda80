import type { CapabilityStatus, Service } from '../../api/types'
import { Link } from '../../router'
import { Badge, Fold, Table, type Tone } from '../../ui'
import { capitalize, sanitize, sentence } from '../../ui/text'

export const backToServices = { to: { page: 'services' }, text: 'Services' } as const

const phaseTones: Record<string, Tone> = { Ready: 'good', Blocked: 'bad', Degraded: 'bad', Unavailable: 'bad' }

export function ServicePhase({ service }: { service: Service }) {
  const phase = service.summary?.state ?? 'Progressing'
  return <Badge tone={phaseTones[phase] ?? 'busy'}>{phase}</Badge>
}

/** Returns why a service does not work, or is not ready yet. */
export function problemsOf({ status, summary }: Service): string[] {
  const problems = [summary?.controllerProblem, status.phase === 'Ready' ? undefined : status.message]
  for (const condition of status.conditions ?? []) {
    const failed = condition.status === 'False'
    // A gateway without models is connected, and has a message.
    if (condition.type === 'Connected' && condition.status === 'True') problems.push(condition.message)
    if (condition.type === 'Connected' && failed) problems.push(`the controller cannot connect: ${condition.message}`)
    if (['PasswordRotated', 'Licensed'].includes(condition.type) && failed) problems.push(condition.message)
  }
  if (summary?.patchedVersion) {
    problems.push(`it lacks security fixes; upgrade it to version ${summary.patchedVersion} or later`)
  }
  return [...new Set(problems)].flatMap((text) => (text ? [text] : []))
}

/** Links to consumers such as addon/notes or gateway/llm. */
export function Consumers({ ids = [] }: { ids: string[] | undefined }) {
  if (ids.length === 0) return <span className="faint">None</span>
  return (
    <span className="row tight">
      {ids.map((id) => {
        const [kind = '', name = ''] = id.split('/')
        if (!name) return <span key={id}>{id}</span> // zae itself
        return (
          <Link key={id} to={kind === 'addon' ? { page: 'addon', name } : { page: 'service', kind, name }}>
            {id}
          </Link>
        )
      })}
    </span>
  )
}

const capabilityColumns = {
  Operator: (c: CapabilityStatus) => c.name,
  Provenance: (c: CapabilityStatus) => <Expandable summary={capitalize(c.provenance)} items={c.evidence} />,
  Installed: (c: CapabilityStatus) => c.installedChartVersion ?? '–',
  Pinned: (c: CapabilityStatus) => c.bundledChartVersion ?? '–',
  Consumers: (c: CapabilityStatus) => <Expandable summary={String(c.consumers)} items={c.usedBy} />,
  State: (c: CapabilityStatus) => <CapabilityState capability={c} />,
}

/** Whether an operator is neither installed nor needed. */
export const isUnused = (c: CapabilityStatus) => c.provenance === 'absent' && c.consumers === 0

export function CapabilityTable({ capabilities }: { capabilities: CapabilityStatus[] }) {
  return (
    <div className="stack">
      <p className="small soft">
        zae upgrades and uninstalls the operators that it owns. It never changes an adopted operator.
      </p>
      <Table label="Operators" rows={capabilities} rowKey={(c) => c.name} columns={capabilityColumns} />
    </div>
  )
}

function CapabilityState({ capability: c }: { capability: CapabilityStatus }) {
  if (isUnused(c)) return <span className="faint">Installed on demand</span>
  const warnings = (c.conditions ?? []).filter((w) => w.type !== 'Ready' && w.status === 'True').map((w) => w.message)
  return (
    <>
      <Badge tone={c.ready ? 'good' : 'warn'}>{c.ready ? 'Ready' : 'Not ready'}</Badge>
      {[...new Set(c.ready || !c.message ? warnings : [c.message, ...warnings])].map((text) => (
        <p key={text} className="warn-text">
          {sentence(text, c.name)}
        </p>
      ))}
    </>
  )
}

function Expandable({ summary, items = [] }: { summary: string; items: string[] | undefined }) {
  if (items.length === 0) return summary
  return (
    <Fold plain title={summary}>
      <ul className="list-plain soft">
        {items.map((item) => (
          <li key={item}>{sanitize(item)}</li>
        ))}
      </ul>
    </Fold>
  )
}
