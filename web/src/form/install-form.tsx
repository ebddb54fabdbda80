import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react'
import { own, same } from '../api/json'
import type { AddonChart, Change, Group, Input, SecretRef, Values, ValuesSecret } from '../api/types'
import { Badge, Button, Card, count, Icon, Notice, useAnnounce } from '../ui'
import { fieldId } from '../ui/words'
import { Editing, lay, rest, restOf, type Edits } from './editing'
import { fieldAt, readForm, type Field, type Form, type Kind, type Section } from './fields'
import { Action, Frame } from './frame'
import type { Result } from './judge'
import { PlainField } from './plain'
import { Rest } from './rest'
import { SecretField, type Subscribe } from './secret'
import { at, isObject } from './tree'
import { Unsaved, type Unsent } from './unsaved'
import { placeText, sentence } from './words'
import './form.css'

/** The deployed values, which edits are compared with. */
export interface Before {
  values: Values
  secretRefs: Record<string, SecretRef>
}

export interface InstallFormProps {
  doc: AddonChart
  /** The addon's values, including optimistic updates. */
  values: Values
  /** Values errors from the plan. */
  errors: { path: string; message: string }[]
  /** Existing Secrets that secret inputs can reference. */
  kept?: ValuesSecret[]
  /** Defaults to the last unsuspended state that the form saw. */
  before?: Before | undefined
  disabled?: boolean
  /** A write is in flight or queued. */
  busy?: boolean
  /** The error of the last write, shown on unsaved fields. */
  failure?: string | undefined
  /** Lets the parent observe and flush unsaved edits. */
  unsaved?: Unsaved
  /** Reports saved secrets, so that their fields can be cleared. */
  onSent?: Subscribe
  /** Receives each change. `values` is always the complete document. */
  onChange: (change: Change) => void
}

const noInputs: Input[] = []
const noGroups: Group[] = []
const noKept: ValuesSecret[] = []

/** The form for a chart's inputs. Plain values are saved after a debounce, secrets on blur. */
export function InstallForm(props: InstallFormProps) {
  const { doc, values, errors, kept = noKept, disabled = false, busy = false, failure, onSent, onChange } = props
  const announce = useAnnounce()
  const form = useForm(doc)
  const [editing] = useState(() => new Editing())
  const edits = useSyncExternalStore(editing.subscribe, editing.now)
  const [alone] = useState(() => new Unsaved())
  const unsaved = props.unsaved ?? alone
  const failed = useSyncExternalStore(unsaved.subscribe, unsaved.now) === 'failed'
  const before = useBefore(doc, props.before)
  const tell = useCallback(
    (id: string, problem: string) => announce(`${form.fields.find((f) => f.id === id)?.label ?? 'Extra values'}: ${sentence(problem)}`),
    [announce, form],
  )
  // A layout effect runs before the user can type.
  useLayoutEffect(() => {
    editing.rebase({ form, values, saved: doc.values, onChange, tell })
  }, [editing, form, values, doc.values, onChange, tell])
  useEffect(() => unsaved.join('values', { send: editing.flush, drop: editing.drop }), [unsaved, editing])
  useEffect(() => () => editing.stop(), [editing])
  // Unmounting fires no blur event. Flush before the DOM is removed, because a typed secret exists only there.
  useLayoutEffect(() => () => void unsaved.send(), [unsaved])
  // Read the edits after the rebase above, so that saved ones are not reported as unsaved.
  useEffect(() => unsaved.say('values', unsentOf(form, values, editing.now(), busy)), [unsaved, form, values, editing, edits, busy])

  const onEdit = useCallback((field: Field, control: Kind, draft: unknown, result: Result) => editing.edit(field.id, field.keys, control, draft, result), [editing])
  const onEnter = useCallback((id: string) => editing.enter(id), [editing])
  const onLeave = useCallback((id: string) => editing.leave(id), [editing])
  const onMove = useCallback((field: Field, secret: string | undefined) => editing.move(field.input.path, field.keys, secret), [editing])
  const byField = useMemo(() => errorsByField(form, errors), [form, errors])

  if (!doc.plan && form.fields.length === 0) return null // the inputs are not known yet
  const now = lay(form, values, edits)
  const parts: Parts = { doc, values, now, edits, before, kept, disabled, busy, failure, unsaved, byField, onSent, onEdit, onEnter, onLeave, onChange, onMove, onDone: editing.flush }
  const changed = before ? form.fields.filter((f) => isChanged(f, now, doc, before)).length : 0
  const unasked = strays(form, doc)
  const others = Object.keys(restOf(form, values)).length > 0 || unasked.length > 0
  return (
    <Card title="Inputs" aside={<span className="small faint">{changed > 0 ? `${count(changed, 'input')} changed` : ''}</span>}>
      <div className="form stack">
        {failed && !busy && !disabled ? (
          <Notice kind="warn" live title="Your edits were not saved">
            <div className="row">
              <Button small onClick={unsaved.send}>
                Retry
              </Button>
              <Button small look="quiet" onClick={unsaved.drop}>
                Discard edits
              </Button>
            </div>
          </Notice>
        ) : null}
        <PartsOf section={form.root} {...parts} />
        <details className="form-group" open={others || form.fields.length === 0}>
          <summary>
            <span className="form-group-title">{form.fields.length === 0 ? 'Values' : 'Extra values'}</span>
          </summary>
          <div className="form-group-body stack">
            {unasked.map((path) => (
              <Untold
                key={path}
                id={fieldId(path)}
                label={path}
                path={path}
                why={form.fields.length > 0 ? 'This secret is not in the chart’s schema' : 'A secret; the chart declares no inputs'}
                error={undefined}
                set
                disabled={disabled}
                onChange={onChange}
              />
            ))}
            <Rest
              form={form}
              values={values}
              edit={edits.get(rest)}
              error={byField.get(rest)}
              disabled={disabled}
              onEdit={(draft, result) => editing.edit(rest, [], 'json', draft, result)}
              onEnter={onEnter}
              onLeave={onLeave}
            />
          </div>
        </details>
      </div>
    </Card>
  )
}

