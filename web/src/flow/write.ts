import { useCallback, useLayoutEffect, useReducer } from 'react'
import { ApiError, asApiError, isResponseLost } from '../api/problem'
import type { AddonChart } from '../api/types'
import { useIsCurrentPage, useRouter } from '../router'
import { useServices } from '../services'
import { useAnnounce } from '../ui'
import { rebase, type Draft } from './draft'
import { useDraft } from './draft-context'
import type { EditorStep } from './editor-state'
import { installReviewed, saveDraft, wasSaved, type LostSave } from './install'

interface WriteState {
  step: EditorStep
  /** The stored addon at the click on Install. Live updates are ignored from then, so that the plan cannot change. */
  frozen?: AddonChart | undefined
  /** The generation whose stored change the user chose to install. */
  accepted: number | undefined
  /** The last attempt to install found a plan other than the reviewed one. */
  mismatch: boolean
  error?: ApiError | undefined
  /** A save without a response. Only the stored addon can show that it succeeded. */
  lostSave?: LostSave | undefined
  recovered?: { sent: Draft; saved: AddonChart }
}

type WriteEvent =
  | { type: 'confirming' | 'writing'; stored: AddonChart | undefined }
  | { type: 'canceled' | 'edited' }
  | { type: 'accepted'; generation: number | undefined }
  | { type: 'reported'; error: ApiError | undefined }
  | { type: 'lost'; save: LostSave }
  | { type: 'recovered'; sent: Draft; saved: AddonChart }
  | { type: 'stopped'; saved: number | undefined; error: ApiError | undefined; mismatch: boolean }

const savedNotInstalled = new ApiError({
  status: 0,
  code: 'unreachable',
  detail: 'Your change was saved, but not installed',
  hint: 'The server’s response was lost. Install the change, or discard it.',
})

function reduce(state: WriteState, event: WriteEvent): WriteState {
  switch (event.type) {
    case 'confirming':
      return { ...state, step: 'confirming', frozen: event.stored }
    case 'writing':
      return { ...state, step: 'writing', frozen: event.stored, error: undefined, mismatch: false }
    case 'canceled':
      return { ...state, step: 'editing' }
    case 'edited':
      return { ...state, mismatch: false }
    case 'accepted':
      return { ...state, accepted: event.generation }
    case 'reported':
      return { ...state, error: event.error }
    case 'lost':
      return { ...state, lostSave: event.save }
    case 'recovered':
      return {
        ...state,
        lostSave: undefined,
        recovered: event,
        accepted: event.saved.generation,
        error: savedNotInstalled,
      }
    case 'stopped': {
      const stopped: WriteState = { ...state, step: 'editing', error: event.error, mismatch: event.mismatch }
      return event.saved === undefined ? stopped : { ...stopped, accepted: event.saved, lostSave: undefined }
    }
  }
}

/** A reviewed plan to install. */
interface Installation {
  reviewed: AddonChart
  atomic: boolean
  /** Creates the plan's services. */
  provision: () => Promise<void>
}

export interface WriteOptions {
  name: string
  live: AddonChart | undefined
  reload: () => Promise<void>
  /** The user has opened the plan of the stored change, which counts as the choice to install it. */
  opensPlan: boolean
}

/** Saves and installs the draft, and recovers from a lost response. */
export function useWrite({ name, live, reload, opensPlan }: WriteOptions) {
  const { api, flash, username } = useServices()
  const { go } = useRouter()
  const isCurrentPage = useIsCurrentPage()
  const announce = useAnnounce()
  const [draft, setDraft] = useDraft()
  const [state, dispatch] = useReducer(reduce, {
    step: 'editing',
    accepted: opensPlan && !draft ? live?.generation : undefined,
    mismatch: false,
  })
  const { step, accepted, mismatch, error, lostSave, recovered } = state
  const stored = step === 'editing' ? live : state.frozen

  if (lostSave && stored && wasSaved(lostSave, stored, username))
    dispatch({ type: 'recovered', sent: lostSave.draft, saved: stored })
  // Before paint, so that the user's own change is never shown as a conflict.
  useLayoutEffect(() => {
    if (recovered) setDraft((now) => (now && now !== recovered.sent ? rebase(now, recovered.saved) : undefined))
  }, [recovered, setDraft])

  const dropSavedDraft = () => setDraft((now) => (now === draft ? undefined : now))

  /** Stores the draft. With an installation, it creates the services first, and installs the plan afterwards. */
  const send = async (installation?: Installation) => {
    const reviewed = installation?.reviewed
    dispatch({ type: 'writing', stored })
    let saved: number | undefined
    let failure: ApiError | undefined
    try {
      await installation?.provision()
      if (draft) saved = await saveDraft(api, draft, reviewed)
      if (reviewed && (await installReviewed(api, reviewed, saved ?? reviewed.generation, installation.atomic))) {
        announce(`${name} is being installed`)
        if (isCurrentPage()) go({ page: 'addon', name })
        else dropSavedDraft()
        return
      }
    } catch (err) {
      failure = asApiError(err)
      if (draft && saved === undefined && isResponseLost(failure))
        dispatch({ type: 'lost', save: { draft, previewed: reviewed } })
    }
    if (!isCurrentPage())
      flash({
        kind: 'warn',
        text: `${name} was not installed: ${failure?.message ?? 'its plan needs review'}`,
        hint: failure?.hint,
      })
    await reload()
    if (saved !== undefined) dropSavedDraft()
    dispatch({ type: 'stopped', saved, error: failure, mismatch: reviewed !== undefined && !failure })
  }

  /** Moves the draft onto the latest stored addon. */
  const loadLatest = async () => {
    try {
      const [latest] = await Promise.all([api.addon(name), reload()])
      setDraft((old) => (old?.name === name ? rebase(old, latest.doc) : old))
      dispatch({ type: 'reported', error: undefined })
    } catch (err) {
      dispatch({ type: 'reported', error: asApiError(err) })
    }
  }

  return {
    stored,
    step,
    accepted,
    mismatch,
    error,
    send: (installation?: Installation) => void send(installation),
    loadLatest: () => void loadLatest(),
    askToConfirm: () => dispatch({ type: 'confirming', stored }),
    cancel: () => dispatch({ type: 'canceled' }),
    accept: (generation: number | undefined) => dispatch({ type: 'accepted', generation }),
    clearError: () => dispatch({ type: 'reported', error: undefined }),
    clearMismatch: useCallback(() => dispatch({ type: 'edited' }), []),
  }
}
