import {
  memo,
  useCallback,
  useContext,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type RefObject,
} from 'react'
import type { Change, InputState, SecretRef, ValuesSecret } from '../api/types'
import { boundService } from '../flow/binding'
import { Icon, Select } from '../ui'
import { debounceMs } from './edit-buffer'
import type { Field } from './fields'
import { Action, FieldLayout } from './field-layout'
import { Bindable, canBind, ServicePicker, Picker, useOwnService, type PickerProps } from './service-picker'
import { parseInput, type FieldError } from './validate'
import type { UnsavedTracker } from './unsaved'
import { helpText, requiredText } from './messages'
import { afterMouseRelease } from './mouse'

export interface SecretProps {
  field: Field
  group: string
  state: InputState | undefined
  /** Undefined if the secret is not set. */
  secretRef: SecretRef | undefined
  /** The reference in the deployed revision. */
  before: SecretRef | undefined
  compared: boolean
  /** A plain value at this path, which blocks the plan. */
  plain: unknown
  /** Existing Secrets that the input can reference. */
  kept: ValuesSecret[]
  errors: FieldError[] | undefined
  disabled: boolean
  unsaved: UnsavedTracker
  onChange: (change: Change) => void
  /** Removes the plain value and, if `secret` is passed, stores it as a secret. */
  onMove: (field: Field, secret: string | undefined) => void
}