function unsentOf(form: Form, values: Values, edits: Edits, busy: boolean): Unsent {
  const told = new Map([...edits].filter(([, e]) => e.told))
  if (!busy && told.size > 0 && !same(lay(form, values, told), values)) return 'failed'
  return [...edits.values()].some((e) => !e.told || 'problem' in e.result) ? 'typed' : 'nothing'
}

/** Rebuilds the form only when the schema changes, not on every status update. */
function useForm(doc: AddonChart): Form {
  const [asked, setAsked] = useState({ inputs: doc.inputs ?? noInputs, groups: doc.groups ?? noGroups })
  const inputs = doc.inputs ?? noInputs
  const groups = doc.groups ?? noGroups
  let now = asked
  if (!sameInputs(asked.inputs, inputs) || !same(asked.groups, groups)) {
    now = { inputs, groups }
    setAsked(now)
  }
  return useMemo(() => readForm(now.inputs, now.groups), [now])
}

function sameInputs(a: Input[], b: Input[]): boolean {
  // Input state changes with every edit but does not affect the form's structure.
  const bare = (i: Input) => ({ ...i, state: undefined })
  return a === b || (a.length === b.length && a.every((one, i) => same(bare(one), bare(b[i] ?? one))))
}

function useBefore(doc: AddonChart, given: Before | undefined): Before | undefined {
  const runs = !doc.suspended && doc.lastAppliedChart ? { values: doc.values, secretRefs: doc.secretRefs } : undefined
  const [last, setLast] = useState<Before | undefined>(runs)
  if (runs && !same(runs, last)) setLast(runs)
  return doc.lastAppliedChart ? (given ?? runs ?? last) : undefined
}

