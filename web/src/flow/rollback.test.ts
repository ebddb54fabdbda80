import { expect, it } from 'vitest'
import type { Rollback } from '../api/types'
import { FakeServer } from '../testing/fake-server'
import { applyChange } from './draft'
import { rollbackDraft, withSecretsKept } from './rollback'

it('keeps the user’s edits when it switches to the revision’s secrets', () => {
  const server = new FakeServer()
  server.put('example')
  const earlier = { name: 'zaentrum-addon-example-values-old' }
  const rollback: Rollback = {
    name: 'example',
    target: { chart: { ref: '' }, values: {}, secretRefs: {}, installedAt: '', ready: true },
    patch: { version: '0.9.0', secretRefs: { password: earlier, token: earlier } },
    notes: [],
    keepSecrets: { patch: { version: '0.9.0' }, notes: [] },
  }
  const edits = { values: { level: 'debug' }, secretValues: { password: 'typed' } }
  const edited = applyChange(rollbackDraft(server.get('example'), rollback), edits)
  expect(edited && withSecretsKept(edited, false).patch).toEqual({
    version: '0.9.0',
    secretRefs: { token: earlier },
    ...edits,
  })
})
