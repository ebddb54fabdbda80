import { asApiError } from '../api/problem'
import type { Update } from '../api/types'
import { useAction } from '../flow/action'
import { useServices } from '../services'
import { Button, count } from '../ui'
import { sanitize } from '../ui/text'
import { useLifecycle } from './lifecycle'

const states: Record<string, string> = {
  Available: 'available',
  Scheduled: 'scheduled',
  Installing: 'is being installed',
  NeedsReview: 'is waiting for review',
}

interface Props {
  name: string
  update: Update
  /** Makes the status itself the button, so that the list's rows keep their height. */
  inRow?: boolean
}

/** Shows a newer version and what happens to it, with a button that opens its plan. */
export function UpdateStatus({ name, update: { version, state, message }, inRow }: Props) {
  const { isAdmin } = useServices()
  const { upgrade, dialog, disabledReason } = useLifecycle(name)
  const text = `${version} ${states[state] ?? state}`
  const status = <span className={state === 'NeedsReview' ? 'warn-text' : undefined}>{text}</span>
  const canReview = isAdmin && state !== 'Installing'
  const review = { disabledReason, onClick: () => upgrade(version) }
  return (
    <>
      {canReview && inRow ? (
        <Button
          variant="quiet"
          className="update-link"
          title="Review upgrade"
          aria-label={`${text}: review upgrade of ${name}`}
          {...review}
        >
          {status}
        </Button>
      ) : (
        status
      )}
      {message ? (
        <span className="soft update-message" title={sanitize(message)}>
          {sanitize(message)}
        </span>
      ) : null}
      {canReview && !inRow ? (
        <Button small aria-label={`Review upgrade of ${name} to ${version}`} {...review}>
          Review upgrade
        </Button>
      ) : null}
      {dialog}
    </>
  )
}

/** Checks the registries now. The list's stream delivers the updates. */
export function CheckUpdatesButton() {
  const { api, flash } = useServices()
  const { run, disabledReason } = useAction()
  const check = async () => {
    try {
      const { addons } = await api.updates()
      const outdated = addons.filter((a) => a.update).length
      const errors = addons.flatMap((a) => (a.error ? [`${a.name}: ${sanitize(a.error)}`] : []))
      const found = outdated > 0 ? `${count(outdated, 'update')} available` : 'No updates found'
      if (errors.length === 0) flash({ kind: 'info', text: found })
      else
        flash({
          kind: 'warn',
          text: `${found}; ${count(errors.length, 'addon')} could not be checked`,
          hint: errors.slice(0, 3).join('; '),
        })
    } catch (err) {
      flash({ kind: 'bad', text: `Cannot check for updates: ${asApiError(err).message}` })
    }
  }
  return (
    <Button icon="again" disabledReason={disabledReason} onClick={() => run(check())}>
      Check for updates
    </Button>
  )
}
