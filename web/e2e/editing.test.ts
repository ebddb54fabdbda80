import { beforeAll, expect, test } from 'vitest'
import { browserFixture, waitVisible, type Visitor } from './browser'
import { api, control, eventually, testbed } from './testbed'

// The tests change one addon, and run in order.

const visit = browserFixture()
const name = 'journal'
const phone = { width: 390, height: 664 }

async function zae(...args: string[]): Promise<void> {
  const { exit, stderr } = await control({ do: 'zae', args })
  if (exit !== 0) throw new Error(stderr)
}

const addon = async () => (await api('GET', `/addon-charts/${name}`)).body ?? {}
const kubectl = async (...args: string[]) => (await control({ do: 'kubectl', args })).out ?? ''

const deployed = () =>
  eventually('the addon is ready', async () => {
    const { phase, suspended, generation, observedGeneration } = await addon()
    return phase === 'Ready' && !suspended && observedGeneration === generation
  })

async function open(path: string, viewport?: typeof phone): Promise<Visitor> {
  const v = await visit(viewport && { viewport })
  await v.signIn('admin', path)
  return v
}

async function paste(v: Visitor, text: string): Promise<void> {
  await v.editor('Document').fill(text)
  await v.button('Import').click()
}

beforeAll(async () => {
  await zae('addon', 'add', `${testbed.registry}${name}:1.0.0`, '--set-string', 'image.tag=7.3', '--yes', '--wait')
})

test('keeps the form steady, and asks before it discards edits', async () => {
  const v = await open(`/addon/${name}/values`)
  const extra = v.editor('YAML or JSON')
  await extra.fill('')
  await v.enabledButton('Apply changes')
  expect(await extra.isVisible()).toBe(true)

  const heading = v.page.locator('.form-optional')
  expect(await heading.textContent()).toBe('Optional')
  await (await v.input('mail')).check()
  await expect.poll(() => heading.textContent()).toBe('Other inputs')
  await (await v.input('mailHost')).fill('smtp')
  await v.enabledButton('Apply changes')
  expect([await heading.textContent(), await v.focused()]).toEqual(['Other inputs', 'input-mailHost'])

  await v.button('Discard edits').press('Enter')
  await expect.poll(() => v.focused()).toBe(`Values for ${name}`)

  await extra.fill('a: 1\nhost: *.example.com')
  await v.link(name).click()
  await waitVisible(v.page.getByRole('dialog', { name: 'Discard your edits?' }))
  await v.checkPage()
  await v.capture('leave dialog')
  await v.button('Keep editing').click()
  expect(await v.editorText('YAML or JSON')).toContain('*.example.com')
  await v.link(name).click()
  await v.button('Discard and leave').click()
  await waitVisible(v.heading(name))

  await v.link('Edit values').or(v.button('Edit values')).click()
  await (await v.input('mailHost')).fill('typed')
  await v.enabledButton('Apply changes')
  await v.page.evaluate(() => history.back())
  await v.button('Keep editing').click()
  expect([v.page.url(), await (await v.input('mailHost')).inputValue()]).toEqual([
    `${testbed.url}/addon/${name}/values`,
    'typed',
  ])
  await v.page.evaluate(() => history.back())
  await v.button('Discard and leave').click()
  await waitVisible(v.heading(name))
})

