import type { MouseEvent, ReactNode } from 'react'
import type { AddonChart, ObjectDiff, Plan, PlanNotice, Workload } from '../api/types'
import { originOf } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { chartFailed, valuesErrors, countMissingInputs, countBlockers } from '../flow/plan-errors'
import { isOlder, describeReference } from '../flow/reference'
import { sortObjects, nameOf } from '../flow/plan-rows'
import { routeFacts } from '../flow/route'
import { extraValuesId } from '../form/edit-buffer'
import { buildForm, fieldAt, type Form } from '../form/fields'
import { Link } from '../router'
import { useServices } from '../services'
import { Badge, Card, count, Notice, Table, Facts } from '../ui'
import { sanitize } from '../ui/text'
import { AppVersion, ReleaseNotes, shortDigest, signerOf } from './chart-facts'
import { ChangesCard, ObjectList } from './plan-changes'

/** The children describe the services that are created with the addon. */
export function PlanView({ doc, diff, children }: { doc: AddonChart; diff: ObjectDiff[]; children?: ReactNode }) {
  const plan = doc.plan
  if (!plan) {
    return doc.message ? (
      <Notice kind={doc.phase === 'PlanFailed' || doc.phase === 'Failed' ? 'bad' : 'info'} title="No plan available">
        <p>{doc.message}</p>
        {chartFailed(doc) || !doc.lastAppliedChart ? <ChangeChart name={doc.name} isNew={doc.generation === 0} /> : null}
      </Notice>
    ) : null
  }
  return (
    <div className="stack wide">
      <Blockers doc={doc} plan={plan} />
      <DeletedData plan={plan} />
      <SeriousEffects effects={doc.planSummary?.serious ?? []} />
      <ChangesToReview plan={plan} />
      <Warnings warnings={doc.planSummary?.warnings ?? []} />
      {doc.backupWarning ? (
        <Notice kind="warn" title="No backup">
          <p>{doc.backupWarning}</p>
        </Notice>
      ) : null}
      <ChartCard doc={doc} plan={plan} />
      {children}
      {doc.planSummary ? <ChangesCard plan={plan} summary={doc.planSummary} diff={diff} /> : null}
      <Workloads plan={plan} open={!doc.lastAppliedChart} />
    </div>
  )
}

function DeletedData({ plan }: { plan: Plan }) {
  if (!plan.deletesData?.length) return null
  return (
    <Notice kind="bad" title="This plan deletes data once the new revision is healthy">
      <ObjectList label="data to delete" objects={plan.deletesData} />
    </Notice>
  )
}

function SeriousEffects({ effects }: { effects: string[] }) {
  if (effects.length === 0) return null
  return (
    <Notice kind="bad" title="Deleted data or wider access">
      <ul className="list-plain small" aria-label="serious effects">
        {effects.map((effect) => (
          <li key={effect}>{sanitize(effect)}</li>
        ))}
      </ul>
    </Notice>
  )
}

/** Lists the differences from the deployed version that are not known to be harmless. */
function ChangesToReview({ plan }: { plan: Plan }) {
  const all = plan.comparison?.differences ?? []
  const held = all.filter((d) => !d.harmless)
  if (held.length === 0) return null
  // Held differences come first, so after a harmless one only harmless ones are omitted.
  const omitted = held.length === all.length ? plan.comparison?.omitted : 0
  return (
    <Notice kind="warn" title="Changes to review">
      <ul className="list-plain small" aria-label="changes to review">
        {held.map((d, i) => (
          <li key={i}>
            {sanitize(d.message)} <span className="faint">{sanitize(d.id)}</span>
          </li>
        ))}
        {omitted ? <li>… and {omitted} more</li> : null}
      </ul>
    </Notice>
  )
}

/** Lists the objects that an installed plan has not deleted yet. */
export function PendingPruneNotice({ doc }: { doc: AddonChart }) {
  if (!doc.pendingPrune?.length) return null
  return (
    <Notice kind="warn" title="Pending deletion">
      <p>The chart no longer renders these objects. They are deleted once this revision is healthy; until then, a rollback finds them intact.</p>
      <ObjectList label="objects pending deletion" objects={doc.pendingPrune} />
    </Notice>
  )
}

/** Lists the problems that block installation, each linked to its field or rule. */
function Blockers({ doc, plan }: { doc: AddonChart; plan: Plan }) {
  const errors = valuesErrors(doc.planSummary)
  if (countBlockers(plan) === 0) {
    return doc.phase === 'PlanFailed' || doc.phase === 'Failed' ? (
      <Notice kind="bad" title={`The plan is ${doc.phase === 'Failed' ? 'not applied' : 'refused'}`}>
        <p>{doc.message}</p>
        <ChangeChart name={doc.name} isNew={doc.generation === 0} />
      </Notice>
    ) : null
  }
  const form = buildForm(doc.inputs ?? [], doc.groups ?? [])
  // An upgrade can need new inputs, too.
  const needed = countMissingInputs({ ...doc, lastAppliedChart: undefined })
  return (
    <Notice kind={needed > 0 ? 'info' : 'bad'} title={needed > 0 ? `${count(needed, 'input')} needed to plan` : `The plan is refused (${countBlockers(plan)})`}>
      <ul className="list-plain" aria-label="blocking problems">
        {errors.map((e, i) => (
          <li key={`e${i}`}>
            <FieldLink path={e.path} form={form} />
            {e.message}
          </li>
        ))}
        {doc.planSummary?.violations?.map((v, i) => (
          <li key={`v${i}`}>
            {sanitize(v.text)} <RuleLink id={v.rule} />
          </li>
        ))}
      </ul>
    </Notice>
  )
}

