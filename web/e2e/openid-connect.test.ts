// Real clients sign in through their addons' issuers: ZAE_TEST_ALL=1 make test-node RUN=TestOpenIDConnect
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import * as openid from 'openid-client'
import { describe, expect, test } from 'vitest'
import { browserFixture, giteaErrors, waitVisible, type Visitor } from './browser'
import { eventually } from './testbed'

const visit = browserFixture()
const originOf = (addon: string) => `https://${addon}.apps.zae.test`
const kubectl = async (args: string) =>
  (await promisify(execFile)('kubectl', ['-n', 'zaentrum', ...args.split(' ')])).stdout
const clientSecret = async () => atob(await kubectl('get secret static -o jsonpath={.data.OAUTH2_CLIENT_SECRET}'))
const issuer = `${originOf('static')}/.zae/oidc`

/** Returns the name of the account, and whether it is an admin's. */
async function signInToGitea(v: Visitor, user: string): Promise<[string | null, boolean]> {
  await v.page.goto(`${originOf('gitea')}/user/login`)
  await v.page.locator('a[href="/user/oauth2/zae"]').click()
  await v.button(`Sign in as ${user}`).click()
  const name = await v.page.locator('#navbar .user-menu .header strong').textContent()
  return [name, (await v.page.goto(`${originOf('gitea')}/-/admin`))?.status() === 200]
}

function signIns(): void {
  test('Gitea gets an admin, and then a user in the same browser', async () => {
    const v = await visit()
    v.expected.push(/Manifest|EventSource/, giteaErrors)
    expect(await signInToGitea(v, 'admin')).toEqual(['admin', true])
    await v.go('/home')
    await v.button('Sign out').click()
    await waitVisible(v.heading('Signed out'))
    // The other replica may have cached the session.
    await eventually('both replicas have ended the session', async () => {
      const all = await Promise.all([1, 2, 3, 4].map(() => v.context.request.get(`${originOf('gitea')}/.zae/session`)))
      return all.every((response) => response.status() === 401)
    })
    expect(await signInToGitea(v, 'viewer')).toEqual(['viewer', false])
  })

  test('Miniflux gets the user of the session', async () => {
    const v = await visit()
    v.expected.push(/Manifest/)
    await v.page.goto(originOf('miniflux'))
    await v.button('Sign in as viewer').click()
    await v.page.locator('a[href="/oauth2/oidc/redirect"]').click()
    await v.page.waitForURL(`${originOf('miniflux')}/unread`)
    await v.page.goto(`${originOf('miniflux')}/keys`)
    expect(await v.page.locator('.panel li', { hasText: 'Username' }).locator('strong').innerText()).toBe('viewer')
  })

  test('openid-client verifies an admitted user, and another gets no code', async () => {
    const config = await openid.discovery(new URL(issuer), 'static', await clientSecret())
    openid.enableNonRepudiationChecks(config)
    const checks = {
      pkceCodeVerifier: openid.randomPKCECodeVerifier(),
      expectedState: openid.randomState(),
      expectedNonce: openid.randomNonce(),
    }
    const url = openid.buildAuthorizationUrl(config, {
      redirect_uri: `${originOf('static')}/callback.html`,
      scope: 'openid profile',
      state: checks.expectedState,
      nonce: checks.expectedNonce,
      code_challenge: await openid.calculatePKCECodeChallenge(checks.pkceCodeVerifier),
      code_challenge_method: 'S256',
    })
    const open = async (user: string, shows: string) => {
      const v = await visit()
      await v.page.goto(url.href)
      await v.button(`Sign in as ${user}`).click()
      await waitVisible(v.page.getByText(shows))
      return new URL(v.page.url())
    }
    const callback = await open('admin', 'Callback')
    const tokens = await openid.authorizationCodeGrant(config, callback, checks)
    const admin = { preferred_username: 'admin', zae_roles: ['admin', 'user'] }
    expect(tokens.claims()).toMatchObject(admin)
    expect(await openid.fetchUserInfo(config, tokens.access_token, tokens.claims()?.sub ?? '')).toMatchObject(admin)
    await expect(openid.authorizationCodeGrant(config, callback, checks)).rejects.toMatchObject({
      error: 'invalid_grant',
    })
    await open('viewer', 'do not have a role')
  })
}

describe('with two replicas', signIns)

test('the key outlasts a restart, and a removed client secret is replaced', async () => {
  const keys = async () => (await fetch(`${issuer}/keys`)).json() as Promise<unknown>
  const before = { keys: await keys(), secret: await clientSecret() }
  await kubectl('patch secret zaentrum-addon-static-generated -p {"data":{"zaentrum.oidc.clientSecret":null}}')
  await kubectl('rollout restart deploy/zae-api')
  await kubectl('rollout status deploy/zae-api')
  expect(await kubectl('get deploy/zae-api -o jsonpath={.status.readyReplicas}')).toBe('2')
  await expect.poll(clientSecret).not.toBe(before.secret)
  await kubectl('rollout status deploy/static')
  await eventually('the old pods are gone', async () => !(await kubectl('get pods -o jsonpath={..deletionTimestamp}')))
  expect([await keys(), await keys()]).toEqual([before.keys, before.keys])
})

describe('after a restart', signIns)
