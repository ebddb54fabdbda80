import { useCallback, useEffect, useState, type ReactNode, type SyntheticEvent } from 'react'
import { asApiError, type ApiError } from '../api/problem'
import type { Addon, AddonChart, Removal, RemovalImpact } from '../api/types'
import { parseServiceId } from '../flow/binding'
import { deleteSecretsCommand } from '../flow/kept-secrets'
import { nameOf } from '../flow/plan-rows'
import { useAddon, useFetch } from '../flow/watch'
import { Link, useIsCurrentPage, useRouter } from '../router'
import { useServices } from '../services'
import { Skeleton, Button, Card, Checkbox, Command, Notice, TextInput } from '../ui'
import { LastBackup } from './backups/card'
import { StreamStatus, PageHeader, ErrorNotice, ManagedNotice } from './common'
import { useAction } from '../flow/action'

/** What to report once the addon is deleted. */
interface Outcome {
  text: string
  /** Secrets of an earlier addon remain, although the user asked to keep nothing. */
  leavesSecrets: boolean
}

/** Lists what will be deleted. If that includes data, the user must type the addon's name. */
export default function RemovePage({ name }: { name: string }) {
  const { doc, stream, error, gone, refresh } = useAddon(name)
  const { api, flash } = useServices()
  const { go } = useRouter()
  const [outcome, setOutcome] = useState<Outcome>()
  // Addons registered by address have no resource and appear only in the list.
  const list = useFetch(useCallback((signal: AbortSignal) => api.addons(signal), [api]))
  const row = list.doc?.addons.find((a) => a.name === name)
  const planned = doc !== undefined && doc.suspended && !doc.lastAppliedChart

  useEffect(() => {
    if (!gone || outcome === undefined) return
    flash({ kind: 'good', text: outcome.text })
    go({ page: 'list' })
    if (!outcome.leavesSecrets) return
    void deleteSecretsCommand(api, name).then((command) => {
      const text = 'To delete the kept Secrets permanently, unless external data is encrypted with them, run:'
      if (command) flash({ kind: 'info', text, command })
    })
  }, [api, name, gone, outcome, flash, go])

  let body: ReactNode
  if (doc && !gone) body = <RemoveChart doc={doc} planned={planned} onRequested={setOutcome} onChanged={refresh} />
  else if (row && row.address !== undefined) body = <RemoveAddress addon={row} />
  else if (gone && list.doc && outcome === undefined)
    body = <Notice kind="warn" live title={`Addon ${name} not found`} />
  else if (error && !gone) body = <ErrorNotice error={error} onRetry={refresh} />
  else body = <Skeleton label="Loading" />
  return (
    <>
      <PageHeader
        title={planned ? `Cancel the install of ${name}` : `Remove ${name}`}
        pageKey={`remove/${name}`}
        back={{ to: doc && !gone ? { page: 'addon', name } : { page: 'list' }, text: doc && !gone ? name : 'Addons' }}
        badge={doc && !gone ? <StreamStatus stream={stream} onRefresh={refresh} /> : null}
      />
      {body}
    </>
  )
}

