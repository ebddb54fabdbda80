import { createContext, useContext } from 'react'
import type { Api } from './api/client'

/** A result message that is shown on the next page. */
export interface Flash {
  kind: 'info' | 'good' | 'warn' | 'bad'
  text: string
  hint?: string | undefined
  command?: string
}

export interface Services {
  api: Api
  flash: (flash: Flash) => void
  /** False for a viewer, who cannot write or read values, previews and logs. */
  isAdmin: boolean
  /** The name that the server records as the author of the user's changes, if it is known. */
  username?: string | undefined
  /** The domain under which isolated addons are served, if the installation has one. */
  appsDomain?: string | undefined
}

export const ServicesContext = createContext<Services | undefined>(undefined)

export function useServices(): Services {
  const services = useContext(ServicesContext)
  if (!services) throw new Error('useServices must be used inside ServicesContext')
  return services
}
