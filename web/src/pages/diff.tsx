import { sanitize } from '../ui/text'

export interface FieldDiff {
  path: string
  old?: string | undefined
  new?: string | undefined
}

/** Shows the old and new value of each changed field. The server masks secrets. */
export function FieldDiffs({ label, fields }: { label: string; fields: FieldDiff[] }) {
  return (
    <ul className="diff" aria-label={label}>
      {fields.map((f) => (
        <li key={f.path}>
          <code>{sanitize(f.path)}</code>:{' '}
          {f.old ? <del className="mono soft">{sanitize(f.old)}</del> : <span className="faint">not set</span>} →{' '}
          {f.new ? <ins className="mono">{sanitize(f.new)}</ins> : <span className="faint">not set</span>}
        </li>
      ))}
    </ul>
  )
}
