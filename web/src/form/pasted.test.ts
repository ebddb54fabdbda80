import { expect, it } from 'vitest'
import { addonOf } from '../testing/corpus'
import { guessSecrets, looksSecret, suspectedSecrets } from './secret-detection'
import { lineOfValue, parsePasted, type Pasted } from './pasted'

const ref = 'oci://ghcr.io/example/charts/example'

function parseOk(doc: unknown): Pasted {
  const read = parsePasted(typeof doc === 'string' ? doc : JSON.stringify(doc))
  if ('problem' in read) throw new Error(read.problem)
  return read
}

function parseError(doc: unknown): string {
  const read = parsePasted(typeof doc === 'string' ? doc : JSON.stringify(doc))
  if (!('problem' in read)) throw new Error('expected an error')
  return read.problem
}

it('imports a request', () => {
  const doc = {
    name: 'other',
    chart: ref,
    version: '1.2.0',
    digest: 'sha256:00',
    values: { worker: { replicas: 2 } },
    secretValues: { 'database.url': 'x' },
    secretRefs: { 'config.key': { name: 'zaentrum-addon-other-values-a' } },
  }
  expect(parseOk(doc)).toEqual({
    name: 'other',
    ref,
    version: '1.2.0',
    digest: 'sha256:00',
    values: doc.values,
    secretValues: doc.secretValues,
    secretRefs: doc.secretRefs,
  })
})

it('imports an API response', () => {
  const doc = { ...addonOf('contract-installed'), features: ['atomic'], fieldOfALaterRelease: true }
  expect(parseOk(doc)).toEqual({
    name: 'example',
    ref: doc.chart.ref,
    version: '1.2.0',
    values: doc.values,
    secretValues: {},
    secretRefs: doc.secretRefs,
  })
})

it('accepts paths named like built-in properties', () => {
  const doc = `{"kind": "ZaentrumAddon", "metadata": {"name": "example"}, "spec": {"chart": {"ref": "${ref}"}, "valuesFrom": [
    {"kind": "Secret", "name": "s", "targetPath": "__proto__"}, {"kind": "Secret", "name": "s", "targetPath": "constructor"}]}}`
  expect(Object.entries(parseOk(doc).secretRefs)).toEqual([
    ['__proto__', { name: 's', key: 'values.yaml' }],
    ['constructor', { name: 's', key: 'values.yaml' }],
  ])
})

it('imports a ZaentrumAddon', () => {
  const doc = {
    apiVersion: 'zaentrum.io/v1alpha1',
    kind: 'ZaentrumAddon',
    metadata: { name: 'example' },
    spec: {
      chart: { ref, version: '1.2.0' },
      values: { a: 1 },
      valuesFrom: [
        { kind: 'Secret', name: 'zaentrum-addon-example-values', valuesKey: 'k', targetPath: 'database.url' },
      ],
    },
  }
  expect(parseOk(doc)).toMatchObject({
    name: 'example',
    ref,
    version: '1.2.0',
    values: { a: 1 },
    secretRefs: { 'database.url': { name: 'zaentrum-addon-example-values', key: 'k' } },
  })
  const other = { ...doc, spec: { ...doc.spec, valuesFrom: [{ kind: 'ConfigMap', name: 'zaentrum-addon-example-x' }] } }
  expect(parseError(other)).toContain('spec.valuesFrom[0]')
})

it('imports bare values with any keys', () => {
  expect(parseOk({ name: 'x', chart: 'big', version: 3 })).toMatchObject({
    values: { name: 'x', chart: 'big', version: 3 },
  })
  expect(parseOk({ values: { a: 1 } })).toMatchObject({ values: { a: 1 } })
  expect(parseOk({ values: { a: 1 }, more: 1 })).toMatchObject({ values: { values: { a: 1 }, more: 1 } })
})

