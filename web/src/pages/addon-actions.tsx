import type { AddonChart, HealthProblem } from '../api/types'
import { chartFailed, countBlockers } from '../flow/plan-errors'
import { isOutage } from '../flow/problems'
import { useRouter } from '../router'
import { useServices } from '../services'
import { Button } from '../ui'
import { ActionMenu } from './action-menu'
import { actionsOf, useLifecycle } from './lifecycle'
import { OpenLink } from './open-link'

/** Returns the ID of the action that the addon's state calls for. */
function primaryAction(doc: AddonChart, problems: HealthProblem[]): string {
  if (doc.suspended && !doc.lastAppliedChart) return chartFailed(doc) ? 'upgrade' : 'plan'
  if (doc.pending) return 'plan'
  if (doc.suspended) return 'resume'
  const own = problems.filter((problem) => problem.object.kind === 'addon')
  if (own.some((problem) => problem.next.action === 'rollback')) return 'rollback'
  if (own.some(isOutage) || doc.components.some((component) => component.failing)) return 'logs'
  return doc.url ? 'open' : 'values'
}

/** The buttons of an addon's page: the primary action, the everyday ones, and a menu with the rest. */
export function AddonActions({ doc, problems }: { doc: AddonChart; problems: HealthProblem[] }) {
  const { name } = doc
  const { isAdmin } = useServices()
  const { go } = useRouter()
  const lifecycle = useLifecycle(name, doc.generation)
  if (!isAdmin) {
    return (
      <>
        <OpenLink url={doc.url} className="primary" />
        {doc.plan ? <Button onClick={() => go({ page: 'plan', name })}>View plan</Button> : null}
      </>
    )
  }
  const primary = primaryAction(doc, problems)
  const actions = actionsOf({ ...doc, deployed: doc.lastAppliedChart !== undefined }, lifecycle)
  const buttons = [...new Set([primary, 'values'])].flatMap((id) => actions.filter((action) => action.id === id))
  return (
    <>
      {problems.some(isOutage) && primary !== 'open' ? null : (
        <OpenLink url={doc.url} className={primary === 'open' ? 'primary' : 'plain'} />
      )}
      {buttons.map((action) => {
        const press =
          'to' in action
            ? { onClick: () => go(action.to) }
            : { onClick: action.run, disabledReason: lifecycle.disabledReason }
        return (
          <Button key={action.id} variant={action.id === primary ? 'primary' : 'plain'} {...press}>
            {action.id === 'plan' && countBlockers(doc.plan) > 0 ? 'View plan' : action.text}
          </Button>
        )
      })}
      <ActionMenu name={name} entries={actions.filter((action) => !buttons.includes(action))} />
      {lifecycle.dialog}
    </>
  )
}
