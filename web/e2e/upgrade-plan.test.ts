import { expect, test } from 'vitest'
import { browserFixture } from './browser'
import { control, testbed } from './testbed'

// An ordinary upgrade, which changes an image and three lines of a file. Its screenshot is the README's picture.

const visit = browserFixture()

/** At this height, the bar with the button covers no line in part. */
const viewport = { width: 1100, height: 576 }

test('shows an upgrade’s changed lines and its button in a small window', async () => {
  const values = ['--set', 'title=Team handbook', '--set', 'replicas=2', '--set-secret', 'apiKey=env:DATABASE_URL']
  const args = ['addon', 'add', `${testbed.registry}handbook:1.4.0`, ...values, '--yes', '--wait']
  expect(await control({ do: 'zae', args })).toMatchObject({ exit: 0 })

  const v = await visit({ viewport })
  await v.signIn('admin', '/addon/handbook/upgrade')
  await v.button('Review plan').click()
  const upgrade = await v.enabledButton('Upgrade')
  const changed = v.page.locator(':is(del, ins).diff-line')
  expect(await changed.allTextContents()).toEqual([
    '-session_timeout = 24h',
    '+session_timeout = 8h',
    '+full_text_search = true',
  ])
  expect(await v.page.locator('main .notice').allInnerTexts()).toEqual([])
  await v.checkPage()
  await v.screenshot('plan-diff', viewport.height)
  await v.expectInView(v.heading('Plan for handbook 1.4.0 → 1.5.0'), ...(await changed.all()), upgrade)
})