test('shows the chosen version again, and tabs through its plan in order on a phone', async () => {
  const v = await open(`/addon/${name}/upgrade`, phone)
  await v.textbox('Version').fill('1.1.0')
  await v.button('Review plan').click()
  await v.enabledButton('Upgrade')
  await v.page.goBack()
  expect(await v.textbox('Version').inputValue()).toBe('1.1.0')
  await v.button('Review plan').click()
  await v.enabledButton('Upgrade')
  await waitVisible(v.heading(/1\.0\.0 → 1\.1\.0/))
  await v.screenshot('plan on a phone')

  const sections = await v.page
    .locator('.plan-layout summary:visible')
    .evaluateAll((all) =>
      all
        .sort((a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top)
        .map((e) => e.textContent.trim()),
    )
  expect(sections.at(-1)).toMatch(/^Details/)
  const reached: string[] = []
  for (let i = 0; i < 80 && reached.at(-1) !== 'Upgrade'; i++) {
    await v.page.keyboard.press('Tab')
    reached.push(await v.focused())
  }
  expect(reached.filter((text) => sections.includes(text))).toEqual(sections)
})

test('imports a values file into the installed addon', async () => {
  const v = await open(`/addon/${name}/values`)
  await v.unfold('Import a values file')
  for (const [text, problem] of [
    ['a: 1\nb: "open\nc: 2\n', /line 2, column 4: the closing quote is missing/],
    ['a: 1\nb: 2\n  c: 3\n', /line 3, column 3: this line is indented too far/],
    ['a: 10\u00a0km\nb: 1\nb: 2', /line 3, column 1: duplicate key/],
    ['{"a": flase}', /Invalid JSON/],
    ['a: 1\nhost: *.example.com', /line 2, column 7: undefined alias/],
  ] as const) {
    await paste(v, text)
    await waitVisible(v.page.getByRole('main').getByText(problem))
  }
  expect(await v.page.locator('.cm-error-line').innerText()).toBe('host: *.example.com')
  await v.screenshot('error in a document')
  for (const colorScheme of ['dark', 'light'] as const) {
    await v.page.emulateMedia({ colorScheme })
    await v.checkPage()
  }
  await v.page.keyboard.press('Tab')
  expect(await v.focused()).toBe('Import')

  const dataTransfer = await v.page.evaluateHandle(() => {
    const dragged = new DataTransfer()
    dragged.items.add(new File(['mailHost: dropped\r\n'], 'values.yaml'))
    return dragged
  })
  await v.editor('Document').dispatchEvent('drop', { dataTransfer })
  await waitVisible(v.page.getByText('Values: mailHost'))
  await v.editor('Document').press('Control+z')
  expect(await v.editorText('Document')).toBe('')

  const chooser = v.page.waitForEvent('filechooser')
  await v.button('Choose a file').click()
  await (
    await chooser
  ).setFiles({ name: 'values.yaml', mimeType: 'text/plain', buffer: Buffer.from('mailHost: chosen') })
  const host = await v.input('mailHost')
  await expect.poll(() => host.inputValue()).toBe('chosen')

  await v.context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await v.page.evaluate(() => navigator.clipboard.writeText('mailHost: from the clipboard'))
  await v.editor('Document').press('Control+v')
  await expect.poll(() => host.inputValue()).toBe('from the clipboard')

  await paste(v, 'users: [{password: hunter2-hunter2}]')
  await waitVisible(v.button('Send them as plain values anyway'))

  await paste(v, `{image: {tag: "7.40"}, password: '${testbed.canary}'}`)
  const apply = await v.enabledButton('Apply changes')
  await v.checkPage()
  await v.screenshot('imported values')
  await apply.click()
  await waitVisible(v.heading(name))
  await deployed()
  expect(await kubectl('get', `deployment/${name}-store`, '-o', 'jsonpath={..image}')).toMatch(/:7\.40$/)
  expect((await control({ do: 'secret-holds', name, path: 'password' })).holds).toBe(true)
})

test('carries a paste over from Add an addon', async () => {
  const v = await open('/add')
  await paste(v, 'mailHost: discarded')
  await v.button('Discard imported values').press('Enter')
  await expect.poll(() => v.focused()).toBe('Add an addon')

  await paste(v, `chart: ${testbed.registry}${name}\nvalues: {mailHost: pasted}`)
  await v.button('Review plan').click()
  await v.link('Edit values').click()
  await v.enabledButton('Apply changes')
  expect(await (await v.input('mailHost')).inputValue()).toBe('pasted')
  expect(await v.editorText('YAML or JSON')).toContain('7.40')
})

test('offers to discard or install a change whose responses were lost', async () => {
  const v = await open(`/addon/${name}/values`)
  await v.page.route(`**/addon-charts/${name}`, async (route) => {
    if (route.request().method() !== 'PATCH') return route.continue()
    await route.fetch()
    await route.abort()
  })
  const save = async (host: string) => {
    await (await v.input('mailHost')).fill(host)
    await (await v.enabledButton('Apply changes')).click()
    await waitVisible(v.page.getByText('Your change was saved, but not installed'))
    expect(await v.page.getByText(/another user/).count()).toBe(0)
  }

  await save('discarded')
  await v.screenshot('lost response')
  await v.button('Discard pending change').press('Enter')
  await v.button('Discard').press('Enter')
  await waitVisible(v.page.getByText('No changes yet'))
  await expect.poll(() => v.focused()).toBe(`Values for ${name}`)

  await save('installed')
  await (await v.enabledButton('Apply changes')).click()
  await waitVisible(v.heading(name))
  await deployed()
  expect((await addon()).values).toMatchObject({ mailHost: 'installed' })
})

test('warns that a rollback returns a deleted PVC empty, but not a kept one', async () => {
  await kubectl('annotate', `zaddon/${name}`, 'zaentrum.io/keep-data=true')
  const v = await open(`/addon/${name}/values`)
  await (await v.input('volume')).fill('other')
  await (await v.enabledButton('Apply changes')).click()
  const dialog = v.page.getByRole('dialog')
  expect(await dialog.getByRole('list', { name: 'kept data' }).innerText()).toMatch(
    /is kept; to use it again.*to delete it/,
  )
  await dialog.getByRole('button', { name: 'Apply changes' }).click()
  await waitVisible(v.page.locator('.command', { hasText: `pvc ${name}-data` }))
  await deployed()
  expect(await v.page.getByText(/Once this revision is healthy/i).count()).toBe(0)

  const empty = v.page.getByRole('list', { name: 'Empty volume' })
  await v.selectAction(name, 'Roll back')
  await v.enabledButton('Roll back')
  expect(await empty.count()).toBe(0)

  await kubectl('delete', `pvc/${name}-data`)
  await v.link(name).click()
  await v.selectAction(name, 'Roll back')
  expect(await empty.innerText()).toBe(`PersistentVolumeClaim/${name}-data no longer exists, and returns empty`)
  await v.applyConfirmed('Roll back', 'Empty volume')
  await waitVisible(v.heading(name))
  await deployed()
})

test('starts an outage with its cause, and states when it began', async () => {
  for (const [app, fault] of [
    [name, 'never-ready'],
    ['store', 'crash-loop'],
  ] as const) {
    await kubectl('annotate', 'pod', '-l', `app=${app}`, '--overwrite', `testbed.zaentrum.io/fault=${fault}`)
  }
  const v = await open(`/addon/${name}`)
  const problem = v.page.getByRole('group', { name: `addon-degraded/${name}` })
  // The symptom follows only if the operator counts the unready pod as established.
  await waitVisible(problem.getByText(/^Deployment\/journal-store: CrashLoopBackOff/))
  expect(await problem.innerText()).toMatch(/is down · began /)
  await v.screenshot('outage')
})

test('names the chart of kept data', async () => {
  await zae('addon', 'remove', name, '--keep-data', '--yes')
  await eventually('the addon is removed', async () => (await api('GET', `/addon-charts/${name}`)).status === 404)
  const v = await open('/kept')
  await waitVisible(v.page.getByRole('row', { name: `PersistentVolumeClaim/${name}-data ${name} 1.0.0` }))
  await v.checkPage()
})
