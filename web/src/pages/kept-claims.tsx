import { Command } from '../ui'
import { sanitize } from '../ui/text'

/** Shows the server's note about kept PVCs, which ends in the command that deletes them. */
export function KeptClaimsNote({ note, className }: { note: string; className?: string }) {
  const [, text = note, command] = /^(.* run:) (kubectl .*)$/.exec(note) ?? []
  return (
    <>
      <p className={className}>{sanitize(text)}</p>
      {command ? <Command text={command} /> : null}
    </>
  )
}