it('accepts exact numbers', () => {
  expect(parseOk('{"a": [0.1, 1e3, 1.50, -2.5e-7, 0.0, 0e999, 1E22, 123456789012345]}').values).toEqual({
    a: [0.1, 1000, 1.5, -2.5e-7, 0, 0, 1e22, 123456789012345],
  })
  expect(parseOk({ a: JSON.parse('['.repeat(99) + ']'.repeat(99)) as unknown }).values).toBeTruthy()
})

it('long integers keep their digits', () => {
  expect(parseOk('{"big": 9007199254740993}').values).toEqual({ big: 9007199254740993n })
})

it('guesses secrets by name and by value', () => {
  const values = {
    database: { url: 'postgres://me:pass@db/x', pool: 3 },
    smtp: { password: 'hunter22', host: 'mail' },
    users: [{ name: 'a', password: 'x' }],
    secretName: 'kept',
    token: '',
  }
  expect(guessSecrets(values)).toEqual({
    database: { url: true, pool: false },
    smtp: { password: true, host: false },
    users: [{ name: false, password: true }],
    secretName: false,
    token: false,
  })
})

it('detects short secret names', () => {
  const values = { smtp: { pass: 'visible-pass' }, tls: { key: 'x' }, passwords: ['y'], pin: 1234 }
  expect(suspectedSecrets(values)).toEqual(['smtp.pass', 'tls.key', 'passwords[0]', 'pin'])
})

it.each([
  ['', 'The document is empty'],
  ['[]', 'The document must be a YAML mapping or a JSON object'],
  ['{"a": canary}', 'Invalid JSON at line 1, column 7'],
  ['{\n  "a": {"b": 1,}\n}', 'Invalid JSON at line 2, column 16'],
  ['{"a": "canary', 'Invalid JSON at line 1, column 7'],
  ['{"a": 1', 'Invalid JSON at line 1, column 8: unexpected end of input'],
  ['password: "canary', 'Invalid YAML at line 1, column 11: the closing quote is missing'],
  ['{"a": {"b": 1, "b": 2}}', 'Duplicate key "b"'],
  [{ chart: ref, secretValue: { a: 'canary' } }, 'Unknown field "secretValue"'],
  [
    { chart: { ref }, phase: 'Ready', valuesHidden: true },
    'The document has no values, because it was read by a viewer',
  ],
  [
    { chart: { ref }, phase: 'Ready', valuesFrom: [{ kind: 'ConfigMap', name: 'a' }] },
    'valuesFrom[0] must reference a single Secret key; set other sources directly on the resource',
  ],
  [{ chart: ref, values: [] }, 'values must be an object'],
  [{ chart: ref, version: 1.2 }, 'version must be a string'],
  [
    { chart: ref, secretValues: { 'canary value': 'x' } },
    'secretValues: keys must be input paths, such as database.url',
  ],
  [{ chart: ref, secretValues: { a: 1 } }, 'secretValues: a must be a quoted string'],
  [{ chart: ref, secretValues: { a: '' } }, 'secretValues: a must not be empty'],
  [
    { chart: ref, secretValues: { a: 'x' }, secretRefs: { a: { name: 'y' } } },
    'a is in both secretValues and secretRefs',
  ],
  [
    { chart: ref, secretValues: { 'a.b': 'x' }, values: { a: { b: 'x' } } },
    'a.b is set as both a secret and a plain value; remove it from values',
  ],
  ['{"a": 1,\n "b": 1e400}', 'The number at line 2, column 7 would lose precision'],
  ['{"a": [9007199254740993.0]}', 'The number at line 1, column 8 would lose precision'],
  ['{"a": 1e-400}', 'The number at line 1, column 7 would lose precision'],
  ['{"a": ' + '['.repeat(100) + ']'.repeat(100) + '}', 'Values are nested more than 100 levels deep'],
  ['{"a":'.repeat(20_000) + '1' + '}'.repeat(20_000), 'The document is nested more than 100 levels deep'],
  [{ zaentrum: {} }, 'values: the key zaentrum is reserved for the platform'],
])('rejects invalid document %# without echoing values', (doc, problem) => {
  expect(parseError(doc)).toBe(problem)
  expect(parseError(doc)).not.toContain('canary')
})

