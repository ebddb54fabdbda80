import { act, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import type { AddonRoute, AutoUpdatePolicy } from '../api/types'
import { RouteForm } from '../form'
import { UnsavedTracker } from '../form/unsaved'
import { FakeServer } from '../testing/fake-server'
import { click, fill, visit } from '../testing/visit'

// The documents are Required, so a new field fails the type check until it is tested here.

it('saves every setting of automatic updates unchanged', async () => {
  const policy: Required<AutoUpdatePolicy> = {
    range: '^1.2',
    window: 'Sat 02:00-05:00',
    timeoutSeconds: 600,
    minAgeSeconds: 72 * 3600,
  }
  const server = new FakeServer()
  server.put('example', {
    lastAppliedChart: { ref: 'oci://example.org/example' },
    autoUpdate: { ...policy, skipped: 'a change is pending' },
  })
  visit(server, { page: 'addon', name: 'example' })
  expect(await screen.findByText('72 h')).toBeTruthy()
  await click('Edit automatic updates')
  await click('Save')
  await waitFor(() => expect(server.writes().map((request) => request.at(-1))).toEqual([policy]))
})

it('changes only the edited field of a route', async () => {
  const route: Required<AddonRoute> = {
    mode: 'Isolated',
    access: 'Roles',
    roles: ['family', 'cn=staff,dc=example'],
    publicPaths: ['/api'],
    signInPaths: ['/api/login'],
    oidcCallbacks: ['/callback'],
    passwords: true,
    passThrough: true,
    userHeader: 'X-User',
    groups: ['family'],
    clients: ['mobile'],
    peers: [{ namespace: 'monitoring', podLabels: { app: 'prometheus' } }],
  }
  const onChange = vi.fn()
  render(
    <RouteForm
      route={route}
      initial={undefined}
      host="example.org"
      disabled={false}
      unsaved={new UnsavedTracker()}
      onChange={onChange}
    />,
  )
  fireEvent.blur(screen.getByLabelText('User header'))
  expect(onChange).not.toHaveBeenCalled()
  await fill('User header', 'X-Name')
  fireEvent.blur(screen.getByLabelText('User header'))
  expect(onChange).toHaveBeenCalledWith({ route: { ...route, userHeader: 'X-Name' } })
})

it('keeps another user’s change of the route while a field is invalid', () => {
  const onChange = vi.fn()
  const props = { initial: undefined, host: 'example.org', disabled: false, unsaved: new UnsavedTracker(), onChange }
  const { rerender } = render(<RouteForm {...props} route={{ mode: 'Isolated', publicPaths: ['/pub'] }} />)
  fireEvent.change(screen.getByLabelText('Access'), { target: { value: 'Roles' } })

  rerender(<RouteForm {...props} route={{ mode: 'Isolated' }} />)
  fireEvent.change(screen.getByLabelText('Roles'), { target: { value: 'staff' } })
  fireEvent.blur(screen.getByLabelText('Roles'))
  expect(onChange.mock.calls).toEqual([[{ route: { mode: 'Isolated', access: 'Roles', roles: ['staff'] } }]])
})

it('keeps another user’s change of automatic updates', async () => {
  const server = new FakeServer()
  server.put('example', { lastAppliedChart: { ref: 'oci://example.org/example' }, autoUpdate: { range: '^1.2' } })
  visit(server, { page: 'addon', name: 'example' })
  await click('Edit automatic updates')
  fireEvent.change(screen.getByLabelText('Time window'), { target: { value: 'Sat 02:00-05:00' } })

  server.charts.set('example', { ...server.get('example'), autoUpdate: { range: '~1.2' } })
  act(() => server.notify('example'))
  await screen.findByText('~1.2, at any time')
  await click('Save')
  const saved = { range: '~1.2', window: 'Sat 02:00-05:00' }
  await waitFor(() => expect(server.writes().map((request) => request.at(-1))).toEqual([saved]))
})

it.each([
  ['1.5', 5400],
  ['', undefined],
])('sets the minimum age of automatic updates to %j hours', async (hours, minAgeSeconds) => {
  const server = new FakeServer()
  server.put('example', { autoUpdate: { range: '^1.2', minAgeSeconds: 259_200 } })
  visit(server, { page: 'addon', name: 'example' })
  await click('Edit automatic updates')
  expect(screen.getByLabelText<HTMLInputElement>('Minimum age in hours').value).toBe('72')
  await fill('Minimum age in hours', hours)
  await click('Save')
  await waitFor(() =>
    expect(server.writes().map((request) => request.at(-1))).toEqual([{ range: '^1.2', minAgeSeconds }]),
  )
})

it('keeps the whole policy if another user turns automatic updates off', async () => {
  const autoUpdate = { range: '~1.2', window: 'Sat 02:00-05:00', minAgeSeconds: 100, timeoutSeconds: 600 }
  const server = new FakeServer()
  server.put('example', { lastAppliedChart: { ref: 'oci://example.org/example', version: '1.2.0' }, autoUpdate })
  visit(server, { page: 'addon', name: 'example' })
  await click('Edit automatic updates')

  server.charts.set('example', { ...server.get('example'), autoUpdate: undefined })
  act(() => server.notify('example'))
  await click('Turn on')
  await waitFor(() => expect(server.writes().map((request) => request.at(-1))).toEqual([autoUpdate]))
})
