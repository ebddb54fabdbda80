import { Document, isAlias, isMap, isScalar, parseAllDocuments, visit, type Scalar, type YAMLError } from 'yaml'
import { deepEqual, parse, stringify } from '../api/json'
import { formatPosition, scan } from './json-scanner'
import { isObject } from './tree'
import { formatJson } from './validate'
import { locateMistake, locateNonBreakingSpace } from './yaml-errors'

type Conversion = string | { problem: string }

const startsLikeJson = (text: string) => /^\s*[{[]/.test(text)

const hasQuotedKey = (text: string) => /"\s*:/.test(text)

/** Like fieldToJson, for the text of a file. */
export const toJson = (text: string) => fieldToJson(text.replace(/^\ufeff/, ''))

/** Converts YAML to JSON, and returns JSON unchanged. A problem never quotes the text, which may contain secrets. */
export function fieldToJson(text: string): Conversion {
  // YAML would read a mistake in JSON, such as a comment or a misspelled true, as part of a key or a string.
  const isMeantAsJson = startsLikeJson(text) && hasQuotedKey(text)
  if (isMeantAsJson || scan(text).whole) return text
  const json = convertYaml(text)
  // The caller's JSON parser describes a mistake in JSON better.
  return typeof json !== 'string' && startsLikeJson(text) ? text : json
}

/** Whether a document has only blank lines, comments and document separators. */
export const isBlank = (text: string) => text.split('\n').every((line) => /^(---(?!\S))?\s*(#|$)/.test(line))

/** Formats a value as YAML that fieldToJson and Helm read back unchanged. */
export function toYaml(value: unknown): string {
  const doc = new Document(value, { compat: 'yaml-1.1', aliasDuplicateObjects: false })
  visit(doc, {
    Scalar(_, node) {
      if (typeof node.value !== 'string') return
      const changesType = helmValue({ type: 'PLAIN', source: node.value, value: node.value }) !== node.value
      if (changesType || node.value === '<<') node.type = 'QUOTE_DOUBLE'
    },
  })
  const yaml = doc.toString({ lineWidth: 0, doubleQuotedAsJSON: true })
  // The final line break matters only in a block of text that keeps its trailing blank lines.
  const exact = [yaml.replace(/\n$/, ''), yaml].find((text) => readsAs(text, value))
  return exact ?? formatJson(value)
}

function readsAs(text: string, value: unknown): boolean {
  const json = fieldToJson(text)
  return typeof json === 'string' && scan(json).whole && deepEqual(parse(json), value)
}

/** Whether a document has no content, like the one that follows a trailing ---. */
function isEmpty({ contents, errors }: Document.Parsed): boolean {
  return errors.length === 0 && isScalar(contents) && contents.value === null && contents.source === ''
}

function parseDocuments(source: string) {
  return parseAllDocuments(source.replace(/\r(?!\n)/g, '\n'), {
    schema: 'core',
    intAsBigInt: true,
    merge: true,
    prettyErrors: false,
    resolveKnownTags: false,
  })
}

/**
 * Returns the part of a valid document that JSON writes differently, as text: unquoted scalars such as 1.10 and no, and
 * keys without a value. The result is undefined if there are none.
 */
export function asWritten(text: string): unknown {
  const doc = parseDocuments(text.replace(/^\ufeff/, '')).find((document) => !isEmpty(document))
  if (!doc || doc.errors.length > 0) return undefined
  visit(doc, {
    Scalar(role, node) {
      if (role === 'key') {
        if (node.source !== '<<') node.value = node.source
        return
      }
      const value = helmValue(node)
      const differs = node.type === 'PLAIN' && !node.tag && typeof value !== 'string' && String(value) !== node.source
      node.value = differs ? node.source : null
    },
  })
  return withoutNulls(doc.toJS())
}

/** Returns the line of a nested key, counted from 1. For a key from an alias, it is the line of the closest parent. */
export function lineOfKey(text: string, keys: readonly string[]): number | undefined {
  const source = text.replace(/^\ufeff/, '')
  let node: unknown = readDocuments(source).doc?.contents
  let offset: number | undefined
  for (const name of keys) {
    const pair = isMap(node) ? node.items.find(({ key }) => isScalar(key) && key.source === name) : undefined
    if (!pair || !isScalar(pair.key)) break
    offset = pair.key.range?.[0]
    node = pair.value
  }
  return offset === undefined ? undefined : source.slice(0, offset).split(/\r\n?|\n/).length
}

/** Drops everything that contains no text. Items keep their indexes. */
function withoutNulls(tree: unknown): unknown {
  if (Array.isArray(tree)) {
    const items = tree.map((item) => withoutNulls(item) ?? null)
    return items.some((item) => item !== null) ? items : undefined
  }
  if (!isObject(tree)) return tree ?? undefined
  const entries = Object.entries(tree)
    .map(([key, item]): [string, unknown] => [key, withoutNulls(item)])
    .filter(([, item]) => item !== undefined)
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}

/** Returns the first two documents that have content, and the first error. */
function readDocuments(source: string) {
  const documents = parseDocuments(source)
  const [doc, second] = documents.filter((document) => !isEmpty(document))
  const streamErrors = 'empty' in documents ? documents.errors : []
  const [error] = doc ? [...doc.errors, ...doc.warnings] : streamErrors
  return { doc, second, error }
}

/** Whether ordinary spaces would avoid an error. */
function isFromNonBreakingSpace(source: string, error: YAMLError): boolean {
  if (!source.includes('\u00a0')) return false
  return readDocuments(source.replaceAll('\u00a0', ' ')).error?.pos[0] !== error.pos[0]
}

function convertYaml(source: string): Conversion {
  const at = (offset: number, cause: string) => ({ problem: `${formatPosition(source, offset)}: ${cause}` })
  if (source.trimStart().startsWith('```')) return at(source.indexOf('```'), 'remove the Markdown code fence')
  try {
    const { doc, second, error } = readDocuments(source)
    if (error) {
      const { offset, cause } = isFromNonBreakingSpace(source, error)
        ? locateNonBreakingSpace(source, error)
        : locateMistake(source, doc, error)
      return at(offset, cause)
    }
    if (second) return at(second.range[0], 'expected one document, but another starts here')
    if (!doc) return 'null'
    const problems: { problem: string }[] = []
    const anchors = new Set<string>()
    visit(doc, {
      Node(role, node) {
        const reject = (cause: string) => problems.push(at(node.range?.[0] ?? 0, cause))
        if (node.anchor) anchors.add(node.anchor)
        if (isAlias(node) && !anchors.has(node.source))
          reject('undefined alias; if a value starts with *, quote the value')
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
    return at(0, 'an alias refers to itself, or the document expands too far')
  }
}

/** Like Helm and the CLI, reads the booleans and integers of YAML 1.1. */
function helmValue({ type, tag, source = '', value }: Pick<Scalar, 'type' | 'tag' | 'source' | 'value'>): unknown {
  if (type !== 'PLAIN' || tag) return value
  if (/^(y|Y|yes|Yes|YES|on|On|ON)$/.test(source)) return true
  if (/^(n|N|no|No|NO|off|Off|OFF)$/.test(source)) return false
  const [, sign, digits] = /^([-+]?)(\d+|0b[01]+|0x[\da-f]+)$/i.exec(source.replace(/(?!^)_/g, '')) ?? []
  if (digits === undefined) return value
  return BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits}` : digits) * (sign === '-' ? -1n : 1n)
}
