import type { Service } from '../../api/types'

export const kinds = { postgres: 'PostgreSQL', clickhouse: 'ClickHouse', redis: 'Redis', meilisearch: 'Meilisearch', gateway: 'LLM gateway (LiteLLM)', chatui: 'Chat UI (LibreChat)' }

export interface SpecField {
  /** A dotted path in the spec, at most two levels deep. */
  path: string
  label: string
  help?: string
  required?: boolean
  numeric?: boolean
  /** Any text stands for true. */
  flag?: boolean
  /** Labels by value. The first is the default. */
  options?: Record<string, string>
}

/** The text of each field, by path. */
export type Draft = Record<string, string>

const mode = { path: 'mode', label: 'Mode', options: { managed: 'Managed: create a new datastore', adopt: 'Adopt: use one in this namespace', external: 'External: connect to one elsewhere' } }
const redisType = { path: 'type', label: 'Type', options: { standalone: 'Standalone', replication: 'Replication' } }
const adopt = { path: 'adopt.name', label: 'Existing datastore', help: 'The name of the resource, or of the Helm release for Meilisearch. It is never modified.', required: true }
const external = { path: 'external.secretName', label: 'Secret name', help: 'An existing Secret in this namespace, with the connection URI in the key uri', required: true }
const instances = { path: 'managed.instances', label: 'Instances', help: 'Default: 1, or 2 for Redis replication', numeric: true }
const storage = { path: 'managed.storage', label: 'Storage', help: 'Volume size per instance. Default: 1Gi' }
const storageClass = { path: 'managed.storageClass', label: 'Storage class', help: "Default: the cluster's default class" }
const policy = { path: 'deletionPolicy', label: 'When the service is deleted', options: { Delete: 'Delete its data', Retain: 'Keep it running, unmanaged' } }
const protection = { path: 'deletionProtection', label: 'Deletion protection', flag: true, options: { '': 'Off', on: 'On: refuse changes that delete its data' } }

/** Returns the fields that apply to a kind in the draft's mode. The server validates their values. */
export function specFields(kind: string, draft: Draft, existing: Service[]): SpecField[] {
  const reference = (to: keyof typeof kinds, required: boolean): SpecField => {
    const names = existing.filter((s) => s.kind === to).map((s) => [s.name, s.name] as const)
    const empty = required ? (names.length > 0 ? 'Select a service' : 'Create one first') : 'None'
    return { path: `${to}Ref.name`, label: `${kinds[to]} service`, required, options: { '': empty, ...Object.fromEntries(names) } }
  }
  if (kind === 'gateway') return [reference('postgres', true), policy]
  if (kind === 'chatui') return [reference('gateway', true), reference('meilisearch', false), policy, protection]
  if (draft.mode === 'external') return [mode, external]
  const common = kind === 'redis' ? [mode, redisType] : [mode]
  if (draft.mode === 'adopt') return [...common, adopt]
  const scales = kind === 'redis' ? draft.type === 'replication' : kind !== 'meilisearch'
  return [...common, ...(scales ? [instances] : []), storage, storageClass, policy, protection]
}

/** Builds a spec from the visible fields, so that text left in a hidden one is not sent. */
export function specOf(fields: SpecField[], draft: Draft): Record<string, unknown> {
  const spec: Record<string, unknown> = {}
  for (const { path, numeric, flag } of fields) {
    const text = draft[path]?.trim()
    if (!text) continue
    const value = flag ?? (numeric ? Number(text) : text)
    const [key = '', child] = path.split('.')
    spec[key] = child === undefined ? value : { ...(spec[key] as object | undefined), [child]: value }
  }
  return spec
}
