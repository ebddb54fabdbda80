import { render, screen } from '@testing-library/react'
import { lazy, Suspense } from 'react'
import { beforeEach, expect, it, vi } from 'vitest'
import { ErrorBoundary } from './error-boundary'
import { RouterProvider } from './router'
import { fakeClock } from './testing/clock'
import { Announcer } from './ui'

beforeEach(fakeClock)

it('reports a failed lazy import and resets on navigation', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined)
  const Gone = lazy(() =>
    Promise.reject<{ default: () => null }>(new TypeError('failed to fetch dynamically imported module')),
  )
  const page = (of: string, what: React.ReactNode) => (
    <Announcer>
      <RouterProvider>
        <ErrorBoundary key={of}>
          <Suspense>{what}</Suspense>
        </ErrorBoundary>
      </RouterProvider>
    </Announcer>
  )
  const { rerender } = render(page('/a', <Gone />))
  expect(await screen.findByText('This page failed to load')).toBeTruthy()
  rerender(page('/a', <p>fine</p>))
  expect(screen.getByRole('button', { name: 'Reload' })).toBeTruthy()
  rerender(page('/b', <p>fine</p>))
  expect(screen.getByText('fine')).toBeTruthy()
})
