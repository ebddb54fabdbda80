import { serviceId } from '../flow/binding'
import type { OwnServices } from '../flow/own-services'
import { Button, Card, Notice } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import { ErrorNotice } from './common'

/** Shows the part of a plan that creates the addon's own services. */
export function ServicePlans({ own: { plans, created, error, retry } }: { own: OwnServices }) {
  return (
    <>
      {error ? <ErrorNotice error={error} title="Cannot plan the addon’s service" onRetry={retry} /> : null}
      {created.map((service) => (
        <Notice key={serviceId(service)} kind="good" title={`${serviceId(service)} was created`}>
          <p className="soft">If you cancel, it stays until you delete it under Services.</p>
        </Notice>
      ))}
      {plans.map(({ service, plan }) => (
        <Card key={serviceId(service)} title={`New service ${serviceId(service)}`}>
          <div className="stack tight">
            <p className="soft">
              It is created first, with the default settings, which you can change later under Services.
            </p>
            {plan.warnings?.map((text) => (
              <p key={text} className="small warn-text">
                {capitalize(text)}
              </p>
            ))}
            <ul className="changes" aria-label={`Steps for ${serviceId(service)}`}>
              {plan.steps.map(({ action, kind, name, detail }, i) => (
                <li key={i}>
                  <span className="op op-add">{action}</span>
                  <p>
                    <span className="change-object mono">{`${kind}/${name}`}</span>{' '}
                    <span className="soft">{detail}</span>
                  </p>
                </li>
              ))}
            </ul>
          </div>
        </Card>
      ))}
    </>
  )
}

/** Shows the progress of a service that the installation waits for. */
export function ServiceProgress({ own: { waitingFor, stopWaiting } }: { own: OwnServices }) {
  if (!waitingFor) return null
  const { phase, message } = waitingFor.status
  return (
    <div className="bar-progress">
      <p role="status" className={phase === 'Blocked' ? 'bar-status small bad-text' : 'bar-status small'}>
        {sanitize(
          `${serviceId(waitingFor)} is ${phase === 'Blocked' ? 'blocked' : 'starting'}${message ? `: ${message}` : ''}`,
        )}
      </p>
      <Button small onClick={stopWaiting}>
        Stop waiting
      </Button>
      <progress className="meter" aria-label={`${serviceId(waitingFor)}: not ready`} />
    </div>
  )
}
