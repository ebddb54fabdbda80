import { useCallback, useState, type CSSProperties } from 'react'
import type { TemplateInstance, TemplateInstanceSummary } from '../api/types'
import { useDebounced, usePolled } from '../flow/watch'
import { Link } from '../router'
import { useServices } from '../services'
import { Badge, Button, Card, Command, count, Notice, Table, TextInput, type Tone, Facts } from '../ui'
import { sanitize, sentence } from '../ui/text'
import { PageHeader } from './common'
import { Loaded } from './loaded'
import './templates.css'

const pageSize = 100
/** Each request makes the server list all instances. */
const pollIntervalMs = 5000
const tones: Record<string, Tone> = { Ready: 'good', Failed: 'bad', Planned: 'neutral' }

/** Shows all template instances, or one instance with its children, objects and outputs. */
export default function TemplatesPage({ name }: { name: string | undefined }) {
  if (name !== undefined) return <InstancePage name={name} />
  return (
    <>
      <PageHeader
        title="Template instances"
        pageKey="templates"
        sub="This view is read-only. Use kubectl or zae template to make changes."
      />
      <InstanceList title="Instances" />
    </>
  )
}

function InstancePage({ name }: { name: string }) {
  const { api } = useServices()
  const instance = usePolled(
    useCallback((signal: AbortSignal) => api.templateInstance(name, signal), [api, name]),
    pollIntervalMs,
  )
  return (
    <>
      <PageHeader
        title={name}
        pageKey={`templates/${name}`}
        back={{ to: { page: 'templates' }, text: 'Template instances' }}
        badge={instance.doc && <InstanceState instance={instance.doc} />}
      />
      <Loaded from={instance}>
        {(doc) => (
          <>
            <Notices doc={doc} />
            <Overview doc={doc} />
            <InstanceList key={name} title="Children" parent={name} />
            <Objects doc={doc} />
            <RandomFields doc={doc} />
            <Outputs doc={doc} />
          </>
        )}
      </Loaded>
    </>
  )
}

const needsNotice = (doc: TemplateInstance) => doc.phase === 'Failed' || doc.accessRemains === true

function Notices({ doc }: { doc: TemplateInstance }) {
  const failed = doc.phase === 'Failed'
  return (
    <>
      {needsNotice(doc) ? (
        <Notice kind={failed ? 'bad' : 'warn'} title={failed ? `${doc.name} has failed` : `${doc.name} is waiting`}>
          <p>{sentence(doc.message ?? '', doc.name)}</p>
          {doc.accessRemains ? (
            <p className="soft">
              If you have withdrawn access in its source, that access may work until this is resolved.
            </p>
          ) : null}
        </Notice>
      ) : null}
      {doc.heldDeletions ? (
        <Notice kind="warn" title={`${count(doc.heldDeletions, 'deletion')} waiting for approval`}>
          <DataToDelete doc={doc} />
          <p>To cancel them, restore the instance’s source. To review and approve them, run:</p>
          <Command text={`zae template approve ${doc.name} --namespace ${doc.namespace}`} />
        </Notice>
      ) : null}
      {doc.deleteAfter ? (
        <Notice kind="warn" title={`Data will be deleted after ${new Date(doc.deleteAfter).toLocaleString()}`}>
          <DataToDelete doc={doc} />
          <p>To keep it, restore its source or suspend this instance.</p>
        </Notice>
      ) : null}
    </>
  )
}

function Overview({ doc }: { doc: TemplateInstance }) {
  return (
    <Card title="Overview">
      <Facts
        facts={{
          Template: doc.template,
          Parent: doc.parent && instanceLink(doc.parent),
          Objects: String(doc.objects),
          'If deleted': describeDeletion(doc),
          Message: !needsNotice(doc) && message(doc),
        }}
      />
    </Card>
  )
}

/** A child has no such fact, because its parent deletes it. */
function describeDeletion(doc: TemplateInstance) {
  if (doc.parent) return undefined
  return doc.keepsData ? 'Its data is kept' : 'Its data is deleted, unless it is adopted or has the policy Orphan'
}

function DataToDelete({ doc }: { doc: TemplateInstance }) {
  const names = doc.dataToDelete ?? []
  if (names.length === 0) return null
  const more = (doc.dataDeletions ?? 0) - names.length
  return (
    <>
      <p>This permanently deletes the data in:</p>
      <ul className="bullets">
        {names.map((name, i) => (
          <li key={i}>{sanitize(name)}</li>
        ))}
        {more > 0 ? <li>{`and ${more} more`}</li> : null}
      </ul>
    </>
  )
}

