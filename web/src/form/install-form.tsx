import {
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
  type ReactNode,
} from 'react'
import { getOwn, deepEqual } from '../api/json'
import type { AddonChart, Change, Group, Input, SecretRef, Values, ValuesSecret, PlanValuesError } from '../api/types'
import { Badge, Card, count, Icon, useAnnounce } from '../ui'
import { fieldId } from '../ui/text'
import { EditBuffer, applyEdits, extraValuesId, extraValues, type Edits } from './edit-buffer'
import {
  fieldAt,
  fieldsIn,
  isRequired,
  buildForm,
  type Field,
  type Form,
  type ControlKind,
  type Part,
  type Section,
} from './fields'
import { Action, FieldLayout, Warning } from './field-layout'
import { errorsByField, fieldOfGroup } from './field-errors'
import type { FieldError, ParseResult } from './validate'
import { PlainField } from './plain-field'
import { ExtraValues } from './extra-values'
import { SecretField } from './secret-field'
import { getIn, isObject } from './tree'
import { UnsavedTracker } from './unsaved'
import { formatErrors } from './messages'
import './form.css'

/** The deployed values, which edits are compared with. */
export interface DeployedValues {
  values: Values
  secretRefs: Record<string, SecretRef>
}

export interface InstallFormProps {
  doc: AddonChart
  /** The values with the user's edits, which `doc` may not include yet. */
  values: Values
  /** Values errors from the plan. */
  errors: PlanValuesError[]
  /** Existing Secrets that secret inputs can reference. */
  kept?: ValuesSecret[]
  /** Undefined if nothing is deployed or its values are unknown. */
  before?: DeployedValues | undefined
  disabled?: boolean
  /** The plan predates the latest edit. */
  stale?: boolean
  /** Lets the parent observe and flush unsaved edits. */
  unsaved?: UnsavedTracker
  /** Receives each change. `values` is always the complete document. */
  onChange: (change: Change) => void
}

const noInputs: Input[] = []
const noGroups: Group[] = []
const noKept: ValuesSecret[] = []

/** The form for a chart's inputs. Edits are passed on after a debounce or on blur. */
export function InstallForm(props: InstallFormProps) {
  const { doc, values, errors, kept = noKept, disabled = false, stale = false, before, onChange } = props
  const announce = useAnnounce()
  const form = useForm(doc)
  const [editing] = useState(() => new EditBuffer())
  const edits = useSyncExternalStore(editing.subscribe, editing.getSnapshot)
  const [ownTracker] = useState(() => new UnsavedTracker())
  const unsaved = props.unsaved ?? ownTracker
  const announceError = useCallback(
    (id: string, error: FieldError) =>
      announce(`${form.fields.find((f) => f.id === id)?.label ?? 'Extra values'}: ${formatErrors([error])}`),
    [announce, form],
  )
  // A layout effect runs before the user can type.
  useLayoutEffect(() => {
    editing.rebase({ form, values, onChange, announceError })
  }, [editing, form, values, onChange, announceError])
  useEffect(() => unsaved.register('values', { send: editing.flush, drop: editing.drop }), [unsaved, editing])
  useEffect(() => () => editing.stop(), [editing])
  const dirty = [...edits.values()].some((e) => !e.flushed || 'problem' in e.result)
  useLayoutEffect(() => unsaved.setDirty('values', dirty), [unsaved, dirty])

  const onEdit = useCallback(
    (field: Field, control: ControlKind, draft: unknown, result: ParseResult) =>
      editing.edit(field.id, field.keys, control, draft, result),
    [editing],
  )
  const onEnter = useCallback((id: string) => editing.enter(id), [editing])
  const onLeave = useCallback((id: string) => editing.leave(id), [editing])
  const onMove = useCallback(
    (field: Field, secret: string | undefined) => editing.moveToSecret(field.input.path, field.keys, secret),
    [editing],
  )
  const { byField, needed } = useMemo(() => {
    const unfilled = errors.filter((e) => isUnfilled(form, e, before))
    return {
      byField: errorsByField(
        form,
        errors.filter((e) => !unfilled.includes(e)),
      ),
      needed: errorsByField(form, unfilled),
    }
  }, [form, errors, before])

  if (!doc.plan && form.fields.length === 0) return null // the inputs are not known yet
  const now = applyEdits(form, values, edits)
  const parts: FormProps = {
    doc,
    values,
    now,
    edits,
    before,
    kept,
    disabled,
    stale,
    unsaved,
    byField,
    needed,
    onEdit,
    onEnter,
    onLeave,
    onChange,
    onMove,
    onDone: editing.flush,
  }
  const changed = before ? form.fields.filter((f) => isChanged(f, now, doc, before)).length : 0
  const undeclared = undeclaredSecrets(form, doc)
  const others = Object.keys(extraValues(form, values)).length > 0 || undeclared.length > 0
  return (
    <Card
      title="Inputs"
      aside={<span className="small faint">{changed > 0 ? `${count(changed, 'input')} changed` : ''}</span>}
    >
      <div className="form">
        <SectionContents section={form.root} {...parts} />
        <ExtraGroup expanded={others || form.fields.length === 0}>
          <summary>
            <span className="form-group-title">{form.fields.length === 0 ? 'Values' : 'Extra values'}</span>
          </summary>
          <div className="form-group-body stack tight">
            {undeclared.map((path) => (
              <UnsupportedField
                key={path}
                id={fieldId(path)}
                label={path}
                path={path}
                why={
                  form.fields.length > 0
                    ? 'This secret is not in the chart’s schema'
                    : 'A secret; the chart declares no inputs'
                }
                errors={undefined}
                set
                disabled={disabled}
                onChange={onChange}
              />
            ))}
            <ExtraValues
              form={form}
              values={values}
              edit={edits.get(extraValuesId)}
              errors={byField.get(extraValuesId)}
              disabled={disabled}
              onEdit={(draft, result) => editing.edit(extraValuesId, [], 'json', draft, result)}
              onEnter={onEnter}
              onLeave={onLeave}
            />
          </div>
        </ExtraGroup>
      </div>
    </Card>
  )
}

