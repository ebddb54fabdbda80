import type { ReactNode } from 'react'
import { isRefusal } from '../api/problem'
import type { Fetched } from '../flow/watch'
import { Notice, Skeleton } from '../ui'
import { capitalize } from '../ui/text'
import { ErrorNotice } from './common'

/** Renders a fetched document. After a failed refresh, the last document stays visible below the error. */
export function Loaded<T>({
  from: { doc, error, reload },
  children,
}: {
  from: Fetched<T>
  children: (doc: T) => ReactNode
}) {
  if (error?.code === 'unavailable' || error?.code === 'not-found') {
    return (
      <Notice kind="warn" live title={capitalize(error.message)}>
        {error.hint ? <p className="soft">{capitalize(error.hint)}</p> : null}
      </Notice>
    )
  }
  return (
    <>
      {error ? <ErrorNotice error={error} onRetry={isRefusal(error) ? undefined : reload} /> : null}
      {doc === undefined ? !error && <Skeleton label="Loading" /> : children(doc)}
    </>
  )
}
