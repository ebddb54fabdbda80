import type { SecretRef, Service } from '../api/types'

// A binding is a reference to a Secret with a derived name. Keep in sync with api/services/v1alpha1/binding.go.

export type ServiceRef = Pick<Service, 'kind' | 'name'>

export const connectionKeys = ['uri', 'host', 'port', 'username', 'password', 'database', 'type']

export const serviceId = (s: ServiceRef) => `${s.kind}/${s.name}`

export function parseServiceId(id: string): ServiceRef {
  const [kind = '', name = ''] = id.split('/')
  return { kind, name }
}

export function bindingRef(addon: string, service: ServiceRef, key: string): SecretRef {
  return { name: `zaentrum-addon-${addon}-bind.${service.kind}.${service.name}`, key }
}

/** Returns KIND/NAME if the Secret is a binding. */
export function boundService(secret: Pick<SecretRef, 'name'> | undefined): string | undefined {
  return /^zaentrum-addon-[^.]+-bind\.([a-z]+\.[^.]+)$/.exec(secret?.name ?? '')?.[1]?.replace('.', '/')
}
