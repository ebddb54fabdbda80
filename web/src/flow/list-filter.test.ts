import { expect, it } from 'vitest'
import type { Addon } from '../api/types'
import { healthProblem } from '../testing/problems'
import { matchesSearch } from './list-filter'

it.each(['Down', 'outage'])('finds only an outage by the badge %s', (query) => {
  const addon = { name: 'notes' } as Addon
  expect(matchesSearch(addon, query, [healthProblem('addon', 'notes', { outage: true })])).toBe(true)
  expect(matchesSearch(addon, query, [healthProblem('addon', 'notes', {})])).toBe(false)
})
