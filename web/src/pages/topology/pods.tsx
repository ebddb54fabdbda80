import type { TopologyPod, TopologyWorkload } from '../../api/types'
import { getOwn } from '../../api/json'
import { Link } from '../../router'
import { useServices } from '../../services'
import { Ago, count, useNow } from '../../ui'
import { sanitize, sentence } from '../../ui/text'
import { StateLabel, type State } from './node'

const states: Record<string, State> = {
  Starting: { tone: 'busy', text: 'Starting' },
  NotReady: { tone: 'warn', text: 'Not ready' },
  Ready: { tone: 'good', text: 'Ready' },
  Running: { tone: 'busy', text: 'Running' },
  Failing: { tone: 'bad', text: 'Failing' },
  Failed: { tone: 'bad', text: 'Failed' },
  Terminating: { tone: 'neutral', text: 'Terminating' },
}

/** Shows a tile for each pod of a component or Job. */
export function Pods({ addon, workload }: { addon: string; workload: TopologyWorkload | undefined }) {
  if (!workload) return null
  return (
    <>
      <ul className="topology-pods" aria-label={`Pods of ${workload.name}`}>
        {workload.pods.map((pod) => (
          <Pod key={pod.name} addon={addon} workload={workload.name} pod={pod} />
        ))}
      </ul>
      {workload.podsOmitted ? <span className="small faint">{count(workload.podsOmitted, 'more pod')}</span> : null}
    </>
  )
}

function Pod({ addon, workload, pod }: { addon: string; workload: string; pod: TopologyPod }) {
  const { isAdmin } = useServices()
  const now = useNow(5000)
  const state = getOwn(states, pod.state) ?? { tone: 'neutral', text: pod.state }
  return (
    <li className={`topology-pod small tone-${state.tone}`} data-rollout={pod.rollout}>
      <div className="topology-head">
        <StateLabel state={state} />
        {pod.rollout ? <span className="topology-rollout">{pod.rollout} pod</span> : null}
      </div>
      <span className="mono">{sanitize(pod.name)}</span>
      {pod.cause ? <span className={state.tone === 'bad' ? 'bad-text' : 'soft'}>{sentence(pod.cause)}</span> : null}
      <div className="topology-head topology-foot">
        <span className="soft">
          Created <Ago at={pod.createdAt} now={now} />
          {pod.restarts ? `, ${count(pod.restarts, 'restart')}` : null}
        </span>
        {isAdmin ? (
          <Link aria-label={`Log of pod ${pod.name}`} to={{ page: 'logs', name: addon, workload, pod: pod.name }}>
            Log
          </Link>
        ) : null}
      </div>
    </li>
  )
}
