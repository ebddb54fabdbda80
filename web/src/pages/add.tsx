import { useEffect, useRef, useState, type SyntheticEvent } from 'react'
import { randomKey } from '../api/client'
import { deepEqual } from '../api/json'
import { asApiError, type ApiError } from '../api/problem'
import type { Availability, CreateRequest } from '../api/types'
import { defaultName, validateName, parseReference } from '../flow/reference'
import type { Pasted } from '../form/pasted'
import { Link, useIsCurrentPage, useRouter } from '../router'
import { useServices } from '../services'
import { Button, Card, Checkbox, Notice, TextInput } from '../ui'
import { PageHeader, ErrorNotice } from './common'
import { Paste, ImportSummary } from './paste'

type FieldErrors = Partial<Record<'ref' | 'version' | 'digest' | 'name' | 'plain', string>>

/** Maps a server validation error to a field, based on its message. */
function fieldOf({ code, message }: ApiError): keyof FieldErrors | undefined {
  if (code !== 'invalid') return undefined
  if (/\b(?:needs|requires) a version\b/.test(message)) return 'version'
  const [, first] = /^(?:invalid )?(?:chart |addon )?(reference|version|digest|name)\b/.exec(message) ?? []
  return first === 'reference' ? 'ref' : (first as keyof FieldErrors | undefined)
}

