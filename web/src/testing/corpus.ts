import { readdirSync, readFileSync } from 'node:fs'
import { parse } from '../api/json'
import type { AddonChart, Group, Input } from '../api/types'

const dir = 'corpus'

/** The API response for a corpus schema. The portal's Go tests keep it up to date. */
export type Answer = Pick<AddonChart, 'values' | 'secretKeys' | 'secretRefs'> & { inputs?: Input[]; groups?: Group[] }

export const corpus = () =>
  readdirSync(dir, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
    .sort()

export function answerOf(name: string): Answer {
  return parse(readFileSync(`${dir}/${name}/api.json`, 'utf8')) as Answer
}

/** Builds a deployed addon from a corpus entry. */
export function addonOf(name: string, over: Partial<AddonChart> = {}): AddonChart {
  return {
    name: 'example',
    chart: { ref: 'oci://registry.example.org/charts/example', version: '1.2.0' },
    suspended: false,
    phase: 'Ready',
    generation: 3,
    observedGeneration: 3,
    plan: {},
    components: [],
    jobs: [],
    lastAppliedChart: { ref: 'oci://registry.example.org/charts/example', version: '1.2.0' },
    registered: true,
    ...answerOf(name),
    ...over,
  }
}
