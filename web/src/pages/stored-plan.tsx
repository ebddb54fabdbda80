import { versionChange } from '../flow/plan-rows'
import { useAddon } from '../flow/watch'
import { Notice, Skeleton } from '../ui'
import { ErrorNotice, PageHeader, PhaseBadge } from './common'
import { PendingNotice } from './pending'
import { PlanLead, PlanSections } from './plan'
import { PlanAlerts } from './plan-alerts'

/** Shows an addon's plan to a viewer, without inputs or actions. */
export default function StoredPlanPage({ name }: { name: string }) {
  const { doc, error, gone, refresh } = useAddon(name)
  return (
    <>
      <PageHeader
        title={`Plan for ${name}`}
        versions={doc && versionChange(doc)}
        pageKey={`plan/${name}`}
        back={{ to: { page: 'addon', name }, text: name }}
        badge={doc && <PhaseBadge addon={doc} />}
      />
      {gone ? (
        <Notice kind="warn" live title={`Addon ${name} not found`} />
      ) : error ? (
        <ErrorNotice error={error} onRetry={refresh} />
      ) : null}
      {doc?.pending ? <PendingNotice doc={doc} /> : null}
      {doc ? (
        <div className="stack">
          <PlanAlerts doc={doc} />
          <PlanLead doc={doc} diff={[]} />
          <PlanSections doc={doc} />
        </div>
      ) : gone || error ? null : (
        <Skeleton label="Loading the plan" />
      )}
    </>
  )
}
