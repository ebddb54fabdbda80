import { isScalar, parseDocument, visit, type Scalar } from 'yaml'
import { stringify } from '../api/json'
import { formatPosition } from './json-scanner'

/** Converts YAML to JSON, and returns JSON unchanged. A problem never quotes the text, which may contain secrets. */
export function toJson(text: string): string | { problem: string } {
  const source = text.replace(/^\ufeff/, '')
  if (/^\s*[{[]/.test(source)) return source
  const at = (offset: number, cause: string) => ({ problem: `${formatPosition(source, offset)}: ${cause}` })
  if (source.trimStart().startsWith('```')) return at(source.indexOf('```'), 'remove the Markdown code fence')
  try {
    const doc = parseDocument(source.replace(/\r(?!\n)/g, '\n'), {
      schema: 'core',
      intAsBigInt: true,
      merge: true,
      prettyErrors: false,
      resolveKnownTags: false,
    })
    const [error] = [...doc.errors, ...doc.warnings]
    if (error && source.includes('\u00a0')) return at(source.indexOf('\u00a0'), 'non-breaking space')
    if (error) return at(error.pos[0], error.code.toLowerCase().replaceAll('_', ' '))
    const problems: { problem: string }[] = []
    visit(doc, {
      Node(role, node) {
        const reject = (cause: string) => problems.push(at(node.range?.[0] ?? 0, cause))
        if (!isScalar(node)) {
          if (role === 'key') reject('a key must be a string')
        } else if (role === 'key') {
          if (node.source?.startsWith('\u00a0')) reject('non-breaking space')
          if (node.source !== '<<') node.value = node.source // 1.10 must not become 1.1
        } else if (typeof node.value === 'number' && !Number.isFinite(node.value)) reject('not a finite number')
        else node.value = helmValue(node)
      },
    })
    return problems[0] ?? stringify(doc.toJS())
  } catch {
    return at(0, 'an alias is undefined, or the document expands too far')
  }
}

/** Like Helm and the CLI, reads the booleans and integers of YAML 1.1. */
function helmValue({ type, tag, source = '', value }: Scalar): unknown {
  if (type !== 'PLAIN' || tag) return value
  if (/^(y|Y|yes|Yes|YES|on|On|ON)$/.test(source)) return true
  if (/^(n|N|no|No|NO|off|Off|OFF)$/.test(source)) return false
  const [, sign, digits] = /^([-+]?)(\d+|0b[01]+|0x[\da-f]+)$/i.exec(source.replace(/(?!^)_/g, '')) ?? []
  if (digits === undefined) return value
  return BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits}` : digits) * (sign === '-' ? -1n : 1n)
}
