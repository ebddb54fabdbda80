import { fireEvent, render, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { Button, count, Table, TextInput } from '.'
import { AppIcon } from './app-icon'
import { sentence, withLocalTimes } from './text'

it('a disabled button exposes its reason and ignores clicks', () => {
  const press = vi.fn()
  render(
    <Button onClick={press} showReason disabledReason="The plan is refused">
      Install
    </Button>,
  )
  const button = screen.getByRole('button', { name: 'Install' })
  fireEvent.click(button)
  expect(press).not.toHaveBeenCalled()
  expect(button.getAttribute('aria-disabled')).toBe('true')
  expect(document.getElementById(button.getAttribute('aria-describedby') ?? '')?.textContent).toBe(
    'The plan is refused',
  )
})

it('a field announces its error before its help', () => {
  render(<TextInput id="in" label="Version" help="of the chart" error="is missing" />)
  const input = screen.getByLabelText('Version')
  expect(input.getAttribute('aria-invalid')).toBe('true')
  expect(input.getAttribute('aria-describedby')).toBe('in-error in-help')
})

it('a table omits a column without content', () => {
  const columns = { Count: (n: number) => n, Note: (n: number) => (n > 0 ? 'some' : ''), Empty: () => '' }
  render(<Table label="Counts" rows={[0, 1]} rowKey={String} columns={columns} />)
  expect(screen.getAllByRole('row').map((row) => row.textContent)).toEqual(['CountNote', '0–', '1some'])
})

it('timestamps are shown in local time, except in a command', () => {
  const time = '2027-01-01T03:00:00Z'
  expect(withLocalTimes(`due at ${time}; pass --at ${time}`)).toBe(
    `due at ${new Date(time).toLocaleString()}; pass --at ${time}`,
  )
})

it('an application without an icon has its initial in its own color', () => {
  const { container } = render(
    ['Wiki', 'Words', 'Wiki'].map((title, i) => <AppIcon key={i} name={undefined} title={title} />),
  )
  const [first, other, same] = [...container.querySelectorAll('span')].map((e) => e.style.getPropertyValue('--hue'))
  expect(container.textContent).toBe('WWW')
  expect(first).toBe(same)
  expect(first).not.toBe(other)
})

it('count pluralizes', () => {
  expect([count(1, 'object'), count(0, 'object')]).toEqual(['1 object', '0 objects'])
})

it('does not capitalize a key of the values', () => {
  const warning = "config is not in the chart's schema or values.yaml, and may have no effect"
  expect(sentence(warning)).toBe(warning)
})
