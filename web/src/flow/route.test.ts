import { expect, it } from 'vitest'
import { routeFacts } from './route'

it('quotes a role with a comma, so that it does not read as two', () => {
  const { Access } = routeFacts({ mode: 'Isolated', access: 'Roles', roles: ['editors, staff', 'hr'] })
  expect(Access).toBe('Users with the role "editors, staff" or hr')
})