it.each([
  ['password', 'x'],
  ['adminPassword', 'x'],
  ['client_secret', 'x'],
  ['apiKey', 'x'],
  ['api-token', 'x'],
  ['url', 'amqp://user:pass@host/'],
  ['key', 'b0JXdXZ3eHl6MTIzNDU2Nzg5MA=='],
  ['pem', '-----BEGIN RSA PRIVATE KEY-----\nx'],
  ['header', 'Bearer abcdefghijklmnop'],
  ['connectionString', 'x'],
  ['pass', 'x'],
  ['dbPass', 'x'],
  ['DB_PASS', 'x'],
  ['jwt', 'x'],
  ['bearer', 'x'],
  ['key', '0f3b9a7c55d1e842'],
  ['auth', 'user:x'],
  ['salt', 'x'],
  ['pin', '0123'],
  ['license', 'AAAA-BBBB-1234'],
  ['licenseKey', 'x'],
  ['webhookUrl', 'https://hooks.example.org/services/T0/B0/x'],
  ['slackWebhook', 'https://hooks.example.org/services/T0/B0/x'],
])('%s looks like a secret', (key, value) => expect(looksSecret(['group', key], value)).toBe(true))

it.each([
  ['passwordFile', '/etc/x'],
  ['existingSecret', 'name'],
  ['secretName', 'name'],
  ['tokenUrl', 'https://example.org/token'],
  ['tokenTTL', '1h'],
  ['key', 'id'],
  ['publicKeyId', 'abcdefghijklmnopqrstuv1'],
  ['url', 'https://example.org:8443/a@b'],
  ['compass', 'north'],
  ['passthrough', 'on'],
  ['tokenizer', 'default'],
  ['maxTokens', '4096'],
  ['auth', 'basic'],
  ['authMode', 'oidc'],
  ['license', 'Apache-2.0'],
  ['webhookPort', '9443'],
  ['pinned', 'yes'],
])('%s does not look like a secret', (key, value) => expect(looksSecret(['group', key], value)).toBe(false))

it.each([
  ['values', 'tag: 7.40\ncountry: NO\nstorage:\n  # size: 5Gi\n', { tag: '7.40', country: 'NO', storage: '' }],
  ['a resource', 'kind: ZaentrumAddon\nspec:\n  values: {ports: [80, 0049]}\n', { ports: [null, '0049'] }],
  ['JSON', `{\n\t"chart": "${ref}",\n\t"values": {"tag": 1.10}\n}`, { tag: '1.10' }],
  ['merged keys', 'a: &a {tag: 1.10}\nb: {<<: *a}\nc: {<<: *a, tag: x}\n', { a: { tag: '1.10' }, b: { tag: '1.10' } }],
  ['what JSON preserves', 'a: "7.40"\nb: 8080\nc: true\nd: null\npassword: hunter2\n', undefined],
])('keeps the text of unquoted scalars in %s', (_, text, written) => {
  expect(parseOk(text).written).toEqual(written)
})

it.each([
  ['replcas: 1\nworker:\n  # more\n  replcas: 3', 4],
  ['\ufeff---\r\nworker:\r\n  "replcas": 3', 3],
  ['{\n"values": {\n"worker": {\n"replcas": 3}}}', 4],
  ['kind: ZaentrumAddon\nspec:\n  chart: {ref: oci://example.org/a}\n  values:\n    worker: {replcas: 3}', 5],
  ['base: &base {replcas: 3}\nworker: *base', 2],
  ['other: 1', undefined],
])('finds the line of worker.replcas in %j', (source, line) => {
  expect(lineOfValue(source, ['worker', 'replcas'])).toBe(line)
})
