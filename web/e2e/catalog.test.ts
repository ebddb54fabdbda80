import { expect, test } from 'vitest'
import { browserFixture, waitVisible } from './browser'
import { api, control } from './testbed'

// One addon from the catalog. Each test continues from the previous one.

const visit = browserFixture()
const name = 'bulletin'

const deployedImage = async () =>
  (await control({ do: 'kubectl', args: ['get', `deployment/${name}`, '-o', 'jsonpath={..image}'] })).out
const autoUpdate = async () => (await api('GET', `/addon-charts/${name}`)).body?.autoUpdate

test('goes from an empty list to a Ready addon without typing', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.page.getByText('No addons yet'))
  await v.button('Add an addon').click()
  await waitVisible(v.page.getByText('Source missing may be incomplete'))
  await v.checkPage()
  await v.screenshot('add')
  await waitVisible(v.textbox('Chart'))
  await v.button('Reading').click()
  await expect
    .poll(async () => v.page.getByRole('list', { name: 'catalog' }).getByRole('link').allTextContents())
    .toEqual(['Miniflux'])
  await v.button('All').click()
  await v.link(name).click()

  const readme = v.page.getByRole('region', { name: 'README' })
  await waitVisible(readme.getByRole('heading', { name: 'Bulletin board' }))
  expect(await readme.locator('img, script').count()).toBe(0)
  expect(v.requestLog.filter((request) => request.includes('logo'))).toEqual([])
  await v.checkPage()

  await v.page.getByLabel('Version').selectOption('1.0.0')
  await v.button('Review plan').click()
  await (await v.enabledButton('Install')).click()
  await waitVisible(v.page.locator('.badge.good', { hasText: 'Ready' }))
  expect(await deployedImage()).toMatch(/:1\.0\.0$/)
  await v.go('/add')
  await waitVisible(v.page.getByRole('listitem').filter({ hasText: name }).getByText('Installed', { exact: true }))
})

test('shows an update to a viewer, who cannot act on it', async () => {
  const v = await visit()
  await v.signIn('auditor')
  await v.button('Check for updates').click()
  await waitVisible(v.row(name).getByText('1.1.0 available'))
  const controls = v.page.getByRole('main').locator('.button:not(.filter)')
  expect(await controls.allTextContents()).toEqual(['Check for updates'])
  await v.link(name).click()
  await waitVisible(v.page.getByText('1.1.0 available'))
  expect((await controls.allTextContents()).filter((text) => text !== 'Open')).toEqual(['View plan'])
  await v.button('View plan').click()
  await waitVisible(v.page.getByText('Workloads'))
  await v.link('Audit').click()
  await waitVisible(v.page.getByRole('row', { name: /admin Apply change bulletin Done/ }))
  await v.checkPage()
  await v.screenshot('audit')
  expect(v.consoleLog.filter((line) => line.includes('403'))).toEqual([])
})

test('upgrades from the list', async () => {
  const v = await visit()
  await v.signIn()
  const review = v.button(`1.1.0 available: review upgrade of ${name}`)
  await waitVisible(review)
  await v.checkPage()
  await v.screenshot('update')
  await review.click()
  await (await v.enabledButton('Upgrade')).click()
  await waitVisible(v.heading(name))
  await expect.poll(deployedImage).toMatch(/:1\.1\.0$/)
})

test('turns automatic updates on and off', async () => {
  const v = await visit()
  await v.signIn('admin', `/addon/${name}`)
  await v.button('Set up automatic updates').click()
  await v.textbox('Version range').fill('^1')
  await v.textbox('Time window').fill('at night')
  await v.button('Turn on').click()
  await waitVisible(v.page.getByRole('dialog').getByRole('alert'))
  await v.checkPage()
  await v.textbox('Time window').fill('Sat 02:00-05:00')
  await v.button('Turn on').click()
  await waitVisible(v.page.getByText('^1, Sat 02:00-05:00'))
  expect(await autoUpdate()).toMatchObject({ range: '^1', window: 'Sat 02:00-05:00' })
  await v.screenshot('addon')
  await v.button('Edit automatic updates').click()
  await v.button('Turn off').click()
  await waitVisible(v.button('Set up automatic updates'))
  expect(await autoUpdate()).toBeUndefined()
})
