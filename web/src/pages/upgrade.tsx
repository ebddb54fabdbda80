import { useCallback, useRef, useState, type SyntheticEvent } from 'react'
import type { AddonChart, Chart } from '../api/types'
import { withoutInherited } from '../flow/draft'
import { useDraft } from '../flow/draft-context'
import { isOlder, parseReference, describeReference, redactReference, validateDigest } from '../flow/reference'
import { useAddon, useFetch } from '../flow/watch'
import { useRouter } from '../router'
import { useServices } from '../services'
import { Button, Card, count, Facts, Fold, Notice, Select, Skeleton, TextInput } from '../ui'
import { StreamStatus, PageHeader, ErrorNotice, ManagedNotice } from './common'
import { PendingNotice } from './pending'
import { Deployed } from './chart-facts'

/** Selects a chart and version to preview. */
export default function UpgradePage({ name }: { name: string }) {
  const { doc, stream, error, gone, refresh } = useAddon(name)
  return (
    <>
      <PageHeader
        title={doc && !doc.lastAppliedChart ? `Chart for ${name}` : `Upgrade ${name}`}
        pageKey={`upgrade/${name}`}
        back={{ to: { page: 'addon', name }, text: name }}
        badge={<StreamStatus stream={stream} onRefresh={refresh} />}
        sub={
          doc && !doc.lastAppliedChart
            ? 'You will review a plan before anything is installed.'
            : 'The deployed version keeps running until you review and install the plan.'
        }
      />
      {gone ? <Notice kind="warn" live title={`Addon ${name} not found`} /> : null}
      {error && !gone ? <ErrorNotice error={error} onRetry={refresh} /> : null}
      {doc && !gone ? <UpgradeForm key={doc.name} doc={doc} /> : gone || error ? null : <Skeleton label="Loading" />}
    </>
  )
}

type FieldErrors = Partial<Record<'ref' | 'version' | 'digest', string>>

/** The range that selects the latest stable version. */
const latest = '*'

function UpgradeForm({ doc }: { doc: AddonChart }) {
  const [draft, setDraft] = useDraft()
  const { go, leave } = useRouter()
  const drafted = draft && !draft.rollback ? draft.patch : {}
  // The query string is redacted. If the field is left unchanged, the original URL is used.
  const original = drafted.chart ?? doc.chart.ref
  const [edited, setRef] = useState<string>()
  const shown = edited ?? redactReference(original)
  const [version, setVersion] = useState(drafted.version === latest ? '' : (drafted.version ?? ''))
  const [digest, setDigest] = useState(drafted.digest ?? '')
  const [invalid, setInvalid] = useState<FieldErrors>({})
  const form = useRef<HTMLFormElement>(null)
  const name = doc.name
  const ref = [original, doc.chart.ref].find((known) => shown.trim() === redactReference(known)) ?? shown
  // A digest belongs to one version, so it does not select the latest.
  const defaultsToLatest =
    (ref.trim().startsWith('oci://') || (doc.repo !== undefined && ref === doc.chart.ref)) && !digest.trim()

  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    const found: FieldErrors = { digest: validateDigest(digest) }
    const source = parseReference(ref, version)
    if ('invalid' in source) found[source.field] = source.invalid
    else if (source.ref.endsWith('?…')) found.ref = 'The query string is hidden. Enter the full URL.'
    setInvalid(found)
    if ('invalid' in source || Object.values(found).some(Boolean)) {
      requestAnimationFrame(() => form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus())
      return
    }
    const start = draft && !draft.rollback ? withoutInherited(draft) : { name, base: doc, patch: {} }
    const chart = {
      chart: source.ref === doc.chart.ref ? undefined : source.ref,
      version: source.version || (defaultsToLatest ? latest : undefined),
      digest: digest.trim() || undefined,
    }
    setDraft({ ...start, patch: { ...start.patch, ...chart } })
    go({ page: 'plan', name })
  }

  const applied = doc.lastAppliedChart
  const desired =
    applied && applied.version === doc.chart.version ? undefined : (doc.chart.version ?? redactReference(doc.chart.ref))
  const targetVersion = version.trim() || /:([^/:]+)$/.exec(ref.trim())?.[1]
  const older = ref.trim().replace(/:[^/:]+$/, '') === applied?.ref && isOlder(targetVersion, applied.version)
  return (
    <>
      <ManagedNotice addon={doc} />
      {doc.pending ? <PendingNotice doc={doc} /> : null}
      <form ref={form} onSubmit={submit} noValidate className="narrow">
        <Card
          title="Chart"
          foot={
            <div className="row">
              <Button
                type="submit"
                variant="primary"
                showReason
                disabledReason={doc.deleting ? 'The addon is being removed' : undefined}
              >
                Review plan
              </Button>
              <Button onClick={() => leave({ page: 'addon', name })}>Back</Button>
            </div>
          }
        >
          <div className="stack">
            <Facts
              facts={{
                Deployed: <Deployed doc={doc} />,
                Desired: desired,
                Chart: <code>{describeReference(doc.chart.ref)}</code>,
              }}
            />
            <TextInput
              id="up-version"
              label="Version"
              help={
                defaultsToLatest
                  ? 'A version or a range such as ^1.2. Leave empty for the latest stable version.'
                  : `Leave empty to pull ${doc.chart.version ?? 'the same URL'} again`
              }
              value={version}
              onChange={(e) => setVersion(e.target.value)}
              error={invalid.version}
            />
            {ref === doc.chart.ref ? (
              <NewerVersions
                key={`${ref} ${doc.chart.version ?? ''}`}
                name={name}
                desired={doc.chart}
                chosen={version.trim()}
                onChoose={setVersion}
              />
            ) : null}
            {older ? (
              <p className="warn-text" role="status">
                This is a downgrade: {targetVersion} is older than the deployed version, {applied.version}, and may not
                be able to read its data.
              </p>
            ) : null}
            <TextInput
              id="up-digest"
              label="Digest"
              help="Optional sha256:… digest to verify the chart archive. Changing the version clears the previous digest."
              value={digest}
              onChange={(e) => setDigest(e.target.value)}
              error={invalid.digest}
            />
            <Fold plain title="Use a different chart" open={drafted.chart !== undefined}>
              <TextInput
                id="up-ref"
                label="Chart"
                help="oci://registry/path/chart or the https:// URL of a chart archive"
                value={shown}
                onChange={(e) => setRef(e.target.value)}
                error={invalid.ref}
              />
            </Fold>
          </div>
        </Card>
      </form>
    </>
  )
}

/** Offers the newer versions in the registry, or explains why there are none. */
function NewerVersions({
  name,
  desired,
  chosen,
  onChoose,
}: {
  name: string
  desired: Chart
  chosen: string
  onChoose: (version: string) => void
}) {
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
    <Select
      label="Newer versions"
      help={help}
      disabled={newer.length === 0}
      value={newer.includes(chosen) ? chosen : ''}
      onChange={(e) => onChoose(e.target.value)}
    >
      <option value="">{text}</option>
      {newer.map((v) => (
        <option key={v}>{v}</option>
      ))}
    </Select>
  )
}
