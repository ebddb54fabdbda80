import { useCallback, useEffect, useLayoutEffect, useState } from 'react'
import type { AddonChart, Change } from '../api/types'
import { useUnsaved } from '../form/unsaved'
import { useServices } from '../services'
import { useAnnounce } from '../ui'
import { boundService } from './binding'
import { applyChange } from './draft'
import { useDraft, useEditorActivity } from './draft-context'
import { editorState } from './editor-state'
import { useOwnServices } from './own-services'
import { usePreview } from './preview'
import { withSecretsKept } from './rollback'
import { withSuggestions } from './suggestions'
import { useWrite, type WriteOptions } from './write'

export type EditorModel = ReturnType<typeof useEditor>

/** Connects an addon's draft to its preview, its new services and its write. */
export function useEditor(options: WriteOptions) {
  const { name } = options
  const { appsDomain } = useServices()
  const announce = useAnnounce()
  const [draft, setDraft] = useDraft()
  const { unsaved, typing } = useUnsaved()
  const [atomic, setAtomic] = useState(false)
  const write = useWrite(options)
  const { stored, step, accepted, mismatch, clearMismatch } = write
  useEditorActivity(step === 'writing' ? 'writing' : typing ? 'typing' : 'idle')

  const review = usePreview(name, stored, draft)
  const own = useOwnServices(review.doc, draft)
  const suggested = draft && step === 'editing' ? withSuggestions(draft, review, appsDomain, own.services) : draft
  // Before paint, so that the plan without the suggestions cannot be installed.
  useLayoutEffect(() => {
    if (suggested !== draft) setDraft((now) => (now === draft ? suggested : now))
  }, [draft, suggested, setDraft])

  const serviceBlocker = own.blocker
  const state = editorState({ stored, draft, review, accepted, step, typing, mismatch, serviceBlocker, atomic })
  const { announcement } = state
  useEffect(() => {
    if (announcement) announce(announcement)
  }, [announcement, announce])

  const edit = useCallback(
    (change: Change) => {
      clearMismatch()
      setDraft((old) => applyChange({ name, base: stored, patch: {}, ...old, edited: true }, change))
    },
    [clearMismatch, setDraft, name, stored],
  )

  const keepSecrets = (kept: boolean) => {
    clearMismatch()
    setDraft((old) => old && withSecretsKept(old, kept))
  }

  const discard = () => {
    unsaved.drop()
    setDraft(undefined)
    write.clearError()
    announce('Edits discarded')
  }

  /** Unbinds a planned service that another user has created, so that sharing it is an explicit choice. */
  const unbind = (id: string) =>
    edit({
      clearSecrets: Object.entries(draft?.patch.secretRefs ?? {}).flatMap(([path, ref]) =>
        boundService(ref) === id ? [path] : [],
      ),
    })

  const install = (reviewed: AddonChart) => write.send({ reviewed, atomic, provision: () => own.provision(unbind) })

  return {
    draft,
    stored,
    review,
    own,
    state,
    write,
    unsaved,
    typing,
    atomic,
    setAtomic,
    edit,
    keepSecrets,
    discard,
    install,
  }
}
