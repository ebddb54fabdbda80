import { useCallback, useRef, useState, type SyntheticEvent } from 'react'
import type { ApiError } from '../api/problem'
import type { AddonChart, Chart } from '../api/types'
import { requestPlan } from '../flow/request-plan'
import { isOlder, parseReference, redactReference } from '../flow/reference'
import { useAddon, useFetch } from '../flow/watch'
import { Link, useIsCurrentPage, useRouter } from '../router'
import { useServices } from '../services'
import { Skeleton, Button, Card, count, Notice, Select, TextInput } from '../ui'
import { StreamStatus, PageHeader, ErrorNotice } from './common'
import { shortDigest } from './plan'

/** Plans a change of chart or version without affecting the deployed revision. */
export default function UpgradePage({ name }: { name: string }) {
  const { doc, stream, error, gone, refresh } = useAddon(name)
  return (
    <>
      <PageHeader
        title={doc && !doc.lastAppliedChart ? `Chart for ${name}` : `Upgrade ${name}`}
        pageKey={`upgrade/${name}`}
        back={{ to: { page: 'addon', name }, text: name }}
        badge={<StreamStatus stream={stream} onRefresh={refresh} />}
        sub={doc && !doc.lastAppliedChart ? 'You will review a plan before anything is installed.' : 'The deployed version keeps running until you review and install the plan.'}
      />
      {gone ? <Notice kind="warn" live title={`Addon ${name} not found`} /> : null}
      {error && !gone ? <ErrorNotice error={error} onRetry={refresh} /> : null}
      {doc && !gone ? <UpgradeForm key={doc.name} doc={doc} /> : gone || error ? null : <Skeleton label="Loading" />}
    </>
  )
}

type FieldErrors = Partial<Record<'ref' | 'version' | 'digest', string>>