export function ChangeChart({ name, isNew }: { name: string; isNew: boolean }) {
  const [draft] = useDraft()
  if (!useServices().isAdmin) return null
  return (
    <p>
      <Link to={isNew ? originOf(draft) : { page: 'upgrade', name }}>Change chart or version</Link>
    </p>
  )
}

/** Links an error to its field. */
function FieldLink({ path, form }: { path: string; form: Form }) {
  const { isAdmin } = useServices()
  if (path === '') return null
  if (!isAdmin) return `${path}: `
  // An error about a group links to its first field.
  const field = (fieldAt(form, path) ?? form.fields.find((f) => f.input.path.startsWith(`${path}.`)))?.id ?? extraValuesId
  const go = (e: MouseEvent) => {
    const control = document.getElementById(field)
    if (!control) return
    e.preventDefault() // keep the fragment out of the URL
    revealAndFocus(control)
  }
  return (
    <>
      <a href={`#${field}`} onClick={go}>
        {path}
      </a>
      :{' '}
    </>
  )
}

/** Expands any collapsed groups around a control, scrolls to it and focuses it. */
export function revealAndFocus(control: HTMLElement) {
  for (let at: Element | null = control; at; at = at.parentElement) {
    if (at instanceof HTMLDetailsElement) at.open = true
  }
  control.scrollIntoView({ block: 'center' })
  control.focus({ preventScroll: true })
}

function RuleLink({ id }: { id: string | undefined }) {
  if (!id) return null
  return (
    <Link to={{ page: 'rule', id }} className="small">
      {id}
    </Link>
  )
}

function ChartCard({ doc, plan }: { doc: AddonChart; plan: Plan }) {
  const chart = plan.chart ?? {}
  const deployed = doc.deployedVersion ?? doc.lastAppliedChart?.version
  const version = chart.version || doc.chart.version || ''
  const changes = deployed && deployed !== version
  const facts = {
    Version: (
      <>
        {changes ? `${deployed} → ` : null}
        {changes ? <strong>{version}</strong> : version}
        {changes && isOlder(version, deployed) ? <span className="warn-text"> (downgrade)</span> : null}
        <AppVersion version={doc.planSummary?.appVersion ?? chart.appVersion} />
      </>
    ),
    Address: plan.route?.url && <code>{plan.route.url}</code>,
    ...routeFacts(plan.route),
    Chart: <code>{describeReference(doc.chart.ref)}</code>,
    Digest: chart.digest && <code title={chart.digest}>{shortDigest(chart.digest)}</code>,
    'Signed by': signerOf(chart.signature),
  }
  return (
    <Card title={sanitize(chart.annotations?.['zaentrum.io/title'] || chart.name || doc.name)}>
      <div className="stack">
        {chart.description ? <p>{sanitize(chart.description)}</p> : null}
        <Facts facts={facts} />
        {doc.releaseNotes?.length ? <ReleaseNotes notes={doc.releaseNotes} /> : null}
        {doc.lastAppliedChart || chartFailed(doc) ? null : <ChangeChart name={doc.name} isNew={doc.generation === 0} />}
      </div>
    </Card>
  )
}

/** Shows the warnings of each rule as one entry that lists the affected objects. */
function Warnings({ warnings }: { warnings: PlanNotice[] }) {
  if (warnings.length === 0) return null
  const groups = warnings.flatMap((first) => {
    const all = first.rule ? warnings.filter((w) => w.rule === first.rule) : [first]
    return all[0] === first ? [{ first, all }] : []
  })
  const distinct = (all: PlanNotice[], part: 'object' | 'problem') => [...new Set(all.map((w) => w[part]))]
  return (
    <Notice kind="warn" title="Warnings">
      <ul className="list-plain small" aria-label="warnings">
        {groups.map(({ first, all }, i) => (
          <li key={i}>
            {sanitize(all.length > 1 ? `${distinct(all, 'object').join(', ')}: ${distinct(all, 'problem').join('; ')}` : first.text)}{' '}
            <RuleLink id={first.rule} />
            {all.length > 1 ? (
              <details>
                <summary>Details</summary>
                {all.map((w, j) => (
                  <p key={j}>{sanitize(w.text)}</p>
                ))}
              </details>
            ) : null}
          </li>
        ))}
      </ul>
    </Notice>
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

/** Starts collapsed for a deployed addon, whose new images are already among the changes. */
function Workloads({ plan, open }: { plan: Plan; open: boolean }) {
  const workloads = sortObjects(plan.workloads ?? [], (w) => w)
  if (workloads.length === 0) return null
  return (
    <details className="card fold" open={open}>
      <summary>Workloads</summary>
      <Table label="Images and ports" rows={workloads} rowKey={nameOf} columns={workloadColumns} />
    </details>
  )
}
