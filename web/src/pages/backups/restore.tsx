import { useCallback, useState, type ComponentProps } from 'react'
import type { AddonChart, Backup, Recovery, RestorePlan, RestoreRequest } from '../../api/types'
import { useAction } from '../../flow/action'
import { describeOrigin, isFinished, useTask } from '../../flow/backup-task'
import { routeFacts } from '../../flow/route'
import { useFetch } from '../../flow/watch'
import { useRouter } from '../../router'
import { useServices } from '../../services'
import { Button, Checkbox, Command, Dialog, Facts, Notice, Skeleton } from '../../ui'
import { sanitize } from '../../ui/text'
import { ErrorNotice } from '../common'
import { EffectAlerts } from '../effects'
import { NameConfirmation } from '../name-confirmation'
import { TaskProgress } from './progress'

/** Opens the dialog that plans, confirms and follows a restore. */
export function RestoreButton({ request, ...button }: { request: RestoreRequest } & ComponentProps<typeof Button>) {
  // The request is kept, so that a live update cannot replace the plan under the confirmation.
  const [open, setOpen] = useState<RestoreRequest>()
  return (
    <>
      <Button small {...button} onClick={() => setOpen(request)} />
      {open ? (
        <RestoreDialog
          key={JSON.stringify(open)}
          request={open}
          onChange={setOpen}
          onClose={() => setOpen(undefined)}
        />
      ) : null}
    </>
  )
}

/** Plans, confirms and follows a restore. Give it a new key for each request. */
export function RestoreDialog({
  request,
  onChange,
  onClose,
}: {
  request: RestoreRequest
  onChange: (request: RestoreRequest) => void
  onClose: () => void
}) {
  const { api } = useServices()
  const { route, go } = useRouter()
  const { run, error, disabledReason: busy } = useAction()
  const state = useTask(useCallback(() => api.planRestore(request), [api, request]))
  const [typed, setTyped] = useState('')
  const [accepted, setAccepted] = useState(false)
  const name = request.addon
  const { task } = state
  const plan = task?.status.plan
  const choices = task?.status.reason === 'ChoiceNeeded' ? task.status.backups : undefined
  const confirmed = accepted || task?.spec.confirmed === true
  const confirmable = task?.status.phase === 'Planned' && !confirmed && !state.deleted
  const changeable = confirmable || (!confirmed && task?.status.phase === 'Failed')
  const losesData = (plan?.replaces?.length ?? 0) + (plan?.deletes?.length ?? 0) > 0
  const undecided = plan?.secretsChoice === 'Undecided'
  const unconfirmed = losesData && typed.trim() !== name ? 'Type the name to confirm' : undefined
  const blocker = busy ?? (undecided ? 'Choose which secrets to use' : unconfirmed)
  const confirm = (taskName: string) => run(api.confirmRestore(taskName), () => setAccepted(true))
  const actions = confirmable ? (
    <Button variant={losesData ? 'danger' : 'primary'} disabledReason={blocker} onClick={() => confirm(task.name)}>
      Restore {name}
    </Button>
  ) : task?.status.phase === 'Succeeded' && route.page !== 'addon' ? (
    <Button variant="primary" onClick={() => go({ page: 'addon', name })}>
      Go to {name}
    </Button>
  ) : null
  return (
    <Dialog
      title={`Restore ${name}`}
      onClose={onClose}
      closeText={confirmable ? 'Cancel' : 'Close'}
      busy={busy}
      actions={actions}
    >
      {plan ? <Plan plan={plan} /> : !task && !state.error && <Skeleton label="Planning the restore" />}
      {confirmable && plan?.deployedVersion && !plan.dataOnly ? <ManagedRestoreNotice name={name} /> : null}
      {plan?.recovery ? (
        <RecoveryPlan recovery={plan.recovery} valuesStored={task?.status.restore?.valuesStored === true} />
      ) : null}
      {choices ? (
        <Choices backups={choices} onChoose={(backup) => onChange(withBackup(request, backup))} />
      ) : (
        <TaskProgress state={state} />
      )}
      {error ? <ErrorNotice error={error} /> : null}
      {changeable && !request.from && (plan?.deployedVersion || request.dataOnly) ? (
        <DataOnly request={request} onChange={onChange} />
      ) : null}
      {plan?.secrets && changeable ? (
        <SecretsChoice secrets={plan.secrets} request={withBackup(request, plan.backup.id)} onChange={onChange} />
      ) : null}
      {losesData && (confirmable || task?.status.phase === 'Failed') ? (
        <Options request={request} onChange={onChange} />
      ) : null}
      {confirmable && losesData ? (
        <NameConfirmation
          label={`This replaces data. Type "${name}" to confirm`}
          help={
            task.status.plan?.noSafetyBackup
              ? 'The addon is temporary, so its current data is deleted without a backup.'
              : `${request.from ? `${request.from} is not changed` : 'Changes to this data since the backup are lost'}. The current state is backed up first${request.allowUnsaved ? ', if possible' : ''}.`
          }
          value={typed}
          onChange={setTyped}
          disabledReason={blocker}
          onConfirm={() => confirm(task.name)}
        />
      ) : null}
      {confirmed && !state.deleted && task && !isFinished(task) ? (
        <p className="small soft">The restore continues if you close this dialog.</p>
      ) : null}
    </Dialog>
  )
}