/** A write-only field. The typed text is passed on when typing pauses. On blur, it is also erased and never shown again. */
export const SecretField = memo(function SecretField(props: SecretProps) {
  const {
    field,
    group,
    state,
    secretRef: ref,
    before,
    compared,
    plain,
    kept,
    disabled,
    unsaved,
    onChange,
    onMove,
  } = props
  const { input, id } = field
  const path = input.path
  const control = useRef<HTMLInputElement | HTMLTextAreaElement>(null)
  const [replacing, setReplacing] = useState(false)
  const [choosing, setChoosing] = useState<'secret' | 'service'>()
  const [multiline, setMultiline] = useState(false)
  const [problem, setProblem] = useState<string>()
  const [filled, setFilled] = useState(false)
  /** Set once the text in the control is in the draft, with the reference that it replaced. */
  const [sent, setSent] = useState<{ replaced: SecretRef | undefined }>()
  /** The control has text that is not in the draft. */
  const edited = useRef(false)
  const pause = useRef<ReturnType<typeof setTimeout>>(undefined)
  const set = ref !== undefined
  const typing = replacing || sent !== undefined || (!set && state !== 'generated' && plain === undefined)

  const setEdited = (value: boolean) => {
    clearTimeout(pause.current)
    edited.current = value
    unsaved.setDirty(id, value)
  }

  const drop = () => {
    if (control.current) control.current.value = ''
    setReplacing(false)
    setMultiline(false)
    setProblem(undefined)
    setFilled(false)
    setSent(undefined)
    setEdited(false)
  }

  /** Takes back the text that was passed on during a pause. */
  const retract = () => {
    if (sent) onChange(sent.replaced ? { secretRefs: { [path]: sent.replaced } } : { clearSecrets: [path] })
    setSent(undefined)
  }

  /** Passes on the typed text and leaves it in the control. Returns false if it is invalid. */
  const send = (): boolean => {
    if (!edited.current) return true
    const text = control.current?.value ?? ''
    const read = text === '' ? undefined : parseInput(input, text)
    if (read && 'problem' in read) {
      retract()
      setProblem(read.problem)
      return false
    }
    if (read) {
      setSent(sent ?? { replaced: ref })
      onChange({ secretValues: { [path]: text } })
    } else retract()
    setEdited(false)
    return true
  }

  /** Passes on the typed text and erases it. Returns false if it is invalid. */
  const submit = (): boolean => {
    const valid = send()
    if (valid && control.current?.value) drop()
    return valid
  }
  const part = useRef({ send, submit, drop })
  useLayoutEffect(() => {
    part.current = { send, submit, drop }
  })
  useEffect(
    () => unsaved.register(id, { send: () => part.current.submit(), drop: () => part.current.drop() }),
    [unsaved, id],
  )
  useEffect(() => () => clearTimeout(pause.current), [])

  const onInput = (text: string) => {
    setProblem(undefined)
    setFilled(text !== '')
    setEdited(text !== '' || sent !== undefined)
    // A secret that was typed earlier could not be restored, so it is replaced only on blur.
    if (sent || ref?.name !== '') pause.current = setTimeout(() => part.current.send(), debounceMs)
  }
  const focus = () => requestAnimationFrame(() => document.getElementById(id)?.focus())
  /** Submitting removes the input, which would leave the focus on the document. */
  const submitAndKeepFocus = () => {
    submit()
    requestAnimationFrame(() => {
      if (document.activeElement === document.body) document.getElementById(id)?.focus()
    })
  }
  /** Discards the typed text, and passes on a change that replaces it. */
  const reset = (change?: Change) => {
    if (change) onChange(change)
    else retract()
    drop()
    focus()
  }

  const choices = secretChoices(kept, path, ref)
  const changed = compared && !sameRef(before, ref, path)
  const { services } = useContext(Bindable)
  const bound = boundService(ref)
  const own = useOwnService(input.service)
  // A deployed binding to a deleted service does not create it again.
  const creates = own !== undefined && own.id === bound && !own.exists && !sameRef(before, ref, path)
  const setText = creates ? own.action : bound ? `Bound to ${bound} (${ref?.key ?? path})` : 'Set'
  const closePicker = () => {
    setChoosing(undefined)
    focus()
  }
  const choose = (choice: SecretRef) => {
    setChoosing(undefined)
    reset(sameRef(ref, choice, path) ? undefined : { secretRefs: { [path]: choice } })
  }
  const picker = { label: field.label, path, disabled, onChoose: choose, onCancel: closePicker }
  const actions = (
    <>
      {replacing ? <Action text="Keep current" label={field.label} stays={path} onPress={() => reset()} /> : null}
      {!typing && plain === undefined ? (
        <Action
          text="Replace"
          label={field.label}
          disabled={disabled}
          onPress={() => {
            setChoosing(undefined)
            setReplacing(true)
            focus()
          }}
        />
      ) : null}
      {choices.length > 0 && !choosing ? (
        <Action
          text="Use existing Secret"
          label={field.label}
          disabled={disabled}
          onPress={() => setChoosing('secret')}
        />
      ) : null}
      {own && own.id !== bound && !choosing ? (
        <Action text={own.action} label={field.label} disabled={disabled} onPress={() => choose(own.ref)} />
      ) : null}
      {services?.some(canBind) && !choosing ? (
        <Action text="Bind to service" label={field.label} disabled={disabled} onPress={() => setChoosing('service')} />
      ) : null}
      {changed && before !== undefined ? (
        <Action
          text="Revert"
          label={field.label}
          disabled={disabled}
          onPress={() => reset({ secretRefs: { [path]: before } })}
        />
      ) : null}
      {set ? (
        <Action
          text={bound ? 'Unbind' : 'Clear'}
          label={field.label}
          disabled={disabled}
          onPress={() => reset({ clearSecrets: [path] })}
        />
      ) : null}
    </>
  )
  return (
    <div
      role="presentation"
      onBlur={(e) => {
        // Do not save when the window loses focus, or when focus moves to one of this field's editing buttons.
        if (
          e.target === document.activeElement ||
          (e.relatedTarget instanceof HTMLElement && e.relatedTarget.dataset.stays === path)
        )
          return
        afterMouseRelease(() => part.current.submit())
      }}
    >
      <FieldLayout
        id={id}
        label={field.label}
        path={path}
        required={requiredText(field, group)}
        changed={changed}
        missing={state === 'missing' && !filled}
        errors={problem ? [{ problem }] : props.errors}
        status={
          creates
            ? 'Nothing is created until you confirm the plan'
            : filled
              ? 'Hidden when you leave the field'
              : statusOf({ set, state, changed, before })
        }
        help={helpText(field)}
        actions={actions}
        group={!typing}
      >
        {(wiring) =>
          typing ? (
            <SecretInput
              wiring={wiring}
              multiline={multiline}
              stays={path}
              disabled={disabled}
              controlRef={control}
              onMultiline={setMultiline}
              onInput={onInput}
              onSubmit={submitAndKeepFocus}
              onCancel={() => reset()}
            />
          ) : (
            <p {...wiring} aria-invalid={undefined} tabIndex={-1} className="form-secret">
              <Icon name={plain === undefined ? 'key' : 'warn'} />
              <span>{plain !== undefined ? 'Set as a plain value' : set ? setText : 'Generated'}</span>
            </p>
          )
        }
      </FieldLayout>
      {plain !== undefined ? (
        <div className="row tight form-note">
          <span className="small warn-text">
            Anyone who can view the addon can read this value, so the plan is refused.
          </span>
          {typeof plain === 'string' && plain !== '' ? (
            <Action
              text="Convert to secret"
              label={field.label}
              disabled={disabled}
              onPress={() => onMove(field, plain)}
            />
          ) : null}
          <Action
            text="Remove value"
            label={field.label}
            disabled={disabled}
            onPress={() => onMove(field, undefined)}
          />
        </div>
      ) : null}
      {choosing === 'secret' ? <SecretPicker {...picker} choices={choices} /> : null}
      {choosing === 'service' ? <ServicePicker {...picker} /> : null}
    </div>
  )
})

interface SecretInputProps {
  wiring: { id: string; 'aria-describedby': string; 'aria-invalid': true | undefined }
  multiline: boolean
  stays: string
  disabled: boolean
  controlRef: RefObject<HTMLInputElement | HTMLTextAreaElement | null>
  onMultiline: (multiline: boolean) => void
  onInput: (text: string) => void
  onSubmit: () => void
  onCancel: () => void
}

