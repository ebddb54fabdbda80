import { useEffect, useRef, useState } from 'react'
import { getOwn } from '../api/json'
import type { Addon, AddonChart, HealthProblem } from '../api/types'
import { boundService } from '../flow/binding'
import { countMissingInputs } from '../flow/plan-errors'
import { isDown, isUnusedVolume, isOutage, problemsByAddon, reportsCause, useProblems } from '../flow/problems'
import { describeReference } from '../flow/reference'
import { routeFacts } from '../flow/route'
import { useAddon, useAddons } from '../flow/watch'
import { Link } from '../router'
import { useServices } from '../services'
import { Skeleton, Button, Card, count, Notice, useAnnounce, Facts } from '../ui'
import { capitalize, sanitize, sentence } from '../ui/text'
import { ActionMenu } from './action-menu'
import { AddonActions } from './addon-actions'
import { Events } from './addon-events'
import { RegisterDialog } from './address'
import { UpdatesCard } from './auto-update'
import { BackupsCard } from './backups/card'
import { Deployed, signerOf } from './chart-facts'
import {
  StreamStatus,
  PageHeader,
  OperatorLagNotice,
  PhaseBadge,
  ErrorNotice,
  ManagedNotice,
  backToList,
} from './common'
import { OpenLink } from './open-link'
import { PendingNotice, PendingPruneNotice, ProtectedClaimsNotice, SuspendedNotice } from './pending'
import { ProblemList, ProblemsUnknown } from './problems'
import { AtomicNotice, Revisions } from './revisions'
import { TopologyCard } from './topology/card'
import { UsageCard } from './usage'

/** Shows an addon's install progress and live status. */
export default function AddonPage({ name }: { name: string }) {
  const { doc, stream, error, gone, refresh } = useAddon(name)
  const announce = useAnnounce()
  const health = useProblems(doc)
  const problems = problemsByAddon(health.problems).get(name) ?? []
  const announced = useRef('')

  const text = doc ? (summaryOf(doc) ?? sentence(doc.message || doc.phase, name)) : ''
  useEffect(() => {
    if (text && announced.current && announced.current !== text) announce(`${name}: ${text}`)
    announced.current = text
  }, [text, name, announce])

  if (gone) return <AddressAddonPage name={name} onRetry={refresh} />
  const problemsKnown = health.loaded || health.error !== undefined
  const problemsOmitClaims = problemsKnown && !problems.some(isUnusedVolume)
  const planned = doc ? doc.suspended && !doc.lastAppliedChart : false
  return (
    <>
      <PageHeader
        title={sanitize(doc?.plan?.chart?.annotations?.['zaentrum.io/title'] || name)}
        pageKey={`addon/${name}`}
        back={backToList}
        badge={
          <>
            {doc ? <PhaseBadge addon={doc} down={isDown(problems)} /> : null}
            <StreamStatus stream={stream} onRefresh={refresh} />
          </>
        }
        sub={doc && problemsReplaceSummary(doc, problems) ? undefined : text}
      >
        {doc && !doc.deleting ? <AddonActions doc={doc} problems={problems} /> : null}
      </PageHeader>
      {error ? <ErrorNotice error={error} onRetry={refresh} /> : null}
      {doc ? (
        <>
          <OperatorLagNotice doc={doc} />
          <ProblemsUnknown error={health.error} />
          <ProblemList label="Problems" problems={problems} onChanged={health.reload} />
          {doc.certificate?.reason === 'Pending' ? (
            <Notice
              title={doc.certificate.ready ? 'The certificate is not renewed yet' : `${name} has no certificate yet`}
            >
              <p>{sentence(doc.certificate.message)}</p>
            </Notice>
          ) : null}
          <OperationNotices doc={doc} />
          <AtomicNotice doc={doc} />
          {doc.suspended ? <ManagedNotice addon={doc} /> : null}
          {doc.pending ? (
            <PendingNotice doc={doc} />
          ) : doc.suspended && !planned ? (
            <SuspendedNotice name={name} />
          ) : null}
          <PendingPruneNotice doc={doc} />
          {problemsOmitClaims ? <ProtectedClaimsNotice doc={doc} /> : null}
          <div className="columns">
            <div className="stack wide">
              <TopologyCard doc={doc} problems={problems} />
              <Revisions doc={doc} />
              <Events doc={doc} />
            </div>
            <div className="stack wide">
              <Details doc={doc} />
              {doc.lastAppliedChart && doc.features?.includes('usage') ? <UsageCard doc={doc} /> : null}
              {doc.backups ? <BackupsCard doc={doc} backups={doc.backups} /> : null}
              <UpdatesCard doc={doc} onChanged={refresh} />
            </div>
          </div>
        </>
      ) : error ? null : (
        <div className="columns">
          <Card title="Overview">
            <Skeleton label={`Loading ${name}`} lines={6} />
          </Card>
          <Card title="About">
            <Skeleton label={`Loading details for ${name}`} lines={4} />
          </Card>
        </div>
      )}
    </>
  )
}

