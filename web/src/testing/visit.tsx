import { fireEvent, render, screen, waitFor } from '@testing-library/react'
import { vi } from 'vitest'
import { AuthenticatedApp } from '../app'
import { pathOf, RouterProvider, type Route } from '../router'
import { Announcer } from '../ui'
import type { FakeServer } from './fake-server'

/** Renders a route as a signed-in admin. The suffix is a query or fragment. */
export function visit(instance: FakeServer, to: Route, suffix = '') {
  window.history.replaceState(null, '', pathOf(to) + suffix)
  vi.stubGlobal('fetch', instance.fetch)
  const session = {
    token: () => 'token',
    renew: () => Promise.resolve('token'),
    ended: vi.fn(),
    signOut: vi.fn(() => Promise.resolve()),
    signInAsOther: vi.fn(() => Promise.resolve()),
  }
  const shown = render(
    <Announcer>
      <RouterProvider>
        <AuthenticatedApp session={session} userName="ada" />
      </RouterProvider>
    </Announcer>,
  )
  return { ...shown, session }
}

/** Waits until the page's heading has focus. */
export async function waitForPage(title: string | RegExp) {
  const heading = await screen.findByRole('heading', { level: 1, name: title })
  await waitFor(() => {
    if (document.activeElement !== heading) throw new Error('focus is elsewhere')
  })
}

/** Sets the value of a form control as soon as it appears. */
export async function fill(label: string | RegExp, value: string) {
  fireEvent.change(await screen.findByLabelText(label), { target: { value } })
}

/** Clicks a button as soon as it is enabled. */
export async function click(name: string) {
  const enabled = () =>
    screen.getByRole('button', { name: (text, el) => text === name && !el.hasAttribute('aria-disabled') })
  fireEvent.click(await waitFor(enabled))
}

/** Selects an entry in an addon's menu of actions. */
export async function selectAction(addon: string, action: string) {
  await click(`Actions for ${addon}`)
  fireEvent.click(screen.getByText(action, { selector: '.menu a, .menu button' }))
}

/** Returns all text in the DOM, inputs, URL and storage, for leak checks. */
export function allPageText(): string {
  const typed = [...document.querySelectorAll<HTMLInputElement>('input, textarea')].map((e) => e.value)
  return [
    document.documentElement.outerHTML,
    ...typed,
    window.location.href,
    ...kept(sessionStorage),
    ...kept(localStorage),
  ].join('\n')
}

function kept(storage: Storage): string[] {
  return Array.from({ length: storage.length }, (_, i) => storage.getItem(storage.key(i) ?? '') ?? '')
}
