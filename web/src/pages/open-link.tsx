import { Fragment } from 'react'
import { openLink } from '../auth/addon-host'
import { useServices } from '../services'
import { Icon } from '../ui'

/** Returns the link that opens an addon's URL, or undefined if it has no valid one. */
function useOpenHref(url: string | undefined): string | undefined {
  const { appsDomain } = useServices()
  const [, name = '', domain] = /^https?:\/\/([^./]+)\.([^/]+)/.exec(url ?? '') ?? []
  return openLink(domain === appsDomain ? name : '', url)
}

/** Links to an addon's own pages, once it has any. */
export function OpenLink({ url, className }: { url: string | undefined; className: string }) {
  const href = useOpenHref(url)
  return href ? (
    <a className={`button ${className}`} href={href}>
      <Icon name="open" />
      Open
    </a>
  ) : null
}

/** Shows an addon's URL as a link that wraps before a dot. */
export function AddressLink({ url }: { url: string }) {
  const href = useOpenHref(url)
  const text = url.split(/(?=\.)/).map((part, i) => (
    <Fragment key={i}>
      <wbr />
      {part}
    </Fragment>
  ))
  return href ? <a href={href}>{text}</a> : <code>{text}</code>
}
