import { fireEvent, render, screen, waitFor } from '@testing-library/react'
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