function RemoveChart({
  doc,
  planned,
  onRequested,
  onChanged,
}: {
  doc: AddonChart
  planned: boolean
  onRequested: (outcome: Outcome | undefined) => void
  onChanged: () => void
}) {
  const { api, flash } = useServices()
  const { go } = useRouter()
  const isCurrentPage = useIsCurrentPage()
  const [valuesChecked, setValuesChecked] = useState(false)
  /** Until the user chooses, the addon's annotation decides. */
  const [dataChecked, setDataChecked] = useState<boolean>()
  const [typed, setTyped] = useState('')
  const [invalid, setInvalid] = useState('')
  const [error, setError] = useState<ApiError>()
  const [conflict, setConflict] = useState(false)
  const [sending, setSending] = useState(false)
  const { name } = doc
  const listing = useFetch(
    useCallback(
      (signal: AbortSignal) => api.removal(name, signal),
      // oxlint-disable-next-line react/exhaustive-deps -- reload when the deployed objects may have changed
      [api, name, doc.generation, doc.observedGeneration],
    ),
  )
  const removal = listing.doc
  const impact = removal?.impact
  if (!removal || !impact)
    return listing.error ? <ErrorNotice error={listing.error} onRetry={listing.reload} /> : <Skeleton label="Loading" />
  const keepData = dataChecked ?? impact.keepData
  const keepValues = valuesChecked || keepData
  const data =
    (impact.losesVolumes && !keepData) || (impact.losesKeys && !keepValues) || removal.deletedServices !== undefined
  const hasKeys = impact.losesKeys || impact.generatedValues.length > 0 || impact.keysKeptFor !== undefined
  const hasValuesToKeep = hasKeys || impact.secretInputs.length > 0
  const offersKeepData = !removal.temporary && (impact.losesVolumes || impact.keepData)
  const offersKeepValues = !removal.temporary && (keepValues || hasValuesToKeep)
  const deleting = doc.deleting === true

  const submit = async (e: SyntheticEvent) => {
    e.preventDefault()
    if (sending || deleting) return
    if (data && typed.trim() !== name) {
      setInvalid('The name does not match')
      document.getElementById('remove-name')?.focus()
      return
    }
    setInvalid('')
    setError(undefined)
    setConflict(false)
    setSending(true)
    const kept = keepData
      ? '; its data, secrets and generated values were kept'
      : keepValues
        ? '; its secrets and generated values were kept'
        : ''
    onRequested({
      text: planned ? `${name} was cancelled; nothing was installed` : `${name} was removed${kept}`,
      leavesSecrets: !keepValues && impact.keptSecrets.length > 0,
    })
    try {
      await api.remove(name, keepValues, removal, keepData || dataChecked)
    } catch (err) {
      onRequested(undefined)
      const problem = asApiError(err)
      if (!isCurrentPage())
        flash({ kind: 'bad', text: `${name} was not removed: ${problem.message}`, hint: problem.hint })
      if (problem.code !== 'conflict') setError(problem)
      else {
        // The list of deletions may have changed, so require confirmation again.
        setConflict(true)
        setTyped('')
        onChanged()
        listing.reload()
      }
      setSending(false)
    }
  }

  return (
    <>
      <ManagedNotice addon={doc} />
      {error ? <ErrorNotice error={error} /> : null}
      {conflict ? (
        <Notice kind="warn" live title={`${name} was changed by another user`}>
          <p>Nothing was deleted. The list below now reflects generation {removal.generation}.</p>
        </Notice>
      ) : null}
      {deleting || sending ? (
        <Notice live title={`${name} is being removed`}>
          <p className="soft">You will return to the list when removal finishes.</p>
        </Notice>
      ) : null}
      <form onSubmit={(e) => void submit(e)} noValidate className="narrow">
        <Card
          title={`${planned ? 'Cancelling' : 'Removing'} ${[name, doc.deployedVersion ?? doc.chart.version ?? ''].join(' ').trim()} deletes`}
          foot={
            <div className="stack">
              {data ? (
                <TextInput
                  id="remove-name"
                  label={`This permanently deletes data. Type "${name}" to confirm`}
                  value={typed}
                  onChange={(e) => setTyped(e.target.value)}
                  error={invalid || undefined}
                />
              ) : null}
              <div className="row">
                <Button
                  type="submit"
                  variant="danger"
                  disabledReason={
                    deleting || sending
                      ? 'The addon is being removed'
                      : data && typed.trim() !== name
                        ? 'Type the name to confirm'
                        : undefined
                  }
                  showReason={data}
                >
                  {planned ? 'Cancel install' : `Remove ${name}`}
                </Button>
                <Button onClick={() => go({ page: 'addon', name })}>Back</Button>
              </div>
            </div>
          }
        >
          <div className="stack">
            <Deletions
              planned={planned}
              removal={removal}
              impact={impact}
              keepData={keepData}
              keepValues={keepValues}
            />
            {doc.backups && !doc.temporary ? (
              <p className={doc.backups.last ? undefined : 'warn-text'}>
                Last backup: <LastBackup backups={doc.backups} />
              </p>
            ) : null}
            {offersKeepData ? (
              <Checkbox
                id="remove-keep-data"
                label="Keep data"
                help="Keep the volumes, secrets, values and chart version. A new addon with the same name starts from them"
                checked={keepData}
                onChange={(e) => setDataChecked(e.target.checked)}
              />
            ) : null}
            {offersKeepValues ? (
              <Checkbox
                id="remove-keep"
                label="Keep values"
                help="Keep the secrets, values and chart version for a new addon with the same name"
                checked={keepValues}
                disabled={keepData}
                onChange={(e) => setValuesChecked(e.target.checked)}
              />
            ) : null}
          </div>
        </Card>
      </form>
    </>
  )
}

