import type { MouseEvent } from 'react'
import type { AddonChart, Finding, ObjectDiff, ObjectRef, Plan } from '../api/types'
import { originOf } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { chartFailed, parseValuesErrors, countMissingInputs, countBlockers } from '../flow/plan-errors'
import { groupWarnings, matchFindings } from '../flow/findings'
import { isOlder, redactReference } from '../flow/reference'
import { sortObjects, nameOf } from '../flow/plan-rows'
import { extraValuesId } from '../form/edit-buffer'
import { buildForm, fieldAt, type Form } from '../form/fields'
import { Link } from '../router'
import { useServices } from '../services'
import { Badge, Card, count, Notice, TableFrame } from '../ui'
import { sanitize } from '../ui/text'
import { ReleaseNotes, Signer } from './chart-facts'
import { ChangesCard } from './plan-changes'

export function shortDigest(digest: string | undefined): string {
  if (!digest) return ''
  return digest.length > 24 ? `${digest.slice(0, 15)}…${digest.slice(-4)}` : digest
}

export function PlanView({ doc, diff }: { doc: AddonChart; diff: ObjectDiff[] }) {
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
      <Warnings plan={plan} />
      <ChartCard doc={doc} plan={plan} />
      <ChangesCard plan={plan} diff={diff} />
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

function ObjectList({ label, objects }: { label: string; objects: ObjectRef[] }) {
  return (
    <ul className="list-plain mono" aria-label={label}>
      {objects.map((o) => (
        <li key={nameOf(o)}>{nameOf(o)}</li>
      ))}
    </ul>
  )
}

/** Lists the problems that block installation, each linked to its field or rule. */
function Blockers({ doc, plan }: { doc: AddonChart; plan: Plan }) {
  const errors = parseValuesErrors(plan)
  const violations = plan.violations ?? []
  const findings = matchFindings(
    violations,
    (plan.findings ?? []).filter((f) => f.level === 'refuse'),
  )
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
  const needed = countMissingInputs({ plan })
  return (
    <Notice kind={needed > 0 ? 'info' : 'bad'} title={needed > 0 ? `${count(needed, 'input')} needed to plan` : `The plan is refused (${countBlockers(plan)})`}>
      <ul className="list-plain" aria-label="blocking problems">
        {errors.map((e, i) => (
          <li key={`e${i}`}>
            <FieldLink path={e.path} form={form} />
            {e.message}
          </li>
        ))}
        {violations.map((v, i) => (
          <li key={`v${i}`}>
            {sanitize(v)} <RuleLink finding={findings[i]} />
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

function RuleLink({ finding }: { finding: Finding | undefined }) {
  if (!finding) return null
  return (
    <Link to={{ page: 'rule', id: finding.id }} className="small">
      {finding.id}
    </Link>
  )
}

function ChartCard({ doc, plan }: { doc: AddonChart; plan: Plan }) {
  const chart = plan.chart ?? {}
  const deployed = doc.deployedVersion ?? doc.lastAppliedChart?.version
  const version = chart.version || doc.chart.version || ''
  return (
    <Card title={sanitize(chart.annotations?.['zaentrum.io/title'] || chart.name || doc.name)}>
      <div className="stack">
        {chart.description ? <p>{sanitize(chart.description)}</p> : null}
        <dl className="facts">
          <dt>Version</dt>
          <dd>
            {deployed && deployed !== version ? (
              <>
                {deployed} → <strong>{version}</strong>
                {isOlder(version, deployed) ? <span className="warn-text"> (downgrade)</span> : null}
              </>
            ) : (
              version
            )}
            {chart.appVersion ? <span className="faint"> (app {chart.appVersion})</span> : null}
          </dd>
          <dt>Chart</dt>
          <dd className="mono">{redactReference(doc.chart.ref)}</dd>
          {chart.digest ? (
            <>
              <dt>Digest</dt>
              <dd>
                <code title={chart.digest}>{shortDigest(chart.digest)}</code>
              </dd>
            </>
          ) : null}
          <Signer signature={chart.signature} />
        </dl>
        {doc.releaseNotes?.length ? <ReleaseNotes notes={doc.releaseNotes} /> : null}
        {doc.lastAppliedChart || chartFailed(doc) ? null : <ChangeChart name={doc.name} isNew={doc.generation === 0} />}
      </div>
    </Card>
  )
}

function Warnings({ plan }: { plan: Plan }) {
  const groups = groupWarnings(plan)
  if (groups.length === 0) return null
  return (
    <Notice kind="warn" title="Warnings">
      <ul className="list-plain small" aria-label="warnings">
        {groups.map(({ finding, summary, lines }, i) => (
          <li key={i}>
            {sanitize(summary)} <RuleLink finding={finding} />
            {lines.length > 1 ? (
              <details>
                <summary>Details</summary>
                {lines.map((line, j) => (
                  <p key={j}>{sanitize(line)}</p>
                ))}
              </details>
            ) : null}
          </li>
        ))}
      </ul>
    </Notice>
  )
}

/** Starts collapsed for a deployed addon, whose new images are already among the changes. */
function Workloads({ plan, open }: { plan: Plan; open: boolean }) {
  const workloads = sortObjects(plan.workloads ?? [], (w) => w)
  if (workloads.length === 0) return null
  return (
    <details className="card fold" open={open}>
      <summary>Workloads</summary>
      <TableFrame label="Images and ports" heads={['Workload', 'Images', 'Ports']}>
        {workloads.map((w) => (
          <tr key={nameOf(w)}>
            <td data-label="Workload">
              <div className="row tight">
                <Badge plain>{w.kind}</Badge>
                <span>{w.name}</span>
              </div>
            </td>
            <td data-label="Images">
              {(w.images ?? []).map((image) => (
                <div key={image} className="mono">
                  {image}
                </div>
              ))}
            </td>
            <td data-label="Ports">{(w.ports ?? []).join(', ') || <span className="faint">None</span>}</td>
          </tr>
        ))}
      </TableFrame>
    </details>
  )
}
