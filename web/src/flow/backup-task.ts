import { useEffect, useState } from 'react'
import { asApiError, type ApiError } from '../api/problem'
import type { AddonBackups, Backup, BackupTask } from '../api/types'
import { useServices } from '../services'

const pollIntervalMs = 1000

/** How long after its scheduled time a backup may complete. It matches apitype.BackupGrace. */
const graceMs = 3600_000

export const isOverdue = ({ dueAt }: AddonBackups, now: number) =>
  dueAt !== undefined && now - Date.parse(dueAt) > graceMs

export const isFinished = ({ status }: BackupTask) => status.phase === 'Succeeded' || status.phase === 'Failed'

/** Names the installation that took a backup, and distinguishes addons that had the same name. */
export function describeOrigin({ installation, addonUID, foreign, removed }: Backup): string {
  const where = installation
    ? foreign
      ? `Another installation (${installation})`
      : 'This installation'
    : 'Unknown installation'
  return [where, addonUID && `addon ${addonUID.slice(0, 8)}`, removed && 'removed'].filter(Boolean).join(', ')
}

export interface TaskState {
  task?: BackupTask | undefined
  /** The error of the last request. Polling continues after a temporary one. */
  error?: ApiError
  /** The task was deleted, which cancels it. */
  deleted?: boolean
}

/**
 * Polls a task until it finishes. `source` is its name, or a function that creates a list task or a restore. Such a task is
 * deleted on unmount, unless it was confirmed.
 */
export function useTask(source: string | (() => Promise<BackupTask>)): TaskState {
  const { api } = useServices()
  const [state, setState] = useState<TaskState>({})
  useEffect(() => {
    const abort = new AbortController()
    let task: BackupTask | undefined
    let timer: ReturnType<typeof setTimeout> | undefined
    const poll = async () => {
      let next: TaskState
      try {
        task = await (task ? api.backupTask(task.name) : typeof source === 'string' ? api.backupTask(source) : source())
        next = { task }
      } catch (err) {
        const error = asApiError(err)
        const exists = task !== undefined || typeof source === 'string'
        next = exists && error.status === 404 ? { task, deleted: true } : { task, error }
      }
      if (abort.signal.aborted) return
      setState(next)
      const running = task ? !isFinished(task) : typeof source === 'string'
      // Polling without a session would keep reopening the sign-in dialog.
      if (running && !next.deleted && next.error?.status !== 401) timer = setTimeout(() => void poll(), pollIntervalMs)
    }
    const created = poll()
    const discard = async () => {
      await created
      if (task && typeof source !== 'string' && !task.spec.confirmed) await api.deleteBackupTask(task.name)
    }
    return () => {
      abort.abort()
      clearTimeout(timer)
      discard().catch(() => undefined) // the server refuses a confirmed restore, and any other task expires
    }
  }, [api, source])
  return state
}
