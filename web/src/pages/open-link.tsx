import { Icon } from '../ui'
import { safeLink } from '../ui/link'

/** Links to an addon's own pages, once it has any. */
export function OpenLink({ url, className }: { url: string | undefined; className: string }) {
  const href = safeLink(url)
  return href ? (
    <a className={`button ${className}`} href={href}>
      <Icon name="open" />
      Open
    </a>
  ) : null
}
