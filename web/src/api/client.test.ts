import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Api, requestTimeoutMs, type TokenSource } from './client'
import { asApiError, providerUnavailable, type ApiError } from './problem'

interface Sent {
  method: string
  path: string
  headers: Record<string, string>
  body: string | undefined
}

/** Returns canned responses in order and records the requests. */
function instance(answers: (Response | 'nothing')[], bearer: Partial<TokenSource> = {}) {
  const sent: Sent[] = []
  const ended: string[] = []
  let keys = 0
  const api = new Api({
    bearer: { token: () => 'one', renew: () => Promise.resolve('two'), ended: () => ended.push('ended'), ...bearer },
    newKey: () => `key-${++keys}`,
    sleep: () => Promise.resolve(),
    fetch: (path, init) => {
      sent.push({
        method: init?.method ?? '',
        path: path as string,
        headers: init?.headers as Record<string, string>,
        body: init?.body as string | undefined,
      })
      const answer = answers.shift() ?? 'nothing'
      return answer === 'nothing' ? Promise.reject(new TypeError('failed to fetch')) : Promise.resolve(answer)
    },
  })
  return { api, sent, ended }
}

const ok = (doc: unknown, headers: Record<string, string> = {}) =>
  new Response(JSON.stringify(doc), { headers: { 'Content-Type': 'application/json', ...headers } })
const problem = (
  status: number,
  code: string,
  more: Record<string, unknown> = {},
  headers: Record<string, string> = {},
) =>
  new Response(JSON.stringify({ type: 'about:blank', title: code, status, code, ...more }), {
    status,
    headers: { 'Content-Type': 'application/problem+json', ...headers },
  })
const refused = async (p: Promise<unknown>): Promise<ApiError> => {
  try {
    await p
  } catch (err) {
    return asApiError(err)
  }
  throw new Error('expected the request to fail')
}
const written = { name: 'example', generation: 2, observedGeneration: 1, chart: { ref: 'oci://r/example' } }

describe('requests', () => {
  it('sends the bearer token', async () => {
    const { api, sent } = instance([ok({ addons: [] })])
    await api.addons()
    expect(sent[0]).toMatchObject({ method: 'GET', path: '/api/portal/addons' })
    expect(sent[0]?.headers['Authorization']).toBe('Bearer one')
  })

  it('escapes names in paths', async () => {
    const { api, sent } = instance([ok({})])
    await api.history('../apps?x')
    expect(sent[0]?.path).toBe('/api/portal/addon-charts/..%2Fapps%3Fx/history')
  })

  it('retries a 401 with a new token', async () => {
    const { api, sent, ended } = instance([problem(401, 'no-bearer'), ok({ addons: [] })])
    await api.addons()
    expect(sent.map((s) => s.headers['Authorization'])).toEqual(['Bearer one', 'Bearer two'])
    expect(ended).toEqual([])
  })

  it('ends the session after a second 401', async () => {
    const { api, sent, ended } = instance([problem(401, 'no-bearer'), problem(401, 'no-bearer')])
    expect((await refused(api.addons())).code).toBe('no-bearer')
    expect(sent).toHaveLength(2)
    expect(ended).toEqual(['ended'])
  })

  it('sends nothing without a token', async () => {
    const { api, sent, ended } = instance([], { token: () => undefined, renew: () => Promise.resolve(undefined) })
    expect((await refused(api.addons())).status).toBe(401)
    expect(sent).toEqual([])
    expect(ended).toEqual(['ended'])
  })

  it('keeps the session when the provider is unavailable', async () => {
    const { api, sent, ended } = instance([], {
      token: () => undefined,
      renew: () => Promise.reject(providerUnavailable()),
    })
    const err = await refused(api.patch('example', { suspend: true }))
    expect(err.code).toBe('no-provider')
    expect(await api.renew()).toBe(true)
    expect([sent, ended]).toEqual([[], []])
  })

  it('exposes the message, hint and trace ID', async () => {
    const { api } = instance([
      problem(
        409,
        'conflict',
        { detail: 'changed meanwhile', hint: 'read it again', trace: 'abc' },
        { 'Retry-After': '3' },
      ),
    ])
    expect(await refused(api.tiles())).toMatchObject({
      status: 409,
      code: 'conflict',
      message: 'changed meanwhile',
      hint: 'read it again',
      trace: 'abc',
      retryAfter: 3,
    })
  })

  it.each([
    ['no response', undefined, 'unreachable'],
    [
      'a proxy error page',
      new Response('<html>', { status: 502, headers: { 'Content-Type': 'text/html' } }),
      'foreign',
    ],
    ['a non-JSON success', new Response('hello', { headers: { 'Content-Type': 'application/json' } }), 'foreign'],
  ])('classifies %s', async (_, answer, code) => {
    const { api } = instance(answer ? [answer] : [])
    expect((await refused(api.tiles())).code).toBe(code)
  })
})

