import { useCallback } from 'react'
import type { AddonChart, Usage } from '../api/types'
import { useRefreshed } from '../flow/problems'
import { useServices } from '../services'
import { Ago, Card, useNow } from '../ui'
import { formatBytes } from '../ui/bytes'
import { capitalize } from '../ui/text'

/** Shows what an installed addon's volumes and containers use, if anything is measured. */
export function UsageCard({ doc: { name, phase } }: { doc: AddonChart }) {
  const { api } = useServices()
  const read = useCallback((signal: AbortSignal) => api.addonWithUsage(name, signal), [api, name])
  const { doc, error } = useRefreshed(read, phase)
  const measured = doc?.usage?.some((usage) => usage.measuredAt) ?? false
  if (!measured && !error) return null
  return (
    <Card title="Usage">
      <div className="stack">
        {error ? <p className="soft small">Cannot read the usage: {error.message}</p> : null}
        {doc?.usage?.map((usage) => (
          <UsageRow key={`${usage.resource} ${usage.name ?? ''}`} usage={usage} />
        ))}
      </div>
    </Card>
  )
}

function UsageRow({
  usage: { resource, name, usedBytes = 0, limitBytes, measuredAt, unknown = '' },
}: {
  usage: Usage
}) {
  const now = useNow(15_000)
  const label = name ? `${capitalize(resource)} of ${name}` : capitalize(resource)
  return (
    <div className="stack tight small">
      <span>{label}</span>
      {measuredAt && limitBytes ? (
        <progress className="meter" value={usedBytes} max={limitBytes} aria-label={label} />
      ) : null}
      {measuredAt ? (
        <span className="soft">
          {formatBytes(usedBytes)} {limitBytes ? `of ${formatBytes(limitBytes)}` : 'without a limit'}, measured{' '}
          <Ago at={measuredAt} now={now} />
        </span>
      ) : (
        <span className="soft">{`${limitBytes ? `Limit ${formatBytes(limitBytes)}, use unknown` : 'Unknown'}: ${unknown}`}</span>
      )}
    </div>
  )
}