function errorsByField(form: Form, errors: { path: string; message: string }[]): Map<string, string> {
  const out = new Map<string, string>()
  for (const { path, message } of errors) {
    if (path === '') continue // shown only in the error summary
    const field = fieldAt(form, path)
    const inGroup = field ? undefined : fieldOfGroup(form, path)
    const inside = field ? path.slice(field.input.path.length).replace(/^\./, '') : path
    const text = inGroup ? (message === 'is required' ? 'is missing: ' : 'is invalid: ') + `${path} ${message}` : inside ? insideText(field, inside, message) : message
    const id = field?.id ?? inGroup?.id ?? rest
    const others = out.get(id)
    out.set(id, others ? `${others}; ${text}` : text)
  }
  return out
}

/** Describes an error nested inside a field, naming the row if there is one. */
function insideText(field: Field | undefined, inside: string, message: string): string {
  const item = field?.kind === 'list' ? /^\[(\d+)\]$/.exec(inside) : undefined
  if (item) return `item ${Number(item[1]) + 1} ${message}`
  if (field?.kind === 'map' && !inside.startsWith('[')) return `entry ${inside} ${message}`
  return `is invalid at ${field ? placeText(inside) : inside}: ${message}`
}

/** Picks the field on which to show a group's error. */
function fieldOfGroup(form: Form, path: string): Field | undefined {
  const fields = form.fields.filter((f) => f.kind !== 'none' && f.input.path.startsWith(`${path}.`))
  return fields.find((f) => f.input.requiredInGroup) ?? fields[0]
}

function isChanged(field: Field, now: Values, doc: AddonChart, before: Before): boolean {
  if (field.input.secret) return !same(own(before.secretRefs, field.input.path), own(doc.secretRefs, field.input.path))
  return !same(at(now, field.keys), at(before.values, field.keys))
}

interface Parts {
  doc: AddonChart
  values: Values
  now: Values
  edits: Edits
  before: Before | undefined
  kept: ValuesSecret[]
  disabled: boolean
  busy: boolean
  failure: string | undefined
  unsaved: Unsaved
  byField: Map<string, string>
  onSent: Subscribe | undefined
  onEdit: (field: Field, control: Kind, draft: unknown, result: Result) => void
  onEnter: (id: string) => void
  onLeave: (id: string) => void
  onChange: (change: Change) => void
  onMove: (field: Field, secret: string | undefined) => void
  onDone: () => boolean
}

function PartsOf({ section, ...parts }: Parts & { section: Section }) {
  return (
    <>
      {section.parts.map((part) =>
        'field' in part ? <OneField key={part.field.id} field={part.field} group={section.title} {...parts} /> : <Fold key={part.section.id} section={part.section} {...parts} />,
      )}
    </>
  )
}

function OneField({ field, group, doc, values, edits, before, kept, disabled, busy, failure, unsaved, byField, onSent, onEdit, onEnter, onLeave, onChange, onMove, onDone }: Parts & { field: Field; group: string }) {
  const { input } = field
  const state = (doc.inputs ?? noInputs).find((i) => i.order === input.order && i.path === input.path)?.state
  const ref = input.keys ? undefined : own(doc.secretRefs, input.path)
  // The plan may predate setting this secret.
  const late = ref !== undefined && state === 'missing' && doc.observedGeneration < doc.generation
  const shared = { field, group, state: late ? ('set' as const) : state, disabled, error: late ? undefined : byField.get(field.id), compared: before !== undefined }
  const fresh = doc.lastAppliedChart === undefined
  if (field.kind === 'none') {
    return (
      <Untold
        id={field.id}
        label={field.label}
        path={input.path}
        why={field.why ?? ''}
        help={input.description}
        error={shared.error}
        set={ref !== undefined}
        disabled={disabled}
        onChange={onChange}
      />
    )
  }
  // A value stored in a Secret is never shown, even if the schema does not mark it as secret.
  if (field.kind === 'secret' || ref) {
    return (
      <SecretField
        {...shared}
        ref_={ref}
        before={before ? own(before.secretRefs, input.path) : undefined}
        plain={field.kind === 'secret' ? (at(values, field.keys) ?? undefined) : undefined}
        kept={kept}
        busy={busy}
        failure={failure}
        unsaved={unsaved}
        onSent={onSent}
        onChange={onChange}
        onMove={onMove}
      />
    )
  }
  // Show the chart default as soon as a value is cleared, without waiting for the next plan.
  const left = state === 'set' && input.chartValue !== undefined && (at(doc.values, field.keys) !== undefined || doc.observedGeneration < doc.generation)
  return (
    <PlainField
      {...shared}
      state={left ? 'chart' : state}
      value={at(values, field.keys)}
      saved={at(doc.values, field.keys)}
      before={before ? at(before.values, field.keys) : undefined}
      fresh={fresh}
      edit={edits.get(field.id)}
      busy={busy}
      failure={failure}
      onEdit={onEdit}
      onEnter={onEnter}
      onLeave={onLeave}
      onDone={onDone}
    />
  )
}