/** Creates a suspended addon and opens its plan. */
export default function AddPage({ availability }: { availability: Availability | undefined }) {
  const { api, pendingChanges, flash } = useServices()
  const { go } = useRouter()
  const isCurrentPage = useIsCurrentPage()
  const [ref, setRef] = useState('')
  const [version, setVersion] = useState('')
  const [digest, setDigest] = useState('')
  const [name, setName] = useState('')
  const [invalid, setInvalid] = useState<FieldErrors>({})
  const [error, setError] = useState<ApiError>()
  const [exists, setExists] = useState('')
  const [sending, setSending] = useState(false)
  const [pasted, setPasted] = useState<Pasted>()
  const [plain, setPlain] = useState(false)
  const form = useRef<HTMLFormElement>(null)
  /** The last request, while its outcome is unknown. */
  const unconfirmed = useRef<{ body: CreateRequest; key: string }>(undefined)
  const proposed = defaultName(ref)
  const unavailable = availability && !availability.available

  const importDocument = (p: Pasted) => {
    setPasted(p)
    setPlain(false)
    setInvalid({})
    // Keep the fields that the document does not set.
    if (p.ref !== undefined) {
      setRef(p.ref)
      setVersion(p.version ?? '')
      setDigest(p.digest ?? '')
    }
    if (p.name !== undefined) setName(p.name)
  }

  // Focus the first invalid field.
  useEffect(() => form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus(), [invalid])

  const submit = async (e: SyntheticEvent) => {
    e.preventDefault()
    if (sending || unavailable) return
    setError(undefined)
    setExists('')
    const found: FieldErrors = {}
    const source = parseReference(ref, version)
    if ('invalid' in source) found[source.field] = source.invalid
    if (digest.trim() && !/^sha256:[0-9a-f]{64}$/.test(digest.trim())) found.digest = 'Digest must be sha256: followed by 64 lowercase hex digits'
    const addonName = name.trim() || proposed
    if (!found.ref && addonName === '') found.name = 'Cannot derive a name from the reference. Enter a name.'
    else if (addonName !== '' && validateName(addonName)) found.name = validateName(addonName)
    if (pasted && pasted.left.length > 0 && !plain) found.plain = 'Confirm this, or remove these values from the document'
    setInvalid(found)
    if ('invalid' in source || Object.keys(found).length > 0) return
    setSending(true)
    try {
      // Generation 0 makes the request fail if the addon exists, instead of replacing its values.
      const body: CreateRequest = { chart: source.ref, generation: 0 }
      if (source.version) body.version = source.version
      if (digest.trim()) body.digest = digest.trim()
      if (name.trim()) body.name = name.trim()
      if (pasted) {
        if (Object.keys(pasted.values).length > 0) body.values = pasted.values
        if (Object.keys(pasted.secretValues).length > 0) body.secretValues = pasted.secretValues
        if (Object.keys(pasted.secretRefs).length > 0) body.secretRefs = pasted.secretRefs
      }
      // Reuse the idempotency key when retrying the same request.
      const key = unconfirmed.current && deepEqual(unconfirmed.current.body, body) ? unconfirmed.current.key : randomKey()
      unconfirmed.current = { body, key }
      const answer = await api.create(body, key)
      unconfirmed.current = undefined
      pendingChanges.set(answer.name, { before: undefined, ownGeneration: answer.generation })
      if (isCurrentPage()) go({ page: 'plan', name: answer.name })
      else flash({ kind: 'good', text: `${answer.name} was added and is being planned` })
    } catch (err) {
      const problem = asApiError(err)
      if (!problem.maybeApplied) unconfirmed.current = undefined
      if (!isCurrentPage()) flash({ kind: 'bad', text: problem.code === 'conflict' ? `Addon ${addonName} already exists; nothing was added` : `${addonName} was not added: ${problem.message}`, hint: problem.hint })
      const field = fieldOf(problem)
      if (problem.code === 'conflict') setExists(addonName)
      else if (field) setInvalid({ [field]: [problem.message, problem.hint].filter((t) => t).join(': ') })
      else setError(problem)
    } finally {
      setSending(false)
    }
  }

  return (
    <>
      <PageHeader title="Add an addon" pageKey="add" back={{ to: { page: 'list' }, text: 'Addons' }} sub="You will review a plan before anything is installed." />
      {unavailable ? (
        <Notice kind="warn" title="This server cannot install charts">
          <p>{availability.note}</p>
        </Notice>
      ) : null}
      {error ? <ErrorNotice error={error} /> : null}
      {exists ? (
        <Notice kind="warn" live title={`Addon ${exists} already exists`}>
          <p className="row tight">
            <Link to={{ page: 'upgrade', name: exists }}>Change chart or version</Link>
            <Link to={{ page: 'values', name: exists }}>Edit values</Link>
          </p>
        </Notice>
      ) : null}
      <div className="narrow stack wide">
        <form ref={form} onSubmit={(e) => void submit(e)} noValidate>
          <Card
            title="Chart"
            foot={
              <div className="row">
                <Button type="submit" variant="primary" disabledReason={unavailable ? 'This server cannot install charts' : sending ? 'Requesting a plan' : undefined}>
                  Plan
                </Button>
              </div>
            }
          >
            <div className="stack">
              <TextInput id="add-ref" label="Chart" marks={<span className="field-mark">Required</span>} help="oci://registry/path/chart or the https:// URL of a chart archive" value={ref} onChange={(e) => setRef(e.target.value)} error={invalid.ref} required />
              <TextInput id="add-version" label="Version" help="Required for oci:// charts" value={version} onChange={(e) => setVersion(e.target.value)} error={invalid.version} />
              <TextInput id="add-digest" label="Digest" help="Optional sha256:… digest to verify the chart archive" value={digest} onChange={(e) => setDigest(e.target.value)} error={invalid.digest} />
              <TextInput id="add-name" label="Name" help="Must match the service name in the addon’s manifest. Defaults to the last part of the reference." placeholder={proposed} value={name} onChange={(e) => setName(e.target.value)} error={invalid.name} />
              {pasted ? (
                <ImportSummary pasted={pasted} onDrop={() => setPasted(undefined)}>
                  {pasted.left.length > 0 ? (
                    <Checkbox id="add-plain" label="Send them as plain values anyway" error={invalid.plain} checked={plain} onChange={(e) => setPlain(e.target.checked)} />
                  ) : null}
                </ImportSummary>
              ) : null}
            </div>
          </Card>
        </form>
        <Paste onImport={importDocument} />
      </div>
    </>
  )
}
