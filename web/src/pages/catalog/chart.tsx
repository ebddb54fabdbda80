import { lazy, Suspense, useCallback, useState, type SyntheticEvent } from 'react'
import type { CatalogChart, Input } from '../../api/types'
import { carriedOver } from '../../flow/draft'
import { useDraft } from '../../flow/draft-context'
import { validateName } from '../../flow/reference'
import { useFetch } from '../../flow/watch'
import { useServices } from '../../services'
import { Badge, Button, Card, Select, Skeleton, Table, TextInput, Facts } from '../../ui'
import { sanitize } from '../../ui/text'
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
            <InstallForm chart={doc} version={version || doc.version} onVersion={setVersion} />
            <Description chart={doc} />
          </div>
        )}
      </Loaded>
    </>
  )
}

function InstallForm({ chart, version, onVersion }: { chart: CatalogChart; version: string; onVersion: (version: string) => void }) {
  const [draft] = useDraft()
  const [name, setName] = useState(draft?.name ?? chart.name)
  const [invalid, setInvalid] = useState('')
  const { review, notices, disabledReason } = useNewAddon()
  const location = sanitize(chart.repo ? `${chart.chart} in ${chart.repo}` : chart.chart)
  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    const problem = validateName(name.trim())
    setInvalid(problem)
    if (problem || disabledReason) return
    const patch = { ...carriedOver(draft, name.trim()), chart: chart.chart, version }
    review({ name: name.trim(), base: undefined, patch, catalog: { source: chart.source, name: chart.name, repo: chart.repo } })
  }
  return (
    <form onSubmit={submit} noValidate className="catalog-install">
      <Card
        title="Install"
        foot={
          <Button type="submit" variant="primary" disabledReason={disabledReason}>
            Review plan
          </Button>
        }
      >
        <div className="stack">
          {notices}
          <Select label="Version" value={version} onChange={(e) => onVersion(e.target.value)}>
            {[...new Set([...chart.versions, version])].map((v) => (
              <option key={v}>{v}</option>
            ))}
          </Select>
          <TextInput
            label="Name"
            help="Must match the service name in the addon’s manifest"
            value={name}
            onChange={(e) => setName(e.target.value)}
            error={invalid}
          />
          <Facts facts={{ Source: chart.source, Chart: <code>{location}</code>, 'Signed by': chart.version === version && signerOf(chart.signature, true) }} />
        </div>
      </Card>
    </form>
  )
}

const inputColumns = {
  Input: (i: Input) => <code>{sanitize(i.path)}</code>,
  Type: (i: Input) => [i.secret ? 'secret' : i.type, i.required && 'required'].filter(Boolean).join(', '),
  Description: (i: Input) => sanitize(i.description ?? i.title ?? '–'),
}

function Description({ chart: { version, readme, releaseNotes, inputs, notes } }: { chart: CatalogChart }) {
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
        <Card title={`Changes in ${version}`}>
          <ReleaseNotes notes={releaseNotes} />
        </Card>
      ) : null}
      {inputs.length > 0 ? (
        <Card title="Inputs">
          <Table label="Inputs" rows={inputs} rowKey={(i) => `${i.order} ${i.path}`} columns={inputColumns} />
        </Card>
      ) : null}
    </div>
  )
}
