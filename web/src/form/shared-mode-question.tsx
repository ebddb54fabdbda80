import type { Change } from '../api/types'
import { Button, Card, Command } from '../ui'

interface Props {
  hasDomain: boolean
  disabled: boolean
  onChange: (change: Change) => void
}

/** Asks whether to serve a chart without the sign-in that it relies on. */
export function SharedModeQuestion({ hasDomain, disabled, onChange }: Props) {
  return (
    <Card title="Serve it without sign-in?">
      <div className="stack">
        <p>
          This chart relies on zae’s sign-in, which needs the isolated mode. In the shared mode, anyone can read its
          pages, and it can act as its users.
        </p>
        {hasDomain ? (
          <p>To require a sign-in, choose the mode Isolated below.</p>
        ) : (
          <div className="stack tight">
            <p>To require a sign-in, first set a domain for applications:</p>
            <Command text="zae install --set apps.domain=DOMAIN" />
          </div>
        )}
        <div>
          <Button
            disabledReason={disabled ? 'The form cannot be edited now' : undefined}
            onClick={() => onChange({ route: { mode: 'Shared' } })}
          >
            Use the shared mode
          </Button>
        </div>
      </div>
    </Card>
  )
}
