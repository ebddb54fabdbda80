import type { ReactNode } from 'react'
import type { AddonChart, Change, ObjectDiff, Plan, PlanEntry, Workload } from '../api/types'
import { chartFailed, countBlockers } from '../flow/plan-errors'
import { describeReference } from '../flow/reference'
import { entriesAt, isKeptData, sortObjects, nameOf } from '../flow/plan-rows'
import { isIsolated, routeFacts, splitRouteFacts } from '../flow/route'
import { Badge, Card, count, Fold, Notice, Table, Facts } from '../ui'
import { sanitize, sentence } from '../ui/text'
import { AppVersion, ReleaseNotes, signerOf } from './chart-facts'
import { ChangeChart } from './plan-alerts'
import { ObjectChanges } from './plan-changes'
import { EntryList } from './plan-entries'

interface Props {
  doc: AddonChart
  diff: ObjectDiff[]
}

/** Edits the draft, if it can be edited. */
type OnChange = ((change: Change) => void) | undefined

/** Shows what a plan changes, which directly follows its alerts. The children describe the services that it creates. */
export function PlanLead({ doc, diff, onChange, children }: Props & { onChange?: OnChange; children?: ReactNode }) {
  const { plan } = doc
  if (!plan) return null
  return (
    <div className="plan-lead stack tight">
      {doc.backupWarning && countBlockers(plan) === 0 ? (
        <Notice>
          <p className="small soft">{sentence(doc.backupWarning)}</p>
        </Notice>
      ) : null}
      {doc.temporary && doc.lastAppliedChart ? (
        <Notice>
          <p className="small soft">This addon is temporary, so it is not backed up before the change.</p>
        </Notice>
      ) : null}
      <Overview doc={doc} plan={plan} onChange={onChange} />
      {children}
      <Objects doc={doc} diff={diff} />
    </div>
  )
}

/** Shows the rest of a plan. */
export function PlanSections({ doc }: Pick<Props, 'doc'>) {
  const { plan } = doc
  if (!plan) return null
  return (
    <>
      <Workloads plan={plan} />
      <Details doc={doc} plan={plan} />
    </>
  )
}

function Objects({ doc: { plan, planSummary, lastAppliedChart }, diff }: Props) {
  if (!plan || !planSummary) return null
  return <ObjectChanges plan={plan} summary={planSummary} diff={diff} open={lastAppliedChart !== undefined} />
}

/** Describes a new addon, or what is new for a deployed one. */
function Overview({ doc, plan, onChange }: { doc: AddonChart; plan: Plan; onChange: OnChange }) {
  const { chart = {} } = plan
  const isNew = !doc.lastAppliedChart
  const appVersion = sanitize(doc.planSummary?.appVersion ?? chart.appVersion ?? '')
  // A refused plan may not have rendered the application's image.
  const appChanges =
    countBlockers(plan) === 0 && doc.appVersion !== undefined && appVersion !== '' && doc.appVersion !== appVersion
  const version = chart.version ? (
    <>
      {sanitize(chart.version)}
      <AppVersion version={appVersion} />
    </>
  ) : (
    appVersion
  )
  const facts = isNew
    ? { Version: version, ...applicationFacts(doc, plan) }
    : { Application: appChanges && sanitize(`${doc.appVersion} → ${appVersion}`) }
  const shownElsewhere = (entry: PlanEntry) => isKeptData(entry) || (entry.kind === 'access' && accessInOverview(doc))
  const notes = entriesAt(doc, 'note').filter((entry) => !shownElsewhere(entry))
  const warnings = entriesAt(doc, 'warning')
  const hasFacts = isNew || appChanges
  if (!hasFacts && notes.length + warnings.length === 0 && !doc.releaseNotes?.length) return null
  return (
    <Card title={isNew ? sanitize(chart.annotations?.['zaentrum.io/title'] || chart.name || doc.name) : 'What changes'}>
      <div className="stack">
        {isNew && chart.description ? <p>{sanitize(chart.description)}</p> : null}
        {hasFacts ? <Facts facts={facts} /> : null}
        {!isNew && doc.releaseNotes?.length ? <ReleaseNotes notes={doc.releaseNotes} /> : null}
        <EntryList label="other effects" addon={doc.name} entries={notes} />
        {warnings.length > 0 ? (
          <div className="stack tight small">
            <h3 className="warn-text">Warnings</h3>
            <EntryList label="warnings" addon={doc.name} entries={warnings} onChange={onChange} />
          </div>
        ) : null}
        {isNew && !chartFailed(doc) ? <ChangeChart name={doc.name} isNew={doc.generation === 0} /> : null}
      </div>
    </Card>
  )
}

