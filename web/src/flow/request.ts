import { useState } from 'react'
import { asApiError, type ApiError } from '../api/problem'

/** Like useAction, which needs the context of the settings. */
export function useRequest() {
  const [state, setState] = useState<{ busy?: string; error?: ApiError }>({})
  const run = (request: Promise<void>) => {
    setState({ busy: 'Please wait' })
    request.then(
      () => setState({}),
      (err: unknown) => setState({ error: asApiError(err) }),
    )
  }
  return { ...state, run }
}