describe('a proxy’s error', () => {
  const response = (status: number, type: string, body: unknown) =>
    new Response(JSON.stringify(body), { status, headers: { 'Content-Type': `application/${type}` } })
  const proxyError = (status: number) => response(status, 'problem+json', { title: 'Origin is unreachable', status })

  it.each([
    [503, 'problem+json', { title: 'Unavailable' }, 'foreign'],
    [503, 'problem+json', { code: 1033 }, 'foreign'],
    [503, 'problem+json', { code: '' }, 'foreign'],
    [503, 'problem+json', null, 'foreign'],
    [503, 'json', { code: 'unavailable' }, 'foreign'],
    [503, 'problem+json', { code: 'from-a-later-release' }, 'from-a-later-release'],
    [409, 'json', { code: 'conflict' }, 'conflict'],
  ])('differs from the API’s: %i in %s with %j has the code %s', async (status, type, body, code) => {
    const { api } = instance([response(status, type, body)])
    expect((await refused(api.tiles())).code).toBe(code)
  })

  it.each([502, 504, 520, 524, 530])('with the status %i repeats a write with the same key', async (status) => {
    const { api, sent } = instance([proxyError(status), ok(written)])
    await api.patch('example', { suspend: true })
    expect(sent.map((s) => s.headers['Idempotency-Key'])).toEqual(['key-1', 'key-1'])
  })

  it.each([500, 519, 531])('with the status %i does not repeat a write', async (status) => {
    const { api, sent } = instance([proxyError(status), ok(written)])
    await refused(api.patch('example', { suspend: true }))
    expect(sent).toHaveLength(1)
  })

  it('never repeats the creation of a token, or a deletion', async () => {
    const { api, sent } = instance([proxyError(524), proxyError(524)])
    await refused(api.createToken({ name: 'ci', role: 'viewer' }))
    await refused(api.remove('example', false, { generation: 1 }))
    expect(sent.map((s) => s.method)).toEqual(['POST', 'DELETE'])
  })
})

