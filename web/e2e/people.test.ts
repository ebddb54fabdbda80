// The real Miniflux and Gitea must always see the right person.
import { expect, test } from 'vitest'
import { openTile, originOf, signOutOfPortal, zae } from './addon-hosts'
import { browserFixture, giteaErrors, waitVisible } from './browser'

const visit = browserFixture()
const [miniflux, gitea] = [originOf('miniflux'), originOf('gitea')]

test('a name in Miniflux belongs to one person, whom an admin can block', async () => {
  const open = async (user: string) => {
    const v = await visit()
    await v.page.goto(miniflux)
    await v.button(`Sign in as ${user}`).click()
    return v
  }
  const isAdministrator = async (user: string) => {
    const { page } = await open(user)
    await page.waitForURL(`${miniflux}/unread`)
    return (await page.goto(`${miniflux}/users`))?.status() === 200
  }
  expect(await isAdministrator('sam')).toBe(true)
  for (const user of ['second-sam', 'third-sam'])
    await waitVisible((await open(user)).page.getByText('Ask an admin to assign you a name'))
  expect(await isAdministrator('samuel')).toBe(true)
  expect((await zae('user', 'list', 'sam')).match(/needs-name/g)).toHaveLength(2)
  await zae('user', 'set-name', '2', 'sam.lee', '--yes')
  expect(await isAdministrator('second-sam')).toBe(false)

  const admin = await visit()
  await admin.signIn()
  await admin.link('People').click()
  await admin.button('Manage Sam').click()
  await admin.textbox('Name in applications').fill('sam')
  await admin.button('Set name').click()
  await waitVisible(admin.page.getByRole('checkbox', { name: 'Take over this name' }))
  await admin.textbox('Name in applications').fill('sam.park')
  await admin.button('Set name').click()
  await waitVisible(admin.button('Manage sam.park'))
  await admin.checkPage()
  await admin.screenshot('people')
  await admin.button('Manage sam').click()
  await waitVisible(admin.page.getByRole('dialog'))
  await admin.checkPage()
  await admin.screenshot('person')
  await admin.button('Block').click()
  await admin.page.getByRole('dialog', { name: 'Block sam?' }).getByRole('button', { name: 'Block' }).click()
  await waitVisible(admin.page.getByText('sam is blocked'))
  await admin.checkPage()
  await waitVisible((await open('samuel')).page.getByText('Your access has been blocked'))
  expect(await zae('user', 'show', 'samuel')).toMatch(/status +blocked/)
  expect(await zae('user', 'migrate', '--match', 'name', '--yes')).toContain('no names belong to a former provider')
  await zae('user', 'unblock', 'sam')
  expect(await isAdministrator('samuel')).toBe(true)
})

test('an account in Gitea does not pass to the next user of a browser', async () => {
  const v = await visit()
  v.expected.push(/Manifest|EventSource/, giteaErrors)
  const account = async (path: string) => {
    await v.page.goto(gitea + path)
    await waitVisible(v.page.locator('#navbar'))
    return (await v.page.locator('#navbar .user-menu .header strong').allTextContents()).join()
  }
  await v.signIn('admin', '/home')
  await openTile(v, 'gitea')
  expect(await account('/admin')).toBe('admin')
  await signOutOfPortal(v)
  await v.signIn('viewer', '/home')
  await waitVisible(v.heading('Home'))
  expect([await account('/admin'), await account('/admin')]).toEqual(['', ''])

  await zae('addon', 'upgrade', 'gitea', '--access', 'public', '--sign-in-path', '/user/login', '--yes', '--wait')
  expect(await account('/')).toBe('')
  await v.go('/home')
  await openTile(v, 'gitea')
  expect(await account('/')).toBe('viewer')
  await v.page.goto(`${gitea}/.zae/sign-out`)
  expect([await account('/'), await account('/user/login')]).toEqual(['', 'viewer'])
})

test("Gitea's own sign-out ends on zae's page", async () => {
  const v = await visit()
  v.expected.push(/Manifest|EventSource/, giteaErrors)
  await v.signIn('admin', '/home')
  await openTile(v, 'gitea')
  await v.page.goto(`${gitea}/admin`)
  await v.page.locator('#navbar .dropdown:has(.user-menu)').click()
  await v.page.locator('#navbar .user-menu').getByText('Sign Out').click()
  await waitVisible(v.heading('Signed out of gitea'))
})
