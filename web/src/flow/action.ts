import { useState } from 'react'
import { asApiError, type ApiError } from '../api/problem'
import { useIsCurrentPage } from '../router'
import { useServices } from '../services'

/** Tracks a request that the user starts. If it fails after they have navigated away, the next page shows the error after `subject`. */
export function useAction(subject?: string) {
  const { flash } = useServices()
  const isCurrentPage = useIsCurrentPage()
  const [busy, setBusy] = useState(false)
  const [error, setError] = useState<ApiError>()
  /** Calls onSuccess only if the user is still on this page. */
  const run = <T>(request: Promise<T>, onSuccess?: (result: T) => void) => {
    setBusy(true)
    setError(undefined)
    request.then(
      (result) => {
        setBusy(false)
        if (isCurrentPage()) onSuccess?.(result)
      },
      (err: unknown) => {
        const problem = asApiError(err)
        setBusy(false)
        setError(problem)
        if (!isCurrentPage())
          flash({ kind: 'bad', text: subject ? `${subject}: ${problem.message}` : problem.message, hint: problem.hint })
      },
    )
  }
  return { run, error, disabledReason: busy ? 'Please wait' : undefined }
}
