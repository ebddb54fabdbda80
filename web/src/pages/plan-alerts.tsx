import type { MouseEvent } from 'react'
import type { AddonChart, Plan } from '../api/types'
import { originOf } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { chartFailed, valuesErrors, countMissingInputs, countBlockers } from '../flow/plan-errors'
import { isKeptData } from '../flow/plan-rows'
import { extraValuesId } from '../form/edit-buffer'
import { buildForm, fieldAt, type Form } from '../form/fields'
import { withExamples } from '../form/messages'
import { Link } from '../router'
import { useServices } from '../services'
import { count, Notice } from '../ui'
import { sanitize, sentence } from '../ui/text'
import { EffectAlerts } from './effects'
import { EntryList, RuleLink } from './plan-entries'

/** Shows what must not be missed: why a plan is refused, and then lost data, wider access and downtime. */
export function PlanAlerts({ doc }: { doc: AddonChart }) {
  if (!doc.plan) return <NoPlan doc={doc} />
  return (
    <>
      <Blockers doc={doc} plan={doc.plan} />
      <EffectAlerts effects={doc.planSummary?.entries} name={doc.name} withHints />
      <KeptDataNotice doc={doc} />
    </>
  )
}

/** Follows the alerts, because the one about a lost mount would otherwise read like a deletion. */
export function KeptDataNotice({ doc }: { doc: AddonChart }) {
  const kept = doc.planSummary?.entries?.filter(isKeptData) ?? []
  if (kept.length === 0) return null
  return (
    <Notice title="Data that is kept">
      <EntryList label="kept data" addon={doc.name} entries={kept} />
    </Notice>
  )
}

function NoPlan({ doc }: { doc: AddonChart }) {
  if (!doc.message) return null
  return (
    <Notice kind={chartFailed(doc) ? 'bad' : 'info'} title="No plan available">
      <p>{sentence(doc.message, doc.name)}</p>
      {chartFailed(doc) || !doc.lastAppliedChart ? <ChangeChart name={doc.name} isNew={doc.generation === 0} /> : null}
    </Notice>
  )
}

/** Lists the problems that block installation, each linked to its field or rule. */
function Blockers({ doc, plan }: { doc: AddonChart; plan: Plan }) {
  const errors = valuesErrors(doc.planSummary)
  if (chartFailed(doc)) {
    return (
      <Notice kind="bad" title={`The plan is ${doc.phase === 'Failed' ? 'not applied' : 'refused'}`}>
        <p>{sentence(doc.message ?? '', doc.name)}</p>
        <ChangeChart name={doc.name} isNew={doc.generation === 0} />
      </Notice>
    )
  }
  if (countBlockers(plan) === 0) return null
  const form = buildForm(doc.inputs ?? [], doc.groups ?? [])
  // An upgrade can need new inputs, too.
  const needed = countMissingInputs({ ...doc, lastAppliedChart: undefined })
  return (
    <Notice
      kind={needed > 0 ? 'info' : 'bad'}
      title={needed > 0 ? `${count(needed, 'input')} needed to plan` : `The plan is refused (${countBlockers(plan)})`}
    >
      <ul className="list-plain" aria-label="blocking problems">
        {errors.map((e, i) => (
          <li key={`e${i}`}>
            <FieldLink path={e.path} form={form} />
            {e.path === '' ? sentence(e.message, doc.name) : withExamples(e, form)}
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
  const field =
    (fieldAt(form, path) ?? form.fields.find((f) => f.input.path.startsWith(`${path}.`)))?.id ?? extraValuesId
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