/** Warns that the tool that applies an installed addon will undo part of its restore. */
function ManagedRestoreNotice({ name }: { name: string }) {
  const { api } = useServices()
  const { doc: addon } = useFetch(useCallback((signal: AbortSignal) => api.addon(name, signal), [api, name]))
  const manager = addon?.doc.managedBy
  if (!manager) return null
  return (
    <Notice kind="warn" title={`${name} is managed by ${manager}`}>
      <p>Its next apply replaces the restored version and values. Revert the manifest or pause the tool first.</p>
    </Notice>
  )
}

/** Offers the default backup, which has a flaw, and its alternative. */
function Choices({ backups, onChoose }: { backups: Backup[]; onChoose: (id: string) => void }) {
  return (
    <Notice kind="warn" title="Choose a backup">
      {backups.map((backup) => (
        <div key={backup.id} className="row">
          <Button small onClick={() => onChoose(backup.id)}>
            Use {backup.id}
          </Button>
          <span>{new Date(backup.time).toLocaleString()}</span>
          <span className="bad-text">{flawOf(backup)}</span>
        </div>
      ))}
    </Notice>
  )
}

function flawOf(backup: Backup): string {
  if (backup.beforeLoss) return 'Taken after a database lost its data'
  if (backup.healthy === false) return 'Taken while the addon was not healthy'
  return backup.trialFailedAt ? 'Failed its last trial restore' : ''
}

/** Selects a backup by its ID, so that planning again cannot select a newer one. */
function withBackup(request: RestoreRequest, backup: string): RestoreRequest {
  const pinned = { ...request, backup }
  delete pinned.revision
  delete pinned.beforeUpgrade
  delete pinned.origin
  return pinned
}

/** Switches between a full restore and one of only the data. An earlier choice of secrets applies to neither. */
function DataOnly({ request, onChange }: { request: RestoreRequest; onChange: (request: RestoreRequest) => void }) {
  const change = (dataOnly: boolean) => {
    const next = { ...request, dataOnly }
    delete next.keepSecrets
    onChange(next)
  }
  return (
    <Checkbox
      label="Restore only the data"
      help="Keeps the deployed chart, values and secret inputs, and runs the addon's Jobs again."
      checked={request.dataOnly ?? false}
      onChange={(e) => change(e.target.checked)}
    />
  )
}

/** Asks which secrets to use. Neither answer is safe, so none is preselected. */
function SecretsChoice({
  secrets,
  request,
  onChange,
}: {
  secrets: string[]
  request: RestoreRequest
  onChange: (request: RestoreRequest) => void
}) {
  const choice = (keepSecrets: boolean, label: string) => (
    <Button
      small
      variant={request.keepSecrets === keepSecrets ? 'primary' : 'plain'}
      aria-pressed={request.keepSecrets === keepSecrets}
      onClick={() => onChange({ ...request, keepSecrets })}
    >
      {label}
    </Button>
  )
  if (request.from) {
    return (
      <Notice kind="warn" title="Choose which generated values to use">
        <p>
          These differ from the backup's: <span className="mono">{sanitize(secrets.join(', '))}</span>. With the
          backup's, the copy could forge the sessions of {request.from}. Without them, it cannot read encrypted data.
        </p>
        <div className="row">
          {choice(true, 'Keep the current values')}
          {choice(false, `Copy those of ${request.from}`)}
        </div>
      </Notice>
    )
  }
  return (
    <Notice kind="warn" title="Choose which secrets to use">
      <p>
        These secrets differ from the backup's: <span className="mono">{sanitize(secrets.join(', '))}</span>. The
        backup's secrets may have leaked, but its data may need them.
      </p>
      <div className="row">
        {choice(true, 'Keep the current secrets')}
        {choice(false, "Use the backup's secrets")}
      </div>
    </Notice>
  )
}

