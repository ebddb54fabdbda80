import { createContext, useContext } from 'react'
import type { Api } from './api/client'
import type { PendingChange } from './flow/revert'

/** A result message that is shown on the next page. */
export interface Flash {
  kind: 'info' | 'good' | 'warn' | 'bad'
  text: string
  hint?: string | undefined
}

export interface Services {
  api: Api
  /** Pending changes started in this tab, by addon name. Lost on reload. */
  pendingChanges: Map<string, PendingChange>
  flash: (flash: Flash) => void
}

export const ServicesContext = createContext<Services | undefined>(undefined)

export function useServices(): Services {
  const services = useContext(ServicesContext)
  if (!services) throw new Error('useServices must be used inside ServicesContext')
  return services
}
