import { useState, type ReactNode } from 'react'
import { Button, Dialog, TextInput } from '../ui'

interface Props {
  title: string
  label: string
  secret: string
  onClose: () => void
  children: ReactNode
}

/** Shows a new credential once. */
export function SecretDialog({ title, label, secret, onClose, children }: Props) {
  const [text, setText] = useState(`Copy ${label.toLowerCase()}`)
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(secret)
      setText('Copied')
    } catch {
      setText('Cannot copy')
    }
  }
  const action = (
    <Button variant="primary" onClick={() => void copy()}>
      {text}
    </Button>
  )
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
