import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { browserFixture } from './browser'

const visit = browserFixture()

test('lists each built-in chart with an icon on a new installation', async () => {
  const charts = readdirSync('../catalog', { withFileTypes: true }).filter((entry) => entry.isDirectory())
  const v = await visit()
  await v.signIn('admin', '/add')
  await expect.poll(() => v.page.getByRole('list', { name: 'catalog' }).locator('.mark svg').count()).toBe(charts.length)
  await v.checkPage()
  await v.screenshot('builtin-catalog')
})
