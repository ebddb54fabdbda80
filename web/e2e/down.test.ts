import { expect, test } from 'vitest'
import { browserFixture, waitVisible } from './browser'

// For two minutes, the new pods of two addons have not become ready. The old pod of gradual still serves.

const visit = browserFixture()

test('lists only the recreated addon under Needs attention', async () => {
  const v = await visit()
  await v.signIn()
  await waitVisible(v.row('recreated').locator('.badge', { hasText: 'Down' }))
  await waitVisible(v.row('gradual').locator('.badge', { hasText: 'Installing' }))
  expect(await v.page.locator('.list-row').first().getAttribute('data-name')).toBe('recreated')
  expect(await v.button(/^(Silence|Roll back)/).count()).toBe(0)
  await v.checkPage()
  await v.screenshot('down-list')

  await v.button('Needs attention 1').click()
  await v.row('gradual').waitFor({ state: 'detached' })
  await v.link('recreated').click()
  await waitVisible(v.page.getByRole('group', { name: 'addon-degraded/recreated' }))
  await waitVisible(v.link('Logs of recreated'))
  expect(await v.page.locator('.button.primary').allInnerTexts()).not.toContain('Roll back')
  await v.checkPage()
  await v.screenshot('down-addon')
})
