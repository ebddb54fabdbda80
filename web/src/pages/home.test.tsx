import { fireEvent, screen, within } from '@testing-library/react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { Tile } from '../api/types'
import { pathOf } from '../router'
import { fakeClock } from '../testing/clock'
import { FakeServer, json, problem } from '../testing/fake-server'
import { click, visit, waitForPage } from '../testing/visit'

let server: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  server = new FakeServer()
})

const tile = (title: string, more: Partial<Tile> = {}): Tile => ({
  key: title,
  app: title,
  title,
  target: `/portal/app/${title}/`,
  ord: 0,
  ...more,
})

function withoutRole() {
  server.always('GET /me', () => json({ isAdmin: false }))
  server.always('GET /addon', () => problem(403, 'forbidden', 'this needs the role zaentrum-admin'))
}

describe('the home page', () => {
  it('shows a user without a role their tiles by space', async () => {
    withoutRole()
    server.tiles = [
      tile('Miniflux', { target: 'https://miniflux.apps.example.org/', icon: 'rss', description: 'Feed reader' }),
      tile('notes', { icon: 'constructor', space: { key: 'work', title: 'At work', ord: 1 } }),
    ]
    visit(server, { page: 'home' })
    const link = await screen.findByRole('link', { name: 'Miniflux', description: 'Feed reader' })
    expect(link.getAttribute('href')).toBe('https://miniflux.apps.example.org/')
    expect(link.closest('li')?.querySelector('svg')).not.toBeNull()
    const work = within(screen.getByRole('region', { name: 'At work' }))
    expect(work.getByRole('link').getAttribute('href')).toBe('/portal/app/notes/')
    expect(work.getByText('N')).toBeTruthy()
    expect(screen.queryByRole('link', { name: 'Settings' })).toBeNull()
    expect(server.requests.map((r) => r.path).sort()).toEqual(['/me', '/passwords', '/tiles'])
  })

  it.each([
    'javascript:alert(1)',
    'data:text/html,x',
    '//example.org',
    '/\\example.org',
    '/\t/example.org',
    'notes',
    '',
  ])('does not link to %j', async (target) => {
    server.tiles = [tile('notes', { target })]
    visit(server, { page: 'home' })
    await screen.findByText('This tile has an invalid address')
    expect(screen.queryByRole('link', { name: 'notes' })).toBeNull()
  })

  it.each([false, true])('links to the settings (viewer: %s)', async (isViewer) => {
    server.isViewer = isViewer
    visit(server, { page: 'home' })
    await screen.findByText('No applications yet')
    expect((await screen.findByRole('link', { name: 'Settings' })).getAttribute('href')).toBe(pathOf({ page: 'list' }))
    expect(screen.queryAllByRole('link', { name: 'Add an addon' }).length).toBe(isViewer ? 0 : 1)
  })

  it('marks an application that is down', async () => {
    server.tiles = [tile('notes', { down: true }), tile('wiki')]
    visit(server, { page: 'home' })
    expect((await screen.findByText('Not available')).closest('li')?.textContent).toContain('notes')
  })

  it('shows a new password once, and revokes one', async () => {
    const passwords = [{ id: 'a1', addon: 'git', name: 'laptop', createdAt: '2026-01-01T00:00:00Z' }]
    const addons = [{ name: 'git', title: 'Git', url: 'https://git.apps.example.org', help: 'Clone <b>it</b>.' }]
    server.always('GET /passwords', () => json({ passwords, addons, lifetimeSeconds: 7_776_000 }))
    server.once('POST /passwords', () => problem(503, 'busy', 'try later'))
    server.once('POST /passwords', () => json({ id: 'b2', username: 'ada', password: 'zaepw_new' }))
    server.once('DELETE /passwords', () => json({ revoked: 1 }))
    visit(server, { page: 'home' })
    await screen.findByText(/every 90 days/)
    await click('Create a password')
    fireEvent.change(screen.getByLabelText('Client'), { target: { value: 'phone' } })
    await click('Create')
    await screen.findByText('Try later')
    await click('Create')
    await screen.findByDisplayValue('zaepw_new')
    expect(screen.getByText('Clone <b>it</b>.')).toBeTruthy()
    await click('Done')
    expect(screen.queryByDisplayValue('zaepw_new')).toBeNull()
    await click('Revoke laptop for git')
    await click('Revoke')
    await expect
      .poll(() => server.writes().slice(1))
      .toEqual([
        ['POST /passwords', { addon: 'git', name: 'phone' }],
        ['DELETE /passwords?id=a1', undefined],
      ])
  })

  it('retries after an error', async () => {
    server.tiles = [tile('notes')]
    server.once('GET /tiles', () => problem(503, 'busy', 'try later'))
    visit(server, { page: 'home' })
    await click('Try again')
    await screen.findByRole('link', { name: 'notes' })
  })

  it('is where the settings lead a user without a role', async () => {
    withoutRole()
    const { session } = visit(server, { page: 'values', name: 'alpha' })
    await waitForPage('Home')
    expect(window.location.pathname).toBe(pathOf({ page: 'home' }))
    expect(screen.getByText('This needs the role zaentrum-admin')).toBeTruthy()
    await click('Sign in as another user')
    await expect.poll(() => session.signInAsOther).toHaveBeenCalledWith(pathOf({ page: 'values', name: 'alpha' }))
    expect(server.writes()).toEqual([[expect.stringMatching(/^DELETE \/sessions\?browser=\w+$/), undefined]])
  })
})

