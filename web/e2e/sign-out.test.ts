// A sign-out ends the sign-in in every tab. testbed/e2e/page_sign_out_test.go runs this with several providers.
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import type { User } from '../src/api/types'
import { openTile, originOf, zae } from './addon-hosts'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { testbed } from './testbed'

const visit = browserFixture()
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true })
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const providerForm = (page: Page) => button(page, 'Sign in as admin')
const expiredDialog = (page: Page) => page.getByRole('dialog', { name: 'Your session has expired' })
const admin = async () => JSON.parse(await zae('user', 'show', 'admin', '-o', 'json')) as User

/** Returns a browser whose first tab shows an application, and a second tab that shows Home. */
async function twoTabs(): Promise<[Visitor, Page]> {
  const v = await visit()
  await v.signIn('admin', '/home')
  await openTile(v, 'pad')
  await waitVisible(heading(v.page, 'Hello admin'))

  const second = await v.context.newPage()
  await second.goto(`${testbed.url}/home`)
  await waitVisible(providerForm(second).or(heading(second, 'Home')))
  if (await providerForm(second).isVisible()) await providerForm(second).click()
  await waitVisible(button(second, 'Sign out'))
  return [v, second]
}

async function signOut(page: Page): Promise<void> {
  await button(page, 'Sign out').click()
  await waitVisible(heading(page, 'Signed out'))
}

async function waitForSessionEnd(page: Page): Promise<void> {
  await expect.poll(() => page.evaluate(async () => (await fetch('/api/me')).status), { timeout: 60_000 }).toBe(401)
}

/** Requires that a tab stops at a sign-in, also when it then tries the settings and the application. */
async function expectLockedOut(page: Page): Promise<void> {
  await waitVisible(providerForm(page).or(expiredDialog(page)))
  for (const url of [`${testbed.url}/tokens`, originOf('pad')]) {
    await page.goto(url, { waitUntil: 'commit' })
    await waitVisible(providerForm(page))
  }
  const { sessions, tokens = [] } = await admin()
  expect([sessions, tokens]).toEqual([[], []])
}

/** Leaves a tab's storage as release 0.14.0 wrote it: only the provider's tokens and the ID of the tab. */
async function downgradeStorage(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const key of Object.keys(sessionStorage))
      if (!key.startsWith('oidc.user:') && key !== 'zae.tab') sessionStorage.removeItem(key)
  })
}

const returns = {
  'a reload': (page: Page) => page.reload({ waitUntil: 'commit' }),
  Back: (page: Page) => page.goBack({ waitUntil: 'commit' }),
}

test.for(Object.entries(returns))('after Sign out, %s in another tab needs a sign-in', async ([, returnTo]) => {
  const [v, second] = await twoTabs()
  await signOut(second)
  await waitForSessionEnd(v.page)
  await returnTo(v.page)
  await expectLockedOut(v.page)

  await providerForm(v.page).click()
  await waitVisible(heading(v.page, 'Hello admin'))
  await v.go('/home')
  await signOut(v.page)
})

test.for(Object.entries(returns))('after End all sign-ins, %s needs a sign-in', async ([, returnTo]) => {
  const [v, second] = await twoTabs()
  await zae('user', 'sign-out', 'admin')
  await waitForSessionEnd(v.page)
  await returnTo(v.page)
  await expectLockedOut(v.page)
  await second.reload({ waitUntil: 'commit' })
  await expectLockedOut(second)

  await providerForm(v.page).click()
  await waitVisible(heading(v.page, 'Hello admin'))
})

test('an open form creates no token after End all sign-ins, until the user signs in again', async () => {
  const v = await visit()
  await v.signIn('admin', '/tokens')
  await v.button('Create a token').click()
  await v.textbox('Name').fill('late')
  await zae('user', 'sign-out', 'admin')
  await v.button('Create').click()
  await waitVisible(expiredDialog(v.page))
  expect((await admin()).tokens).toBeUndefined()

  const [other] = await Promise.all([v.context.waitForEvent('page'), v.button('Sign in again').click()])
  await providerForm(other).click()
  await expiredDialog(v.page).waitFor({ state: 'detached' })
  await v.button('Create').click()
  await expect.poll(async () => (await admin()).tokens?.length, { timeout: 60_000 }).toBe(1)
  await v.button('Done').click()
  await waitVisible(v.button(/^Revoke late/))
  await v.screenshot('tokens')
  await zae('token', 'revoke', 'late')
})

test('a tab of the previous release stays signed in until a sign-out', async () => {
  const v = await visit()
  await v.signIn('admin', '/home')
  await waitVisible(v.link('pad'))
  await downgradeStorage(v.page)
  const visits = () => v.requestLog.filter((request) => request.includes('/authorize?')).length
  const before = visits()
  await v.page.reload()
  await openTile(v, 'pad')
  await waitVisible(heading(v.page, 'Hello admin'))
  expect(visits()).toBe(before)

  await v.go('/home')
  await waitVisible(v.link('pad'))
  await downgradeStorage(v.page)
  await zae('user', 'sign-out', 'admin')
  await v.page.reload()
  await expectLockedOut(v.page)
})

test('the result of End all sign-ins names what remains, and offers Block', async () => {
  const person = await visit()
  await person.signIn('auditor', '/home')
  await openTile(person, 'pad')
  await waitVisible(heading(person.page, 'Hello auditor'))

  const v = await visit()
  await v.signIn('admin', '/people')
  await v.button('Manage auditor').click()
  await v.button('End all sign-ins').click()
  const warning = v.page.getByText('a copied refresh token can still be used')
  await waitVisible(warning)
  await v.checkPage()
  await v.button('Block').click()
  await v.page.getByRole('dialog', { name: 'Block auditor?' }).getByRole('button', { name: 'Block' }).click()
  await waitVisible(v.page.getByText('auditor is blocked'))
  expect(await zae('user', 'show', 'auditor')).toMatch(/status +blocked/)

  await v.page.reload()
  await v.button('Manage auditor').click()
  await v.button('Unblock').click()
  await waitVisible(v.page.getByText('auditor is unblocked'))
  expect(await warning.count()).toBe(0)
})

test('Block names a password that was created after the dialog opened', async () => {
  await zae('addon', 'upgrade', 'pad', '--passwords', '--yes', '--wait')
  const person = await visit()
  await person.signIn('viewer', '/home')
  await person.button('Create a password').click()
  await person.page.getByRole('combobox', { name: 'Application' }).selectOption('pad')
  await person.textbox('Client').fill('laptop')

  const v = await visit()
  await v.signIn('admin', '/people')
  await waitVisible(v.button('Manage viewer'))
  await v.screenshot('people-list')
  await v.checkScreen()
  await v.button('Manage viewer').click()
  await waitVisible(v.button('Block'))
  await person.button('Create').click()
  await waitVisible(person.textbox('Password'))
  await v.button('Block').click()
  const dialog = v.page.getByRole('dialog', { name: 'Block viewer?' })
  await waitVisible(dialog.getByText('Password laptop for pad'))
  await dialog.getByRole('button', { name: 'Block' }).click()

  // The result does not outlive its dialog, and the audit log names the person.
  await waitVisible(v.page.getByText('viewer is blocked'))
  await v.button('Done').click()
  await v.link('Audit').click()
  await v.page.getByRole('searchbox').fill('viewer')
  await waitVisible(v.page.getByRole('row', { name: /admin Block.* \S*viewer Done/ }))
  expect(await v.page.getByText('viewer is blocked').count()).toBe(0)
})
