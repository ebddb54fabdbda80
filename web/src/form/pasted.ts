import { parse } from '../api/json'
import type { AddonRoute, SecretRef, Values } from '../api/types'
import { depthOf, maxDepth, formatPosition, scan } from './json-scanner'
import { getIn, isObject, type Keys } from './tree'
import { asWritten, lineOfKey, toJson } from './yaml'

export interface Pasted {
  /** Undefined if the document contains only values. */
  ref?: string
  version?: string
  digest?: string
  name?: string
  route?: AddonRoute
  /** May include secrets, which the server identifies. */
  values: Values
  /** The part of the values that JSON writes differently, as text. Undefined if there is none. */
  written?: Values
  secretValues: Record<string, string>
  secretRefs: Record<string, SecretRef>
}

const maxLength = 1 << 20 // the API's request size limit
const tooLarge = 'The document is larger than 1024 KiB'

const requestFields = new Set([
  'name',
  'chart',
  'ref',
  'version',
  'digest',
  'values',
  'secretValues',
  'secretRefs',
  'route',
])

/** Extra nesting allowed for the document that wraps the values. */
const wrapperDepth = 20

/** Paths that the API accepts as Secret keys. */
const secretPath = /^[-_a-zA-Z0-9]+(?:\.[-_a-zA-Z0-9]+)*$/

/** The message must not contain any value. */
class ImportError extends Error {}

/** Parses an API request or response, a ZaentrumAddon, or bare values. */
export function parsePasted(text: string): Pasted | { problem: string } {
  try {
    const pasted = read(text)
    checkSources(pasted)
    return pasted
  } catch (err) {
    if (err instanceof ImportError) return { problem: err.message }
    throw err
  }
}

/** Returns the line of one of the values in a document that parsePasted has accepted. */
export function lineOfValue(source: string, keys: string[]): number | undefined {
  const text = toJson(source)
  const doc = typeof text === 'string' ? parse(text) : undefined
  return isObject(doc) ? lineOfKey(source, [...valuesKeys(doc), ...keys]) : undefined
}

/** Returns the text of a file in UTF-8 or, with a byte order mark, in UTF-16. */
export async function readFile(file: Blob): Promise<string | { problem: string }> {
  if (file.size > maxLength) return { problem: tooLarge }
  try {
    const bytes = new Uint8Array(await file.arrayBuffer())
    const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8'
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return { problem: 'The file cannot be read as UTF-8 text' }
  }
}

function read(source: string): Pasted {
  if (source.trim() === '') throw new ImportError('The document is empty')
  if (new TextEncoder().encode(source).length > maxLength) throw new ImportError(tooLarge)
  const text = toJson(source)
  if (typeof text !== 'string') throw new ImportError(`Invalid YAML at ${text.problem}`)
  const { whole, end, duplicateKey, inexact, depth } = scan(text)
  if (!whole) {
    throw new ImportError(
      `Invalid JSON at ${formatPosition(text, end)}${end >= text.trimEnd().length ? ': unexpected end of input' : ''}`,
    )
  }
  if (duplicateKey !== undefined) throw new ImportError(`Duplicate key ${JSON.stringify(duplicateKey)}`)
  if (inexact !== undefined)
    throw new ImportError(`The number at ${formatPosition(text, inexact)} would lose precision`)
  if (depth > maxDepth + wrapperDepth) throw new ImportError(`The document is nested more than ${maxDepth} levels deep`)
  const doc = parse(text)
  if (!isObject(doc)) throw new ImportError('The document must be a YAML mapping or a JSON object')
  const out =
    doc.kind === 'ZaentrumAddon'
      ? fromResource(doc)
      : isRequest(doc)
        ? fromRequest(doc)
        : { values: doc, secretValues: {}, secretRefs: {} }
  if (Object.hasOwn(out.values, 'zaentrum'))
    throw new ImportError('values: the key zaentrum is reserved for the platform')
  if (depthOf(out.values) > maxDepth) throw new ImportError(`Values are nested more than ${maxDepth} levels deep`)
  const document = asWritten(source)
  const written = isObject(document) ? getIn(document, valuesKeys(doc)) : undefined
  return isObject(written) ? { ...out, written } : out
}

/** Returns the keys that lead to a document's values. */
function valuesKeys(doc: Values): Keys {
  if (doc.kind === 'ZaentrumAddon') return ['spec', 'values']
  return isRequest(doc) ? ['values'] : []
}

function isRequest(doc: Values): boolean {
  const has = (key: string) => Object.hasOwn(doc, key)
  if (isObject(doc.chart)) return typeof doc.chart.ref === 'string'
  if (typeof doc.chart === 'string' || typeof doc.ref === 'string')
    return isReference(doc.chart ?? doc.ref) || has('values') || has('secretValues')
  return (
    has('secretValues') ||
    has('secretRefs') ||
    (isObject(doc.values) && Object.keys(doc).every((key) => requestFields.has(key)))
  )
}

const isReference = (v: unknown) => typeof v === 'string' && /^(?:oci|https):\/\//.test(v)

