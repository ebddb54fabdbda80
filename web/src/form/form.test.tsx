import { act, fireEvent, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { StrictMode, useState } from 'react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { AddonChart, Change, Values } from '../api/types'
import { fakeClock } from '../testing/clock'
import { addonOf, corpus } from '../testing/corpus'
import { Announcer } from '../ui'
import { InstallForm, type InstallFormProps } from '.'

beforeEach(fakeClock)

/** Renders the form with optimistic updates, like the real page. */
function renderForm(doc: AddonChart, more: Partial<InstallFormProps> = {}) {
  const sent: Change[] = []
  let set: (next: {
    doc: AddonChart
    values?: AddonChart['values'] | undefined
    more?: Partial<InstallFormProps>
  }) => void = () => undefined
  const onChange = (change: Change) => {
    sent.push(change)
    if (change.values) set({ doc, values: change.values })
  }
  function Page() {
    const [state, setState] = useState<{
      doc: AddonChart
      values?: AddonChart['values'] | undefined
      more?: Partial<InstallFormProps>
    }>({ doc })
    set = setState
    return (
      <Announcer>
        <InstallForm
          doc={state.doc}
          values={state.values ?? state.doc.values}
          errors={[]}
          before={doc.lastAppliedChart ? doc : undefined}
          onChange={onChange}
          {...more}
          {...state.more}
        />
        <button type="button">elsewhere</button>
      </Announcer>
    )
  }
  const { container } = render(
    <StrictMode>
      <Page />
    </StrictMode>,
  )
  return {
    sent,
    container,
    user: userEvent.setup({ advanceTimers: vi.advanceTimersByTime.bind(vi), pointerEventsCheck: 0 }),
    debounce: () => {
      act(() => {
        vi.advanceTimersByTime(1000)
      })
    },
    answer: (next: Partial<AddonChart>, props: Partial<InstallFormProps> = {}) =>
      act(() => set({ doc: { ...doc, ...next }, more: props })),
  }
}

const control = (path: string) => {
  const el = document.getElementById(`input-${path}`)
  if (!el) throw new Error(`no control of ${path}`)
  return el as HTMLInputElement
}

it.each(corpus())('%s: renders every input and sends nothing unprompted', (name) => {
  const doc = addonOf(name)
  const { sent, container, debounce } = renderForm(doc)
  container.querySelectorAll('details').forEach((d) => (d.open = true))
  for (const { path, keys } of doc.inputs ?? []) {
    if (!keys) expect(control(path)).toBeTruthy()
  }
  const ids = [...container.querySelectorAll('[id]')].map((el) => el.id)
  expect(new Set(ids).size).toBe(ids.length)
  for (const el of container.querySelectorAll<HTMLElement>('input, select, textarea, button')) {
    act(() => el.focus())
    act(() => el.blur())
  }
  debounce()
  expect(sent).toEqual([])
})

it('debounces edits and preserves other values', async () => {
  const { sent, user, debounce } = renderForm(addonOf('nested'))
  const doc = addonOf('nested')
  await user.type(control('a.f'), 'hello')
  expect(sent).toEqual([])
  debounce()
  expect(sent).toEqual([{ values: { a: { ...(doc.values.a as object), f: 'hello' } } }])
})

it('keeps Extra values open when its text is emptied', async () => {
  const { sent, user, debounce } = renderForm(addonOf('flat', { values: { unknown: 1 } }))
  const area = screen.getByLabelText('YAML or JSON')
  await user.clear(area)
  debounce()
  expect(sent).toEqual([{ values: {} }])
  expect(area.closest('details')?.open).toBe(true)
})

it('does not call an input optional while the plan requires it, and does not move it', async () => {
  const host = {
    path: 'host',
    type: 'string',
    order: 0,
    secret: false,
    required: false,
    requiredInGroup: false,
  } as const
  const inputs = (state: 'unset' | 'missing' | 'set') => [{ ...host, requiredWhen: 'when mail is true', state }]
  const { user, answer } = renderForm(addonOf('flat', { inputs: inputs('unset'), groups: [], values: {} }))
  const heading = () => screen.getByRole('heading', { level: 3 }).textContent
  const field = control('host')
  expect(heading()).toBe('Optional')

  answer({ inputs: inputs('missing') })
  expect(heading()).toBe('Other inputs')
  await user.type(field, 'smtp')
  answer({ inputs: inputs('set'), values: { host: 'smtp' } })
  expect(heading()).toBe('Other inputs')
  expect(document.activeElement).toBe(field)
})

it('prunes empty groups on clear', async () => {
  const { sent, user, debounce } = renderForm(addonOf('contract-installed'))
  await user.clear(control('worker.replicas'))
  debounce()
  expect(sent).toEqual([{ values: {} }])
})

it('shows invalid input without sending it', async () => {
  const { sent, user, debounce } = renderForm(addonOf('contract-installed'))
  await user.clear(control('worker.replicas'))
  await user.type(control('worker.replicas'), '9')
  debounce()
  expect(sent).toEqual([])
  expect(control('worker.replicas').getAttribute('aria-invalid')).toBe('true')
  const message = control('worker.replicas').getAttribute('aria-describedby')?.split(' ')[0] ?? ''
  expect(document.getElementById(message)?.textContent).toBe('Value must be at most 4')
})

it('preserves integer enum values', async () => {
  const { sent, user, debounce } = renderForm(addonOf('enum-integer'))
  await user.selectOptions(control('level'), '3')
  await user.selectOptions(control('big'), '9007199254740993')
  debounce()
  expect(sent.at(-1)).toEqual({ values: { level: 3, big: 9007199254740993n } })
})

it('marks changed fields with current and new values', async () => {
  const { user, debounce } = renderForm(addonOf('contract-installed'))
  const field = control('worker.replicas').closest('.form-field') as HTMLElement
  expect(field.textContent).toContain('Set · Default: 1')
  await user.clear(control('worker.replicas'))
  await user.type(control('worker.replicas'), '3')
  debounce()
  expect(within(field).getByText('Changed')).toBeTruthy()
  expect(field.textContent).toContain('Current: 2 · New: 3 · Default: 1')
})

it('sends a secret on blur, then erases it', async () => {
  const { sent, user, container, answer } = renderForm(addonOf('contract'))
  const input = control('database.url')
  expect(input.type).toBe('password')
  expect(input.autocomplete).toBe('new-password')
  await user.type(input, 'canary-value')
  expect(sent).toEqual([])
  await user.click(screen.getByRole('button', { name: 'elsewhere' }))
  expect(sent).toEqual([{ secretValues: { 'database.url': 'canary-value' } }])
  expect(container.innerHTML).not.toContain('canary-value')
  expect(input.value).toBe('')
  const ref = { name: 'zaentrum-addon-example-values-1', key: 'database.url' }
  answer({ secretKeys: ['database.url'], secretRefs: { 'database.url': ref } })
  expect(control('database.url').textContent).toBe('Set')
  expect([...container.querySelectorAll('input')].every((i) => i.value !== 'canary-value')).toBe(true)
})

it('keeps the layout of a secret until the click that leaves it ends', async () => {
  const { user } = renderForm(addonOf('contract'))
  const input = control('database.url')
  await user.type(input, 'canary-value')
  await user.pointer({ keys: '[MouseLeft>]', target: screen.getByRole('button', { name: 'elsewhere' }) })
  expect(input.value).toBe('canary-value')
  await user.pointer('[/MouseLeft]')
  expect(input.value).toBe('')
})

it('cancels replacing a secret, then clears it', async () => {
  const { sent, user } = renderForm(addonOf('contract-installed'))
  expect(control('database.url').textContent).toBe('Set')
  await user.click(screen.getByRole('button', { name: 'Replace: Connection URL' }))
  await user.type(control('database.url'), 'half')
  await user.click(screen.getByRole('button', { name: 'Keep current: Connection URL' }))
  expect(sent).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Clear: Connection URL' }))
  expect(sent).toEqual([{ clearSecrets: ['database.url'] }])
})

it('labels generated secrets and offers existing Secrets', async () => {
  const secret = {
    name: 'zaentrum-addon-example-values-old',
    keys: ['config.key', 'database.url'],
    kept: true,
    generated: false,
    referenced: [],
    seen: true,
  }
  const { sent, user } = renderForm(addonOf('contract'), { kept: [secret] })
  expect(control('config.key').textContent).toBe('Generated')
  await user.click(screen.getByRole('button', { name: 'Use existing Secret: Connection URL' }))
  await user.click(screen.getByRole('button', { name: 'Use Secret' }))
  expect(sent).toEqual([{ secretRefs: { 'database.url': { name: secret.name, key: 'database.url' } } }])
})

it('collapses empty optional groups until they have errors', () => {
  const doc = addonOf('secrets-in-groups')
  const { container, answer } = renderForm(doc)
  const open = () =>
    [...container.querySelectorAll('details')]
      .filter((d) => d.open)
      .map((d) => d.querySelector('.form-group-title')?.textContent)
  expect(open()).toEqual(['Mail', 'vault'])
  answer({}, { errors: [{ path: 'tls.key', message: 'is required', missing: true }] })
  expect(open()).toEqual(['Mail', 'vault', 'tls'])
  // It is an error only if the user removed the deployed value.
  expect(control('tls.key').getAttribute('aria-invalid')).toBeNull()
  answer(
    {},
    {
      errors: [{ path: 'tls.key', message: 'is required', missing: true }],
      before: { values: {}, secretRefs: { 'tls.key': { name: 's' } } },
    },
  )
  expect(control('tls.key').getAttribute('aria-invalid')).toBe('true')
})

it('shows nested errors on their JSON field', () => {
  renderForm(addonOf('arrays-of-objects'), {
    errors: [{ path: 'mounts[0].path', message: 'is required', missing: true }],
  })
  const message = control('mounts').getAttribute('aria-describedby')?.split(' ')[0] ?? ''
  expect(document.getElementById(message)?.textContent).toBe('Value is invalid at item 1, path: is required')
})

it('does not save a secret when tabbing to its buttons', async () => {
  const { sent, user } = renderForm(addonOf('contract-installed'))
  await user.click(screen.getByRole('button', { name: 'Replace: Connection URL' }))
  await user.type(control('database.url'), 'half')
  await user.tab()
  expect(document.activeElement?.textContent).toBe('Multiline')
  await user.tab()
  expect(document.activeElement?.textContent).toBe('Keep current')
  expect(sent).toEqual([])
  await user.keyboard('{Enter}')
  expect(control('database.url').textContent).toBe('Set')
  await user.click(screen.getByRole('button', { name: 'Replace: Connection URL' }))
  await user.type(control('database.url'), 'whole{Enter}')
  expect(sent).toEqual([{ secretValues: { 'database.url': 'whole' } }])
})

it('does not save a secret on window blur', async () => {
  const { sent, user } = renderForm(addonOf('contract'))
  const input = control('database.url')
  await user.type(input, 'half')
  fireEvent.blur(input) // the input is still the active element
  expect(sent).toEqual([])
})

it('preserves pasted line breaks', async () => {
  const { sent, user, container, debounce } = renderForm(addonOf('secrets-in-groups'))
  container.querySelectorAll('details').forEach((d) => (d.open = true))
  await user.click(control('tls.key'))
  await user.paste('-----BEGIN KEY-----\r\ncanary\r\n-----END KEY-----\n')
  expect(control('tls.key').tagName).toBe('TEXTAREA')
  expect(container.innerHTML).not.toContain('canary')
  await user.click(screen.getByRole('button', { name: 'elsewhere' }))
  expect(sent).toEqual([{ secretValues: { 'tls.key': '-----BEGIN KEY-----\ncanary\n-----END KEY-----\n' } }])
  await user.type(control('smtp.password'), 'begun')
  await user.click(
    within(control('smtp.password').closest('.form-field') as HTMLElement).getByRole('button', { name: 'Multiline' }),
  )
  expect(control('smtp.password').tagName).toBe('TEXTAREA')
  expect(control('smtp.password').value).toBe('begun')
  await user.click(control('oidc.clientId'))
  await user.paste('one\ntwo')
  debounce()
  expect(sent.at(-1)).toEqual({ values: { oidc: { clientId: 'one\ntwo' } } })
})

it('hides a plain value at a secret path and converts it', async () => {
  const { sent, user, container } = renderForm(
    addonOf('contract', { values: { database: { url: 'canary', pool: 1 } } }),
  )
  expect(control('database.url').textContent).toBe('Set as a plain value')
  expect(container.innerHTML).not.toContain('canary')
  await user.click(screen.getByRole('button', { name: 'Convert to secret: Connection URL' }))
  expect(sent).toEqual([{ values: { database: { pool: 1 } }, secretValues: { 'database.url': 'canary' } }])
})

it('can clear secrets that the schema does not declare', async () => {
  const { sent, user } = renderForm(
    addonOf('nested', { secretRefs: { 'a.f': { name: 's', key: 'a.f' }, 'gone.path': { name: 's', key: 'x' } } }),
  )
  expect(control('a.f').textContent).toBe('Set')
  await user.click(screen.getByRole('button', { name: 'Clear: f' }))
  await user.click(screen.getByRole('button', { name: 'Clear: gone.path' }))
  expect(sent).toEqual([{ clearSecrets: ['a.f'] }, { clearSecrets: ['gone.path'] }])
})

it('shows group errors on a relevant field', () => {
  renderForm(addonOf('required-in-groups'), {
    before: { values: { base: { url: 'u' } }, secretRefs: {} },
    errors: [
      { path: 'base', message: 'is required', missing: true },
      { path: 'base.extra', message: 'is not in the schema (additionalProperties)' },
    ],
  })
  const message = (id: string) =>
    document.getElementById(document.getElementById(id)?.getAttribute('aria-describedby')?.split(' ')[0] ?? '')
      ?.textContent
  expect(message('input-base.url')).toBe('Value is missing: base is required')
  expect(message('inputs-rest')).toBe('Value is invalid at base.extra: is not in the schema (additionalProperties)')
})

it('edits extra values', () => {
  const { sent, debounce } = renderForm(addonOf('nested'))
  const rest = document.getElementById('inputs-rest') as HTMLTextAreaElement
  expect(rest.value).toBe('a:\n  b:\n    c:\n      unknown: 1\n  other: kept')
  fireEvent.change(rest, { target: { value: '{"more": [1, 9007199254740993]}' } })
  debounce()
  expect(sent).toEqual([{ values: { more: [1, 9007199254740993n], a: { b: { c: { d: 'deep' } } } } }])
})

describe.each([
  ['the values box', 'inputs-rest', (value: Values) => value],
  ['an object input', 'input-resources', (value: Values) => ({ resources: value })],
])('%s', (_, id, valuesWith) => {
  const editor = () => document.getElementById(id) as HTMLTextAreaElement
  const enter = (text: string) => {
    fireEvent.focus(editor())
    fireEvent.change(editor(), { target: { value: text } })
    fireEvent.blur(editor())
  }

  it('changes no other value or type when one value is edited', () => {
    const others = {
      strings: ['no', 'on', 'y', '1.20', '010', '1_000', '2026-01-01', 'null'],
      nothing: null,
      large: 9223372036854775807n,
      '<<': { merged: false },
      config: 'a = 1\nb = 2\n',
    }
    const { sent } = renderForm(addonOf('json', { values: valuesWith({ timeout: 30, ...others }) }))
    expect(editor().value).toContain('config: |\n  a = 1\n  b = 2')
    enter(editor().value.replace('timeout: 30', 'timeout: 60'))
    expect(sent).toEqual([{ values: valuesWith({ timeout: 60, ...others }) }])
  })

  it.each(['# A comment\nlimits: {cpu: 1}\n', '{"limits": {"cpu": 1}}'])('keeps %j until the value changes', (text) => {
    const { sent, answer } = renderForm(addonOf('json', { values: {} }))
    enter(text)
    expect(sent).toEqual([{ values: valuesWith({ limits: { cpu: 1 } }) }])
    expect(editor().value).toBe(text)
    answer({ values: valuesWith({ limits: { cpu: 2 } }) })
    expect(editor().value).toBe('limits:\n  cpu: 2')
  })

  it('reports invalid YAML without quoting it', () => {
    const { sent } = renderForm(addonOf('json', { values: {} }))
    enter('a: canary\na: 2')
    const error = editor().closest('.form-field')?.querySelector('.field-error')
    expect([error?.textContent, sent]).toEqual(['Value is not valid YAML at line 2, column 1: duplicate key', []])
  })
})

it('warns about a password among the extra values', () => {
  renderForm(addonOf('json', { values: { smtp: { host: 'mail', password: 'canary' } } }))
  expect(screen.getByText(/^These look like secrets, but are stored as plain values: smtp.password\./)).toBeTruthy()
})

it('adds an item to the default of a list', async () => {
  const list = { path: 'admins', type: 'json', listOf: 'string', state: 'chart', chartValue: ['root'] } as const
  const inputs = [{ ...list, required: false, requiredInGroup: false, secret: false, order: 0 }]
  const { sent, user, debounce } = renderForm(addonOf('flat', { inputs, groups: [], values: {} }))
  await user.click(control('admins'))
  debounce()
  expect(sent).toEqual([])
  fireEvent.change(screen.getByLabelText('item 2'), { target: { value: 'ada' } })
  debounce()
  expect(sent).toEqual([{ values: { admins: ['root', 'ada'] } }])
})

it('renders chart text without markup', () => {
  const { container } = renderForm(addonOf('odd-keys'))
  expect(screen.getByText('<b>Not markup</b>')).toBeTruthy()
  expect(container.querySelector('b')).toBeNull()
})

it('blocks editing while disabled', () => {
  const { container } = renderForm(addonOf('lists'), { disabled: true })
  for (const el of container.querySelectorAll<HTMLInputElement>(
    '.form-field input, .form-field textarea, .form-field select',
  ))
    expect(el.readOnly || el.disabled).toBe(true)
})

it('limits group indentation', () => {
  const path = Array.from({ length: 90 }, (_, i) => `g${i}`)
  const groups = path.map((_, i) => ({ path: path.slice(0, i + 1).join('.'), required: true }))
  const inputs = [
    {
      path: [...path, 'x'].join('.'),
      type: 'string' as const,
      required: true,
      requiredInGroup: true,
      secret: false,
      order: 0,
      group: path.join('.'),
    },
  ]
  const { container } = renderForm(addonOf('flat', { inputs, groups }))
  expect(container.querySelectorAll('.form-group:not(.deep)').length).toBe(5) // including the extra values group
  expect(container.querySelectorAll('.form-group.deep').length).toBe(86)
})

it('ignores a stale plan after setting a secret', () => {
  const doc = addonOf('contract', { observedGeneration: 3, generation: 3 })
  const inputs = (doc.inputs ?? []).map((i) => (i.path === 'database.url' ? { ...i, state: 'missing' as const } : i))
  const { answer, container } = renderForm({ ...doc, inputs, secretRefs: {}, secretKeys: [] })
  const field = () => control('database.url').closest('.form-field')?.textContent ?? ''
  expect(field()).toContain('Missing')
  answer({ inputs, secretRefs: { 'database.url': { name: 's' } }, secretKeys: ['database.url'] }, { stale: true })
  expect(field()).toContain('Set')
  expect(field()).not.toContain('Missing')
  answer({
    inputs,
    secretRefs: { 'database.url': { name: 's' } },
    secretKeys: ['database.url'],
    generation: 4,
    observedGeneration: 4,
  })
  expect(field()).toContain('Missing') // the plan is current, so the Secret really is missing
  expect(container).toBeTruthy()
})

it('neutralizes bidirectional control characters', () => {
  const mark = '\u202e'
  const groups = [{ path: 'g', required: true, title: `group${mark}x`, description: `of\u2066y` }]
  const inputs = [
    {
      path: 'g.a',
      type: 'string' as const,
      title: `title${mark}z`,
      description: `what\u200fever`,
      enum: [mark, `b${mark}`, 'b', '\u200b'],
      required: false,
      requiredInGroup: false,
      secret: false,
      order: 0,
      group: 'g',
    },
    {
      path: 'g.b',
      type: 'string' as const,
      title: mark,
      default: `c${mark}`,
      required: false,
      requiredInGroup: false,
      secret: false,
      order: 1,
      group: 'g',
    },
  ]
  const { container } = renderForm(addonOf('flat', { inputs, groups, values: {} }))
  expect(container.innerHTML).not.toMatch(/[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/)
  expect([...container.querySelectorAll('option')].slice(1).map((o) => o.textContent)).toEqual([
    '\\u202e',
    'b\\u202e',
    'b',
    '\\u200b',
  ])
  expect(screen.getByLabelText('title\ufffdz')).toBeTruthy()
  expect(screen.getByLabelText('b')).toBeTruthy() // an invisible title falls back to the key
})

it('shows chart defaults without sending them', async () => {
  const base = { required: false, requiredInGroup: false, secret: false, state: 'chart' as const }
  const inputs = [
    { ...base, path: 'on', type: 'boolean' as const, order: 0, chartValue: true },
    { ...base, path: 'n', type: 'integer' as const, order: 1, default: 7, chartValue: 1 },
    {
      ...base,
      path: 'level',
      type: 'string' as const,
      order: 2,
      enum: ['info', 'debug'],
      default: 'info',
      chartValue: 'info',
    },
    { ...base, path: 'l', type: 'json' as const, listOf: 'string' as const, order: 3, chartValue: ['a'] },
    { ...base, path: 'empty', type: 'string' as const, order: 4, chartValue: '' },
    { ...base, path: 'gone', type: 'boolean' as const, order: 5, state: 'unset' as const, chartValue: true },
  ]
  const { sent, user, debounce } = renderForm(addonOf('flat', { inputs, groups: [], values: {} }))
  const field = (path: string) => control(path).closest('.form-field')?.querySelector('.form-status')?.textContent
  const level = control('level') as unknown as HTMLSelectElement
  expect(control('on').checked).toBe(true)
  expect(field('on')).toBe('Default (on)')
  expect([control('n').placeholder, control('n').value]).toEqual(['Default: 1', ''])
  expect(field('n')).toBe('Schema default: 7')
  expect(level.selectedOptions[0]?.text).toBe('Default (info)')
  expect(field('level')).toBe('')
  expect(field('l')).toBe('Default (["a"])')
  expect(control('empty').placeholder).toBe('Default: ""')
  expect([control('gone').checked, control('gone').indeterminate]).toEqual([false, true])
  await user.type(control('n'), '3')
  debounce()
  expect(sent).toEqual([{ values: { n: 3 } }])
  expect(field('n')).toBe('Current: not set · New: 3 · Default: 1 · Schema default: 7')
  await user.click(control('on'))
  debounce()
  expect(sent.at(-1)).toEqual({ values: { n: 3, on: false } })
  await user.click(control('on'))
  debounce()
  expect(sent.at(-1)).toEqual({ values: { n: 3, on: true } })
  await user.click(screen.getByRole('button', { name: 'Clear: on' }))
  debounce()
  expect(sent.at(-1)).toEqual({ values: { n: 3 } })
  expect(control('on').checked).toBe(true)
})

it('shows the default immediately after clearing', async () => {
  const base = { required: false, requiredInGroup: false, secret: false, state: 'set' as const }
  const inputs = [
    { ...base, path: 'on', type: 'boolean' as const, order: 0, chartValue: true },
    { ...base, path: 'elsewhere', type: 'string' as const, order: 1, chartValue: 'x' },
  ]
  const { user, debounce, answer } = renderForm(addonOf('flat', { inputs, groups: [], values: { on: false } }))
  const field = (path: string) => control(path).closest('.form-field')?.querySelector('.form-status')?.textContent
  expect(control('on').checked).toBe(false)
  expect([field('on'), field('elsewhere')]).toEqual(['Set · Default: on', 'Not set'])
  await user.click(screen.getByRole('button', { name: 'Clear: on' }))
  debounce()
  expect(control('on').checked).toBe(true)
  expect(field('on')).toBe('Current: off · New: Default (on)')
  answer({ inputs, values: {} }, { stale: true })
  expect(control('on').checked).toBe(true)
})

it('does not invent unknown chart defaults', async () => {
  const base = { required: false, requiredInGroup: false, secret: false, state: 'chart' as const }
  const inputs = [
    { ...base, path: 'on', type: 'boolean' as const, order: 0 },
    { ...base, path: 'off', type: 'boolean' as const, order: 1, default: false },
    { ...base, path: 'n', type: 'integer' as const, order: 2, default: 7 },
  ]
  const { sent, user, debounce, container } = renderForm(addonOf('flat', { inputs, groups: [], values: {}, plan: {} }))
  const field = (path: string) => control(path).closest('.form-field')?.textContent ?? ''
  const box = control('on') as unknown as HTMLSelectElement
  expect([...box.options].map((o) => o.text)).toEqual(['Default', 'On', 'Off'])
  expect(box.selectedOptions[0]?.text).toBe('Default')
  expect(field('off')).toContain('Default · Schema default: off')
  expect(control('n').placeholder).toBe('Default')
  expect(field('n')).toContain('Schema default: 7')
  expect(container.querySelector('input[type=checkbox]')).toBeNull()
  await user.selectOptions(control('on'), 'Off')
  debounce()
  expect(sent).toEqual([{ values: { on: false } }])
  expect(field('on')).toContain('Current: not set · New: off')
  await user.click(screen.getByRole('button', { name: 'Clear: on' }))
  debounce()
  expect(sent.at(-1)).toEqual({ values: {} })
  expect(box.selectedOptions[0]?.text).toBe('Default')
})

it('omits the current value before the first install', async () => {
  const doc = addonOf('contract-installed', { suspended: true, phase: 'Planned' })
  delete doc.lastAppliedChart
  const { user, debounce } = renderForm(doc)
  const field = control('worker.replicas').closest('.form-field') as HTMLElement
  await user.clear(control('worker.replicas'))
  await user.type(control('worker.replicas'), '3')
  debounce()
  expect(field.textContent).toContain('New: 3 · Default: 1')
  expect(field.textContent).not.toContain('Current:')
  expect(within(field).queryByText('Changed')).toBeNull()
})

it('preserves inserted line breaks in fields and list items', async () => {
  const base = { required: false, requiredInGroup: false, secret: false }
  const inputs = [
    { ...base, path: 'ca', type: 'string' as const, order: 0 },
    { ...base, path: 'cas', type: 'json' as const, listOf: 'string' as const, order: 1 },
  ]
  const { sent, user, debounce } = renderForm(addonOf('flat', { inputs, groups: [], values: {} }))
  const pem = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n'
  const put = new InputEvent('beforeinput', { data: pem, inputType: 'insertText', cancelable: true, bubbles: true })
  act(() => void control('ca').dispatchEvent(put))
  expect(put.defaultPrevented).toBe(true)
  expect(control('ca').tagName).toBe('TEXTAREA')
  debounce()
  expect(sent.at(-1)).toEqual({ values: { ca: pem } })
  expect(control('ca').value).toBe(pem)
  await user.click(control('cas'))
  await user.click(screen.getByLabelText('item 1'))
  await user.paste(pem)
  debounce()
  expect(sent.at(-1)).toEqual({ values: { ca: pem, cas: [pem] } })
  expect(screen.getByLabelText('item 1').tagName).toBe('TEXTAREA')
})

it('distinguishes a blank row from an emptied list', async () => {
  const inputs = [
    {
      path: 'l',
      type: 'json' as const,
      listOf: 'string' as const,
      required: false,
      requiredInGroup: false,
      secret: false,
      order: 0,
    },
  ]
  const { sent, user, debounce } = renderForm(addonOf('flat', { inputs, groups: [], values: {} }))
  const field = () => control('l').closest('.form-field')?.textContent ?? ''
  await user.click(control('l'))
  await user.click(screen.getByRole('button', { name: 'elsewhere' }))
  debounce()
  await user.click(control('l'))
  await user.click(screen.getByRole('button', { name: 'Remove item 1' }))
  debounce()
  expect(sent).toEqual([])
  expect(field()).not.toContain('Changed')
  await user.click(control('l'))
  await user.type(screen.getByLabelText('item 1'), 'x')
  await user.click(screen.getByRole('button', { name: 'Remove item 1' }))
  debounce()
  expect(sent.at(-1)).toEqual({ values: { l: [] } })
  expect(field()).toContain('Current: not set · New: empty list')
})

it('marks invalid rows', async () => {
  const base = { required: false, requiredInGroup: false, secret: false }
  const inputs = [
    { ...base, path: 'ports', type: 'json' as const, listOf: 'integer' as const, order: 0 },
    { ...base, path: 'headers', type: 'json' as const, mapOf: 'string' as const, order: 1 },
    { ...base, path: 'ratio', type: 'number' as const, order: 2 },
    { ...base, path: 'name', type: 'string' as const, order: 3 },
    { ...base, path: 'memory', type: 'string' as const, examples: ['512Mi', '1.5Gi'], order: 4 },
  ]
  const values = { ports: [1, 2], headers: { a: 'x', b: 'y' } }
  const errors = [
    { path: 'ports[1]', message: 'must be at least 1024' },
    { path: 'headers.b', message: 'must not be empty' },
    { path: 'name', message: 'does not match the required pattern', patternMismatch: true },
    { path: 'memory', message: 'does not match the required pattern', patternMismatch: true },
  ]
  const { user, debounce } = renderForm(addonOf('flat', { inputs, groups: [], values }), { errors })
  const message = (path: string) => control(path).closest('.form-field')?.querySelector('.field-error')?.textContent
  const invalid = () =>
    [...document.querySelectorAll('.form-row [aria-invalid=true]')].map((el) => el.getAttribute('aria-label'))
  expect(message('ports')).toBe('Item 2 must be at least 1024')
  expect(message('headers')).toBe('Entry b must not be empty')
  expect(message('name')).toBe('Value does not match the required pattern')
  expect(message('memory')).toBe('Value must look like 512Mi or 1.5Gi')
  expect(invalid()).toEqual(['item 2', 'name of entry 2', 'entry 2'])
  await user.type(screen.getByLabelText('item 1'), 'x')
  await user.type(control('ratio'), '1,5')
  debounce()
  expect(message('ports')).toBe('Item 1 must be an integer')
  expect(message('ratio')).toBe('Value must be a number')
  expect(invalid()).toEqual(['item 1', 'name of entry 2', 'entry 2'])
})

it('lists required inputs first, and shows a pattern only as a last resort', () => {
  const base = {
    type: 'string' as const,
    required: false,
    requiredInGroup: false,
    secret: false,
    state: 'chart' as const,
    pattern: '^[0-9]+Gi$',
  }
  const inputs = [
    { ...base, path: 'memory', order: 0, description: 'The limit', examples: ['1Gi', '2Gi'] },
    { ...base, path: 'disk', order: 1, required: true },
  ]
  const { container } = renderForm(addonOf('flat', { inputs, groups: [], values: {} }))
  expect(container.querySelector('input')).toBe(control('disk'))
  expect(control('disk').closest('details')).toBeNull()
  expect(screen.getByText('The limit. Example: 1Gi or 2Gi').closest('details')?.open).toBe(false)
  expect(
    screen
      .getByText(/Matching/)
      .closest('.form-field')
      ?.contains(control('disk')),
  ).toBe(true)
  expect(screen.queryByText('Set to empty string')).toBeNull()
})