/** Uncontrolled, so the secret never appears in an attribute. */
function SecretInput({
  wiring,
  multiline,
  stays,
  disabled,
  controlRef,
  onMultiline,
  onInput,
  onSubmit,
  onCancel,
}: SecretInputProps) {
  const kept = useRef('')
  const common = {
    ...wiring,
    readOnly: disabled,
    spellCheck: false,
    autoCapitalize: 'off',
    autoCorrect: 'off',
    onInput: (e: { currentTarget: { value: string } }) => onInput(e.currentTarget.value),
  }
  /** Switches between input and textarea, keeping the text. */
  const swap = (to: boolean, text: string) => {
    kept.current = text
    onMultiline(to)
    onInput(text)
  }
  const attach = useCallback(
    (el: HTMLInputElement | HTMLTextAreaElement | null) => {
      if (!el) return
      controlRef.current = el
      if (kept.current !== '') {
        el.value = kept.current
        el.focus()
        // Deferred because StrictMode attaches refs twice.
        queueMicrotask(() => {
          kept.current = ''
        })
      }
      return () => {
        // Do not leave the secret in a detached element.
        el.value = ''
        controlRef.current = null
      }
    },
    [controlRef],
  )
  const keys = (e: KeyboardEvent<HTMLElement>) => {
    if (e.key === 'Escape') onCancel()
    if (e.key === 'Enter' && !multiline) onSubmit()
  }
  if (multiline)
    return (
      <textarea {...common} ref={attach} className="control form-masked" autoComplete="off" rows={5} onKeyDown={keys} />
    )
  return (
    <div className="form-row">
      <input
        {...common}
        ref={attach}
        type="password"
        className="control"
        autoComplete="new-password"
        onKeyDown={keys}
        onPaste={(e) => {
          const text = e.clipboardData.getData('text')
          // An <input> would strip the line breaks from a PEM key.
          if (disabled || !/[\r\n]./s.test(text)) return
          e.preventDefault()
          const { value, selectionStart, selectionEnd } = e.currentTarget
          swap(
            true,
            value.slice(0, selectionStart ?? 0) +
              text.replace(/\r\n?/g, '\n') +
              value.slice(selectionEnd ?? value.length),
          )
        }}
      />
      <button
        type="button"
        className="button quiet small"
        data-stays={stays}
        disabled={disabled}
        onMouseDown={(e) => e.preventDefault()}
        onClick={() => swap(true, controlRef.current?.value ?? '')}
      >
        Multiline
      </button>
    </div>
  )
}

interface Choice extends SecretRef {
  key: string
  of: ValuesSecret
}

/** Lists the Secret keys that an input can reference: matching keys first, then newest first. */
export function secretChoices(secrets: ValuesSecret[], path: string, now: SecretRef | undefined): Choice[] {
  const all = secrets
    .filter((s) => !s.generated && !boundService(s))
    .sort((a, b) => createdAt(b) - createdAt(a))
    .flatMap((of) => of.keys.map((key) => ({ name: of.name, key, of })))
    .filter((c) => !sameRef(now, c, path))
  return [...all.filter((c) => c.key === path), ...all.filter((c) => c.key !== path)]
}

const createdAt = (s: ValuesSecret) => Date.parse(s.createdAt ?? '') || 0

/** The generated Secret name is the least useful part, so it goes last, where it may be truncated. */
function choiceText({ name, key, of }: Choice, path: string): string {
  const made = createdAt(of)
  const has = of.keys.length > 1 || key !== path ? `has ${of.keys.join(', ')}` : ''
  const texts = [
    made ? new Date(made).toLocaleString() : '',
    key === path ? '' : `key ${key}`,
    has,
    of.kept ? 'kept' : '',
    name,
  ]
  return texts.filter((t) => t !== '').join(' · ')
}

function sameRef(a: SecretRef | undefined, b: SecretRef | undefined, path: string): boolean {
  if (!a || !b) return a === b
  return a.name === b.name && (a.key ?? path) === (b.key ?? path)
}

function SecretPicker({ label, path, choices, disabled, onChoose, onCancel }: PickerProps & { choices: Choice[] }) {
  const id = useId()
  const [chosen, setChosen] = useState(0)
  useEffect(() => document.getElementById(id)?.focus(), [id])
  const c = choices[chosen]
  return (
    <Picker
      verb="Use Secret"
      disabled={disabled}
      onChoose={() => c && onChoose({ name: c.name, key: c.key })}
      onCancel={onCancel}
    >
      <Select
        id={id}
        label={`Secret to read ${label} from (newest first)`}
        help={<code>{c ? `${c.name} / ${c.key}` : ''}</code>}
        value={chosen}
        disabled={disabled}
        onChange={(e) => setChosen(Number(e.target.value))}
      >
        {choices.map((one, i) => (
          <option key={`${one.name}/${one.key}`} value={i}>
            {choiceText(one, path)}
          </option>
        ))}
      </Select>
    </Picker>
  )
}

function statusOf({
  set,
  state,
  changed,
  before,
}: {
  set: boolean
  state: InputState | undefined
  changed: boolean
  before: SecretRef | undefined
}): string {
  const now = set
    ? 'The value is never shown'
    : state === 'generated'
      ? 'Generated once and then kept'
      : 'Hidden when you leave the field'
  if (!changed) return now
  return set
    ? before === undefined
      ? 'Current: not set · New: set'
      : 'Current: set · New: replaced'
    : 'Current: set · New: not set'
}
