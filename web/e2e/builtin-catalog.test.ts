import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { browserFixture, waitVisible } from './browser'
import { control } from './testbed'

// The built-in charts on a new installation, with simulated pods. Each test continues from the previous one.

const visit = browserFixture()

const memoryLimit = async () =>
  (await control({ do: 'kubectl', args: ['get', 'deployment/gitea', '-o', 'jsonpath={..limits.memory}'] })).out

test('lists each chart with its own icon and one version', async () => {
  const charts = readdirSync('../catalog', { withFileTypes: true }).filter((entry) => entry.isDirectory())
  const v = await visit()
  await v.signIn('admin', '/add')
  const cards = v.page.getByRole('list', { name: 'catalog' }).getByRole('listitem')
  await waitVisible(cards)
  const icons = await cards.locator('.mark path').evaluateAll((paths) => paths.map((path) => path.getAttribute('d')))
  expect(new Set(icons).size).toBe(charts.length)
  for (const text of await cards.allInnerTexts()) expect(text.match(/\d+\.\d+\.\d+/g), text).toHaveLength(1)
  await v.expectInView(v.textbox('Chart'))
  await v.checkPage()
  await v.screenshot('builtin-catalog')
  await v.link('Gitea').click()
  await waitVisible(v.page.getByText('hosts Git repositories'))
  await v.checkPage()
  await v.screenshot('catalog')
})

test('installs an application in two clicks', async () => {
  const v = await visit()
  await v.signIn('admin', '/add')
  await v.button('Review plan for Gitea').click()
  const install = await v.enabledButton('Install')
  await v.screenshot('builtin-plan')
  await install.click()
  await waitVisible(v.link('Open'))
  expect(await v.page.locator('.button.primary').allInnerTexts()).toEqual(['Open'])
  await v.screenshot('builtin-addon')
})

test('explains a size, and applies its example', async () => {
  const v = await visit()
  await v.signIn('admin', '/addon/gitea/values')
  const field = await v.field('memory')
  expect(await field.innerText()).toContain('Example: 512Mi or 1.5Gi')
  expect(await field.innerText()).not.toMatch(/Matching|empty string/)
  await field.getByRole('textbox').fill('30GB')
  await waitVisible(field.getByText('Value must look like 512Mi or 1.5Gi'))
  await v.checkPage()
  await v.screenshot('size-error')
  await field.getByRole('textbox').fill('1.5Gi')
  await (await v.enabledButton('Apply changes')).click()
  await waitVisible(v.page.getByText('Ready and registered'))
  await expect.poll(memoryLimit).toBe('1536Mi')
})

test('starts a new addon from the values that were kept with its data', async () => {
  const v = await visit()
  await v.signIn('admin', '/addon/gitea')
  await v.selectAction('gitea', 'Remove')
  await v.page.getByLabel('Keep data').check()
  await v.screenshot('remove')
  await v.button('Remove gitea').click()
  await v.button('Add an addon').click()
  await v.button('Review plan for Gitea').click()
  await (await v.enabledButton('Install')).click()
  await waitVisible(v.link('Open'))
  expect(await memoryLimit()).toBe('1536Mi')
})
