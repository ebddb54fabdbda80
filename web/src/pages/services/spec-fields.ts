import type { Service, Values } from '../../api/types'
import { getIn, isObject, setIn } from '../../form/tree'

export const kinds = {
  postgres: 'PostgreSQL',
  clickhouse: 'ClickHouse',
  redis: 'Redis',
  meilisearch: 'Meilisearch',
  gateway: 'LLM gateway (LiteLLM)',
  chatui: 'Chat UI (LibreChat)',
}

export interface SpecField {
  /** A dotted path in the spec. */
  path: string
  label: string
  help?: string
  required?: boolean
  numeric?: boolean
  /** Any text stands for true. */
  flag?: boolean
  /** The field is an object that its own fields fill. Any text stands for present. */
  section?: boolean
  /** The path to remove when the field is emptied, if not its own. */
  removes?: string
  placeholder?: string | undefined
  /** Labels by value. The first is the default. */
  options?: Record<string, string>
}

/** The text of each field, by path. */
export type Draft = Record<string, string>

const mode = {
  path: 'mode',
  label: 'Mode',
  options: {
    managed: 'Managed: zae runs the datastore',
    adopt: 'Adopt: use one in this namespace',
    external: 'External: connect to one elsewhere',
  },
}
const redisType = { path: 'type', label: 'Type', options: { standalone: 'Standalone', replication: 'Replication' } }
const adopt = {
  path: 'adopt.name',
  label: 'Existing datastore',
  help: 'The name of the resource, or of the Helm release for Meilisearch. It is never modified.',
  required: true,
}
const external = {
  path: 'external.secretName',
  label: 'Secret name',
  help: 'An existing Secret in this namespace, with the connection URI in the key uri',
  required: true,
}
const instances = {
  path: 'managed.instances',
  label: 'Instances',
  help: 'Default: 1, or 2 for Redis replication',
  numeric: true,
}
const storage = { path: 'managed.storage', label: 'Storage', help: 'Volume size per instance. Default: 1Gi' }
const storageClass = {
  path: 'managed.storageClass',
  label: 'Storage class',
  help: "An existing StorageClass. Default: the cluster's default class",
}
const version = {
  path: 'managed.version',
  label: 'Version',
  help: 'Leave empty for the default. A running service keeps its version until you change it.',
}
const versionForms: Record<string, string> = {
  postgres: 'MAJOR.MINOR, such as 17.12. ',
  redis: 'MAJOR.MINOR.PATCH, such as 7.2.16. ',
  meilisearch: 'MAJOR.MINOR.PATCH. ',
}
const policy = {
  path: 'deletionPolicy',
  label: 'When the datastore is no longer needed',
  options: { Delete: 'Delete its data', Retain: 'Keep it running, unmanaged' },
}
const protection = {
  path: 'deletionProtection',
  label: 'Deletion protection',
  flag: true,
  options: { '': 'Off', on: 'On: refuse changes that delete its data' },
}

const backups = {
  path: 'backup',
  label: 'Backups',
  section: true,
  options: { '': 'Off', on: 'On: back up to S3 on a schedule' },
}
const backupSettings = [
  { path: 'backup.destination', label: 'Backup destination', help: 's3://BUCKET or s3://BUCKET/PATH', required: true },
  { path: 'backup.endpoint', label: 'S3 endpoint', help: 'The URL of the S3 server. Default: Amazon S3' },
  {
    path: 'backup.secretName',
    label: 'S3 Secret',
    help: 'An existing Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY',
    required: true,
  },
  { path: 'backup.schedule', label: 'Backup schedule', help: 'A cron expression in UTC. Default: 0 3 * * *' },
  { path: 'backup.retention', label: 'Backup retention', help: 'Days, weeks or months, such as 8w. Default: 30d' },
]
const restoreTime = {
  path: 'restore.time',
  label: 'Point in time',
  help: 'Such as 2026-01-31T14:00:00Z. Leave empty for the latest state.',
}
const copyData = {
  path: 'copyData',
  label: 'Existing data',
  flag: true,
  options: { on: 'Copy it; the bound addons are stopped meanwhile', '': 'Do not copy it' },
}

/** What a form's fields depend on, besides its own text. */
export interface FormContext {
  kind: string
  /** The services that can be referenced. */
  services: Service[]
  /** The service that is being edited. */
  current?: Service
  /** Labels of the archives that a new database can be restored from, by name. */
  archives?: Record<string, string>
}

