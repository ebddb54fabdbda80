import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { control, testbed } from './testbed'

// The operator charts are stand-ins, and CloudNativePG is a fake. The templates tutorial is already applied.

const visit = browserFixture()

const row = (v: Visitor, text: RegExp): Locator => v.page.getByRole('row', { name: text })

/** The number of instances in the CloudNativePG Cluster. */
const instances = async () =>
  (
    await control({
      do: 'kubectl',
      args: ['get', 'clusters.postgresql.cnpg.io/main', '-o', 'jsonpath={.spec.instances}'],
    })
  ).out

test('creates and edits a service, binds an addon to it, and deletes it once unused', async () => {
  const v = await visit()
  await v.signIn('admin', '/services')
  await v.button('Create').click()
  await v.page.getByRole('textbox', { name: 'Name' }).fill('main')
  await v.textbox('Version').fill('17')
  await v.button('Review plan').click()
  await waitVisible(v.page.locator('.field-error', { hasText: 'Must include the minor version' }))
  await v.screenshot('service-refused')
  await v.textbox('Version').fill('')
  await v.textbox('Storage').fill('big')
  await v.button('Review plan').click()
  await waitVisible(v.page.locator('.field-error', { hasText: /^Must be/ }))
  expect(await v.page.getByText(/Trace ID|Try again/).count()).toBe(0)
  await v.textbox('Storage').fill('')
  await v.button('Review plan').click()
  await waitVisible(row(v, /Install .*cloudnative-pg/))
  await v.checkPage()
  await v.capture('service-create')
  await v.button('Create service').click()
  await waitVisible(row(v, /cloudnative-pg .*Ready/).filter({ hasText: 'Owned' }))
  await waitVisible(v.page.getByText('main-postgres-connection'))
  expect(await v.page.getByText('is being created').count()).toBe(0)

  await v.button('Edit').click()
  await v.page.getByLabel('Instances').fill('2')
  await v.page.evaluate(() => history.back())
  await v.button('Keep editing').click()
  await v.checkPage()
  await v.screenshot('edit-service')
  await v.button('Review plan').click()
  await waitVisible(v.page.getByText(/managed.instances: .* → 2/))
  await v.checkPage()
  await v.screenshot('service-plan')
  expect(await instances()).toBe('1')
  await v.button('Apply changes').click()
  await waitVisible(v.heading('postgres/main'))
  await expect.poll(instances).toBe('2')
  await v.screenshot('service')

  // Moving the database copies its data by default, which the plan shows.
  await v.button('Edit').click()
  await v.page.getByLabel('Mode').selectOption('external')
  await v.textbox('Secret name').fill('elsewhere')
  await v.button('Review plan').click()
  await waitVisible(v.page.getByText('Deletes the data in Cluster/main, once it is copied'))
  await waitVisible(row(v, /^Copy /))
  expect(await v.button('Apply changes').isDisabled()).toBe(true)
  await v.screenshot('service-move')
  await v.button('Cancel').click()

  await v.link('Addons').click()
  await v.button('Discard and leave').click()
  await v.go('/add')
  await v.textbox('Chart').fill(testbed.registry + 'example')
  await v.textbox('Version').fill('1.2.0')
  await v.button('Review plan').click()
  await (await v.field('database.url')).getByRole('button', { name: /^Bind to service/ }).click()
  await v.button('Bind').click()
  await waitVisible(v.page.getByText('Bound to postgres/main (uri)'))
  // The field's buttons must not squeeze its label.
  const field = await v.field('database.url')
  expect((await field.locator('.field-label').boundingBox())?.width).toBe(
    (await field.locator('.form-control').boundingBox())?.width,
  )
  await v.checkPage()
  await v.enabledButton('Install')
  await v.waitForIdle()
  await v.button('Install').click()
  await waitVisible(v.page.getByText('Ready and registered'))
  const { out = '' } = await control({
    do: 'kubectl',
    args: ['get', 'secret/example-env', '-o', 'jsonpath={.data.database-url}'],
  })
  expect(new URL(atob(out)).hostname).toMatch(/^main-rw/)

  await v.link('Services').click()
  await waitVisible(row(v, /postgres\/main .*Ready .*addon\/example/))
  await waitVisible(row(v, /cert-manager/).filter({ hasText: 'Owned' }))
  await v.checkPage()
  await v.screenshot('services')
  await v.link('postgres/main').click()
  await v.button('Delete').click()
  await waitVisible(v.page.getByText('This service is in use'))
  expect(await v.button('Delete service').count()).toBe(0)
  await v.button('Cancel').click()

  expect((await control({ do: 'zae', args: ['addon', 'remove', 'example', '--yes'] })).exit).toBe(0)
  await v.link('addon/example').waitFor({ state: 'detached' })
  await v.button('Delete').click()
  await waitVisible(row(v, /Uninstall .*cloudnative-pg/))
  expect(await v.button('Delete service').isDisabled()).toBe(true)
  await v.page.getByRole('dialog').getByRole('textbox').press('Enter')
  expect(await v.page.getByText(/was requested/).count()).toBe(0)
  await v.page.getByRole('dialog').getByRole('textbox').fill('postgres/main')
  await v.page.keyboard.press('Enter')
  await waitVisible(v.page.getByText('No services yet'))
  await v.unfold('Other operators')
  await waitVisible(v.page.getByRole('region', { name: 'Other operators' }).getByText('cloudnative-pg'))
  await v.screenshot('no-services')
})

test('lists failed template instances first, searches them and shows outputs', async () => {
  const v = await visit()
  await v.signIn('admin', '/templates')
  const firstChild = v.page
    .getByRole('row')
    .filter({ has: v.page.locator('.tree-child') })
    .first()
  await waitVisible(firstChild)
  await control({ do: 'kubectl', args: ['annotate', 'namespace/globex-dev', 'example.zaentrum.io/size=huge'] })
  await waitVisible(firstChild.filter({ hasText: /tenant-globex.*Failed.*huge/s }))
  await v.checkPage()
  await v.screenshot('templates')
  await v.link('tenant-globex').click()
  await waitVisible(v.page.getByText('tenant-globex has failed'))
  await v.screenshot('failed-instance')
  await v.link('Template instances').click()
  await waitVisible(v.link('tenant-globex'))
  await v.page.getByRole('searchbox').fill('acme')
  await v.link('tenant-globex').waitFor({ state: 'detached' })
  await v.link('tenant-acme').click()
  await waitVisible(row(v, /podsUsed .*acme-prod.* 0/))
  expect(await v.page.getByText(/Applied \d+ objects?$/).count()).toBe(0)
  await v.screenshot('instance')

  await v.page.setViewportSize({ width: 360, height: 664 })
  await v.go('/rules')
  await waitVisible(v.link('Templates'))
  const tabs = v.page.getByRole('navigation', { name: 'settings' }).getByRole('link')
  expect(new Set(await tabs.evaluateAll((all) => all.map((tab) => tab.getBoundingClientRect().top))).size).toBe(1)
  await v.expectInView(v.link('Rules'))
  await v.checkPage()
  await v.capture('rules')
})
