import { structuredPatch } from 'diff'

export interface DiffLine {
  /** A gap stands for the unchanged lines between two hunks. */
  kind: 'context' | 'removed' | 'added' | 'gap'
  text: string
}

export interface LineDiff {
  lines: DiffLine[]
  /** Too many lines differ to compare them, so all old lines are listed as removed and all new ones as added. */
  replaced: boolean
}

const contextLines = 3

/** The comparison takes time in proportion to the size of the files and to this number of changed lines. */
const maxChangedLines = 600

const kinds: Record<string, DiffLine['kind']> = { '-': 'removed', '+': 'added' }

/** Compares two values of a field line by line, like zae addon diff. Returns undefined if neither has several lines. */
export function lineDiff(oldValue: string | undefined, newValue: string | undefined): LineDiff | undefined {
  const before = linesOf(oldValue)
  const after = linesOf(newValue)
  if (before.length <= 1 && after.length <= 1) return undefined

  // The final line break is shown, as an empty line, only if one side lacks it.
  const texts = [before, after].filter((lines) => lines.length > 0)
  if (texts.every((lines) => lines.at(-1) === '')) for (const lines of texts) lines.pop()

  const options = { context: contextLines, maxEditLength: maxChangedLines }
  const patch = structuredPatch('', '', joinLines(before), joinLines(after), undefined, undefined, options)
  if (!patch) {
    const removed = before.map((text): DiffLine => ({ kind: 'removed', text }))
    const added = after.map((text): DiffLine => ({ kind: 'added', text }))
    return { lines: [...removed, ...added], replaced: removed.length > 0 && added.length > 0 }
  }

  const lines = patch.hunks.flatMap((hunk, i): DiffLine[] => {
    const changes = hunk.lines.map((line) => ({ kind: kinds[line.charAt(0)] ?? 'context', text: line.slice(1) }))
    return i === 0 ? changes : [{ kind: 'gap', text: '…' }, ...changes]
  })
  return { lines, replaced: false }
}

const joinLines = (lines: string[]) => lines.map((line) => `${line}\n`).join('')

/** Returns the lines of a JSON string. Any other value, such as the server's mask, is one line. */
function linesOf(value: string | undefined): string[] {
  if (!value) return []
  try {
    const decoded: unknown = JSON.parse(value)
    return typeof decoded === 'string' ? decoded.split('\n') : [value]
  } catch {
    return [value]
  }
}
