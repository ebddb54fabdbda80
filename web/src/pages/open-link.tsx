import { openLink } from '../auth/addon-host'
import { useServices } from '../services'
import { Icon } from '../ui'

/** Links to an addon's own pages, once it has any. */
export function OpenLink({ url, className }: { url: string | undefined; className: string }) {
  const { appsDomain } = useServices()
  const [, name = '', domain] = /^https?:\/\/([^./]+)\.([^/]+)/.exec(url ?? '') ?? []
  const href = openLink(domain === appsDomain ? name : '', url)
  return href ? (
    <a className={`button ${className}`} href={href}>
      <Icon name="open" />
      Open
    </a>
  ) : null
}
