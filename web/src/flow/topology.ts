import { useCallback, useEffect } from 'react'
import type { AddonChart, Topology } from '../api/types'
import { useServices } from '../services'
import { useRefreshed } from './problems'
import type { Fetched } from './watch'

const pollMs = 2000

/** Reads an addon's topology whenever its status changes, and polls while the server reports that it is changing. */
export function useTopology(addon: AddonChart): Fetched<Topology> {
  const { api } = useServices()
  const { name } = addon
  const read = useCallback((signal: AbortSignal) => api.topology(name, signal), [api, name])
  const { doc, error, reload } = useRefreshed(read, addon)
  useEffect(() => {
    if (!doc?.changing || error?.status === 401) return
    const timer = setTimeout(() => {
      if (!document.hidden) reload() // otherwise useRefreshed reloads once the tab is visible
    }, pollMs)
    return () => clearTimeout(timer)
  }, [doc, error, reload])
  return { doc, error, reload }
}
