import type { Finding, ObjectRef, Plan } from '../api/types'

const subject = (o: ObjectRef) => (o.name ? `${o.kind}/${o.name}` : o.kind)

/**
 * Returns the finding for each message. Both lists have the same order, but messages from the renderer or the API
 * server have no finding. Each finding is used once, since several rules can flag the same field.
 */
export function matchFindings(lines: string[], findings: Finding[]): (Finding | undefined)[] {
  const unused = [...findings]
  return lines.map((line) => {
    const i = unused.findIndex((f) => line.startsWith(`${subject(f.object)}: `) && line.includes(f.path ?? ''))
    return i < 0 ? undefined : unused.splice(i, 1)[0]
  })
}

interface WarningGroup {
  finding: Finding | undefined
  summary: string
  /** The original messages. */
  lines: string[]
}

/** Merges the warnings of each rule into one entry that lists the affected objects. */
export function groupWarnings({ warnings = [], findings = [] }: Plan): WarningGroup[] {
  const matched = matchFindings(
    warnings,
    findings.filter((f) => f.level !== 'refuse'),
  )
  const entries = warnings.map((line, i) => ({ line, finding: matched[i] }))
  return entries.flatMap((entry): WarningGroup[] => {
    const { line, finding } = entry
    const group = entries.filter((e) => e.finding?.id === finding?.id)
    if (!finding || group.length === 1) return [{ finding, summary: line, lines: [line] }]
    if (entry !== group[0]) return []
    const objects = new Set(group.flatMap((e) => (e.finding ? [subject(e.finding.object)] : [])))
    // The rule's title states the requirement, so it would read as the opposite of the warning.
    const problems = new Set(group.map((e) => e.line.replace(/^\S+: /, '').replace(` (${e.finding?.path ?? ''})`, '')))
    return [{ finding, summary: `${[...objects].join(', ')}: ${[...problems].join('; ')}`, lines: group.map((e) => e.line) }]
  })
}
