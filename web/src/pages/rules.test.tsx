import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { FakeServer } from '../testing/fake-server'
import { fill, visit } from '../testing/visit'

it('finds the rules that have all words of a search', async () => {
  visit(new FakeServer(), { page: 'rules' })
  await fill('Search', 'HOSTPATH no-host')
  expect(screen.getByText('no-host-path')).toBeTruthy()
  expect(screen.queryByText('no-other-controllers')).toBeNull()
  await fill('Search', 'hostpath xyzzy')
  expect(screen.getByText('0 rules')).toBeTruthy()
  expect(screen.queryByRole('table')).toBeNull()
})
