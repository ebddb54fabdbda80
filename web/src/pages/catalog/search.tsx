import { useCallback, useEffect, useState } from 'react'
import type { CatalogEntry } from '../../api/types'
import { builtinSource, catalogDraft } from '../../flow/draft'
import { useDebounced, useFetch } from '../../flow/watch'
import { Link } from '../../router'
import { useServices } from '../../services'
import { Badge, Button, Card, count, Notice, TextInput } from '../../ui'
import { AppIcon } from '../../ui/app-icon'
import { sanitize, sentence } from '../../ui/text'
import { Loaded } from '../loaded'
import { useNewAddon } from '../new-addon'
import './catalog.css'

const pageSize = 12

/** Searches the addon charts of the installation's sources. It calls onUnavailable if there are none, or the search fails. */
export function CatalogSearch({ onUnavailable }: { onUnavailable: () => void }) {
  const { api } = useServices()
  const { review, notices, disabledReason } = useNewAddon()
  const [typed, setTyped] = useState('')
  const [category, setCategory] = useState('')
  const q = useDebounced(typed.trim())
  const [expanded, setExpanded] = useState({ q, limit: pageSize })
  const limit = expanded.q === q ? expanded.limit : pageSize
  const catalog = useFetch(
    useCallback(
      (signal: AbortSignal) => api.catalog({ q, limit: String(limit), ...(category ? { category } : {}) }, signal),
      [api, q, limit, category],
    ),
  )
  const unavailable = catalog.error !== undefined || catalog.doc?.sources.length === 0
  useEffect(() => {
    if (unavailable) onUnavailable()
  }, [unavailable, onUnavailable])
  return (
    <Card title="Catalog">
      <Loaded from={catalog}>
        {({ charts, matched, sources, categories = [] }) =>
          sources.length === 0 ? (
            <p className="soft">
              This installation has no catalog. To list charts here, set <code>catalog.sources</code> in zae’s values.
            </p>
          ) : (
            <div className="stack">
              <TextInput
                type="search"
                label={<span className="sr-only">Search the catalog</span>}
                placeholder="Search the catalog"
                value={typed}
                onChange={(e) => setTyped(e.target.value)}
              />
              {categories.length > 1 || category ? (
                <div className="row tight" role="group" aria-label="Categories">
                  {['', ...categories].map((name) => (
                    <Button
                      key={name}
                      small
                      variant={name === category ? 'primary' : 'plain'}
                      aria-pressed={name === category}
                      onClick={() => setCategory(name)}
                    >
                      {sanitize(name) || 'All'}
                    </Button>
                  ))}
                </div>
              ) : null}
              {sources.map(({ name, error }) =>
                error ? (
                  <Notice key={name} kind="warn" title={`Source ${name} may be incomplete`}>
                    <p className="soft">{sentence(error)}</p>
                  </Notice>
                ) : null,
              )}
              <UnavailableNotices charts={charts} />
              {notices}
              <ul className="catalog" aria-label="catalog">
                {charts.map((entry) => (
                  <Tile
                    key={entry.id}
                    entry={entry}
                    disabledReason={disabledReason}
                    onReview={() => review(catalogDraft(entry))}
                  />
                ))}
              </ul>
              <div className="row">
                <p role="status" className={matched > 0 && charts.length === matched ? 'sr-only' : 'small soft'}>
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

function Tile({
  entry,
  disabledReason,
  onReview,
}: {
  entry: CatalogEntry
  disabledReason: string | undefined
  onReview: () => void
}) {
  const { source, name, description, installedAs, unavailable } = entry
  const title = sanitize(entry.title || name)
  const version = entry.appVersion || entry.version
  return (
    <li>
      <AppIcon name={entry.icon} title={title} />
      <div>
        <div className="row tight">
          <Link to={{ page: 'catalog', source, name }}>{title}</Link>
          {entry.deprecated ? <Badge tone="warn">Deprecated</Badge> : null}
        </div>
        {description ? <p className="small soft truncate-2">{sanitize(description)}</p> : null}
      </div>
      <div className="row spread catalog-foot">
        <span className="small faint">
          {sanitize(source === builtinSource ? version : `${version} from ${source}`)}
        </span>
        {installedAs ? (
          <Badge plain>Installed</Badge>
        ) : (
          <Button
            small
            aria-label={`Review plan for ${title}`}
            disabledReason={unavailable ? sentence(unavailable) : disabledReason}
            onClick={onReview}
          >
            Review plan
          </Button>
        )}
      </div>
    </li>
  )
}

/** States each reason once, however many charts it concerns. */
function UnavailableNotices({ charts }: { charts: CatalogEntry[] }) {
  const reasons = charts.flatMap((chart) => chart.unavailable ?? [])
  return [...new Set(reasons)].map((reason) => (
    <Notice
      key={reason}
      kind="warn"
      title={`${count(reasons.filter((other) => other === reason).length, 'chart')} cannot be installed yet`}
    >
      <p className="soft">{sentence(reason)}</p>
    </Notice>
  ))
}