function UpgradeForm({ doc }: { doc: AddonChart }) {
  const { api, pendingChanges, flash } = useServices()
  const { go } = useRouter()
  const isCurrentPage = useIsCurrentPage()
  // The query string is redacted. If the field is left unchanged, the original URL is used.
  const [shown, setRef] = useState(redactReference(doc.chart.ref))
  const [version, setVersion] = useState('')
  const [digest, setDigest] = useState('')
  const [invalid, setInvalid] = useState<FieldErrors>({})
  const [error, setError] = useState<ApiError>()
  const [conflict, setConflict] = useState(false)
  const [sending, setSending] = useState(false)
  // The addon as the user last reviewed it. Only this generation is patched.
  const [before, setBefore] = useState(doc)
  const form = useRef<HTMLFormElement>(null)
  const name = doc.name
  const ref = shown.trim() === redactReference(before.chart.ref) ? before.chart.ref : shown
  const stale = doc.generation !== before.generation && !sending

  const changed = () => {
    setConflict(true)
    if (!isCurrentPage()) flash({ kind: 'warn', text: `${name} was changed by another user, so your request was not applied` })
  }

  const submit = async (e: SyntheticEvent) => {
    e.preventDefault()
    if (sending || stale) return
    setError(undefined)
    const found: FieldErrors = {}
    const source = parseReference(ref, version || (ref.trim() === before.chart.ref ? (before.chart.version ?? '') : ''))
    if ('invalid' in source) found[source.field] = source.invalid
    else if (source.ref.endsWith('?…')) found.ref = 'The query string is hidden. Enter the full URL.'
    if (digest.trim() && !/^sha256:[0-9a-f]{64}$/.test(digest.trim())) found.digest = 'Digest must be sha256: followed by 64 lowercase hex digits'
    setInvalid(found)
    if ('invalid' in source || Object.keys(found).length > 0) {
      requestAnimationFrame(() => form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus())
      return
    }
    setSending(true)
    const outcome = await requestPlan(api, pendingChanges, before, (now) => ({
      ...(source.ref !== now.chart.ref ? { chart: source.ref } : {}),
      ...(source.version && source.version !== now.chart.version ? { version: source.version } : {}),
      ...(digest.trim() ? { digest: digest.trim() } : {}),
    }))
    setSending(false)
    if (outcome === 'conflict') changed()
    else if (outcome === 'planned') {
      if (isCurrentPage()) go({ page: 'plan', name })
      else flash({ kind: 'good', text: `The change to ${name} is being planned` })
    } else if (isCurrentPage()) setError(outcome)
    else flash({ kind: 'bad', text: `Could not plan the change to ${name}: ${outcome.message}`, hint: outcome.hint })
  }

  const applied = doc.lastAppliedChart
  const targetVersion = version.trim() || /:([^/:]+)$/.exec(ref.trim())?.[1]
  const older = ref.trim().replace(/:[^/:]+$/, '') === applied?.ref && isOlder(targetVersion, applied.version)
  return (
    <>
      {doc.suspended && applied ? (
        <Notice title={`${name} already has a pending change`}>
          <p>
            It requests {doc.chart.version ?? redactReference(doc.chart.ref)}. Your change builds on it, including its inputs. <q>Discard changes</q> reverts both.
          </p>
          <div className="row">
            <Link to={{ page: 'plan', name }}>View pending change</Link>
          </div>
        </Notice>
      ) : null}
      {stale || conflict ? (
        <Notice kind="warn" live title={`${name} was changed by another user`}>
          <p>It now requests {doc.chart.version ?? 'a different chart'} (generation {doc.generation}). Your change was not sent.</p>
          <div className="row">
            <Button
              small
              onClick={() => {
                setBefore(doc)
                setConflict(false)
              }}
            >
              Load latest changes
            </Button>
          </div>
        </Notice>
      ) : null}
      {error ? <ErrorNotice error={error} /> : null}
      <form ref={form} onSubmit={(e) => void submit(e)} noValidate className="narrow">
        <Card
          title="Chart"
          foot={
            <div className="row">
              <Button type="submit" variant="primary" disabledReason={doc.deleting ? 'The addon is being removed' : stale ? 'Another user changed the addon' : sending ? 'Requesting a plan' : undefined}>
                Plan
              </Button>
              <Button onClick={() => go({ page: 'addon', name })}>Back</Button>
            </div>
          }
        >
          <div className="stack">
            <dl className="facts">
              <dt>Deployed</dt>
              <dd>
                {applied ? (
                  <>
                    {applied.version || redactReference(applied.ref)} <code className="small faint">{shortDigest(applied.digest)}</code>
                  </>
                ) : (
                  'Not installed'
                )}
              </dd>
              {applied && applied.version === doc.chart.version ? null : (
                <>
                  <dt>Desired</dt>
                  <dd>{doc.chart.version ?? redactReference(doc.chart.ref)}</dd>
                </>
              )}
              <dt>Chart</dt>
              <dd className="mono small">{redactReference(doc.chart.ref)}</dd>
            </dl>
            <TextInput id="up-version" label="Version" help={`Leave empty to pull ${doc.chart.version ?? 'the same URL'} again`} value={version} onChange={(e) => setVersion(e.target.value)} error={invalid.version} />
            {ref === before.chart.ref ? (
              <NewerVersions key={`${ref} ${before.chart.version ?? ''}`} name={name} desired={before.chart} chosen={version.trim()} onChoose={setVersion} />
            ) : null}
            {older ? (
              <p className="warn-text" role="status">
                This is a downgrade: {targetVersion} is older than the deployed version, {applied.version}, and may not be able to read its data.
              </p>
            ) : null}
            <TextInput id="up-digest" label="Digest" help="Optional sha256:… digest to verify the chart archive. Changing the version clears the previous digest." value={digest} onChange={(e) => setDigest(e.target.value)} error={invalid.digest} />
            <details>
              <summary>Use a different chart</summary>
              <TextInput id="up-ref" label="Chart" help="oci://registry/path/chart or the https:// URL of a chart archive" value={shown} onChange={(e) => setRef(e.target.value)} error={invalid.ref} />
            </details>
          </div>
        </Card>
      </form>
    </>
  )
}

/** Offers the newer versions in the registry, or explains why there are none. */
function NewerVersions({ name, desired, chosen, onChoose }: { name: string; desired: Chart; chosen: string; onChoose: (version: string) => void }) {
  const { api } = useServices()
  const { doc, error } = useFetch(useCallback((signal: AbortSignal) => api.versions(name, signal), [api, name]))
  const newer = doc?.newer ?? []
  const [text, help] = error
    ? ['Unavailable', [error.message, error.hint].filter(Boolean).join('. ')]
    : !doc
      ? ['Please wait', 'Fetching versions from the registry']
      : doc.note
        ? ['None available', doc.note]
        : newer.length === 0
          ? ['None', `No versions newer than ${desired.version ?? 'this one'}`]
          : [`${count(newer.length, 'version')} available`, `Versions newer than ${desired.version ?? 'this one'}`]
  return (
    <Select label="Newer versions" help={help} disabled={newer.length === 0} value={newer.includes(chosen) ? chosen : ''} onChange={(e) => onChoose(e.target.value)}>
      <option value="">{text}</option>
      {newer.map((v) => (
        <option key={v}>{v}</option>
      ))}
    </Select>
  )
}
