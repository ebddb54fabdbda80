import { act, fireEvent, render, screen } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import { base, Link, pathOf, routeOf, RouterProvider, useRouter, type Route } from './router'

beforeEach(() => window.history.replaceState(null, '', `${base}/`))

describe('routes', () => {
  it.each<Route>([
    { page: 'list' },
    { page: 'add' },
    { page: 'addon', name: 'example' },
    { page: 'plan', name: 'example' },
    { page: 'upgrade', name: 'add' },
    { page: 'values', name: 'rules' },
    { page: 'remove', name: 'a-b' },
    { page: 'setup', name: 'a' },
    { page: 'rules' },
    { page: 'rule', id: 'no-host-path' },
    { page: 'signed-in' },
    { page: 'signed-out' },
  ])('round-trips $page', (route) => {
    expect(routeOf(pathOf(route))).toEqual(route)
  })

  it.each([
    '/',
    '/portal/settings/addonsx',
    `${base}/nothing`,
    `${base}/addon/a/b`,
    `${base}/addon/a/plan/b`,
    `${base}/add/x`,
    `${base}/rules/a/b`,
    `${base}/addon/%zz`,
  ])('treats %s as not found', (path) => {
    expect(routeOf(path)).toEqual({ page: 'not-found' })
  })

  it('escapes names', () => {
    expect(routeOf(pathOf({ page: 'addon', name: 'a/b?c' }))).toEqual({ page: 'addon', name: 'a/b?c' })
  })
})

function Where() {
  return <p>{useRouter().route.page}</p>
}

describe('Link', () => {
  const page = () =>
    render(
      <RouterProvider>
        <Where />
        <Link to={{ page: 'rules' }}>rules</Link>
      </RouterProvider>,
    )

  it('navigates without a reload', async () => {
    page()
    fireEvent.click(screen.getByRole('link'))
    expect(screen.getByText('rules', { selector: 'p' })).toBeTruthy()
    expect(window.location.pathname).toBe(`${base}/rules`)
    await act(async () => {
      window.history.back()
      await new Promise((done) => window.addEventListener('popstate', done, { once: true }))
    })
    expect(screen.getByText('list')).toBeTruthy()
  })

  it('leaves modified clicks to the browser', () => {
    page()
    const link = screen.getByRole('link')
    let left = false
    const browser = (e: Event) => {
      left = !e.defaultPrevented
      e.preventDefault()
    }
    window.addEventListener('click', browser)
    fireEvent.click(link, { ctrlKey: true })
    window.removeEventListener('click', browser)
    expect(left).toBe(true)
    expect(screen.getByText('list')).toBeTruthy()
  })
})
