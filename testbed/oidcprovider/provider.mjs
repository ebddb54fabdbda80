// Runs oidc-provider on a free loopback port and prints its address. The argument is Options from provider.go, as JSON.
import { generateKeyPair, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { promisify } from 'node:util'
import Provider from 'oidc-provider'

const o = JSON.parse(process.argv[2])
const server = createServer().listen(0, '127.0.0.1')
server.keepAliveTimeout = 0 // on a busy machine, closing an idle connection races with its reuse
await once(server, 'listening')
const address = `127.0.0.1:${server.address().port}`

const groupsOf = (user) => {
  if (user === 'many') return ['zaentrum-admin', ...Array.from({ length: 200 }, (_, i) => `a-department-with-a-rather-long-name-${i}`)]
  return user === 'admin' ? [o.AdminRole || 'zaentrum-admin'] : ['users']
}
const rolesOf = (user) => (o.Groups ? { groups: groupsOf(user) } : { realm_access: { roles: groupsOf(user) } })
const key = async (...args) => {
  const { privateKey } = await promisify(generateKeyPair)(...args)
  return privateKey.export({ format: 'jwk' })
}
const algorithm = o.Algorithm || 'RS256'
const sign = algorithm.startsWith('HS') ? { alg: algorithm, key: Buffer.alloc(32, 1) } : { alg: algorithm }
const page = `${o.PortalURL}/portal/settings/addons`
const refresh = o.NoRefresh ? [] : ['refresh_token']

const provider = new Provider(o.Issuer || `http://${address}`, {
  clients: [
    {
      client_id: o.ClientID || 'zae',
      application_type: 'native',
      token_endpoint_auth_method: 'none',
      grant_types: ['authorization_code', 'urn:ietf:params:oauth:grant-type:device_code', ...refresh],
      redirect_uris: [o.RedirectURI || 'http://127.0.0.1/callback'],
    },
    {
      client_id: 'zaentrum-web',
      token_endpoint_auth_method: 'none',
      grant_types: ['authorization_code', ...refresh],
      redirect_uris: [`${page}/signed-in`],
      post_logout_redirect_uris: [`${page}/signed-out`],
    },
  ],
  jwks: { keys: [await key('rsa', { modulusLength: 2048 }), await key('ec', { namedCurve: 'P-384' })] },
  cookies: { keys: [randomUUID()] },
  claims: { openid: ['sub'], profile: ['name', 'groups', 'realm_access'] },
  conformIdTokenClaims: !o.RolesInIDToken,
  clientBasedCORS: (_, origin) => origin === o.PortalURL,
  ttl: { AccessToken: o.TokenSeconds || 3600, IdToken: o.TokenSeconds || 3600 },
  findAccount: (_, user) => ({ accountId: user, claims: () => ({ sub: user, name: `${user} (name)`, ...rolesOf(user) }) }),
  extraTokenClaims: (_, { accountId }) => ({ name: `${accountId} (name)`, ...(o.RolesInIDToken ? {} : rolesOf(accountId)) }),
  features: {
    deviceFlow: { enabled: true },
    revocation: { enabled: true },
    resourceIndicators: {
      enabled: !o.Opaque,
      defaultResource: () => 'urn:zae:api',
      useGrantedResource: () => true,
      getResourceServerInfo: () => ({ scope: 'profile', audience: 'zae-api', accessTokenFormat: 'jwt', jwt: { sign } }),
    },
  },
})
provider.proxy = true
provider.use(async (ctx, next) => {
  await next()
  if (typeof ctx.body === 'string') ctx.body = ctx.body.replace(/@import url\([^)]*\);/g, '') // a web font
})
provider.on('grant.success', (ctx) => console.log(`grant=${ctx.oidc.params.grant_type} client=${ctx.oidc.client.clientId}`))
server.on('request', provider.callback())
console.log(`listening on ${address}`)
process.stdin.on('end', () => process.exit()).resume()
