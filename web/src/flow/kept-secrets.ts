import type { Api } from '../api/client'

/**
 * Returns the command that deletes a removed addon's kept Secrets by name. There is none unless the server confirms that
 * no PVC or datastore remains, because their content may be encrypted with those Secrets.
 */
export async function deleteSecretsCommand(api: Pick<Api, 'kept'>, addon: string): Promise<string | undefined> {
  // The removal has succeeded, so a failure only omits the hint.
  const kept = await api.kept().catch(() => undefined)
  const leftovers = kept?.objects.filter((object) => object.addon === addon) ?? []
  const namespace = leftovers[0]?.namespace
  const onlySecrets = leftovers.every((object) => object.kind === 'Secret' && object.onlySecrets)
  if (!namespace || !onlySecrets) return undefined
  return `kubectl delete secret ${leftovers.map((object) => object.name).join(' ')} -n ${namespace}`
}