/** Changing an option plans the restore again. */
function Options({ request, onChange }: { request: RestoreRequest; onChange: (request: RestoreRequest) => void }) {
  const option = (key: 'inPlace' | 'allowUnsaved', label: string, help: string) => (
    <Checkbox
      label={label}
      help={help}
      checked={request[key] ?? false}
      onChange={(e) => onChange({ ...request, [key]: e.target.checked })}
    />
  )
  return (
    <>
      {option(
        'inPlace',
        'Restore in place',
        'Deletes the current data first. Use this if a volume has no room for two copies.',
      )}
      {option(
        'allowUnsaved',
        'Continue if the current data cannot be backed up',
        'Whatever cannot be saved is permanently lost.',
      )}
    </>
  )
}

/** Lists what a restore does, starting with the data that is lost. */
function Plan({ plan }: { plan: RestorePlan }) {
  const { backup, deployedVersion } = plan
  const rows = (label: string, items: string[] = [], className?: string) =>
    items.map((item) => (
      <li key={label + item} className={className}>
        {label} <span className="mono">{sanitize(item)}</span>
      </li>
    ))
  const replaced = deployedVersion && deployedVersion !== backup.version ? `, in place of ${deployedVersion}` : ''
  const keepsSecrets = plan.secretsChoice === 'Kept'
  const inputs = keepsSecrets ? 'values' : 'values and secrets'
  const release = plan.dataOnly
    ? `Keeps version ${deployedVersion ?? ''} with its values and secret inputs, and runs its Jobs again on data of version ${backup.version ?? ''}`
    : `${deployedVersion ? 'Restores' : 'Installs'} version ${backup.version ?? ''} with its ${inputs}${replaced}`
  const images = new Set(plan.images?.map(({ from, to }) => `${from} → ${to}`))
  return (
    <>
      <p>
        From {plan.from ? `${sanitize(plan.from)}'s backup` : 'backup'} {backup.id} of{' '}
        {new Date(backup.time).toLocaleString()}, on {window.location.host}:
      </p>
      <ul className="list-plain">
        {rows('Replaces', plan.replaces, 'bad-text')}
        {rows('Overwrites in place:', plan.inPlace, 'bad-text')}
        {rows('Deletes', plan.deletes, 'bad-text')}
        {rows('Keeps the current rows of', plan.keeps)}
        {rows('Creates', plan.creates)}
        <li>{sanitize(release)}</li>
        {rows('Changes the image', [...images])}
        {rows('Changes the value', plan.values)}
        {keepsSecrets ? rows('Keeps the current secret', plan.secrets) : null}
        {rows('Not in the backup:', backup.leftOut, 'soft')}
        {rows('Needs', plan.needs, 'bad-text')}
      </ul>
      <Facts facts={{ Origin: sanitize(describeOrigin(backup)), ...(plan.route && routeFacts(plan.route)) }} />
      <EffectAlerts effects={plan.alerts?.map((alert) => ({ ...alert, kind: 'warning', confirm: true }))} />
    </>
  )
}

/** Lists what returns of the installation that took the backup. */
function RecoveryPlan({ recovery, valuesStored }: { recovery: Recovery; valuesStored: boolean }) {
  const list = (items: string[] = []) => sanitize(items.join(', '))
  const commands = recovery.commands?.map((command) => <Command key={command} text={command} />)
  return (
    <Facts
      facts={{
        'Users and blocks': recovery.usersSavedAt && `Saved ${new Date(recovery.usersSavedAt).toLocaleString()}`,
        'Creates Secrets': list(recovery.secrets),
        'Values to apply': list(recovery.values),
        'Values skipped': list(recovery.skippedValues),
        'Not backed up': list(recovery.leftOut),
        'To apply the values': valuesStored && commands,
      }}
    />
  )
}

/** Offers to restore a revision together with its data, if the installation has a repository. */
export function RollbackWithData({
  doc: { name, backups },
  revision,
}: {
  doc: AddonChart
  revision: number | undefined
}) {
  if (!useServices().isAdmin || !backups || !revision) return null
  const request = { addon: name, revision }
  return (
    <div className="row">
      <RestoreButton request={request}>Roll back with data</RestoreButton>
    </div>
  )
}
