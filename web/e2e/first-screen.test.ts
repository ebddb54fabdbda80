import { expect, test } from 'vitest'
import { browserFixture, waitVisible } from './browser'
import { api, testbed } from './testbed'

// What is visible without scrolling. There are 20 addons with data and no backups, and an upgrade has stopped wiki.

const visit = browserFixture()

const laptop = { width: 1280, height: 800 }
const phone = { width: 390, height: 664 }

test.each([laptop, phone])('shows the outage and its button at $width pixels', async (viewport) => {
  const v = await visit({ viewport })
  await v.signIn()
  await waitVisible(v.button('All 20'))
  await waitVisible(v.button('Roll back wiki'))
  await v.expectInView(v.page.locator('.problem-outage'), v.button('Roll back wiki'))
  expect(await v.page.getByRole('group', { name: /^no-backup/ }).count()).toBe(1)
  expect(await v.page.locator('.list-row').first().getAttribute('data-name')).toBe('wiki')
  await v.checkPage()
  if (viewport === laptop) await v.screenshot('addons', laptop.height)
  await v.button('Needs attention 1').click()
  await waitVisible(v.page.getByText('1 of 20 addons'))
})

test('shows the first addon below an outage and five other problems', async () => {
  const v = await visit({ viewport: laptop })
  const others = ['acme', 'globex', 'initech', 'hooli'].map((name) => ({
    id: `template-failed/${name}`,
    ids: [`template-failed/${name}`],
    kind: 'template-failed',
    severity: 'warning',
    object: { kind: 'template', name },
    since: new Date().toISOString(),
    summary: `template instance ${name} has failed`,
    impact: 'its objects are not updated',
    detail: 'the quota is invalid',
    next: { text: 'Read its status', command: `zae template status ${name}`, view: 'status' },
  }))
  await v.context.route('**/api/portal/problems', async (route) => {
    const list = (await (await route.fetch()).json()) as { groups: unknown[] }
    await route.fulfill({ json: { ...list, groups: [...list.groups, ...others] } })
  })
  await v.signIn()
  await waitVisible(v.button('All 20'))
  await waitVisible(v.button(/^Show \d+ more problems/))
  await v.expectInView(v.page.locator('.problem-outage'), v.page.locator('.list-row').first())
  await v.screenshot('problems', laptop.height)
  await v.unfold('Template instance acme')
  await waitVisible(v.page.getByText('zae template status acme'))
  await v.checkPage()
  await v.screenshot('problem-open', laptop.height)
  await v.context.unrouteAll({ behavior: 'ignoreErrors' })
})

test.each([laptop, phone])('shows a plan’s versions, lost data and button at $width pixels', async (viewport) => {
  const v = await visit({ viewport })
  await v.signIn('admin', '/addon/photos/upgrade')
  await v.button('Review plan').click()
  const upgrade = await v.enabledButton('Upgrade')
  await v.expectInView(
    v.heading('Plan for photos 1.0.0 → 2.0.0'),
    v.page.getByRole('list', { name: 'Data at risk' }),
    upgrade,
  )
  await v.checkPage()
  if (viewport === laptop) await v.screenshot('plan')
  await upgrade.click()
  await waitVisible(v.page.getByRole('dialog').getByRole('list', { name: 'Data at risk' }))
  await v.checkPage()
  expect(v.requests('PATCH')).toBe(0)
})

test('keeps the focused field in view on a phone while the plan grows', async () => {
  const v = await visit({ viewport: phone })
  await v.signIn('admin', '/addon/photos/values')
  const values = v.editor('YAML or JSON')
  await values.fill('volume: other')
  await waitVisible(v.page.getByRole('list', { name: 'Data at risk' }))
  await v.expectInView(values)
  await v.expectChangesBeforeForm()

  await v.go('/add')
  await v.textbox('Chart').fill(`${testbed.registry}example:1.2.0`)
  await v.button('Review plan').click()
  const secret = await v.input('database.url')
  await secret.fill(testbed.canary)
  await v.enabledButton('Install')
  await v.expectInView(secret)
  await secret.press('Enter')
})

test('ends the outage with the offered rollback', async () => {
  const v = await visit({ viewport: laptop })
  await v.signIn('admin', '/addon/wiki')
  await expect.poll(() => v.page.locator('.button.primary').allInnerTexts()).toEqual(['Roll back'])
  await v.checkPage()
  await v.screenshot('outage')
  await v.go('')
  await v.button('Roll back wiki').click()
  await waitVisible(v.heading(/^Plan for revision 1 of wiki 1.1.0 → 1.0.0/))
  await v.applyConfirmed('Roll back', 'Downgrade')
  await expect
    .poll(async () => (await api('GET', '/addon-charts/wiki')).body)
    .toMatchObject({ phase: 'Ready', deployedVersion: '1.0.0' })
})