function fromRequest(doc: Values): Pasted {
  // A response of the API also has the addon's status, which gains fields with each release.
  const isResponse = isObject(doc.chart) && Object.hasOwn(doc, 'phase')
  const unknown = isResponse ? undefined : Object.keys(doc).find((key) => !requestFields.has(key))
  if (unknown !== undefined) throw new ImportError(`Unknown field ${JSON.stringify(unknown)}`)
  if (doc.chart !== undefined && doc.ref !== undefined) throw new ImportError('Set either chart or ref, not both')
  if (doc.valuesHidden === true) throw new ImportError('The document has no values, because it was read by a viewer')
  const chart = isObject(doc.chart)
    ? doc.chart
    : { ref: doc.chart ?? doc.ref, version: doc.version, digest: doc.digest }
  return {
    ...stringFields({ ref: chart.ref, version: chart.version, digest: chart.digest, name: doc.name }),
    ...routeField(doc.route),
    values: object('values', doc.values),
    secretValues: secrets(doc.secretValues),
    secretRefs: { ...sources('valuesFrom', doc.valuesFrom ?? []), ...references(doc.secretRefs) },
  }
}

function sources(field: string, from: unknown): Record<string, SecretRef> {
  if (!Array.isArray(from)) throw new ImportError(`${field} must be a list`)
  const secretRefs: [string, unknown][] = []
  for (const [i, source] of from.entries()) {
    if (!isObject(source) || source.kind !== 'Secret' || typeof source.targetPath !== 'string') {
      throw new ImportError(
        `${field}[${i}] must reference a single Secret key; set other sources directly on the resource`,
      )
    }
    secretRefs.push([source.targetPath, { name: source.name, key: source.valuesKey ?? 'values.yaml' }])
  }
  return references(Object.fromEntries(secretRefs))
}

function fromResource(doc: Values): Pasted {
  const spec = object('spec', doc.spec)
  const chart = object('spec.chart', spec.chart)
  return {
    ...stringFields({
      ref: chart.ref,
      version: chart.version,
      digest: chart.digest,
      name: object('metadata', doc.metadata).name,
    }),
    ...routeField(spec.route),
    values: object('spec.values', spec.values),
    secretValues: {},
    secretRefs: sources('spec.valuesFrom', spec.valuesFrom ?? []),
  }
}

/** Checks what the form reads. The API validates the rest. */
function routeField(value: unknown): Pick<Pasted, 'route'> {
  if (value === undefined || value === null) return {}
  const route = object('route', value)
  if (route.mode !== 'Isolated' && route.mode !== 'Shared')
    throw new ImportError('route.mode must be Isolated or Shared')
  for (const list of [route.roles, route.publicPaths, route.signInPaths, route.oidcCallbacks, route.groups].map(
    (field) => field ?? [],
  )) {
    if (!Array.isArray(list) || list.some((item) => typeof item !== 'string'))
      throw new ImportError('the roles, paths, callbacks and groups of route must be lists of strings')
  }
  if (typeof (route.userHeader ?? '') !== 'string') throw new ImportError('route.userHeader must be a string')
  return { route: { ...route, mode: route.mode } }
}

function stringFields(
  fields: Record<'ref' | 'version' | 'digest' | 'name', unknown>,
): Pick<Pasted, 'ref' | 'version' | 'digest' | 'name'> {
  const out: Pick<Pasted, 'ref' | 'version' | 'digest' | 'name'> = {}
  for (const [name, value] of Object.entries(fields)) {
    if (value === undefined || value === null || value === '') continue
    if (typeof value !== 'string') throw new ImportError(`${name === 'ref' ? 'chart' : name} must be a string`)
    out[name as keyof typeof out] = value
  }
  return out
}

function object(name: string, v: unknown): Values {
  if (v === undefined || v === null) return {}
  if (!isObject(v)) throw new ImportError(`${name} must be an object`)
  return v
}

function secrets(v: unknown): Record<string, string> {
  const out: [string, string][] = Object.entries(object('secretValues', v)).map(([path, value]) => {
    checkPath('secretValues', path)
    if (typeof value !== 'string') throw new ImportError(`secretValues: ${path} must be a quoted string`)
    if (value === '') throw new ImportError(`secretValues: ${path} must not be empty`)
    return [path, value]
  })
  return Object.fromEntries(out)
}

function references(v: unknown): Record<string, SecretRef> {
  const out: [string, SecretRef][] = Object.entries(object('secretRefs', v)).map(([path, ref]) => {
    checkPath('secretRefs', path)
    if (!isObject(ref) || typeof ref.name !== 'string' || (ref.key !== undefined && typeof ref.key !== 'string'))
      throw new ImportError(`secretRefs: ${path} does not name a Secret`)
    return [path, ref.key === undefined ? { name: ref.name } : { name: ref.name, key: ref.key }]
  })
  return Object.fromEntries(out)
}

/** An invalid path is not echoed, because it may be a misplaced secret. */
function checkPath(field: string, path: string) {
  if (path.length > 250 || !secretPath.test(path))
    throw new ImportError(`${field}: keys must be input paths, such as database.url`)
  if (path.split('.')[0] === 'zaentrum') throw new ImportError(`${field}: ${path} is reserved for the platform`)
}

/** Refuses an input that has two sources. */
function checkSources(doc: Pasted) {
  for (const path of Object.keys(doc.secretValues)) {
    if (Object.hasOwn(doc.secretRefs, path)) throw new ImportError(`${path} is in both secretValues and secretRefs`)
  }
  for (const path of [...Object.keys(doc.secretValues), ...Object.keys(doc.secretRefs)]) {
    if (getIn(doc.values, path.split('.')) !== undefined)
      throw new ImportError(`${path} is set as both a secret and a plain value; remove it from values`)
  }
}
