// `npm run generate` writes schema.gen.ts from docs/openapi.yaml.
import type { AddonChart, Input, PatchRequest } from './schema.gen'

export type * from './schema.gen'

/** Integers outside JavaScript's safe range are bigints at runtime, here and in an Input's limits (see json.ts). */
export type Values = AddonChart['values']

export type Phase = AddonChart['phase']
export type AddonRoute = NonNullable<AddonChart['route']>
export type InputType = Input['type']
export type InputState = NonNullable<Input['state']>

/** The part of a patch that the form edits. */
export type Change = Pick<PatchRequest, 'values' | 'secretValues' | 'secretRefs' | 'clearSecrets' | 'route'>

/** The page's config.json, which is not part of the API. */
export interface PageConfig {
  issuer: string
  clientId: string
  /** Separated by spaces. */
  scope?: string
  /** The server's source of claims, which determines the bearer token. */
  claimsFrom?: 'access-token' | 'id-token' | 'userinfo'
  /** The origins of isolated addons, with * for the name. */
  appOrigins?: string
  /** Whether the issuer is the bundled provider. */
  bundled?: boolean
}
