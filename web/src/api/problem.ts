import type { Problem } from './types'

/**
 * API error codes (docs/reference/api.md), plus three client-side ones: unreachable (no response), no-provider (no response
 * from the sign-in provider) and foreign (a response that did not come from the API).
 */
export type Code =
  | 'invalid'
  | 'malformed'
  | 'no-bearer'
  | 'forbidden'
  | 'not-found'
  | 'being-deleted'
  | 'conflict'
  | 'name-taken'
  | 'no-current-plan'
  | 'plan-blocked'
  | 'rate-limited'
  | 'busy'
  | 'unavailable'
  | 'unreachable'
  | 'no-provider'
  | 'foreign'
  | (string & {})

/** A failed request. The message never contains input values. */
export class ApiError extends Error {
  readonly status: number
  readonly code: Code
  readonly hint: string | undefined
  readonly note: string | undefined
  readonly trace: string | undefined
  /** In seconds. */
  readonly retryAfter: number | undefined

  constructor(p: {
    status: number
    code: Code
    detail: string
    hint?: string
    note?: string
    trace?: string
    retryAfter?: number
  }) {
    super(p.detail)
    this.name = 'ApiError'
    this.status = p.status
    this.code = p.code
    this.hint = p.hint
    this.note = p.note
    this.trace = p.trace
    this.retryAfter = p.retryAfter
  }
}

export function unreachable(after?: number): ApiError {
  const detail =
    after === undefined ? 'The server did not respond' : `The server did not respond within ${after / 1000} seconds`
  return new ApiError({ status: 0, code: 'unreachable', detail, hint: 'Check your network connection and try again' })
}

/** The request was not sent because the token could not be refreshed. */
export function providerUnavailable(): ApiError {
  return new ApiError({
    status: 0,
    code: 'no-provider',
    detail: 'Cannot refresh your session: the sign-in provider did not respond',
    hint: 'Nothing was sent. Try again, or sign out and back in if the problem persists.',
  })
}

export async function errorFromResponse(res: Response): Promise<ApiError> {
  const after = Number(res.headers.get('Retry-After') ?? '')
  const retryAfter = Number.isFinite(after) && after > 0 ? after : undefined
  let body: Partial<Problem> = {}
  if ((res.headers.get('Content-Type') ?? '').includes('json')) {
    try {
      body = (await res.json()) as Partial<Problem>
    } catch {
      body = {}
    }
  }
  if (typeof body.code !== 'string') {
    return new ApiError({
      status: res.status,
      code: 'foreign',
      detail: `Unexpected response from the server (HTTP ${res.status})`,
      hint: 'A proxy in front of the server may be down. Try again.',
      retryAfter,
    })
  }
  return new ApiError({
    status: res.status,
    code: body.code,
    detail: body.detail || body.title || body.code,
    hint: body.hint,
    note: body.note,
    trace: body.trace,
    retryAfter,
  })
}

export function asApiError(err: unknown): ApiError {
  if (err instanceof ApiError) return err
  return new ApiError({ status: 0, code: 'foreign', detail: 'An unexpected error occurred', hint: 'Reload the page' })
}
