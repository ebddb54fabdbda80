import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { control, testbed } from './testbed'

// Every screen, with an addon, a service and template instances. CloudNativePG is a fake. The tests run in order.

const visit = browserFixture()

const service = `
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  name: ha
  annotations: {argocd.argoproj.io/tracking-id: "farm:services.zaentrum.io/PostgresCluster:zaentrum/ha"}
spec: {managed: {instances: 3}}`

/** A parent with enough children that their deletion needs an approval. */
const fleet = (size: number) => `
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: ship}
spec:
  parameters: [{name: name, required: true}]
  gotemplate: "{apiVersion: v1, kind: ResourceQuota, metadata: {name: {{ .parameters.name }} }}"
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: fleet}
spec:
  gotemplate: |
    {{- range until ${size} }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata: {name: ship-{{ . }}}
    spec:
      templateRef: {name: ship}
      parameters: [{name: name, value: ship-{{ . }} }]
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: fleet}
spec: {templateRef: {name: fleet}}`

const kubectl = (...args: string[]) => control({ do: 'kubectl', args })

async function apply(manifest: string): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'zae-manifest-'))
  await writeFile(join(directory, 'manifest.yaml'), manifest)
  await kubectl('apply', '-f', directory).finally(() => rm(directory, { recursive: true }))
}

async function zae(...args: string[]): Promise<void> {
  const { exit, stderr } = await control({ do: 'zae', args })
  if (exit !== 0) throw new Error(stderr)
}

beforeAll(async () => {
  await apply(`${service}\n---${fleet(11)}`)
  await zae('service', 'status', 'postgres/ha', '--wait')
  await zae('addon', 'add', `${testbed.registry}example:1.2.0`, '--bind', 'database.url=postgres/ha', '--yes', '--wait')
})

afterAll(() => kubectl('delete', 'templateinstance/fleet'))

const viewerScreens = [
  '/home',
  '',
  '/addon/example',
  '/addon/example/plan',
  '/services',
  '/services/postgres/ha',
  '/templates',
  '/templates/fleet',
  '/audit',
  '/rules',
  '/rules/host-aliases',
]

const adminScreens = [
  '/add',
  '/addon/example/values',
  '/addon/example/upgrade',
  '/addon/example/logs',
  '/addon/example/remove',
  '/addon-backups',
  '/create-service',
  '/services/postgres/ha/edit',
  '/people',
  '/tokens',
  '/kept',
]

async function open(v: Visitor, path: string): Promise<void> {
  await v.go(path)
  await waitVisible(v.page.locator('main h1'))
  await v.page.locator('[aria-busy="true"], .skeleton').first().waitFor({ state: 'detached' })
  expect(await v.page.locator('h1').innerText(), path).not.toMatch(/not found/i)
}

test('shows a viewer no control that changes anything', async () => {
  const readOnly =
    /^(All|Needs attention|Updates|Suspended \d|Check for updates|Open|Status|View plan|Copy|Refresh|Older|Show )/
  const v = await visit()
  await v.signIn('auditor')
  for (const path of [...viewerScreens, ...adminScreens]) {
    await open(v, path)
    const controls = await v.page.locator('main :is(button, .button, select, textarea)').allTextContents()
    expect(
      controls.filter((text) => !readOnly.test(text)),
      path,
    ).toEqual([])
    const isRefused = await v.heading('Admin access required').isVisible()
    expect(isRefused, path).toBe(adminScreens.includes(path))
  }
})

test('allows only the page’s own scripts', async () => {
  const v = await visit()
  const policy = (await (await v.page.goto(testbed.url))?.headerValue('Content-Security-Policy')) ?? ''
  expect(
    policy.split('; ').filter((directive) => /^(default|script|worker|child|object)-|trusted/.test(directive)),
  ).toEqual(["default-src 'none'", "script-src 'self'", "require-trusted-types-for 'script'", "trusted-types 'none'"])
  await waitVisible(v.button('Sign in as admin'))
})

