import { useId } from 'react'
import { CopyButton } from './copy-button'
import { sanitize } from './text'

/** A command to run in a terminal. It is never truncated, so that the user sees all that they copy. */
export function Command({ text }: { text: string }) {
  const id = useId()
  const command = sanitize(text)
  return (
    <div className="command">
      <code id={id}>{command}</code>
      <CopyButton small variant="quiet" label="Copy" text={command} aria-describedby={id} />
    </div>
  )
}