/** Lists what is deleted, data first, and then what is kept. */
function Deletions({
  planned,
  removal,
  impact,
  keepData,
  keepValues,
}: {
  planned: boolean
  removal: Removal
  impact: RemovalImpact
  keepData: boolean
  keepValues: boolean
}) {
  const claimName = (name: string) => nameOf({ kind: 'PersistentVolumeClaim', name })
  const pvcs = removal.pvcs.map(claimName)
  const keptPVCs = [...(keepData ? pvcs : []), ...(impact.keptPVCs ?? []).map(claimName)]
  const generated = impact.generatedValues.join(', ')
  const serviceLoss = removal.temporary
    ? 'it is deleted with the addon, and loses its data'
    : 'it is being deleted, and loses its data with its last consumer'
  return (
    <>
      <ul className="list-plain">
        {(keepData ? [] : pvcs).map((pvc) => (
          <li key={pvc} className="bad-text">
            <span className="mono">{pvc}</span>: its data may be deleted
          </li>
        ))}
        {removal.deletedServices?.map((service) => (
          <li key={service} className="bad-text">
            <Link to={{ page: 'service', ...parseServiceId(service) }}>{service}</Link>: {serviceLoss}
          </li>
        ))}
        {removal.incomplete && impact.losesVolumes && !keepData ? (
          <li className="bad-text">
            Any other objects of this addon, including PVCs. It has no usable plan, so this list may be incomplete.
          </li>
        ) : null}
        {!keepValues && impact.losesKeys ? (
          <li className="bad-text">
            {generated ? `Generated values: ${generated}` : 'Any generated values'} (data encrypted with them becomes
            unreadable)
          </li>
        ) : null}
        {!keepValues && !impact.losesKeys && generated ? <li>Generated values: {generated} (never used)</li> : null}
        {!keepValues && impact.secretInputs.length > 0 ? (
          <li>Secret inputs: {impact.secretInputs.join(', ')}</li>
        ) : null}
        {planned ? <li>The planned addon; nothing was installed</li> : null}
        {removal.objects.map((o) => (
          <li key={nameOf(o)} className="mono">
            {nameOf(o)}
          </li>
        ))}
      </ul>
      {keptPVCs.length > 0 ? (
        <p className="good-text">
          Kept: <span className="mono">{keptPVCs.join(', ')}</span>
        </p>
      ) : null}
      {removal.services?.map(({ service, note, deleteCommand }) => (
        <p key={service}>
          Kept: <Link to={{ page: 'service', ...parseServiceId(service) }}>{service}</Link>; {note}.
          {deleteCommand ? ' Nothing else uses it, so you can delete it afterwards.' : null}
        </p>
      ))}
      {keepValues ? <p className="good-text">Kept: secrets and generated values</p> : null}
      {!keepValues && impact.keptSecrets.length > 0 ? <KeptSecrets name={removal.name} impact={impact} /> : null}
    </>
  )
}

/** Lists the Secrets that stay although the user keeps no values. */
function KeptSecrets({ name, impact }: { name: string; impact: RemovalImpact }) {
  const datastores = impact.keysKeptFor?.join(', ')
  const earlier = impact.keptSecrets.filter((secret) => !datastores || secret !== `zaentrum-addon-${name}-generated`)
  return (
    <>
      {datastores ? (
        <p className="good-text">Kept: generated values, for as long as the data of {datastores} exists</p>
      ) : null}
      {earlier.length > 0 ? (
        <p className="good-text">
          Secrets kept from a previous install: <span className="mono">{earlier.join(', ')}</span>
        </p>
      ) : null}
      <p>
        A new addon named {name} inherits the {impact.keptAccess === 'always' ? 'values and access' : 'values'}.
        {datastores ? ' It always uses the generated values.' : null} To add it without the{' '}
        {datastores ? 'other ' : null}values, run:
      </p>
      <Command text={`zae addon add REF --name ${name} --reset-values`} />
    </>
  )
}

function RemoveAddress({ addon }: { addon: Addon }) {
  const { api, flash } = useServices()
  const { go } = useRouter()
  const { run, error, disabledReason } = useAction(`${addon.name} was not removed`)
  const remove = () =>
    api.removeAddress(addon.name).then(() => flash({ kind: 'good', text: `${addon.name} was removed` }))
  const leave = () => go({ page: 'list' })
  return (
    <div className="narrow stack">
      {error ? <ErrorNotice error={error} /> : null}
      <Card
        title={`Removing ${addon.name} deletes`}
        foot={
          <div className="row">
            <Button
              variant="danger"
              showReason
              disabledReason={disabledReason && 'The addon is being removed'}
              onClick={() => run(remove(), leave)}
            >
              Remove {addon.name}
            </Button>
            <Button onClick={leave}>Back</Button>
          </div>
        }
      >
        <ul className="list-plain">
          <li>Its tiles and links in the portal</li>
          <li className="soft">The service at {addon.address} is not affected</li>
        </ul>
      </Card>
    </div>
  )
}
