import type { PrunedService } from '../../api/types'
import { useRouter } from '../../router'
import { useServices } from '../../services'
import { Button, Command, Notice } from '../../ui'
import { Consumers } from './common'

/** Explains what a pruned service has left, and how to bring it back or delete that. */
export function PrunedNotice({
  pruned: { service, datastores, usedBy, advice, deleteCommands },
}: {
  pruned: PrunedService
}) {
  const { isAdmin } = useServices()
  const { go } = useRouter()
  return (
    <Notice kind="warn" title={`${service} was pruned`}>
      <p>{`zae keeps ${datastores?.join(', ') ?? 'its connection'}. To bring the service back, ${advice}.`}</p>
      {isAdmin ? (
        <p>
          <Button onClick={() => go({ page: 'create-service', id: service })}>Bring back</Button>
        </p>
      ) : null}
      {usedBy ? (
        <p>
          Still used by <Consumers ids={usedBy} />
        </p>
      ) : null}
      <p>{`To delete what it left permanently, ${usedBy ? 'first remove or unbind its consumers, and then ' : ''}run:`}</p>
      {deleteCommands.map((command) => (
        <Command key={command} text={command} />
      ))}
    </Notice>
  )
}
