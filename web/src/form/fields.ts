import type { Group, Input } from '../api/types'
import { fieldId, keyText, sanitize } from '../ui/text'
import type { Keys } from './tree'

/** The type of control. 'none' marks an input that cannot be set in the form. */
export type ControlKind = 'text' | 'number' | 'check' | 'select' | 'list' | 'map' | 'json' | 'secret' | 'none'

export interface Field {
  input: Input
  keys: Keys
  /** Unique DOM ID, which error messages link to. */
  id: string
  kind: ControlKind
  label: string
  /** The reason for kind 'none'. */
  why?: string
}

/** A group of fields, or the form's root. Parts are in schema order. */
export interface Section {
  keys: Keys
  id: string
  title: string
  description?: string
  /** The schema allows additional properties. */
  open: boolean
  parts: Part[]
}

export type Part = { field: Field } | { section: Section }

export interface Form {
  root: Section
  /** All fields, in document order. */
  fields: Field[]
}

export function buildForm(inputs: Input[], groups: Group[]): Form {
  const ids = new Set<string>()
  const id = (wanted: string) => {
    let one = wanted
    for (let n = 2; ids.has(one); n++) one = `${wanted}~${n}`
    ids.add(one)
    return one
  }
  const root: Section = { keys: [], id: 'inputs', title: '', open: false, parts: [] }
  const sections = new Map<string, Section>([[name([]), root]])
  const described = new Map(groups.map((g) => [name(groupKeys(g)), g]))
  const sectionOf = (keys: Keys): Section => {
    const known = sections.get(name(keys))
    if (known) return known
    const g = described.get(name(keys))
    const section: Section = {
      keys,
      id: id(`group-${keys.join('.')}`),
      title: titleOf(g?.title) ?? keyText(keys.at(-1) ?? ''),
      open: g?.open ?? false,
      parts: [],
      ...(g?.description ? { description: sanitize(g.description) } : {}),
    }
    sections.set(name(keys), section)
    sectionOf(keys.slice(0, -1)).parts.push({ section })
    return section
  }
  // Errors use dotted paths, so reserve the plain IDs for inputs that a dotted path can address.
  const addressed = new Set(inputs.filter((i) => !i.keys).map((i) => i.path))
  for (const path of addressed) ids.add(fieldId(path))
  const fields = [...inputs]
    .sort((a, b) => a.order - b.order)
    .map((raw): Field => {
      const input = raw.description ? { ...raw, description: sanitize(raw.description) } : raw
      const keys = inputKeys(input)
      const why = unsupportedReason(input)
      return {
        input,
        keys,
        id: input.keys ? id(fieldId(input.path)) : fieldId(input.path),
        kind: why ? 'none' : kindOf(input),
        label: titleOf(input.title) ?? keyText(keys.at(-1) ?? ''),
        ...(why ? { why } : {}),
      }
    })
  for (const field of fields) sectionOf(field.keys.slice(0, -1)).parts.push({ field })
  return { root, fields }
}

/** Treats a title without visible characters as missing. */
function titleOf(title: string | undefined): string | undefined {
  const text = sanitize(title ?? '')
  return text.replace(/[\p{Cc}\p{Cf}\ufffd\s]/gu, '') === '' ? undefined : text
}

const name = (keys: Keys) => JSON.stringify(keys)

export const inputKeys = (i: Input): Keys => i.keys ?? i.path.split('.')
const groupKeys = (g: Group): Keys => g.keys ?? g.path.split('.')

function kindOf(i: Input): ControlKind {
  if (i.secret) return 'secret'
  if (i.enum && i.enum.length > 0) return 'select'
  switch (i.type) {
    case 'string':
      return 'text'
    case 'integer':
    case 'number':
      return 'number'
    case 'boolean':
      return 'check'
    default:
      return i.listOf ? 'list' : i.mapOf ? 'map' : 'json'
  }
}

/** Paths that are valid Secret keys. */
const secretPath = /^[-._a-zA-Z0-9]{1,250}$/

/** Secrets can only be set if they are strings with an addressable path. */
function unsupportedReason(i: Input): string | undefined {
  if (!i.secret) return undefined
  if (i.unaddressable || !secretPath.test(i.path)) return 'Secrets are not supported at this path'
  if (i.type !== 'string') return 'Secrets must be strings, but the chart expects another type'
  return undefined
}

/** Finds the field that contains an error path: "mounts[0].path" belongs to mounts. */
export function fieldAt(form: Form, path: string): Field | undefined {
  let best: Field | undefined
  for (const field of form.fields) {
    const own = field.input.path
    const inside =
      path.length > own.length && path.startsWith(own) && (path[own.length] === '.' || path[own.length] === '[')
    if (path !== own && !inside) continue
    // If two fields share a path, prefer the one whose keys contain no dots.
    if (!best || own.length > best.input.path.length || (own === best.input.path && !field.input.keys)) best = field
  }
  return best
}

export function fieldsIn(parts: Part[]): Field[] {
  return parts.flatMap((part) => ('field' in part ? [part.field] : fieldsIn(part.section.parts)))
}

/** Whether the part has an input that the chart requires and zae does not generate. */
export const isRequired = (part: Part) => fieldsIn([part]).some(({ input }) => input.required && !input.generate)
