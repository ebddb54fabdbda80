import { useEffect, useId, useRef, type ReactNode } from 'react'

interface Props {
  title: string
  children: ReactNode
  /** The buttons, with the cancel button first. */
  foot: ReactNode
  onClose: () => void
}

/** A modal dialog. Escape closes it and restores focus. */
export function Dialog({ title, children, foot, onClose }: Props) {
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
        onClose()
      }}
    >
      <div className="dialog-body stack">
        <h2 id={heading}>{title}</h2>
        {children}
      </div>
      <div className="dialog-foot">{foot}</div>
    </dialog>
  )
}
