import { expect, it } from 'vitest'
import type { Addon } from '../api/types'
import { healthProblem } from '../testing/problems'
import { matchesFilter, matchesSearch, rank } from './list-filter'

it.each(['Down', 'outage'])('finds only an outage by the badge %s', (query) => {
  const addon = { name: 'notes' } as Addon
  expect(matchesSearch(addon, query, [healthProblem('addon', 'notes', { outage: true })])).toBe(true)
  expect(matchesSearch(addon, query, [healthProblem('addon', 'notes', {})])).toBe(false)
})

it.each([
  ['an outage during a change', { outage: true, severity: 'info' }, true, 0],
  ['a silenced outage', { outage: true, severity: 'info', silencedUntil: '2030-01-01T00:00:00Z' }, false, 3],
  ['a warning', {}, true, 1],
  ['other information', { severity: 'info' }, false, 3],
] as const)('filters and sorts an addon with %s', (_, parts, needsAttention, position) => {
  const addon = { name: 'notes' } as Addon
  const problems = [healthProblem('addon', 'notes', parts)]
  expect(matchesFilter(addon, 'attention', problems)).toBe(needsAttention)
  expect(rank(addon, problems)).toBe(position)
})
