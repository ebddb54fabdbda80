import { useCallback, useState } from 'react'
import type { CatalogEntry } from '../../api/types'
import { useDebounced, useFetch } from '../../flow/watch'
import { Link } from '../../router'
import { useServices } from '../../services'
import { Badge, Button, Card, count, Notice, TextInput } from '../../ui'
import { sanitize } from '../../ui/text'
import { Loaded } from '../loaded'
import './catalog.css'

const pageSize = 12

/** Searches the addon charts of the installation's sources. */
export function CatalogSearch() {
  const { api } = useServices()
  const [typed, setTyped] = useState('')
  const q = useDebounced(typed.trim())
  const [expanded, setExpanded] = useState({ q, limit: pageSize })
  const limit = expanded.q === q ? expanded.limit : pageSize
  const catalog = useFetch(useCallback((signal: AbortSignal) => api.catalog({ q, limit: String(limit) }, signal), [api, q, limit]))
  return (
    <Card title="Catalog">
      <Loaded from={catalog}>
        {({ charts, matched, sources }) =>
          sources.length === 0 ? (
            <p className="soft">
              This installation has no catalog. To list charts here, set <code>catalog.sources</code> in zae’s values.
            </p>
          ) : (
            <div className="stack">
              <TextInput type="search" label="Search the catalog" value={typed} onChange={(e) => setTyped(e.target.value)} />
              {sources.map(({ name, error }) =>
                error ? (
                  <Notice key={name} kind="warn" title={`Source ${name} may be incomplete`}>
                    <p className="soft">{sanitize(error)}</p>
                  </Notice>
                ) : null,
              )}
              <ul className="catalog" aria-label="catalog">
                {charts.map((entry) => (
                  <Tile key={entry.id} entry={entry} />
                ))}
              </ul>
              <div className="row">
                <p role="status" className="small soft">
                  {matched === 0 ? 'No charts found' : `Showing ${charts.length} of ${count(matched, 'chart')}`}
                </p>
                {charts.length < matched ? (
                  <Button small onClick={() => setExpanded({ q, limit: limit + 4 * pageSize })}>
                    Show more
                  </Button>
                ) : null}
              </div>
            </div>
          )
        }
      </Loaded>
    </Card>
  )
}

function Tile({ entry: { source, name, title, version, description, deprecated } }: { entry: CatalogEntry }) {
  return (
    <li className="stack tight">
      <div className="row tight">
        <Link to={{ page: 'catalog', source, name }}>{sanitize(title || name)}</Link>
        {deprecated ? <Badge tone="warn">Deprecated</Badge> : null}
      </div>
      {description ? <p className="small soft truncate-2">{sanitize(description)}</p> : null}
      <p className="small faint">{sanitize(`${source}/${name} ${version}`)}</p>
    </li>
  )
}