function ExtraGroup({ expanded, children }: { expanded: boolean; children: ReactNode }) {
  const box = useExpansion(expanded)
  return (
    <details className="form-group" ref={box}>
      {children}
    </details>
  )
}

/** Returns a ref for a group that opens whenever `reason` changes to a truthy value. Only the user closes it. */
function useExpansion(reason: boolean | number) {
  const box = useRef<HTMLDetailsElement>(null)
  useLayoutEffect(() => {
    if (reason && box.current) box.current.open = true
  }, [reason])
  return box
}

/** Rebuilds the form only when the schema changes, not on every status update. */
function useForm(doc: AddonChart): Form {
  const [schema, setSchema] = useState({ inputs: doc.inputs ?? noInputs, groups: doc.groups ?? noGroups })
  const inputs = doc.inputs ?? noInputs
  const groups = doc.groups ?? noGroups
  let now = schema
  if (!sameInputs(schema.inputs, inputs) || !deepEqual(schema.groups, groups)) {
    now = { inputs, groups }
    setSchema(now)
  }
  return useMemo(() => buildForm(now.inputs, now.groups), [now])
}

function sameInputs(a: Input[], b: Input[]): boolean {
  // Input state changes with every edit but does not affect the form's structure.
  const bare = (i: Input) => ({ ...i, state: undefined })
  return a === b || (a.length === b.length && a.every((one, i) => deepEqual(bare(one), bare(b[i] ?? one))))
}

/** Whether an error only reports a required input that never had a value. The user has not made a mistake yet. */
function isUnfilled(form: Form, { path, missing }: PlanValuesError, before: DeployedValues | undefined): boolean {
  const exact = fieldAt(form, path)
  const field = exact ?? fieldOfGroup(form, path)
  if (!field || !missing || (exact && exact.input.path !== path)) return false
  return (
    !before || (getIn(before.values, field.keys) === undefined && !Object.hasOwn(before.secretRefs, field.input.path))
  )
}