/** Counts the items that a list in the status leaves out. */
function describeOmitted(n: number | undefined, noun: string) {
  return n ? `${count(n, `more ${noun}`)} did not fit in the status` : undefined
}

function Objects({ doc }: { doc: TemplateInstance }) {
  if (!doc.appliedObjects) return null
  return (
    <Card title="Objects" foot={describeOmitted(doc.appliedObjectsOmitted, 'object')}>
      <ul className="list-plain mono">
        {doc.appliedObjects.map((name, i) => (
          <li key={i}>{sanitize(name)}</li>
        ))}
      </ul>
    </Card>
  )
}

function RandomFields({ doc }: { doc: TemplateInstance }) {
  if (!doc.random) return null
  const rows = doc.random.flatMap(({ object, kept = [], unkept = [] }) => [
    ...kept.map((field) => ({ object, field, value: 'Its random part is written once' })),
    ...unkept.map((field) => ({ object, field, value: 'Changes with the template, its parameters or a kept key' })),
  ])
  return (
    <Card title="Random fields" foot={describeOmitted(doc.randomOmitted, 'object')}>
      <div className="stack">
        <Table
          label="Random fields"
          rows={rows}
          rowKey={(r) => `${r.object} ${r.field}`}
          columns={{ Object: (r) => sanitize(r.object), Field: (r) => sanitize(r.field), Value: (r) => r.value }}
        />
        <p>To see how to replace or keep one, run:</p>
        <Command text={`zae template status ${doc.name} --namespace ${doc.namespace}`} />
      </div>
    </Card>
  )
}

function Outputs({ doc }: { doc: TemplateInstance }) {
  const { isAdmin } = useServices()
  if (doc.outputs.length === 0 && !doc.outputsOmitted) return null
  if (!isAdmin) {
    return (
      <Card title="Outputs">
        <p className="soft">{`${count(doc.outputsOmitted ?? 0, 'value')} hidden from viewers`}</p>
      </Card>
    )
  }
  return (
    <Card title="Outputs" foot={describeOmitted(doc.outputsOmitted, 'value')}>
      <Table
        label="Outputs"
        rows={doc.outputs}
        rowKey={(o) => `${o.name} ${o.object}`}
        columns={{ Output: (o) => o.name, Object: (o) => o.object, Value: (o) => sanitize(o.value) }}
      />
    </Card>
  )
}

/** Indents a child below its parent. A screen reader gets the parent's name instead. */
function TreeName({ instance }: { instance: TemplateInstanceSummary }) {
  const { name, parent, depth = 0, childrenOmitted } = instance
  return (
    <span className={depth > 0 ? 'tree-name tree-child' : 'tree-name'} style={{ '--depth': depth } as CSSProperties}>
      {instanceLink(name)}
      {parent ? <span className={depth > 0 ? 'sr-only' : 'faint'}> in {parent}</span> : null}
      {childrenOmitted ? (
        <span className="faint tree-omitted">{`${countChildren(childrenOmitted)} not shown; open it to see all`}</span>
      ) : null}
    </span>
  )
}

const columns = {
  Name: (i: TemplateInstanceSummary) => <TreeName instance={i} />,
  State: (i: TemplateInstanceSummary) => <InstanceState instance={i} />,
  Template: (i: TemplateInstanceSummary) => i.template,
  Objects: (i: TemplateInstanceSummary) => i.objects,
}

/** More messages than this for one reason usually differ only in a tenant's name. */
const shownMessages = 3

function groupBy<T>(items: T[], keyOf: (item: T) => string): [T, ...T[]][] {
  const groups = new Map<string, [T, ...T[]]>()
  for (const item of items) {
    const group = groups.get(keyOf(item))
    if (group) group.push(item)
    else groups.set(keyOf(item), [item])
  }
  return [...groups.values()]
}

/** Returns the groups of instances that fail in the same way. */
function sharedFailures(instances: TemplateInstanceSummary[]) {
  const failed = instances.filter((i) => i.phase === 'Failed')
  return groupBy(failed, (i) => `${i.template} ${i.reason ?? ''}`)
    .flatMap((related) => {
      const byMessage = groupBy(related, (i) => i.message ?? '')
      return byMessage.length > shownMessages ? [related] : byMessage
    })
    .filter((group) => group.length > 1)
}

