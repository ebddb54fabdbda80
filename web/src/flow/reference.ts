// Client-side validation of chart references, matching the CLI. The API validates them again.

/** Hides the query string, which may contain credentials. */
export function redactReference(ref: string): string {
  const at = ref.search(/[?#]/)
  return at < 0 ? ref : `${ref.slice(0, at)}?…`
}

/** Like redactReference, but names a chart that the server stores, whose reference is not a real address. */
export function describeReference(ref: string): string {
  const [, source, name] = /^oci:\/\/zae\.alt\/(builtin|local)\/(.+)$/.exec(ref) ?? []
  return name ? `${name} (${source === 'builtin' ? 'built-in' : 'uploaded'})` : redactReference(ref)
}

export interface Source {
  ref: string
  version: string
}

/** Validates a reference. The tag of an OCI reference becomes the version. */
export function parseReference(text: string, version: string): Source | { invalid: string; field: 'ref' | 'version' } {
  const ref = text.trim()
  const requested = version.trim()
  if (ref === '')
    return { invalid: 'Enter oci://registry/path/chart or the https:// URL of a chart archive', field: 'ref' }
  if (ref.length > 2048) return { invalid: 'Reference must be at most 2,048 characters long', field: 'ref' }
  if (/\s/.test(ref)) return { invalid: 'Reference must not contain spaces', field: 'ref' }
  if (/^[a-z+]+:\/\/[^/]*@/.test(ref))
    return { invalid: 'Reference must not contain credentials: anyone who can view the addon can see it', field: 'ref' }
  if (!/^[\w.+*^~<>=!|, -]{0,128}$/.test(requested))
    return { invalid: 'Enter a version such as 1.2.0, or a range such as ^1.2', field: 'version' }
  if (ref.startsWith('https://')) return { ref, version: requested }
  if (ref.startsWith('http://'))
    return {
      invalid:
        'Charts must use oci:// or https://. To register an addon that already runs at an http:// address, enter it under Address on the Add page.',
      field: 'ref',
    }
  if (!ref.startsWith('oci://')) return { invalid: 'Reference must start with oci:// or https://', field: 'ref' }
  if (ref.includes('@')) return { invalid: 'Enter the digest in the Digest field', field: 'ref' }
  const tag = /^(oci:\/\/[^/]+\/.*?):([^/:]+)$/.exec(ref)
  if (tag?.[1] !== undefined && tag[2] !== undefined) {
    if (requested !== '' && requested !== tag[2])
      return { invalid: `Version conflicts with tag ${tag[2]} in the reference`, field: 'version' }
    return { ref: tag[1], version: tag[2] }
  }
  return { ref, version: requested }
}

/** Returns an error message, or undefined if the digest is valid or empty. */
export function validateDigest(digest: string): string | undefined {
  return /^(sha256:[0-9a-f]{64})?$/.test(digest.trim())
    ? undefined
    : 'Digest must be sha256: followed by 64 lowercase hex digits'
}

/** Derives an addon name from a reference, or returns '' if the result is invalid. */
export function defaultName(ref: string): string {
  let path: string
  try {
    path = decodeURIComponent(
      ref
        .trim()
        .replace(/^[a-z]+:\/\/[^/]*/, '')
        .replace(/[?#].*$/, ''),
    )
  } catch {
    return ''
  }
  const name = path
    .slice(path.lastIndexOf('/') + 1)
    .replace(/[:@].*$/, '')
    .replace(/\.(tgz|tar\.gz)$/i, '')
    .replace(/-v?\d+\.\d+\.\d+([-+][0-9A-Za-z.+-]+)?$/, '')
    .toLowerCase()
  return validateName(name) === '' ? name : ''
}

/** Returns an error message, or '' if the name is valid. */
export function validateName(name: string): string {
  if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name))
    return 'Name must contain only lowercase letters, digits and hyphens, and must not start or end with a hyphen'
  return name.length > 40 ? 'Name must be at most 40 characters long' : ''
}

/** Compares semantic versions. Returns false if either is invalid. */
export function isOlder(version: string | undefined, than: string | undefined): boolean {
  const a = parseSemver(version)
  const b = parseSemver(than)
  if (!a || !b) return false
  for (const [i, n] of a.numbers.entries()) {
    const other = b.numbers[i] ?? 0
    if (n !== other) return n < other
  }
  if (a.pre.length === 0 || b.pre.length === 0) return a.pre.length > b.pre.length
  for (const [i, word] of a.pre.entries()) {
    const other = b.pre[i]
    if (other === undefined) return false
    if (word === other) continue
    const numbers = [word, other].map((w) => /^\d+$/.test(w))
    if (numbers[0] && numbers[1]) return Number(word) < Number(other)
    if (numbers[0] !== numbers[1]) return numbers[0] === true // numeric identifiers sort first
    return word < other
  }
  return a.pre.length < b.pre.length
}

function parseSemver(version: string | undefined): { numbers: number[]; pre: string[] } | undefined {
  const parts = /^v?(\d+)\.(\d+)\.(\d+)(?:-([0-9A-Za-z.-]+))?(?:\+.*)?$/.exec(version ?? '')
  return parts ? { numbers: parts.slice(1, 4).map(Number), pre: parts[4]?.split('.') ?? [] } : undefined
}
