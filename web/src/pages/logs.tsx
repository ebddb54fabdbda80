import { useCallback, useLayoutEffect, useRef, useState } from 'react'
import type { LogLine } from '../api/types'
import { maxLines, useLogs } from '../flow/logs'
import { useFetch } from '../flow/watch'
import { useRouter } from '../router'
import { useServices } from '../services'
import { Button, Checkbox, Notice, Select, Skeleton } from '../ui'
import { ErrorNotice, PageHeader } from './common'
import './logs.css'

/** Shows the logs of an addon, or of one of its components or Jobs. */
export default function LogsPage({ name, workload = '' }: { name: string; workload?: string | undefined }) {
  const { api } = useServices()
  const { go } = useRouter()
  const [container, setContainer] = useState('')
  const [since, setSince] = useState('')
  const [tail, setTail] = useState('200')
  const [mode, setMode] = useState<'current' | 'follow' | 'previous'>('current')

  const query = Object.entries({
    workload,
    container,
    since,
    tail,
    previous: mode === 'previous' ? 'true' : '',
  }).filter(([, value]) => value !== '')
  const { lines, notes, error, reload } = useLogs(name, new URLSearchParams(query).toString(), mode === 'follow')
  const pods = useFetch(useCallback((signal: AbortSignal) => api.pods(name, signal), [api, name]))
  const allPods = pods.doc?.pods ?? []
  const workloads = choices(workload, ...allPods.map((p) => p.workload))
  const containers = choices(
    container,
    ...allPods.filter((p) => workload === '' || p.workload === workload).flatMap((p) => p.containers),
  )

  const refresh = () => {
    reload()
    pods.reload()
  }
  return (
    <>
      <PageHeader
        title={`Logs of ${workload || name}`}
        pageKey={`logs/${name}`}
        back={{ to: { page: 'addon', name }, text: name }}
        sub="Logs are not redacted, and reading them is audited."
      >
        <Button icon="again" onClick={refresh}>
          Refresh
        </Button>
      </PageHeader>
      <div className="log-options">
        <Select
          label="Component or Job"
          value={workload}
          onChange={(e) => go({ page: 'logs', name, workload: e.target.value }, { replace: true })}
        >
          <option value="">All</option>
          {workloads}
        </Select>
        <Select label="Container" value={container} onChange={(e) => setContainer(e.target.value)}>
          <option value="">All</option>
          {containers}
        </Select>
        <Select label="Since" value={since} onChange={(e) => setSince(e.target.value)}>
          <option value="">Any time</option>
          <option value="5m">5 minutes ago</option>
          <option value="1h">1 hour ago</option>
          <option value="24h">1 day ago</option>
        </Select>
        <Select label="Lines per container" value={tail} onChange={(e) => setTail(e.target.value)}>
          <option>200</option>
          <option>1000</option>
          <option>{maxLines}</option>
        </Select>
        <Checkbox
          label="Follow"
          checked={mode === 'follow'}
          onChange={(e) => setMode(e.target.checked ? 'follow' : 'current')}
        />
        <Checkbox
          label="Previous run"
          checked={mode === 'previous'}
          onChange={(e) => setMode(e.target.checked ? 'previous' : 'current')}
        />
      </div>
      {error ? <ErrorNotice error={error} onRetry={refresh} /> : null}
      {lines ? (
        <LogLines lines={lines} empty={mode === 'follow' ? 'Waiting for new lines' : 'No log lines found'} />
      ) : error ? null : (
        <Skeleton label="Loading logs" lines={8} />
      )}
      {notes.length > 0 ? (
        <Notice live>
          {notes.map((note) => (
            <p key={note}>{note}</p>
          ))}
        </Notice>
      ) : null}
    </>
  )
}

/** Returns a sorted option for each distinct name. */
function choices(...names: string[]) {
  return [...new Set(names)]
    .filter((name) => name !== '')
    .sort()
    .map((name) => <option key={name}>{name}</option>)
}

/** Keeps the last line in view, unless the user has scrolled up. */
function LogLines({ lines, empty }: { lines: LogLine[]; empty: string }) {
  const box = useRef<HTMLDivElement>(null)
  const atEnd = useRef(true)
  useLayoutEffect(() => {
    if (box.current && atEnd.current && lines.length > 0) box.current.scrollTop = box.current.scrollHeight
  }, [lines])
  return (
    <div
      ref={box}
      className="card log mono small"
      role="region"
      aria-label="Log lines"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- so that the keyboard can scroll it
      tabIndex={0}
      onScroll={({ currentTarget: e }) => {
        atEnd.current = e.scrollHeight - e.scrollTop - e.clientHeight < 20
      }}
    >
      {lines.length === 0 ? <p className="soft">{empty}</p> : null}
      {lines.map((line, i) => {
        const before = lines[i - 1]
        return (
          <div key={i}>
            {before?.pod === line.pod && before.container === line.container ? null : (
              <p className="log-source">
                {line.pod}/{line.container}
              </p>
            )}
            <p className="log-line">
              <time className="faint" dateTime={line.time} title={line.time}>
                {clock.format(new Date(line.time))}
              </time>
              <span>{line.text}</span>
            </p>
          </div>
        )
      })}
    </div>
  )
}

const clock = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium', hourCycle: 'h23' })