/** Returns the fields that apply to a kind in the draft's mode. The server validates their values. */
export function specFields({ kind, services, current, archives = {} }: FormContext, draft: Draft): SpecField[] {
  const reference = (to: keyof typeof kinds, required: boolean): SpecField => {
    const path = `${to}Ref.name`
    const names = [...services.filter((s) => s.kind === to).map((s) => s.name), draft[path] ?? ''].filter(Boolean)
    const empty = required ? (names.length > 0 ? 'Select a service' : 'Create one first') : 'None'
    return {
      path,
      removes: `${to}Ref`,
      label: `${kinds[to]} service`,
      required,
      options: { '': empty, ...Object.fromEntries(names.map((name) => [name, name])) },
    }
  }
  if (kind === 'gateway') return [reference('postgres', true), policy]
  if (kind === 'chatui') return [reference('gateway', true), reference('meilisearch', false), policy, protection]

  const copy = kind === 'postgres' && current && movesDatastore(current, draft) ? [copyData] : []
  // These also decide what happens to a managed datastore that is being replaced.
  const deletion = current || (draft.mode ?? 'managed') === 'managed' ? [policy, protection] : []
  if (draft.mode === 'external') return [mode, external, ...copy, ...deletion]
  const common = kind === 'redis' ? [mode, redisType] : [mode]
  if (draft.mode === 'adopt') return [...common, adopt, ...copy, ...deletion]

  const scales = kind === 'redis' ? draft.type === 'replication' : kind !== 'meilisearch'
  const managed = [
    { ...version, help: (versionForms[kind] ?? '') + version.help, placeholder: current?.status.datastore?.version },
    ...(scales ? [instances] : []),
    storage,
    storageClass,
  ]
  if (kind !== 'postgres') return [...common, ...managed, ...deletion]
  const restoreArchive = {
    path: 'restore.archive',
    label: 'Restore from',
    options: { '': 'Nothing: start empty', ...archives },
  }
  const restore =
    Object.keys(archives).length > 0 ? [restoreArchive, ...(draft[restoreArchive.path] ? [restoreTime] : [])] : []
  return [...common, ...copy, ...restore, ...managed, backups, ...(draft.backup ? backupSettings : []), ...deletion]
}

function movesDatastore(current: Service, draft: Draft): boolean {
  const was = draftOf(current.spec)
  const changed = (path: string) => (draft[path] ?? '').trim() !== (was[path] ?? '')
  return (
    changed(mode.path) ||
    (draft.mode === 'external' && changed(external.path)) ||
    (draft.mode === 'adopt' && changed(adopt.path))
  )
}

/** Returns the text of every field of a stored spec. */
export function draftOf(spec: Service['spec']): Draft {
  const draft: Draft = { mode: 'managed' }
  const visit = (path: string, value: unknown) => {
    if (typeof value === 'string' || typeof value === 'number') draft[path] = String(value)
    else if (value) draft[path] = 'on'
    if (!isObject(value)) return
    for (const [key, child] of Object.entries(value)) visit(`${path}.${key}`, child)
  }
  for (const [key, value] of Object.entries(spec)) visit(key, value)
  // Each move of the datastore needs its own decision, and copying is the one that loses nothing.
  return { ...draft, copyData: 'on' }
}

/**
 * Builds the spec of a service that starts from a pruned one's settings. It also removes each setting that was emptied,
 * because the server keeps the ones that a request omits.
 */
export function takeBackSpecOf(fields: SpecField[], draft: Draft, recorded: Service['spec']): Values {
  const was = draftOf(recorded)
  const isSet = ({ path }: SpecField) => Boolean(draft[path]?.trim())
  const emptied = fields.filter((field) => !isSet(field) && was[field.path])
  let spec = specOf(fields, draft)
  for (const { path, removes = path } of emptied) spec = setIn(spec, removes.split('.'), null)
  return spec
}

/**
 * Builds a spec from the visible fields, so that text left in a hidden one is not sent. With the spec that is being
 * edited, it returns a merge patch with only the changed fields, which preserves concurrent changes to the others.
 */
export function specOf(fields: SpecField[], draft: Draft, stored?: Service['spec']): Values {
  const was = stored ? draftOf(stored) : {}
  let spec: Values = {}
  for (const { path, numeric, flag, section, removes = path } of fields) {
    const text = draft[path]?.trim() ?? ''
    if (text === (was[path] ?? '') && path !== copyData.path) continue
    if (flag) spec = setIn(spec, [path], text !== '')
    else if (text === '') spec = setIn(spec, removes.split('.'), null)
    else if (!section) spec = setIn(spec, path.split('.'), numeric ? Number(text) : text)
  }
  // A standalone Redis has one instance, and no field for it.
  if (getIn(spec, ['type']) === 'standalone' && stored?.managed?.instances)
    spec = setIn(spec, instances.path.split('.'), null)
  return spec
}