interface UntoldProps {
  id: string
  label: string
  path: string
  why: string
  help?: string | undefined
  error?: string | undefined
  /** The addon has a Secret reference at this path. */
  set: boolean
  disabled: boolean
  onChange: (change: Change) => void
}

/** An input that the form can clear but not set. */
function Untold({ id, label, path, why, help, error, set, disabled, onChange }: UntoldProps) {
  const clear = <Action text="Clear" label={label} disabled={disabled} onPress={() => onChange({ clearSecrets: [path] })} />
  return (
    <Frame id={id} label={label} path={path} required="" changed={false} error={error} status={why} help={help} actions={set ? clear : undefined} group>
      {(wiring) => (
        <p {...wiring} aria-invalid={undefined} tabIndex={-1} className="form-secret">
          <Icon name={set ? 'key' : 'info'} />
          <span>{set ? 'Set' : 'Cannot be set here'}</span>
        </p>
      )}
    </Frame>
  )
}

/** Returns the paths of secrets that are set but not in the schema. */
function strays(form: Form, doc: AddonChart): string[] {
  const asked = new Set(form.fields.filter((f) => !f.input.keys).map((f) => f.input.path))
  return Object.keys(doc.secretRefs)
    .filter((path) => !asked.has(path))
    .sort()
}

/** Deeper groups are not indented, or they would run out of width. */
const maxIndent = 4

/** A collapsible group. Optional empty groups start collapsed and expand when they contain an error. */
function Fold({ section, ...parts }: Parts & { section: Section }) {
  const { doc, values, now, before, byField } = parts
  const fields = fieldsIn(section)
  const wrong = fields.filter((f) => byField.has(f.id)).length
  const given = fields.some((f) => at(values, f.keys) !== undefined || (f.input.secret && Object.hasOwn(doc.secretRefs, f.input.path)))
  const [open] = useState(section.required || given || wrong > 0)
  const changed = before ? fields.some((f) => isChanged(f, now, doc, before)) : false
  const box = useRef<HTMLDetailsElement>(null)
  useEffect(() => {
    if (wrong > 0 && box.current) box.current.open = true
  }, [wrong])
  const there = at(values, section.keys)
  return (
    <details className={section.keys.length > maxIndent ? 'form-group deep' : 'form-group'} ref={box} open={open}>
      <summary>
        <span className="form-group-title">{section.title}</span>
        {changed ? (
          <Badge tone="warn" plain>
            Changed
          </Badge>
        ) : null}
        {wrong > 0 ? <Badge tone="bad">{count(wrong, 'problem')}</Badge> : null}
        {!section.required && !given && wrong === 0 ? <span className="field-mark">Optional, not set</span> : null}
      </summary>
      <div className="form-group-body stack" role="group" aria-label={section.title}>
        {section.description ? <p className="field-help">{section.description}</p> : null}
        {there !== undefined && !isObject(there) ? (
          <p className="small warn-text form-note">
            <Icon name="warn" /> <span>The current value is not an object. Setting a field in this group replaces it.</span>
          </p>
        ) : null}
        <PartsOf section={section} {...parts} />
      </div>
    </details>
  )
}

function fieldsIn(section: Section): Field[] {
  return section.parts.flatMap((part) => ('field' in part ? [part.field] : fieldsIn(part.section)))
}
