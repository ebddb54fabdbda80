// Client for the test environment that testbed/e2e/page_test.go provides.

export interface Testbed {
  /** URLs of the page and the control server. */
  url: string
  control: string
  issuer: string
  /** Prefix of chart references. */
  registry: string
  /** A secret value that must never leak. */
  canary: string
  chromium: string
  /** Output directory; empty to skip screenshots. */
  screenshots: string
}

const config = process.env.ZAE_E2E
if (config === undefined) throw new Error('run through make e2e RUN=TestPage')

export const testbed = JSON.parse(config) as Testbed

/** An action or fault for the control server to perform. */
export interface Command {
  do:
    'ingress' | 'cut' | 'operator-stop' | 'operator-start' | 'zae' | 'api' | 'kubectl' | 'secret-holds' | 'end-sessions'
  args?: string[]
  method?: string
  path?: string
  body?: unknown
  name?: string
  mode?: 'pass' | 'buffer' | 'down'
  user?: string
}

export interface CommandResult {
  error?: string
  cut?: number
  exit?: number
  stdout?: string
  stderr?: string
  status?: number
  body?: Record<string, unknown>
  out?: string
  holds?: boolean
}

/** Runs a command on the control server and throws if it fails. */
export async function control(command: Command): Promise<CommandResult> {
  const response = await fetch(testbed.control, { method: 'POST', body: JSON.stringify(command) })
  const done = (await response.json()) as CommandResult
  if (done.error !== undefined) throw new Error(`${command.do}: ${done.error}`)
  return done
}

/** Calls the API as another user. */
export async function api(method: string, path: string, body?: unknown): Promise<CommandResult> {
  return control({ do: 'api', method, path: '/api/portal' + path, ...(body === undefined ? {} : { body }) })
}

export async function eventually(what: string, holds: () => Promise<boolean>, within = 120_000): Promise<void> {
  const deadline = Date.now() + within
  while (!(await holds())) {
    if (Date.now() > deadline) throw new Error(`timed out after ${String(within / 1000)} s waiting until ${what}`)
    await new Promise((resolve) => setTimeout(resolve, 200))
  }
}
