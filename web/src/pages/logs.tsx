import { useCallback, useDeferredValue, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { LogLine } from '../api/types'
import { maxLines, useLogs } from '../flow/logs'
import { useFetch } from '../flow/watch'
import { useRouter } from '../router'
import { useServices } from '../services'
import { Button, Checkbox, Notice, Select, Skeleton, TextInput, count } from '../ui'
import { ErrorNotice, PageHeader } from './common'
import './logs.css'

interface Props {
  name: string
  workload?: string | undefined
  pod?: string | undefined
}

/** Shows the logs of an addon, of one of its components or Jobs, or of one of their pods. */
export default function LogsPage({ name, workload = '', pod = '' }: Props) {
  const { api } = useServices()
  const { go } = useRouter()
  const [container, setContainer] = useState('')
  const [since, setSince] = useState('')
  const [tail, setTail] = useState('200')
  const [mode, setMode] = useState<'current' | 'follow' | 'previous'>('current')
  const [filter, setFilter] = useState('')

  const query = Object.entries({
    workload,
    pod,
    container,
    since,
    tail,
    previous: mode === 'previous' ? 'true' : '',
  }).filter(([, value]) => value !== '')
  const { lines, notes, error, reload } = useLogs(name, new URLSearchParams(query).toString(), mode === 'follow')
  const needle = useDeferredValue(filter).toLowerCase()
  const shown = useMemo(() => lines?.filter((line) => line.text.toLowerCase().includes(needle)), [lines, needle])
  const noLines = mode === 'follow' ? 'Waiting for new lines' : 'No log lines found'
  const pods = useFetch(useCallback((signal: AbortSignal) => api.pods(name, signal), [api, name]))
  const allPods = pods.doc?.pods ?? []
  const workloads = choices(workload, ...allPods.map((p) => p.workload))
  const workloadPods = allPods.filter((p) => workload === '' || p.workload === workload)
  const containers = choices(container, ...workloadPods.flatMap((p) => p.containers))
  const source = pod || workload || name

  const refresh = () => {
    reload()
    pods.reload()
  }
  return (
    <>
      <PageHeader
        title={`Logs of ${source}`}
        pageKey={`logs/${name}`}
        back={{ to: { page: 'addon', name }, text: name }}
        sub="Logs are not redacted, and reading them is audited."
      >
        <Button icon="again" onClick={refresh}>
          Refresh
        </Button>
        <Button
          disabledReason={shown?.length ? undefined : 'No lines are shown'}
          onClick={() => download(`${source}.log`, shown ?? [])}
        >
          Download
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
        {workload ? (
          <Select
            label="Pod"
            name="pod"
            value={pod}
            onChange={(e) => go({ page: 'logs', name, workload, pod: e.target.value }, { replace: true })}
          >
            <option value="">All</option>
            {choices(pod, ...workloadPods.map((p) => p.name))}
          </Select>
        ) : null}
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
      <div className="log-filter">
        <TextInput
          type="search"
          label="Filter the loaded lines"
          value={filter}
          onChange={(e) => setFilter(e.target.value)}
        />
        <span className="small faint" role="status">
          {needle && lines && shown ? `${shown.length} of ${count(lines.length, 'line')}` : ''}
        </span>
      </div>
      {error ? <ErrorNotice error={error} onRetry={refresh} /> : null}
      {shown ? (
        <LogLines lines={shown} empty={lines?.length ? 'No line matches the filter' : noLines} />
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

/** Saves lines as a text file, each with its time and its container. */
function download(fileName: string, lines: LogLine[]) {
  const text = lines.map((line) => `${line.time} ${line.pod}/${line.container} ${line.text}\n`)
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob(text, { type: 'text/plain' }))
  link.download = fileName
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), downloadStartMs)
}

/** How long a browser may take to start reading a download. */
const downloadStartMs = 60_000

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
        const time = new Date(line.time)
        const sameDay = before !== undefined && new Date(before.time).toDateString() === time.toDateString()
        return (
          <div key={i}>
            {sameDay ? null : <p className="log-date">{calendar.format(time)}</p>}
            {before?.pod === line.pod && before.container === line.container ? null : (
              <p className="log-source">
                {line.pod}/{line.container}
              </p>
            )}
            <p className="log-line">
              <time className="faint" dateTime={line.time} title={line.time}>
                {clock.format(time)}
              </time>
              <span>{line.text}</span>
            </p>
          </div>
        )
      })}
    </div>
  )
}

const calendar = new Intl.DateTimeFormat(undefined, { dateStyle: 'full' })
const clock = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium', hourCycle: 'h23' })
