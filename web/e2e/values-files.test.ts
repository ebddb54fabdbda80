import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { api, control, eventually, testbed } from './testbed'

// The CLI and the page get the same values files. The addon stores worker.replicas and smtpPassword.

interface Case {
  file: string
  /** The CLI takes a file of secrets with --secret-values. */
  secret?: true
  refusal?: string
  /** What the plan of an accepted file shows. */
  change?: RegExp
}

const cases: Case[] = [
  { file: 'worker: {replcas: 3}', refusal: 'worker.replicas?' },
  { file: 'wroker: {replicas: 3}', refusal: 'worker?' },
  { file: 'smptPassword: new-password', refusal: 'smtpPassword?' },
  { file: 'smptPassword: new-password', secret: true, refusal: 'smtpPassword?' },
  { file: 'auth: {tokenMod: jwt}', refusal: 'auth.tokenMode?' },
  { file: 'web: {auth: {singup: false}}', refusal: 'web.auth.signup?' },
  { file: 'worker: {extra: {lewel: b}}', change: /lewel/ }, // it changes the render
  { file: 'auth: {tokenMode: jwt}', change: /jwt/ }, // a secret would be masked
  { file: 'web: {auth: {signup: "false"}}\nsmtpPassword: ""\nseed: ""', change: /data\.signup/ },
  { file: 'smtpPassword: new-password', secret: true, change: /data\.password/i },
]

const visit = browserFixture()
const chart = `${testbed.registry}mail:1.0.0`
let directory: string

async function write(name: string, text: string): Promise<string> {
  await writeFile(join(directory, name), text)
  return join(directory, name)
}

async function paste(v: Visitor, text: string): Promise<void> {
  await v.editor('Document').fill(text)
  await v.button('Import').click()
}

const suggestion = (v: Visitor, key: string) => v.page.getByRole('alert').getByText(`Did you mean ${key}`)

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'zae-values-'))
  const plain = await write('plain.yaml', 'worker: {replicas: 2}')
  const secret = await write('secret.yaml', 'smtpPassword: old-password')
  const added = await control({
    do: 'zae',
    args: ['addon', 'add', chart, '--yes', '-f', plain, '--secret-values', secret],
  })
  if (added.exit !== 0) throw new Error(added.stderr)
  await eventually('the addon is ready', async () => (await api('GET', '/addon-charts/mail')).body?.phase === 'Ready')
})

afterAll(() => rm(directory, { recursive: true }))

test('the CLI refuses and accepts the files', async () => {
  for (const { file, secret, refusal, change } of cases) {
    const flags = [secret ? '--secret-values' : '--values', await write('case.yaml', file)]
    const { exit, stdout, stderr } = await control({
      do: 'zae',
      args: ['addon', 'upgrade', 'mail', '--dry-run', '--details', ...flags],
    })
    expect(exit, `${file}: ${stderr}`).toBe(refusal ? 2 : 0)
    expect(`${stdout}${stderr}`, file).toMatch(change ?? `did you mean ${refusal}`)
  }
})

test('the page refuses and accepts the same files', async () => {
  const v = await visit({ viewport: { width: 1280, height: 800 } })
  await v.signIn('admin', '/addon/mail/values')
  await v.unfold('Import a values file')
  for (const { file, refusal, change } of cases) {
    await paste(v, file)
    if (refusal) {
      await waitVisible(suggestion(v, refusal))
      await v.expectInView(suggestion(v, refusal))
      await waitVisible(v.page.getByText('No changes yet'))
      continue
    }
    await v.enabledButton('Apply changes')
    expect(await v.page.getByRole('group', { name: 'plan', exact: true }).textContent(), file).toMatch(change ?? '')
    await v.expectInView(v.page.getByRole('list', { name: 'from the document' }))
    await v.button('Discard edits').click()
  }

  // An edit of the right key does not excuse the wrong one.
  await v.editor('YAML or JSON').fill('worker: {replicas: 4}')
  await v.enabledButton('Apply changes')
  await paste(v, '# more workers\nworker:\n  replcas: 3\nauth: {tokenMode: jwt}')
  await waitVisible(suggestion(v, 'worker.replicas?'))
  expect(await v.page.locator('.cm-error-line').allTextContents()).toEqual(['  replcas: 3'])
  await v.screenshot('mistyped-key')

  await paste(v, 'worker: {replicas: 4}')
  await waitVisible(v.page.getByText('Nothing changed'))
  expect(await v.button('Import').isDisabled()).toBe(true)

  await paste(v, 'smtpPassword: 012345\nweb: {auth: {signup: "false"}}')
  await waitVisible(v.page.getByText('Moved to secret inputs: smtpPassword'))
  await (await v.enabledButton('Apply changes')).click()
  const field = async (object: string, path: string) =>
    (await control({ do: 'kubectl', args: ['get', object, '-o', `jsonpath={${path}}`] })).out
  await expect.poll(() => field('secret/mail', '.data.password')).toBe(btoa('012345'))
  await expect.poll(() => field('cm/mail', '.data.signup')).toBe('closed')
})

test('a new addon takes its secrets from the chart, and not from their names', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await paste(v, `{name: second, chart: '${chart}', values: {auth: {tokenMod: jwt}}}`)
  await v.button('Review plan').click()
  await waitVisible(suggestion(v, 'auth.tokenMode?'))

  await paste(v, `{seed: '${testbed.canary}', auth: {tokenMode: jwt}}`)
  await v.button('Review plan').click()
  await waitVisible((await v.field('seed')).getByText('never shown'))
  expect(await (await v.input('auth.tokenMode')).inputValue()).toBe('jwt')

  // The same holds for a paste that names an existing addon.
  await v.go('/add')
  await paste(v, `{chart: '${chart}', values: {auth: {tokenMode: jwt}}}`)
  await v.button('Review plan').click()
  await v.link('Edit values').click()
  expect(await (await v.input('auth.tokenMode')).inputValue()).toBe('jwt')
})
