import type { Values } from '../api/types'
import { isObject, type Keys } from './tree'
import { isNumber } from './validate'

// Heuristics for the values that a chart does not declare as inputs. A false positive is merely stored in a Secret.

/** Words that indicate a secret anywhere in a key. */
const secretWords =
  /\b(?:passwords?|passwd|pass|(?:db|user|admin|root|smtp|mail)pass|passphrase|pwd|secrets?|tokens?|credentials?|(?:api|private|secret|access|account|auth|encryption|jwt|licen[cs]e|master|session|shared|signing|storage) ?keys?|dsn|connection ?string)\b/

/** Words that indicate a secret only at the end of a key. */
const secretSuffixes = /\b(?:jwt|bearer|salt|pin)$/

/** Ambiguous words, each with a test for the value. */
const ambiguousWords: [RegExp, (value: string) => boolean][] = [
  [
    /\bauth$/,
    (v) =>
      !/^(?:none|off|on|true|false|yes|no|enabled|disabled|required|optional|any|all|basic|bearer|digest|form|header|ldap|ntlm|kerberos|oauth2?|oidc|openid|saml|sso|mtls|tls|plain|login|cram-?md5|scram-.*|xoauth2|proxy|internal|external|anonymous|default|token|password|jwt|local|native)$/i.test(
        v,
      ),
  ],
  [
    /\blicen[cs]e$/,
    (v) =>
      !/^(?:0bsd|a?gpl|lgpl|apache|artistic|bsd|bsl|cc0|cc-by|epl|eupl|isc|mit|mpl|unlicense|wtfpl|zlib|proprietary|commercial|community|enterprise|trial|free|none|basic)\b/i.test(
        v,
      ),
  ],
  [/\bkey$/, (v) => isRandom(v)],
]

/** A webhook URL is a credential. */
const webhook = /\bweb ?hooks?(?: ?ur[il]s?)?\b/

/** Groups in which a field named "key" is always a secret. */
const keyGroups =
  /\b(?:aes|api|auth|cipher|credentials?|crypto|encryption|hmac|jwt|licen[cs]e|master|private|secrets?|session|signing|ssl|tls)$/

/** Words that indicate metadata about a secret, such as its location or lifetime. */
const metadataWords =
  /\b(?:name|names|file|path|dir|ref|refs|key ?ref|id|ttl|expiry|expiration|lifetime|duration|timeout|length|size|type|kind|policy|audience|issuer|algorithm|header|enabled|existing|url|uri|endpoint|host|port|user|username|count|limit|max|min|namespace|mount|class)\b/

/** Values that are secrets under any key. */
const secretFormats = [
  /-----BEGIN [A-Z ]*PRIVATE KEY-----/,
  /^[a-z][a-z0-9+.-]*:\/\/[^/\s:@]*:[^/\s@]+@/i, // URL with a password
  /^eyJ[\w-]{8,}\.[\w-]+\.[\w-]*$/, // a JSON web token
  /^(?:ghp|gho|ghs|ghu|github_pat)_\w{16,}$/,
  /^(?:glpat|xox[abprs]|sk|rk|pk_live|sk_live)[-_][\w-]{16,}$/,
  /^(?:AKIA|ASIA)[A-Z0-9]{16}$/,
  /^(?:Basic|Bearer) [\w+/=.-]{12,}$/,
]

/** Returns a tree like the values, with true for each value that looks like a secret. */
export function guessSecrets(values: Values): Values {
  return mapScalars(values, [], isSuspected) as Values
}

/** Returns the paths of the values that look like secrets. */
export function suspectedSecrets(values: Values): string[] {
  const paths: string[] = []
  mapScalars(values, [], (keys, value) => isSuspected(keys, value) && paths.push(keys.join('.')))
  return paths
}

/** An item's index is part of its list's key, as in users[0]. */
function mapScalars(tree: unknown, keys: Keys, replace: (keys: Keys, value: unknown) => unknown): unknown {
  if (Array.isArray(tree))
    return tree.map((item, i) => mapScalars(item, [...keys.slice(0, -1), `${keys.at(-1) ?? ''}[${i}]`], replace))
  if (!isObject(tree)) return replace(keys, tree)
  return Object.fromEntries(Object.entries(tree).map(([key, item]) => [key, mapScalars(item, [...keys, key], replace)]))
}

function isSuspected(keys: Keys, value: unknown): boolean {
  const hasText = (typeof value === 'string' && value !== '') || isNumber(value)
  return hasText && looksSecret(keys, String(value))
}

export function looksSecret(keys: Keys, value: string): boolean {
  if (secretFormats.some((shape) => shape.test(value))) return true
  // List items use the list's name.
  const words = wordsOf((keys.at(-1) ?? '').replace(/(?:\[\d+\])+$/, ''))
  if (webhook.test(words)) return /^https?:\/\/[^/]+\/./i.test(value)
  if (metadataWords.test(words)) return false
  if (secretWords.test(words) || secretSuffixes.test(words)) return true
  if (words === 'key' && keyGroups.test(wordsOf(keys.at(-2) ?? ''))) return true
  return ambiguousWords.some(([word, means]) => word.test(words) && means(value))
}

/** Normalizes "clientSecret" and "client_secret" to "client secret". */
function wordsOf(key: string): string {
  return key
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .replace(/[^A-Za-z0-9]+/g, ' ')
    .toLowerCase()
    .trim()
}

/** Whether the text looks like a generated token. */
function isRandom(text: string): boolean {
  return /^[\w+/=-]{16,}$/.test(text) && /[0-9]/.test(text) && /[A-Za-z]/.test(text)
}
