import { useCallback } from 'react'
import { useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Badge, Skeleton, Button, Card, Icon, Notice, type Tone } from '../ui'
import { safeLink } from '../ui/link'
import { sentence } from '../ui/text'
import { PageHeader, ErrorNotice, backToList } from './common'

const tones: Record<string, Tone> = { ready: 'good', degraded: 'warn', 'needs-setup': 'warn', unknown: 'neutral' }
const labels: Record<string, string> = {
  ready: 'Ready',
  degraded: 'Degraded',
  'needs-setup': 'Needs setup',
  unknown: 'Unknown',
}

/** Shows the setup checklist that the addon reports. */
export default function SetupPage({ name }: { name: string }) {
  const { api } = useServices()
  const { doc, error, reload } = useFetch(useCallback((signal: AbortSignal) => api.setup(name, signal), [api, name]))
  return (
    <>
      <PageHeader
        title={`Set up ${name}`}
        pageKey={`setup/${name}`}
        back={backToList}
        badge={doc ? <Badge tone={tones[doc.state]}>{labels[doc.state]}</Badge> : null}
      >
        <Button small icon="again" onClick={reload}>
          Check again
        </Button>
      </PageHeader>
      {error ? (
        error.status === 404 ? (
          <Notice title={`${name} has no checklist`} />
        ) : (
          <ErrorNotice error={error} onRetry={reload} />
        )
      ) : null}
      {doc?.note ? (
        <Notice kind="warn" title="Setup status unknown">
          <p>{sentence(doc.note, name)}</p>
        </Notice>
      ) : null}
      {doc ? (
        <Card title="Checklist">
          {doc.sections.length === 0 ? (
            <p className="soft">Nothing to set up</p>
          ) : (
            <ul className="progress">
              {doc.sections.map((s) => (
                <li key={s.key}>
                  <span className={s.state === 'ready' ? 'good-text' : 'faint'}>
                    <Icon name={s.state === 'ready' ? 'good' : 'info'} />
                  </span>
                  <div className="stack tight">
                    <div className="row tight">
                      {safeLink(s.target)?.startsWith('/') ? <a href={s.target}>{s.title}</a> : <span>{s.title}</span>}
                      <Badge tone={tones[s.state]}>{labels[s.state]}</Badge>
                      {s.required ? <span className="field-mark">Required</span> : null}
                    </div>
                    {s.summary ? <span className="small soft">{sentence(s.summary, name)}</span> : null}
                    {s.description ? <span className="small faint">{s.description}</span> : null}
                  </div>
                </li>
              ))}
            </ul>
          )}
        </Card>
      ) : error ? null : (
        <Skeleton label="Loading the checklist" />
      )}
    </>
  )
}