describe('opening an isolated addon', () => {
  const suffix = '?challenge=abc&to=%2Fentry%3Fid%3D1#top'

  /** Records redirects, which jsdom does not implement. */
  function open() {
    const shown = visit(server, { page: 'open', name: 'miniflux' }, suffix)
    const replace = vi.fn()
    const { pathname, search, hash } = window.location
    vi.stubGlobal('location', { pathname, search, hash, replace })
    return { ...shown, replace }
  }

  it('redirects any user to its host and keeps the fragment', async () => {
    withoutRole()
    server.once('POST /sessions', () => problem(503, 'busy', 'try later'))
    server.once('POST /sessions', () => json({ url: 'https://miniflux.apps.example.org/.zae/callback?code=1' }))
    const { replace } = open()
    await click('Try again')
    await expect
      .poll(() => replace.mock.calls)
      .toEqual([['https://miniflux.apps.example.org/.zae/callback?code=1#top']])
    expect(server.writes().at(-1)).toEqual([
      'POST /sessions',
      { addon: 'miniflux', challenge: 'abc', to: '/entry?id=1' },
    ])
  })

  it('offers a refused user to switch accounts', async () => {
    server.always('POST /sessions', () => problem(403, 'forbidden', 'miniflux requires the role readers'))
    const { session, replace } = open()
    await screen.findByRole('heading', { name: 'You do not have access to miniflux' })
    await click('Sign in as another user')
    await expect
      .poll(() => session.signInAsOther)
      .toHaveBeenCalledWith(pathOf({ page: 'open', name: 'miniflux' }) + suffix)
    expect(replace).not.toHaveBeenCalled()
  })

  it('links to the home page if there is no such addon', async () => {
    server.always('POST /sessions', () => problem(404, 'not-found', 'addon miniflux not found'))
    open()
    await screen.findByRole('heading', { name: 'Cannot open miniflux' })
    expect(screen.getByRole('link', { name: 'Home' })).toBeTruthy()
  })
})

describe('signing out', () => {
  it.each(['Try again', 'Sign out anyway'])(
    'reports that addon sessions were not ended, and offers to %s',
    async (choice) => {
      server.once('DELETE /sessions', () => problem(503, 'busy', 'the database is unavailable'))
      const { session } = visit(server, { page: 'home' })
      await click('Sign out')
      await screen.findByText('The database is unavailable')
      expect(session.signOut).not.toHaveBeenCalled()
      await click(choice)
      await expect.poll(() => session.signOut).toHaveBeenCalledOnce()
      expect(server.writes().length).toBe(choice === 'Try again' ? 2 : 1)
    },
  )
})
