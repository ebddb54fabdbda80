import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, expect, test } from 'vitest'
import { browserFixture, giteaErrors, waitVisible, type Visitor } from './browser'

// A built-in application and its real client on the real node: ZAE_TEST_ALL=1 make test-node RUN=TestCatalog

const { ZAE_E2E_ADDON: addon = '', ZAE_E2E_CLIENT: program = '', NODE_EXTRA_CA_CERTS: ca = '' } = process.env
const origin = `https://${addon}.apps.zae.test`
const visit = browserFixture()
const home = mkdtempSync(join(tmpdir(), 'zae-client-'))
afterAll(() => rmSync(home, { recursive: true }))
const write = (file: string, text: string) => writeFileSync(join(home, file), text)
const read = (file: string) => readFileSync(join(home, file), 'utf8')

/** Runs the client, and answers its questions with yes. */
async function client(...args: string[]): Promise<string> {
  const running = promisify(execFile)(program, args, {
    cwd: home,
    env: { PATH: process.env.PATH, HOME: home, SSL_CERT_FILE: ca, GIT_SSL_CAINFO: ca },
  })
  running.child.stdin?.on('error', () => undefined).end('y\n') // most commands do not read it
  return (await running).stdout.trim()
}

async function createPassword(v: Visitor): Promise<string> {
  await v.button('Create a password').click()
  await v.page.getByRole('combobox', { name: 'Application' }).selectOption(addon)
  await v.textbox('Client').fill('laptop')
  await v.button('Create').click()
  await waitVisible(v.page.getByText(origin, { exact: true }))
  const password = await v.textbox('Password').inputValue()
  await v.checkPage()
  await v.screenshot(`password-${addon}`)
  await v.button('Done').click()
  expect(await v.readableText()).not.toContain(password)
  return password
}

/** Revokes the password, and requires that a command of the client then fails. */
async function revoke(v: Visitor, command: () => Promise<string>, failure: RegExp): Promise<void> {
  await v.button(`Revoke laptop for ${addon}`).click()
  await v.screenshot(`revoke-${addon}`)
  await v.button('Revoke').click()
  await v.page.getByRole('dialog').waitFor({ state: 'detached' })
  await expect(command()).rejects.toThrow(failure)
}

test.runIf(addon === 'webdav')('rclone copies a file until its password is revoked', async () => {
  const v = await visit()
  await v.signIn('viewer', '/home')
  write(
    '.rclone.conf',
    `[zae]\ntype = webdav\nurl = ${origin}\nuser = viewer\npass = ${await client('obscure', await createPassword(v))}\n`,
  )
  write('ferry.txt', 'It leaves at seven.')
  await client('copy', 'ferry.txt', 'zae:harbor')
  const cat = () => client('cat', 'zae:harbor/ferry.txt')
  expect(await cat()).toBe('It leaves at seven.')
  await revoke(v, cat, /401 Unauthorized/)
})

test.runIf(addon === 'radicale')('vdirsyncer syncs two devices until its password is revoked', async () => {
  const v = await visit()
  await v.signIn('viewer', '/home')
  const server = `[storage server]\ntype = "caldav"\nurl = "${origin}"\nusername = "viewer"\npassword = "${await createPassword(v)}"\nverify = "${ca}"\n`
  mkdirSync(join(home, 'laptop/trips'), { recursive: true })
  mkdirSync(join(home, 'phone/trips'), { recursive: true })
  write(
    'laptop/trips/a.ics',
    'BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\nUID:a\nDTSTART:20300101T070000Z\nSUMMARY:Ferry\nEND:VEVENT\nEND:VCALENDAR\n',
  )
  for (const device of ['laptop', 'phone']) {
    const pair = `[pair ${device}]\na = "local"\nb = "server"\ncollections = ["trips"]\n`
    write(
      'config',
      `[general]\nstatus_path = "${home}/status"\n${pair}${server}[storage local]\ntype = "filesystem"\npath = "${device}"\nfileext = ".ics"\n`,
    )
    await client('-c', 'config', 'discover')
    await client('-c', 'config', 'sync')
  }
  expect(readdirSync(join(home, 'phone/trips')).map((file) => read(`phone/trips/${file}`))).toEqual([
    expect.stringContaining('SUMMARY:Ferry'),
  ])
  await revoke(v, () => client('-c', 'config', 'sync'), /401/)
})

test.runIf(addon === 'gitea')('Gitea knows who is an admin, and git works until its password is revoked', async () => {
  const arrive = async (user: string, adminStatus: number) => {
    const v = await visit()
    v.expected.push(giteaErrors)
    await v.signIn(user, '/home')
    await v.link('Gitea').click()
    await v.page.locator(`#navbar a[href="/${user}"]`).first().waitFor({ state: 'attached' })
    await v.page.waitForLoadState()
    expect((await v.page.goto(`${origin}/-/admin`))?.status()).toBe(adminStatus)
    await v.go('/home')
    return v
  }
  const v = await arrive('viewer', 403) // Gitea would promote its first user
  await arrive('admin', 200)

  write('.gitconfig', '[user]\nname = viewer\nemail = viewer@zaentrum.test\n[credential]\nhelper = store\n')
  write('.git-credentials', `https://viewer:${await createPassword(v)}@${new URL(origin).host}\n`)
  await client('init', '--initial-branch=main', 'work')
  const content = randomBytes(2 << 20).toString('hex') // enough for a chunked request
  write('work/data', content)
  await client('-C', 'work', 'add', '.')
  await client('-C', 'work', 'commit', '-m', 'Add data')
  await client('-C', 'work', 'push', `${origin}/viewer/work.git`, 'main')
  await client('clone', `${origin}/viewer/work.git`, 'copy')
  expect(read('copy/data') === content).toBe(true)
  await revoke(v, () => client('-C', 'copy', 'fetch'), /Authentication failed/)
})

test.runIf(addon === 'actual')('Actual signs its owner in', async () => {
  const v = await visit()
  await v.signIn('admin', '/home')
  await v.link('Actual').click()
  await v.button(/^(Start using|Sign in with) OpenID$/).click()
  await waitVisible(v.page.getByText('Ada Admin'), 60_000)
})