function isChanged(field: Field, now: Values, doc: AddonChart, before: DeployedValues): boolean {
  if (field.input.secret)
    return !deepEqual(getOwn(before.secretRefs, field.input.path), getOwn(doc.secretRefs, field.input.path))
  return !deepEqual(getIn(now, field.keys), getIn(before.values, field.keys))
}

interface FormProps {
  doc: AddonChart
  values: Values
  now: Values
  edits: Edits
  before: DeployedValues | undefined
  kept: ValuesSecret[]
  disabled: boolean
  stale: boolean
  unsaved: UnsavedTracker
  byField: Map<string, FieldError[]>
  /** The required fields that are not filled in yet, by ID. */
  needed: Map<string, FieldError[]>
  onEdit: (field: Field, control: ControlKind, draft: unknown, result: ParseResult) => void
  onEnter: (id: string) => void
  onLeave: (id: string) => void
  onChange: (change: Change) => void
  onMove: (field: Field, secret: string | undefined) => void
  onDone: () => boolean
}

/** Lists the required parts first. Optional fields beside them, or at the root, are collected in a group of their own. */
function SectionContents({ section, ...props }: FormProps & { section: Section }) {
  const render = (part: Part) =>
    'field' in part ? (
      <FormField key={part.field.id} field={part.field} group={section.title} {...props} />
    ) : (
      <FieldGroup key={part.section.id} section={part.section} {...props}>
        <SectionContents section={part.section} {...props} />
      </FieldGroup>
    )
  const isRoot = section.keys.length === 0
  const required = section.parts.filter(isRequired)
  if (required.length === 0 && !isRoot) return section.parts.map(render)
  const optional = section.parts.filter((part) => !isRequired(part))
  const ungrouped = optional.filter((part) => 'field' in part)
  // Other values can make an input required. The heading changes then, because moving the input would take its focus.
  const heading = (parts: Part[]) =>
    fieldsIn(parts).some((f) => isRequiredNow(f, props)) ? 'Other inputs' : 'Optional'
  return (
    <>
      {required.map(render)}
      {isRoot && optional.length > 0 ? <h3 className="form-optional">{heading(optional)}</h3> : null}
      {ungrouped.length > 0 ? (
        <FieldGroup
          section={{
            id: section.id,
            keys: [],
            title: isRoot ? 'General' : heading(ungrouped),
            open: false,
            parts: ungrouped,
          }}
          {...props}
        >
          {ungrouped.map(render)}
        </FieldGroup>
      ) : null}
      {optional.filter((part) => 'section' in part).map(render)}
    </>
  )
}

/** Whether the plan needs an input, or may need the value that it has. */
function isRequiredNow({ id, input }: Field, { doc, needed }: FormProps): boolean {
  const state = stateOf(doc, input)
  if (state === 'missing' || needed.has(id)) return true
  const conditional = Boolean(input.requiredWhen) || input.requiredInGroup
  return conditional && !input.generate && state === 'set'
}

/** The form's inputs are those of its schema, so their states can be outdated. */
const stateOf = (doc: AddonChart, { order, path }: Input) =>
  doc.inputs?.find((input) => input.order === order && input.path === path)?.state

function FormField({
  field,
  group,
  doc,
  values,
  edits,
  before,
  kept,
  disabled,
  stale,
  unsaved,
  byField,
  onEdit,
  onEnter,
  onLeave,
  onChange,
  onMove,
  onDone,
}: FormProps & { field: Field; group: string }) {
  const { input } = field
  const state = stateOf(doc, input)
  const ref = input.keys ? undefined : getOwn(doc.secretRefs, input.path)
  // The plan may predate setting this secret.
  const stalePlan = ref !== undefined && state === 'missing' && stale
  const shared = {
    field,
    group,
    state: stalePlan ? ('set' as const) : state,
    disabled,
    errors: stalePlan ? undefined : byField.get(field.id),
    compared: before !== undefined,
  }
  const fresh = doc.lastAppliedChart === undefined
  if (field.kind === 'none') {
    return (
      <UnsupportedField
        id={field.id}
        label={field.label}
        path={input.path}
        why={field.why ?? ''}
        help={input.description}
        errors={shared.errors}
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
        secretRef={ref}
        before={before ? getOwn(before.secretRefs, input.path) : undefined}
        plain={field.kind === 'secret' ? (getIn(values, field.keys) ?? undefined) : undefined}
        kept={kept}
        unsaved={unsaved}
        onChange={onChange}
        onMove={onMove}
      />
    )
  }
  // Show the chart default as soon as a value is cleared, without waiting for the next plan.
  const usesDefault =
    state === 'set' && input.chartValue !== undefined && (getIn(doc.values, field.keys) !== undefined || stale)
  return (
    <PlainField
      {...shared}
      state={usesDefault ? 'chart' : state}
      value={getIn(values, field.keys)}
      before={before ? getIn(before.values, field.keys) : undefined}
      fresh={fresh}
      stale={stale && edits.has(field.id)}
      edit={edits.get(field.id)}
      onEdit={onEdit}
      onEnter={onEnter}
      onLeave={onLeave}
      onDone={onDone}
    />
  )
}

