import { useMemo, useState } from 'react'
import { lineDiff, type DiffLine, type LineDiff } from '../flow/line-diff'
import { Button, count } from '../ui'
import { sanitize } from '../ui/text'

export interface FieldDiff {
  path: string
  old?: string | undefined
  new?: string | undefined
}

/** Shows the old and new value of each changed field, or the changed lines of a file. The server masks secrets. */
export function FieldDiffs({ label, fields }: { label: string; fields: FieldDiff[] }) {
  return (
    <ul className="diff" aria-label={label}>
      {fields.map((field) => (
        <ChangedField key={field.path} {...field} />
      ))}
    </ul>
  )
}

function ChangedField({ path, old: before, new: after }: FieldDiff) {
  const diff = useMemo(() => lineDiff(before, after), [before, after])
  const notSet = <span className="faint">not set</span>
  return (
    <li>
      <code>{sanitize(path)}</code>:{' '}
      {diff ? (
        <ChangedLines {...diff} />
      ) : (
        <>
          {before ? <del className="mono soft">{sanitize(before)}</del> : notSet} →{' '}
          {after ? <ins className="mono">{sanitize(after)}</ins> : notSet}
        </>
      )}
    </li>
  )
}

/** A file can have 20,000 lines, which would take seconds to render at once. */
const linesPerStep = 200

function ChangedLines({ lines, replaced }: LineDiff) {
  const [limit, setLimit] = useState(linesPerStep)
  const hidden = lines.length - limit
  return (
    <>
      {replaced ? <span className="soft">too many lines differ to compare them, so both versions follow</span> : null}
      <div className="diff-lines mono">
        {lines.slice(0, limit).map((line, i) => (
          <Line key={i} {...line} />
        ))}
      </div>
      {hidden > 0 ? (
        <Button small onClick={() => setLimit(limit + linesPerStep)}>
          Show more ({count(hidden, 'line')} left)
        </Button>
      ) : null}
    </>
  )
}

const markup = {
  context: { Element: 'div', sign: ' ' },
  gap: { Element: 'div', sign: ' ' },
  removed: { Element: 'del', sign: '-' },
  added: { Element: 'ins', sign: '+' },
} as const

function Line({ kind, text }: DiffLine) {
  const { Element, sign } = markup[kind]
  return (
    <Element className="diff-line">
      <span>{sign}</span>
      <span>{sanitize(text)}</span>
    </Element>
  )
}