describe('writes', () => {
  it('retries a lost response with the same key', async () => {
    const { api, sent } = instance(['nothing', problem(409, 'in-flight'), ok(written)])
    expect((await api.patch('example', { suspend: true })).generation).toBe(2)
    expect(sent.map((s) => s.headers['Idempotency-Key'])).toEqual(['key-1', 'key-1', 'key-1'])
    expect(new Set(sent.map((s) => s.body)).size).toBe(1)
  })

  it('reports an unknown outcome if the retry cannot be sent', async () => {
    let attempt = 0
    const { api, ended } = instance(['nothing'], {
      token: () => (attempt++ === 0 ? 'one' : undefined),
      renew: () => Promise.reject(providerUnavailable()),
    })
    expect((await refused(api.patch('example', { suspend: true }))).code).toBe('unreachable')
    expect(ended).toEqual([])
  })

  it('uses a new key for each write', async () => {
    const { api, sent } = instance([ok(written), ok(written)])
    await api.patch('example', { suspend: true })
    await api.patch('example', { suspend: true })
    expect(sent.map((s) => s.headers['Idempotency-Key'])).toEqual(['key-1', 'key-2'])
  })

  it('does not retry a rejection', async () => {
    const { api, sent } = instance([problem(400, 'invalid')])
    expect((await refused(api.patch('example', {}))).code).toBe('invalid')
    expect(sent).toHaveLength(1)
  })

  it('keeps the key after a token refresh', async () => {
    const { api, sent } = instance([problem(401, 'no-bearer'), ok(written)])
    await api.create({ chart: 'oci://r/example', version: '1.0.0' })
    expect(sent.map((s) => s.headers['Idempotency-Key'])).toEqual(['key-1', 'key-1'])
  })

  it('pins an install to its plan', async () => {
    const { api, sent } = instance([ok(written)])
    await api.install('example', 7, '"tag"')
    expect(sent[0]).toMatchObject({
      method: 'POST',
      path: '/api/portal/addon-charts/example/install',
      body: '{"generation":7}',
    })
    expect(sent[0]?.headers['If-Match']).toBe('"tag"')
  })

  it('deletes without a key or body', async () => {
    const { api, sent } = instance([ok({ name: 'example', resource: true, keptValues: true, removed: [] })])
    await api.remove('example', true, { generation: 4 })
    expect(sent[0]).toMatchObject({
      method: 'DELETE',
      path: '/api/portal/addon-charts/example?keepValues=true&generation=4',
      body: undefined,
    })
    expect(sent[0]?.headers).not.toHaveProperty('Idempotency-Key')
  })
})

it('returns the ETag with the addon', async () => {
  const { api } = instance([ok({ name: 'example' }, { ETag: '"t"' })])
  expect(await api.addon('example')).toEqual({ doc: { name: 'example' }, etag: '"t"' })
})

describe('timeouts', () => {
  const silent = (how: 'no headers' | 'no body') => {
    const keys: (string | undefined)[] = []
    const api = new Api({
      bearer: { token: () => 'one', renew: () => Promise.resolve('two'), ended: () => undefined },
      newKey: () => 'key',
      fetch: (_, init) => {
        keys.push((init?.headers as Record<string, string> | undefined)?.['Idempotency-Key'])
        const aborted = new Promise<never>((_done, fail) =>
          init?.signal?.addEventListener('abort', () => fail(new DOMException('aborted', 'AbortError'))),
        )
        if (how === 'no headers') return aborted
        return Promise.resolve(
          new Response(new ReadableStream({ start: (c) => void aborted.catch((err: unknown) => c.error(err)) })),
        )
      },
    })
    return { api, keys }
  }
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it.each(['no headers', 'no body'] as const)('tries a write three times on %s', async (how) => {
    const { api, keys } = silent(how)
    const outcome = refused(api.patch('example', { suspend: true }))
    await vi.advanceTimersByTimeAsync(requestTimeoutMs - 1)
    expect(keys).toEqual(['key'])
    await vi.advanceTimersByTimeAsync(2 * requestTimeoutMs + 3000)
    expect(await outcome).toMatchObject({
      code: 'unreachable',
      message: 'The server did not respond within 30 seconds',
    })
    expect(keys).toEqual(['key', 'key', 'key'])
  })

  it('times out and cancels reads', async () => {
    const { api } = silent('no headers')
    const outcome = refused(api.addons())
    await vi.advanceTimersByTimeAsync(requestTimeoutMs)
    expect((await outcome).code).toBe('unreachable')
    const abort = new AbortController()
    const left = api.addons(abort.signal).catch((err: unknown) => err)
    await vi.advanceTimersByTimeAsync(0)
    abort.abort()
    expect(await left).toMatchObject({ name: 'AbortError' })
    expect(vi.getTimerCount()).toBe(0)
  })

  it('does not time out streams', async () => {
    const { api } = silent('no body')
    const abort = new AbortController()
    const res = await api.stream('/x', undefined, abort.signal)
    let ended = false
    void res.text().then(
      () => (ended = true),
      () => (ended = true),
    )
    await vi.advanceTimersByTimeAsync(10 * requestTimeoutMs)
    expect(ended).toBe(false)
    abort.abort()
  })
})