interface UnsupportedFieldProps {
  id: string
  label: string
  path: string
  why: string
  help?: string | undefined
  errors?: FieldError[] | undefined
  /** The addon has a Secret reference at this path. */
  set: boolean
  disabled: boolean
  onChange: (change: Change) => void
}

/** An input that the form can clear but not set. */
function UnsupportedField({ id, label, path, why, help, errors, set, disabled, onChange }: UnsupportedFieldProps) {
  const clear = (
    <Action text="Clear" label={label} disabled={disabled} onPress={() => onChange({ clearSecrets: [path] })} />
  )
  return (
    <FieldLayout
      id={id}
      label={label}
      path={path}
      required=""
      changed={false}
      errors={errors}
      status={why}
      help={help}
      actions={set ? clear : undefined}
      group
    >
      {(wiring) => (
        <p {...wiring} aria-invalid={undefined} tabIndex={-1} className="form-secret">
          <Icon name={set ? 'key' : 'info'} />
          <span>{set ? 'Set' : 'Cannot be set here'}</span>
        </p>
      )}
    </FieldLayout>
  )
}

/** Returns the paths of secrets that are set but not in the schema. */
function undeclaredSecrets(form: Form, doc: AddonChart): string[] {
  const schema = new Set(form.fields.filter((f) => !f.input.keys).map((f) => f.input.path))
  return Object.keys(doc.secretRefs)
    .filter((path) => !schema.has(path))
    .sort()
}

/** Deeper groups are not indented, or they would run out of width. */
const maxIndent = 4

/** A collapsible group. Optional empty groups start collapsed and expand when they get a value or an error. */
function FieldGroup({ section, children, ...parts }: FormProps & { section: Section; children: ReactNode }) {
  const { doc, values, now, before, byField, needed } = parts
  const fields = fieldsIn(section.parts)
  const errorCount = fields.filter((f) => byField.has(f.id)).length
  const unresolved = errorCount + fields.filter((f) => needed.has(f.id)).length
  const given = fields.some(
    (f) => getIn(values, f.keys) !== undefined || (f.input.secret && Object.hasOwn(doc.secretRefs, f.input.path)),
  )
  const [open] = useState(isRequired({ section }) || given || unresolved > 0)
  const changed = before ? fields.some((f) => isChanged(f, now, doc, before)) : false
  const box = useExpansion(unresolved || given)
  const there = getIn(values, section.keys)
  return (
    <details className={section.keys.length > maxIndent ? 'form-group deep' : 'form-group'} ref={box} open={open}>
      <summary>
        <span className="form-group-title">{section.title}</span>
        {changed ? (
          <Badge tone="warn" plain>
            Changed
          </Badge>
        ) : null}
        {errorCount > 0 ? <Badge tone="bad">{count(errorCount, 'problem')}</Badge> : null}
        <span className="form-group-fields">{fields.map((f) => f.label).join(', ')}</span>
      </summary>
      <div className="form-group-body stack tight" role="group" aria-label={section.title}>
        {section.description ? <p className="field-help">{section.description}</p> : null}
        {there !== undefined && !isObject(there) ? (
          <Warning>The current value is not an object. Setting a field in this group replaces it.</Warning>
        ) : null}
        {children}
      </div>
    </details>
  )
}
