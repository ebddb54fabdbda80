import { expect, it } from 'vitest'
import { deleteSecretsCommand } from './kept-secrets'

const unconfirmed = { addon: 'notes', kind: 'Secret', name: 'a', namespace: 'zae', createdAt: '2026-01-02T03:04:05Z' }
const secret = { ...unconfirmed, onlySecrets: true }
const pvc = { ...unconfirmed, kind: 'PersistentVolumeClaim' }

it.each([
  ['only Secrets remain', [secret, { ...secret, name: 'b' }], 'kubectl delete secret a b -n zae'],
  ['another addon has a PVC', [secret, { ...pvc, addon: 'wiki' }], 'kubectl delete secret a -n zae'],
  ['a PVC remains', [pvc, secret], undefined],
  ['a datastore may remain', [unconfirmed], undefined],
  ['nothing remains', [], undefined],
])('decides on the command if %s', async (_, objects, command) => {
  expect(await deleteSecretsCommand({ kept: () => Promise.resolve({ objects }) }, 'notes')).toBe(command)
})

it('returns no command if the list cannot be read', async () => {
  expect(await deleteSecretsCommand({ kept: () => Promise.reject(new Error('down')) }, 'notes')).toBeUndefined()
})
