import type { ReactNode } from 'react'
import { CopyButton, Dialog, TextInput } from '../ui'

interface Props {
  title: string
  label: string
  secret: string
  onClose: () => void
  children: ReactNode
}

/** Shows a new credential once. */
export function SecretDialog({ title, label, secret, onClose, children }: Props) {
  const action = <CopyButton variant="primary" label={`Copy ${label.toLowerCase()}`} text={secret} />
  return (
    <Dialog title={title} closeText="Done" onClose={onClose} actions={action}>
      {children}
      <TextInput
        label={label}
        help="It is shown only this once"
        readOnly
        value={secret}
        onFocus={(e) => e.target.select()}
      />
    </Dialog>
  )
}
