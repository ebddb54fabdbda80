// Helpers for the tests of testbed/e2e/page_people_test.go.
import { expect } from 'vitest'
import { waitVisible, type Visitor } from './browser'
import { control, testbed } from './testbed'

const { appOrigins } = (await (
  await fetch(`${testbed.url.replace('zaentrum.localhost', '127.0.0.1')}/config.json`)
).json()) as { appOrigins: string }

export const originOf = (addon: string) => appOrigins.replace('*', addon)

/** Runs the CLI as an admin, and returns its output. */
export async function zae(...args: string[]): Promise<string> {
  const { exit, stdout = '', stderr } = await control({ do: 'zae', args })
  expect(exit, stderr).toBe(0)
  return stdout
}

export async function openTile(v: Visitor, addon: string): Promise<void> {
  await waitVisible(v.heading('Home'))
  await v.link(addon).click()
  await v.page.waitForURL((url) => url.origin === originOf(addon))
}

export async function signOutOfPortal(v: Visitor): Promise<void> {
  await v.go('/home')
  await v.button('Sign out').click()
  await waitVisible(v.heading('Signed out'))
}