/** Whether the overview lists who can open the addon. It does for a new one, unless an alert says so. */
function accessInOverview(doc: AddonChart): boolean {
  return !doc.lastAppliedChart && !entriesAt(doc, 'alert').some((entry) => entry.kind === 'access')
}

/** A plan can be refused for its missing access rule, so the default does not describe it. */
function accessFacts(plan: Plan) {
  const { access } = splitRouteFacts(plan.route)
  const unchosen = isIsolated(plan.route) && !plan.route?.access && countBlockers(plan) > 0
  return unchosen ? { ...access, Access: 'Not chosen' } : access
}

function applicationFacts(doc: AddonChart, plan: Plan) {
  const { route, workloads = [], volumes = [] } = plan
  const images = [...new Set(workloads.flatMap((workload) => workload.images ?? []))]
  return {
    Address: route?.url && <code>{route.url}</code>,
    ...(accessInOverview(doc) ? accessFacts(plan) : {}),
    Images: images.length > 0 && <code>{sanitize(images.join(', '))}</code>,
    Volumes: sanitize(volumes.map(({ name, size }) => `${name} (${size})`).join(', ')),
  }
}

function Details({ doc, plan: { chart = {}, route } }: { doc: AddonChart; plan: Plan }) {
  const unchanged = entriesAt(doc, 'unchanged')
  const facts = {
    Chart: <code>{describeReference(doc.chart.ref)}</code>,
    'Chart version': chart.version || doc.chart.version,
    Digest: chart.digest && <code>{chart.digest}</code>,
    'Signed by': signerOf(chart.signature),
    ...(accessInOverview(doc) ? splitRouteFacts(route).wiring : routeFacts(route)),
  }
  const contents = [
    'Chart',
    chart.digest && 'digest',
    route && 'access',
    unchanged.length > 0 && count(unchanged.length, 'unchanged warning'),
  ]
  return (
    <Fold title="Details" summary={contents.filter(Boolean).join(', ')} open={chart.signature?.verified === false}>
      <div className="stack small">
        <Facts facts={facts} />
        <EntryList label="unchanged warnings" addon={doc.name} entries={unchanged} />
        <EntryList label="details" addon={doc.name} entries={entriesAt(doc, 'detail')} />
      </div>
    </Fold>
  )
}

const workloadColumns = {
  Workload: (w: Workload) => (
    <div className="row tight">
      <Badge plain>{w.kind}</Badge>
      <span>{w.name}</span>
    </div>
  ),
  Images: (w: Workload) =>
    w.images?.map((image) => (
      <div key={image} className="mono">
        {image}
      </div>
    )),
  Ports: (w: Workload) => (w.ports ?? []).join(', ') || <span className="faint">None</span>,
}

function Workloads({ plan }: { plan: Plan }) {
  const workloads = sortObjects(plan.workloads ?? [], (w) => w)
  if (workloads.length === 0) return null
  return (
    <Fold title="Workloads" summary="Images and ports">
      <Table label="Images and ports" rows={workloads} rowKey={nameOf} columns={workloadColumns} />
    </Fold>
  )
}
