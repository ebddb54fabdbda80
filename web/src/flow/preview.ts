import { useEffect, useMemo, useState } from 'react'
import { asApiError, type ApiError } from '../api/problem'
import type { AddonChart, Inherited, ObjectDiff, Preview, PreviewRequest, ValuesSecret } from '../api/types'
import { useServices } from '../services'
import { createRequest, inheritRequest, type Draft } from './draft'
import { isPlanned } from './plan-errors'

export interface Review {
  /** The addon with the plan to show. */
  doc: AddonChart | undefined
  diff: ObjectDiff[]
  /** Existing Secrets that the inputs can reference. For a new addon, only its preview lists them. */
  secrets?: ValuesSecret[]
  /** What the draft inherits. The plan does not include it yet. */
  inherited?: Inherited | undefined
  /** The plan includes every edit. */
  current: boolean
  error: ApiError | undefined
  retry: () => void
}

/** Previews a draft. Without one, it returns the stored plan and uses a preview only for its field diff. */
export function usePreview(name: string, stored: AddonChart | undefined, draft: Draft | undefined): Review {
  const { api } = useServices()
  const [attempt, setAttempt] = useState(0)
  const [result, setResult] = useState<{ request?: PreviewRequest; preview?: Preview; error?: ApiError }>({})
  const pending = stored?.pending !== undefined
  const request = useMemo((): PreviewRequest | undefined => {
    if (!draft) return pending ? { name, patch: {} } : undefined
    const inherit = inheritRequest(draft)
    return draft.base ? { name, patch: draft.patch, inherit } : { create: createRequest(draft), inherit }
    // oxlint-disable-next-line react/exhaustive-deps -- preview again when the patch or the stored addon changes, or on demand
  }, [name, draft?.patch, pending, stored?.generation, stored?.planDigest, attempt])

  useEffect(() => {
    if (!request) return
    const abort = new AbortController()
    api.preview(request, abort.signal).then(
      (preview) => {
        if (!abort.signal.aborted) setResult({ request, preview })
      },
      (err: unknown) => {
        if (!abort.signal.aborted) setResult(({ preview }) => ({ request, preview, error: asApiError(err) }))
      },
    )
    return () => abort.abort()
  }, [api, request])
  if (!request && result.request) setResult({})

  const { preview } = result
  const error = result.request === request ? result.error : undefined
  const current = result.request === request && !error
  const retry = () => setAttempt((n) => n + 1)
  if (draft)
    return {
      doc: preview ? { ...preview.addon, lastAppliedChart: stored?.lastAppliedChart } : stored,
      diff: preview?.diff ?? [],
      secrets: preview?.valuesSecrets,
      inherited: preview?.inherited,
      current,
      error,
      retry,
    }
  const matches =
    current &&
    preview &&
    preview.addon.generation === stored?.generation &&
    preview.addon.planDigest === stored.planDigest
  return {
    doc: stored,
    diff: matches ? preview.diff : [],
    current: stored !== undefined && isPlanned(stored),
    error: undefined,
    retry,
  }
}
