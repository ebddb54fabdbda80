import type { Service } from '../../api/types'
import { serviceId } from '../../flow/binding'
import { usePolled } from '../../flow/watch'
import { Link, useRouter } from '../../router'
import { useServices } from '../../services'
import { Button, Card, Table } from '../../ui'
import { capitalize, sentence } from '../../ui/text'
import { PageHeader } from '../common'
import { Loaded } from '../loaded'
import { LastBackup } from './backups'
import { CapabilityTable, Consumers, problemsOf, ServicePhase } from './common'
import { PrunedNotice } from './pruned'

const columns = {
  Service: (s: Service) => <Link to={{ page: 'service', kind: s.kind, name: s.name }}>{serviceId(s)}</Link>,
  Mode: (s: Service) => capitalize(s.spec.mode ?? 'managed'),
  State: (s: Service) => <ServicePhase service={s} />,
  Version: (s: Service) => s.status.datastore?.version ?? '',
  'Last backup': (s: Service) => <LastBackup service={s} />,
  'Used by': (s: Service) => <Consumers ids={s.status.usedBy} />,
  Message: (s: Service) => sentence(problemsOf(s).join('; '), s.name),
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
    <Card title="Capabilities">
      <Loaded from={list}>
        {({ capabilities }) =>
          capabilities.length > 0 ? (
            <CapabilityTable capabilities={capabilities} />
          ) : (
            <p className="soft">None found. Check that the services controller is running.</p>
          )
        }
      </Loaded>
    </Card>
  )
}
