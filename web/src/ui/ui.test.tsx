import { fireEvent, render, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { Button, count, TextInput } from '.'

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
  expect(document.getElementById(button.getAttribute('aria-describedby') ?? '')?.textContent).toBe('The plan is refused')
})

it('a field announces its error before its help', () => {
  render(<TextInput id="in" label="Version" help="of the chart" error="is missing" />)
  const input = screen.getByLabelText('Version')
  expect(input.getAttribute('aria-invalid')).toBe('true')
  expect(input.getAttribute('aria-describedby')).toBe('in-error in-help')
})

it('count pluralizes', () => {
  expect([count(1, 'object'), count(0, 'object')]).toEqual(['1 object', '0 objects'])
})
