import { useCallback, useState, type SyntheticEvent } from 'react'
import { useAction } from '../flow/action'
import { useFetch } from '../flow/watch'
import { useRouter } from '../router'
import { useServices } from '../services'
import { Button, Card, Checkbox, Dialog, TextInput, Facts } from '../ui'
import { sanitize } from '../ui/text'
import { ErrorNotice } from './common'
import { Loaded } from './loaded'

/** Registers an addon that is already running. */
export function AddressForm() {
  const [address, setAddress] = useState('')
  const [move, setMove] = useState(false)
  const [reviewing, setReviewing] = useState(false)
  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    setReviewing(true)
  }
  return (
    <>
      <form onSubmit={submit} noValidate>
        <Card
          title="Register a running addon"
          actions={
            <Button type="submit" showReason disabledReason={address.trim() ? undefined : 'Enter an address'}>
              Review
            </Button>
          }
        >
          <div className="stack">
            <TextInput
              label="Address"
              help="The URL of its Service, such as http://my-addon:8080. Nothing is deployed."
              value={address}
              onChange={(e) => setAddress(e.target.value)}
            />
            <Checkbox
              label="Move the addon if it is registered at another address"
              checked={move}
              onChange={(e) => setMove(e.target.checked)}
            />
          </div>
        </Card>
      </form>
      {reviewing ? (
        <RegisterDialog proxyUrl={address.trim()} replaceAddress={move} onClose={() => setReviewing(false)} />
      ) : null}
    </>
  )
}

/** Shows what the manifest at an address declares, and registers it on confirmation. */
export function RegisterDialog({
  proxyUrl,
  replaceAddress,
  onClose,
}: {
  proxyUrl: string
  replaceAddress?: boolean
  onClose: () => void
}) {
  const { api, flash } = useServices()
  const { go } = useRouter()
  const { run, error, disabledReason } = useAction()
  const dryRun = useFetch(
    useCallback(() => api.addAddress({ proxyUrl, replaceAddress, dryRun: true }), [api, proxyUrl, replaceAddress]),
  )
  const register = () =>
    run(api.addAddress({ proxyUrl, replaceAddress }), ({ name }) => {
      flash({ kind: 'good', text: `${name} was registered` })
      go({ page: 'list' })
    })
  const list = (items: string[]) => sanitize(items.join(', ')) || 'None'
  return (
    <Dialog
      title="Register this addon?"
      onClose={onClose}
      actions={
        <Button
          variant="primary"
          disabledReason={dryRun.doc ? disabledReason : 'The manifest is not loaded'}
          onClick={register}
        >
          Register
        </Button>
      }
    >
      {error ? <ErrorNotice error={error} /> : null}
      <Loaded from={dryRun}>
        {(doc) => (
          <>
            <Facts
              facts={{
                Addon: sanitize(`${doc.name} ${doc.version ?? ''}`),
                Address: <code>{doc.address}</code>,
                Tiles: list(doc.tiles.map((t) => t.title)),
                Slots: list(doc.slots.map((s) => s.slot)),
                Components: list(doc.components.map((c) => c.name)),
              }}
            />
            {doc.replaced ? <p>This replaces the current registration of {doc.name}.</p> : null}
          </>
        )}
      </Loaded>
    </Dialog>
  )
}
