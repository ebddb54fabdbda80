import type { CapabilityStatus, Service } from '../../api/types'
import { serviceId } from '../../flow/binding'
import { usePolled } from '../../flow/watch'
import { Link, useRouter } from '../../router'
import { useServices } from '../../services'
import { Button, Card, Fold, Table } from '../../ui'
import { capitalize, sentence } from '../../ui/text'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { LastBackup } from './backups'
import { CapabilityTable, Consumers, isUnused, problemsOf, ServicePhase } from './common'
import { PrunedNotice } from './pruned'

const columns = {
  Service: (s: Service) => <Link to={{ page: 'service', kind: s.kind, name: s.name }}>{serviceId(s)}</Link>,
  State: (s: Service) => <ServicePhase service={s} />,
  Mode: (s: Service) => capitalize(s.spec.mode ?? 'managed'),
  Version: (s: Service) => s.status.datastore?.version ?? '',
  Size: (s: Service) => s.summary?.size ?? '',
  'Last backup': (s: Service) => <LastBackup service={s} />,
  'Used by': (s: Service) => <Consumers ids={s.status.usedBy} />,
  Message: (s: Service) => sentence(problemsOf(s).join('; '), s.name),
}

const absentColumns = {
  Operator: (c: CapabilityStatus) => c.name,
  Pinned: (c: CapabilityStatus) => c.bundledChartVersion ?? '',
}

/** Lists the platform's services and the operators behind them. */
export default function ServiceListPage() {
  const { api, isAdmin } = useServices()
  const { go } = useRouter()
  const list = usePolled(api.services)
  return (
    <>
      <PageHeader title="Services" pageKey="services">
        {isAdmin ? (
          <Button
            variant="primary"
            icon="plus"
            disabledReason={list.error?.code === 'unavailable' ? list.error.message : undefined}
            onClick={() => go({ page: 'create-service' })}
          >
            Create
          </Button>
        ) : null}
      </PageHeader>
      <Loaded from={list}>
        {({ services, kept = [] }) => (
          <>
            {kept.map((pruned) => (
              <PrunedNotice key={pruned.service} pruned={pruned} />
            ))}
            {services.length > 0 ? (
              <Card>
                <Table label="Services" rows={services} rowKey={serviceId} columns={columns} />
              </Card>
            ) : null}
            {services.length + kept.length === 0 ? (
              <Card>
                <p className="soft">No services yet. Create a database, then bind an addon to it.</p>
              </Card>
            ) : null}
            <Capabilities />
          </>
        )}
      </Loaded>
    </>
  )
}

function Capabilities() {
  const list = usePolled(useServices().api.capabilities)
  return (
    <Loaded from={list}>
      {({ capabilities }) => {
        if (capabilities.length === 0)
          return <p className="soft">No operators found. Check that the services controller is running.</p>
        const present = capabilities.filter((c) => !isUnused(c))
        const absent = capabilities.filter(isUnused)
        return (
          <>
            {present.length > 0 ? (
              <Card title="Operators">
                <CapabilityTable capabilities={present} />
              </Card>
            ) : null}
            {absent.length > 0 ? (
              <Fold title="Other operators" summary={`${absent.length} not installed`}>
                <p className="small soft">zae installs an operator when a service needs it.</p>
                <Table label="Other operators" rows={absent} rowKey={(c) => c.name} columns={absentColumns} />
              </Fold>
            ) : null}
          </>
        )
      }}
    </Loaded>
  )
}
