import type { AddonChart, ChartSignature, ReleaseNote } from '../api/types'
import { Badge } from '../ui'
import { capitalize, sanitize } from '../ui/text'

export function shortDigest(digest: string | undefined): string {
  if (!digest) return ''
  return digest.length > 24 ? `${digest.slice(0, 15)}…${digest.slice(-4)}` : digest
}

/** Follows a chart's version. */
export function AppVersion({ version }: { version: string | undefined }) {
  return version ? <span className="faint"> (app {sanitize(version)})</span> : null
}

export function Deployed({ doc: { lastAppliedChart, deployedVersion, appVersion } }: { doc: AddonChart }) {
  if (!lastAppliedChart) return 'Not installed'
  return (
    <>
      {deployedVersion || lastAppliedChart.version || 'Archive URL'}
      <AppVersion version={appVersion} />
    </>
  )
}

/** Returns nothing if no trust rule covers the chart. */
export function signerOf(signature: ChartSignature | undefined, explain = false) {
  if (!signature) return undefined
  const { verified, signer = '', method, issuer, message, enforced } = signature
  if (verified) return sanitize(`${signer} (${[method, issuer].filter(Boolean).join(', ')})`)
  const failure = `Not verified${enforced && explain ? ', so it cannot be installed' : ''}${message && explain ? `: ${message}` : ''}`
  return <span className="warn-text">{sanitize(failure)}</span>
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
