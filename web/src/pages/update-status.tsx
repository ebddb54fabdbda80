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

/** Shows a newer version and what happens to it, with a button that opens its plan. */
export function UpdateStatus({ name, update: { version, state, message } }: { name: string; update: Update }) {
  const { isAdmin } = useServices()
  const { upgrade, dialog, disabledReason } = useLifecycle(name)
  return (
    <>
      <span
        className={state === 'NeedsReview' ? 'warn-text' : undefined}
      >{`${version} ${states[state] ?? state}`}</span>
      {message ? (
        <span className="soft update-message" title={sanitize(message)}>
          {sanitize(message)}
        </span>
      ) : null}
      {isAdmin && state !== 'Installing' ? (
        <Button
          small
          aria-label={`Review upgrade of ${name} to ${version}`}
          disabledReason={disabledReason}
          onClick={() => upgrade(version)}
        >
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
