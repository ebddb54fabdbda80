import { expect, it } from 'vitest'
import { base } from '../router'
import { openLink, renewalFallback } from './addon-host'

it.each([
  ['https://wiki.apps.example.org', `${base}/open/wiki?to=%2F`],
  ['https://wiki.apps.example.org/a?b#c', `${base}/open/wiki?to=%2Fa%3Fb#c`],
  ['/portal/app/wiki/', '/portal/app/wiki/'],
  ['javascript:alert(1)', undefined],
])('opens %s through %s', (target, link) => expect(openLink('wiki', target)).toBe(link))

it.each([
  ['wiki?renew=1&to=%2Fa#b', 'https://wiki.apps.example.org/a#b'],
  ['wiki?renew=1#to=%2Flong#b', 'https://wiki.apps.example.org/long#b'],
  ['wiki?to=%2Fa', undefined],
  ['wiki?renew=1&to=.example.com', undefined],
  ['example.com%2F?renew=1&to=%2F', undefined],
])('returns from a failed renewal at %s to %s', (address, url) => {
  for (const path of [`open/${address}`, 'signed-in?error=login_required']) {
    window.history.replaceState(null, '', `${base}/${path}`)
    expect(renewalFallback('https://*.apps.example.org')).toBe(url)
  }
})