/** Shows a failure that several instances share once, above their rows. */
function InstanceTable({ title, instances }: { title: string; instances: TemplateInstanceSummary[] }) {
  const groups = sharedFailures(instances)
  const firstOf = new Map(groups.flatMap((group) => group.map((i) => [i, group[0]] as const)))
  const rowMessage = (i: TemplateInstanceSummary) => {
    const first = firstOf.get(i)
    return first ? <span className="soft">{`See ${first.name} above`}</span> : message(i)
  }
  return (
    <>
      {groups.map(([first, ...others]) => (
        <Notice
          key={first.name}
          kind="warn"
          title={`${first.name} and ${count(others.length, 'other instance')} in this list failed`}
        >
          <p>{sentence(first.message ?? '', first.name)}</p>
          {others.some((i) => i.message !== first.message) ? (
            <p>The messages differ. Open an instance to see its own.</p>
          ) : null}
        </Notice>
      ))}
      <Table label={title} rows={instances} rowKey={(i) => i.name} columns={{ ...columns, Message: rowMessage }} />
    </>
  )
}

/** The server searches, sorts and builds the tree, so only the visible rows are downloaded. */
function InstanceList({ title, parent }: { title: string; parent?: string }) {
  const { api } = useServices()
  const [typed, setTyped] = useState<string>()
  const q = useDebounced(typed ?? '')
  const [expanded, setExpanded] = useState({ q, limit: pageSize })
  const limit = expanded.q === q ? expanded.limit : pageSize
  const list = usePolled(
    useCallback(
      (signal: AbortSignal) =>
        api.templateInstances({ q, tree: 'true', limit: String(limit), ...(parent ? { parent } : {}) }, signal),
      [api, q, limit, parent],
    ),
    pollIntervalMs,
  )
  const childless = parent !== undefined && typed === undefined && list.doc?.matched === 0
  if (childless) return null
  return (
    <Loaded from={list}>
      {({ instances, matched, failed, omitted = 0 }) => (
        <Card
          title={title}
          foot={omitted > 0 && <Button onClick={() => setExpanded({ q, limit: limit + pageSize })}>Show more</Button>}
        >
          <div className="stack">
            <TextInput
              type="search"
              label="Search"
              placeholder="Name, template, state, message or output"
              value={typed ?? ''}
              onChange={(e) => setTyped(e.target.value)}
            />
            <p role="status" className="small soft">
              {matched === 0 ? 'No instances found' : `${count(matched, 'instance')}, ${failed} failed`}
            </p>
            {matched > 0 ? <InstanceTable title={title} instances={instances} /> : null}
          </div>
        </Card>
      )}
    </Loaded>
  )
}

function InstanceState({ instance }: { instance: TemplateInstanceSummary }) {
  const { phase, failedChildren = 0, heldChildren = 0 } = instance
  const stalled = phase === 'Ready' && failedChildren + heldChildren > 0
  return (
    <span className="row tight">
      <Badge tone={stalled ? 'neutral' : (tones[phase] ?? 'busy')}>{phase}</Badge>
      {failedChildren ? <Badge tone="bad">{`${countChildren(failedChildren)} failed`}</Badge> : null}
      {heldChildren ? <Badge tone="warn">{`${countChildren(heldChildren)} awaiting approval`}</Badge> : null}
      {instance.heldDeletions ? <Badge tone="warn">Needs approval</Badge> : null}
      {instance.dataDeletions && !instance.heldDeletions ? <Badge tone="warn">Deleting data soon</Badge> : null}
    </span>
  )
}

function countChildren(n: number) {
  return n === 1 ? '1 child' : `${n} children`
}

/** An instance in another namespace has no page. */
function instanceLink(name: string) {
  return name.includes('/') ? name : <Link to={{ page: 'template', name }}>{name}</Link>
}

/** Omits a message that only repeats the number of objects. */
function message(instance: TemplateInstanceSummary) {
  if (!instance.message || instance.messageRoutine) return ''
  return (
    <span className={instance.phase === 'Failed' ? 'bad-text' : 'soft'}>
      {sentence(instance.message, instance.name)}
    </span>
  )
}
