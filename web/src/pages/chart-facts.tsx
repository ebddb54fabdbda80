import type { ChartSignature, ReleaseNote } from '../api/types'
import { Badge } from '../ui'
import { capitalize, sanitize } from '../ui/text'

/** An entry for a list of facts. There is none if no trust rule covers the chart. */
export function Signer({ signature, explain }: { signature: ChartSignature | undefined; explain?: boolean }) {
  if (!signature) return null
  const { verified, signer = '', method, issuer, message, enforced } = signature
  const failure = `Not verified${enforced && explain ? ', so it cannot be installed' : ''}${message && explain ? `: ${message}` : ''}`
  return (
    <>
      <dt>Signed by</dt>
      <dd className={verified ? undefined : 'warn-text'}>{sanitize(verified ? `${signer} (${[method, issuer].filter(Boolean).join(', ')})` : failure)}</dd>
    </>
  )
}

/** Lists what a chart's publisher says has changed in a version. */
export function ReleaseNotes({ notes }: { notes: ReleaseNote[] }) {
  return (
    <ul className="list-plain small" aria-label="release notes">
      {notes.map(({ kind, description }, i) => (
        <li key={i}>
          {kind ? (
            <Badge plain tone={kind === 'security' ? 'warn' : 'neutral'}>
              {capitalize(kind)}
            </Badge>
          ) : null}{' '}
          {sanitize(description)}
        </li>
      ))}
    </ul>
  )
}