/** Shown when no chart addon has this name: it is either registered by address or does not exist. */
function AddressAddonPage({ name, onRetry }: { name: string; onRetry: () => void }) {
  const { doc, stream, error, refresh } = useAddons()
  const addon = doc?.addons.find((a) => a.name === name && a.address !== undefined)
  const [refreshing, setRefreshing] = useState(false)
  const { isAdmin } = useServices()
  return (
    <>
      <PageHeader
        title={addon?.title || name}
        pageKey={`addon/${name}`}
        back={backToList}
        badge={
          addon ? (
            <>
              <PhaseBadge addon={addon} />
              <StreamStatus stream={stream} onRefresh={refresh} />
            </>
          ) : null
        }
        sub={addon ? 'Registered by address. This server lists the addon but does not manage it.' : undefined}
      >
        <OpenLink url={addon?.url} className="primary" />
        {addon && isAdmin ? <Button onClick={() => setRefreshing(true)}>Refresh manifest</Button> : null}
        {addon && isAdmin ? (
          <ActionMenu name={name} entries={[{ id: 'remove', text: 'Remove', to: { page: 'remove', name } }]} />
        ) : null}
      </PageHeader>
      {refreshing && addon?.address ? (
        <RegisterDialog proxyUrl={addon.address} onClose={() => setRefreshing(false)} />
      ) : null}
      {addon ? (
        <Address addon={addon} />
      ) : doc ? (
        <Notice kind="warn" live title={`Addon ${name} not found`}>
          <p className="soft">It may have been removed.</p>
          <div className="row">
            <Button small icon="again" onClick={onRetry}>
              Check again
            </Button>
          </div>
        </Notice>
      ) : error ? (
        <ErrorNotice error={error} onRetry={refresh} />
      ) : (
        <Skeleton label={`Loading ${name}`} />
      )}
    </>
  )
}

function Address({ addon }: { addon: Addon }) {
  const foot = useSetupLink(addon)
  const registration = addon.registrationError ? (
    <span className="bad-text">{addon.registrationError}</span>
  ) : addon.registered ? (
    'Registered'
  ) : (
    'Not registered'
  )
  return (
    <div className="narrow">
      <Card title="About" foot={foot}>
        <Facts facts={{ Name: addon.name, Address: <code>{addon.address}</code>, Registration: registration }} />
      </Card>
    </div>
  )
}

/** Returns the link to the addon's checklist, if it has one. */
function useSetupLink({ name, hasSetup }: Pick<Addon, 'name' | 'hasSetup'>) {
  return useServices().isAdmin && hasSetup ? (
    <Link className="button" to={{ page: 'setup', name }}>
      Setup
    </Link>
  ) : undefined
}

/** The operations that the summary or another notice already reports. */
const reportedElsewhere = new Set(['Removing', 'Suspended', 'ApplyFailed', 'Atomic', 'Jobs'])

/** The operations that the Backups card shows, with buttons instead of commands. */
const onBackupsCard = new Set(['BackingUp', 'BackupHold'])

