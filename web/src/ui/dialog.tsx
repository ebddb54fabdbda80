import { useEffect, useId, useRef, type ReactNode } from 'react'
import { Button } from './button'

interface Props {
  title: string
  children: ReactNode
  /** The buttons after the one that closes the dialog. */
  actions?: ReactNode
  /** Stays in view with the buttons if the content scrolls. */
  note?: ReactNode
  closeText?: string
  /** Why the dialog cannot be closed now. */
  busy?: string | undefined
  onClose: () => void
}

/** A modal dialog. Escape closes it and restores focus. */
export function Dialog({ title, children, actions, note, closeText = 'Cancel', busy, onClose }: Props) {
  const heading = useId()
  const ref = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    const from = document.activeElement
    const dialog = ref.current
    dialog?.showModal()
    return () => {
      dialog?.close()
      if (from instanceof HTMLElement && from.isConnected) from.focus()
    }
  }, [])
  return (
    <dialog
      ref={ref}
      className="dialog"
      aria-labelledby={heading}
      onCancel={(e) => {
        e.preventDefault()
        if (!busy) onClose()
      }}
    >
      <div className="dialog-body stack">
        <h2 id={heading}>{title}</h2>
        {children}
      </div>
      <div className="dialog-foot">
        {note}
        <Button disabledReason={busy} onClick={onClose}>
          {closeText}
        </Button>
        {actions}
      </div>
    </dialog>
  )
}