test('starts a token as a viewer’s, points out an unknown addon, and distinguishes two of one name', async () => {
  const v = await visit()
  await v.signIn('admin', '/tokens')
  for (const addons of ['', 'exmaple']) {
    await v.button('Create a token').click()
    expect(await v.page.getByLabel('Role').inputValue()).toBe('viewer')
    if (addons) {
      await v.page.getByLabel('Role').selectOption('some')
      await v.textbox('Addons').fill(addons)
      await waitVisible(v.page.getByText('No addon is named exmaple'))
    }
    await v.textbox('Name').fill('ci')
    await v.page.keyboard.press('Enter')
    await v.button('Done').click()
  }
  const ids = v.page.getByRole('row').locator('.mono')
  await expect.poll(async () => new Set(await ids.allTextContents()).size).toBe(2)
  const id = await ids.last().innerText()
  await v.button(`Revoke ci (${id})`).click()
  await waitVisible(v.page.getByRole('dialog').getByText(id))
})

test('warns that Git reverts a service’s change, and finds its dry run in the audit log only on request', async () => {
  const v = await visit()
  await v.signIn('admin', '/services/postgres/ha/edit')
  await v.page.getByLabel('Instances').fill('2')
  await v.button('Review plan').click()
  await waitVisible(v.page.getByRole('dialog').getByText('managed by Argo CD, which can revert this change'))

  await v.go('/audit')
  await v.page.getByRole('searchbox').fill('exam')
  await waitVisible(v.page.getByRole('row', { name: /admin Apply change example Done/ }))
  await v.page.getByRole('searchbox').fill('postgres/ha')
  await waitVisible(v.page.getByText('No entries'))
  await v.page.getByLabel('Show dry runs').check()
  await waitVisible(v.page.getByRole('row', { name: /postgres\/ha Dry run/ }))
})

test('says how to cancel held deletions, and updates the children without a refresh', async () => {
  const v = await visit()
  await v.signIn('admin', '/templates/fleet')
  await waitVisible(v.link('ship-5'))
  await apply(fleet(0))
  const held = v.page.getByRole('row', { name: /after an approval/ })
  await waitVisible(v.page.getByText('To cancel them, restore the instance’s source'))
  await waitVisible(held)
  await v.screenshot('held-deletions')
  await apply(fleet(11))
  await expect.poll(() => held.or(v.page.locator('.notice')).count()).toBe(0)
})

test('every screen passes axe in both themes, and works by keyboard', async () => {
  const v = await visit()
  await v.signIn()
  for (const path of [...viewerScreens, ...adminScreens]) {
    await open(v, path)
    await v.screenshot(`screen${path.replaceAll('/', '-')}`)
    await v.checkScreen()
  }
})

test('explains a pruned service, and brings it back with its settings', async () => {
  await kubectl('delete', 'postgresclusters/ha')
  const v = await visit()
  await v.signIn('admin', '/services')
  await waitVisible(v.page.getByText('postgres/ha was pruned'))
  expect(await v.page.getByText('No services yet').count()).toBe(0)
  await v.screenshot('pruned')

  await v.go('/services/postgres/ha')
  const command = v.page.locator('.command').filter({ has: v.button('Copy') })
  const [, ...deletion] = (await command.locator('code').innerText()).split(' ')
  await v.button('Bring back').click()
  await expect.poll(() => v.page.getByLabel('Instances').inputValue()).toBe('3')
  await v.page.getByLabel('Instances').fill('1')
  await v.button('Review plan').click()
  await waitVisible(v.page.getByText('managed.instances differs from the pruned service: 3 → 1'))

  await zae('addon', 'remove', 'example', '--yes', '--wait')
  await kubectl(...deletion)
  await v.go('/services')
  await waitVisible(v.page.getByText('No services yet'))
})