function OperationNotices({ doc: { name, backups, operations = [] } }: { doc: AddonChart }) {
  return operations
    .filter(({ kind }) => !reportedElsewhere.has(kind))
    .filter(({ kind }) => !backups || !onBackupsCard.has(kind))
    .map(({ kind, state, exit }) => (
      <Notice key={kind} title={sanitize(`${name} ${state}`)}>
        <p className="soft">{capitalize(exit)}</p>
      </Notice>
    ))
}

/** Whether the problems below the heading state what the summary would. */
function problemsReplaceSummary(doc: AddonChart, problems: HealthProblem[]): boolean {
  if (doc.backupWait) return false
  const summaryIsMessage = summaryOf(doc) === undefined
  const degraded = doc.phase === 'Degraded' && problems.some((problem) => problem.kind === 'addon-degraded')
  return problems.some(isOutage) || (summaryIsMessage && (degraded || reportsCause(problems, doc.message)))
}

/** Summarizes an addon's status in one line. */
function summaryOf(doc: AddonChart): string | undefined {
  if (doc.deleting) return 'Removing'
  if (doc.backupWait) return capitalize(doc.message ?? '')
  if (doc.observedGeneration < doc.generation) return 'Accepted, waiting for the operator'
  const waiting = doc.components.filter((c) => c.ready < c.desired || c.reason).length
  const failing = doc.components.filter((c) => c.failing).map((c) => c.name)
  switch (doc.phase) {
    case '':
      return 'Waiting for the operator'
    case 'Installing':
      if (failing.length > 0) return `Applied, but ${failing.join(', ')} ${failing.length === 1 ? 'is' : 'are'} failing`
      return waiting > 0 ? `Applied, waiting for ${count(waiting, 'component')}` : 'Installing'
    case 'Ready':
      if (doc.registered) return 'Ready and registered'
      return doc.registrationError
        ? `Ready, not registered: ${doc.registrationError}`
        : 'Running, waiting for registration'
    case 'Planned':
      return doc.lastAppliedChart
        ? `${doc.pending ? 'Change planned' : 'Suspended'}; the deployed version is still running`
        : 'Planned but not installed'
    case 'PlanFailed':
      return countMissingInputs(doc) > 0 ? `${count(countMissingInputs(doc), 'input')} needed to plan` : undefined
    default:
      return undefined // the message describes it
  }
}

/** Returns the operator's message if the summary replaces it, and no failing component shows the cause. */
function omittedMessage(doc: AddonChart): string {
  const summaryIsMessage = Boolean(doc.backupWait) || summaryOf(doc) === undefined
  const failing = doc.components.some((component) => component.failing)
  return doc.phase === 'Ready' || summaryIsMessage || failing ? '' : sentence(doc.message ?? '', doc.name)
}

function Details({ doc }: { doc: AddonChart }) {
  const { isAdmin, appsDomain } = useServices()
  const setup = useSetupLink(doc)
  const access =
    isAdmin && appsDomain ? (
      <Link className="button" to={{ page: 'values', name: doc.name, section: 'access' }}>
        Change access
      </Link>
    ) : undefined
  const secrets = doc.secretKeys.filter((path) => !boundService(getOwn(doc.secretRefs, path)))
  const desired = doc.desiredVersion || doc.chart.version
  const facts = {
    Name: doc.name,
    ...routeFacts(doc.deployedRoute ?? (doc.lastAppliedChart ? { mode: 'Shared' } : undefined)),
    Chart: <code>{describeReference(doc.chart.ref)}</code>,
    Deployed: <Deployed doc={doc} />,
    Desired: desired !== (doc.deployedVersion || doc.lastAppliedChart?.version) && desired,
    'Signed by': !doc.pending && signerOf(doc.plan?.chart?.signature),
    'Managed by': doc.managedBy,
    Temporary: doc.temporary && 'Not backed up; any deletion deletes its data and its own services',
    'Secret inputs': secrets.length > 0 && `${secrets.join(', ')} set`,
    Message: omittedMessage(doc),
  }
  return (
    <Card
      title="About"
      actions={
        (setup ?? access) && (
          <>
            {setup}
            {access}
          </>
        )
      }
    >
      <Facts facts={facts} />
    </Card>
  )
}
