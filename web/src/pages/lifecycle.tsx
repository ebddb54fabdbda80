import { useState } from 'react'
import { ApiError } from '../api/problem'
import type { Addon } from '../api/types'
import { useAction } from '../flow/action'
import { useDraft } from '../flow/draft-context'
import { rollbackDraft } from '../flow/rollback'
import { useRouter, type Route } from '../router'
import { useServices } from '../services'
import { Dialog } from '../ui'
import { sanitize } from '../ui/text'
import { ErrorNotice } from './common'
import { hasAlerts } from './effects'

/** Upgrades, rolls back, suspends and resumes an addon. The caller renders `dialog`, which reports a failure. */
export function useLifecycle(name: string, generation?: number) {
  const { api } = useServices()
  const { go } = useRouter()
  const [, setDraft] = useDraft()
  const { run, error, disabledReason } = useAction()
  const [verb, setVerb] = useState('')
  const [dismissed, setDismissed] = useState<ApiError>()

  const loadRollback = async (revision?: number) => {
    // Read the addon first, so that a change in between is reported as a conflict.
    const { doc: base } = await api.addon(name)
    const rollback = await api.rollback(name, revision)
    const { notes, unchanged } = rollback
    if (unchanged && (notes.length > 0 || !base.suspended)) {
      const hint = sanitize(notes.join('; ')) || 'The addon already has its chart, values and secrets.'
      throw new ApiError({ status: 0, code: 'invalid', detail: 'The rollback would change nothing', hint })
    }
    return rollbackDraft(base, rollback)
  }

  /** Returns false, without resuming, if that would apply a plan with alerts. */
  const resumeUnlessAlerted = async () => {
    const { doc } = await api.addon(name)
    if (hasAlerts(doc.planSummary?.entries)) return false
    await api.resume(name, generation)
    return true
  }

  const close = () => setDismissed(error)
  return {
    disabledReason,
    /** Opens the plan that restores a revision, by default the previous healthy one. */
    rollBack: (revision?: number) => {
      setVerb('roll back')
      run(loadRollback(revision), (draft) => {
        setDraft(draft)
        go({ page: 'plan', name })
      })
    },
    /** Opens the plan of another version. */
    upgrade: (version: string) => {
      setVerb('upgrade')
      run(api.addon(name), ({ doc: base }) => {
        setDraft({ name, base, patch: { version } })
        go({ page: 'plan', name })
      })
    },
    setSuspended: (suspended: boolean) => {
      setVerb(suspended ? 'suspend' : 'resume')
      if (suspended) return run(api.suspend(name, generation))
      run(resumeUnlessAlerted(), (resumed) => {
        if (!resumed) go({ page: 'plan', name })
      })
    },
    dialog:
      error && error !== dismissed ? (
        <Dialog title={`Cannot ${verb} ${name}`} onClose={close} closeText="Close">
          <ErrorNotice error={error} />
        </Dialog>
      ) : null,
  }
}

export type Action = { id: string; text: string } & ({ to: Route } | { run: () => void })

type Subject = Pick<Addon, 'name' | 'suspended' | 'pending'> & {
  deployed: boolean
  external?: boolean
  setup?: boolean
}

/** Returns the actions that an addon's page and its row in the list offer. The last one removes it. */
export function actionsOf(
  { name, suspended, pending, deployed, external, setup }: Subject,
  lifecycle: ReturnType<typeof useLifecycle>,
): Action[] {
  const link = (text: string, page: 'plan' | 'upgrade' | 'values' | 'logs' | 'setup' | 'remove'): Action => ({
    id: page,
    text,
    to: { page, name },
  })
  const setupLink = setup ? [link('Setup', 'setup')] : []
  if (external) return [...setupLink, link('Remove', 'remove')]
  if (suspended && !deployed)
    return [
      link('Review plan', 'plan'),
      link('Change chart or version', 'upgrade'),
      link('Edit values', 'values'),
      link('Cancel install', 'remove'),
    ]
  return [
    ...(pending ? [link('Review plan', 'plan')] : []),
    link('Upgrade', 'upgrade'),
    link('Edit values', 'values'),
    link('Logs', 'logs'),
    ...setupLink,
    ...(deployed ? [{ id: 'rollback', text: 'Roll back', run: () => lifecycle.rollBack() }] : []),
    ...(pending
      ? []
      : [
          {
            id: suspended ? 'resume' : 'suspend',
            text: suspended ? 'Resume' : 'Suspend',
            run: () => lifecycle.setSuspended(!suspended),
          },
        ]),
    link('Remove', 'remove'),
  ]
}
