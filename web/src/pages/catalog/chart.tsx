import { lazy, Suspense, useCallback, useState, type SyntheticEvent } from 'react'
import type { CatalogChart, Input } from '../../api/types'
import { builtinSource, carriedOver, catalogDraft } from '../../flow/draft'
import { useDraft } from '../../flow/draft-context'
import { validateName } from '../../flow/reference'
import { useFetch } from '../../flow/watch'
import { useServices } from '../../services'
import { Badge, Button, Card, Select, Skeleton, TextInput, Facts } from '../../ui'
import { sanitize, sentence } from '../../ui/text'
import { ReleaseNotes, signerOf } from '../chart-facts'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { useNewAddon } from '../new-addon'
import './catalog.css'

const Markdown = lazy(() => import('../../ui/markdown'))

/** Describes a chart in the catalog, and starts its installation. */
export default function CatalogChartPage({ source, name }: { source: string; name: string }) {
  const { api } = useServices()
  const [draft] = useDraft()
  const [version, setVersion] = useState(draft?.patch.version ?? '')
  const chart = useFetch(
    useCallback(
      (signal: AbortSignal) => api.catalogChart({ name: `${source}/${name}`, ...(version ? { version } : {}) }, signal),
      [api, source, name, version],
    ),
  )
  return (
    <>
      <PageHeader
        title={sanitize(chart.doc?.title || name)}
        pageKey={`catalog/${source}/${name}`}
        back={{ to: { page: 'add' }, text: 'Add an addon' }}
        badge={chart.doc?.deprecated ? <Badge tone="warn">Deprecated</Badge> : null}
        sub={sanitize(chart.doc?.description ?? '')}
      />
      <Loaded from={chart}>
        {(doc) => (
          <div className="columns">
            <InstallForm chart={doc} chosen={version} onVersion={setVersion} />
            <Description chart={doc} />
          </div>
        )}
      </Loaded>
    </>
  )
}

function InstallForm({
  chart,
  chosen,
  onVersion,
}: {
  chart: CatalogChart
  chosen: string
  onVersion: (version: string) => void
}) {
  const [draft] = useDraft()
  const [name, setName] = useState(draft?.name ?? chart.name)
  const [invalid, setInvalid] = useState('')
  const { review, notices, disabledReason } = useNewAddon()
  const version = chosen || chart.version
  const versions = [...new Set([...chart.versions, version])]
  const isBuiltin = chart.source === builtinSource
  const blocker = chart.unavailable ? sentence(chart.unavailable) : disabledReason
  const location = sanitize(chart.repo ? `${chart.chart} in ${chart.repo}` : chart.chart)
  const facts = {
    Version: sanitize(chart.appVersion || chart.version),
    Source: isBuiltin ? 'Built into zae' : chart.source,
    Chart: !isBuiltin && <code>{location}</code>,
    'Signed by': chart.version === version && signerOf(chart.signature, true),
  }
  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    const problem = validateName(name.trim())
    setInvalid(problem)
    if (problem || blocker) return
    const patch = { ...carriedOver(draft, name.trim()), chart: chart.chart, version }
    review({ ...catalogDraft(chart), name: name.trim(), patch, versionIsDefault: chosen === '', edited: draft?.edited })
  }
  return (
    <form onSubmit={submit} noValidate className="catalog-install">
      <Card
        title="Install"
        actions={
          <Button type="submit" variant="primary" showReason disabledReason={blocker}>
            Review plan
          </Button>
        }
      >
        <div className="stack">
          {notices}
          {versions.length > 1 ? (
            <Select label="Chart version" value={version} onChange={(e) => onVersion(e.target.value)}>
              {versions.map((v) => (
                <option key={v}>{v}</option>
              ))}
            </Select>
          ) : null}
          <TextInput
            label="Name"
            help={
              isBuiltin
                ? 'The first part of the application’s address'
                : 'Keep the default unless the chart supports other names'
            }
            value={name}
            onChange={(e) => setName(e.target.value)}
            error={invalid}
          />
          <Facts facts={facts} />
        </div>
      </Card>
    </form>
  )
}

function InputSummary({ input: { path, title, description, required, generate } }: { input: Input }) {
  return (
    <li>
      <div className="field-label">
        {sanitize(title ?? path)}
        {title ? <code className="field-mark">{sanitize(path)}</code> : null}
        {required && !generate ? <span className="field-mark">Required</span> : null}
      </div>
      {description ? <p className="field-help">{sanitize(description)}</p> : null}
    </li>
  )
}

function Description({ chart: { readme, releaseNotes, inputs, notes } }: { chart: CatalogChart }) {
  return (
    <div className="stack wide">
      {notes?.map((note) => (
        <p key={note} className="soft">
          Note: {note}.
        </p>
      ))}
      <Card title="README">
        <Suspense fallback={<Skeleton label="Loading the README" />}>
          {readme ? <Markdown text={readme} /> : <p className="soft">This chart has no README.</p>}
        </Suspense>
      </Card>
      {releaseNotes?.length ? (
        <Card title="Release notes">
          <ReleaseNotes notes={releaseNotes} />
        </Card>
      ) : null}
      {inputs.length > 0 ? (
        <Card title="Inputs">
          <ul className="list-plain">
            {inputs.map((input) => (
              <InputSummary key={input.order} input={input} />
            ))}
          </ul>
        </Card>
      ) : null}
    </div>
  )
}
