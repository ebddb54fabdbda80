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
  /** The paths of the request's fields to correct. */
  readonly fields: string[]
  /** What is wrong with each of those fields, by path. It can be empty. */
  readonly fieldMessages: Record<string, string>
  /** In seconds. */
  readonly retryAfter: number | undefined

  constructor(p: {
    status: number
    code: Code
    detail: string
    hint?: string
    note?: string
    trace?: string
    fields?: string[]
    fieldMessages?: Record<string, string>
    retryAfter?: number
  }) {
    super(p.detail)
    this.name = 'ApiError'
    this.status = p.status
    this.code = p.code
    this.hint = p.hint
    this.note = p.note
    this.trace = p.trace
    this.fields = p.fields ?? []
    this.fieldMessages = p.fieldMessages ?? {}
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

/** Whether a gateway may have lost the server's response. CDNs use the statuses 520 to 530 for that. */
export const isGatewayStatus = (status: number) => status === 502 || status === 504 || (status >= 520 && status <= 530)

/** Whether the server refused the request's content, so that sending it again cannot help. */
export const isRefusal = ({ status, code }: ApiError) => [400, 409, 422].includes(status) && code !== 'conflict'

/** Whether a write may have succeeded although its request failed. */
export const isResponseLost = ({ code, status }: ApiError) =>
  code === 'unreachable' || code === 'in-flight' || isGatewayStatus(status)

/** Returns no fields unless the body can be the API's. A 5xx in another media type is a proxy's, even if it has a code. */
async function readProblem(res: Response): Promise<Partial<Problem>> {
  const mediaType = res.status >= 500 ? 'application/problem+json' : 'json'
  if (!res.headers.get('Content-Type')?.includes(mediaType)) return {}
  try {
    return ((await res.json()) as Partial<Problem> | null) ?? {}
  } catch {
    return {}
  }
}

export async function errorFromResponse(res: Response): Promise<ApiError> {
  const after = Number(res.headers.get('Retry-After') ?? '')
  const retryAfter = Number.isFinite(after) && after > 0 ? after : undefined
  const body = await readProblem(res)
  if (typeof body.code !== 'string' || body.code === '') {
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
    fields: body.fields,
    fieldMessages: body.fieldMessages,
    retryAfter,
  })
}

export function asApiError(err: unknown): ApiError {
  if (err instanceof ApiError) return err
  return new ApiError({ status: 0, code: 'foreign', detail: 'An unexpected error occurred', hint: 'Reload the page' })
}
