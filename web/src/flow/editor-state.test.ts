import { expect, it } from 'vitest'
import { ApiError } from '../api/problem'
import type { AddonChart, Install } from '../api/types'
import { addonOf } from '../testing/corpus'
import { pending } from '../testing/fake-server'
import type { Draft } from './draft'
import { editorState, type EditorInput, type EditorNotices, type EditorState } from './editor-state'

type Input = Partial<EditorInput>

const deployed = addonOf('flat', { generation: 3 })
const planned: AddonChart = { ...deployed, phase: 'Planned' }
const draft: Draft = { name: deployed.name, base: deployed, patch: { values: { a: 1 } } }
const review = { doc: planned, current: true, error: undefined }

/** An edit of a deployed addon, with a plan that can be installed. */
const edited: EditorInput = {
  stored: deployed,
  draft,
  review,
  accepted: undefined,
  step: 'editing',
  typing: false,
  mismatch: false,
  serviceBlocker: undefined,
}

const stored = (fields: Partial<AddonChart>): Input => ({ stored: { ...deployed, ...fields } })
const preview = (fields: Partial<AddonChart>, current = true): Input => ({
  review: { ...review, doc: { ...planned, ...fields }, current },
})
const rollback = (notes: string[], target?: Install, base = deployed): Input => ({
  draft: { ...draft, base, rollback: { notes, target } },
})
const valuesError = (missing: boolean, violations: string[] = []) =>
  preview({
    plan: { valuesErrors: ['a: b'], violations },
    planSummary: { valuesErrors: [{ path: 'a', message: 'b', missing }] },
  })

const withPending = stored({ pending, suspended: true })
const duringAtomic = stored({ atomic: { state: 'Pending', generation: 3, deadline: '' } })
const newAddon: Input = {
  stored: undefined,
  draft: { ...draft, base: undefined, patch: { route: { mode: 'Isolated' } } },
}
const otherChart: Install = {
  chart: { ref: 'a', digest: 'b' },
  installedAt: '',
  ready: true,
  values: {},
  secretRefs: {},
}
const error = new ApiError({ status: 503, code: 'unavailable', detail: 'no previews' })

const idle = preview({
  planSummary: { entries: [{ id: 'scaled-to-zero', kind: 'warning', place: 'warning', message: '' }] },
})

const planning = 'Planning in progress'
const conflict = 'Another user changed the addon. Load their changes first.'
const undecided = 'Include or discard the pending change first'

/** A case has no blocker, lock or notice other than those that it lists. */
const cases: [string, Input, Partial<EditorState>, Partial<EditorNotices>?][] = [
  [
    'an edit',
    {},
    { shown: planned, canSuggest: true, verb: 'Apply changes', announcement: 'The plan is ready to install' },
  ],
  ['no edit', { draft: undefined }, { hasPlan: false, shown: undefined, announcement: undefined }],
  ['typing', { typing: true }, { canSuggest: false }],
  ['no preview yet', { review: { ...review, doc: deployed, current: false } }, { blocker: planning, shown: undefined }],
  [
    'an outdated preview',
    preview({ generation: 2 }, false),
    { blocker: planning, canSuggest: false, announcement: undefined },
  ],
  [
    'a failed preview',
    { review: { ...review, current: false, error } },
    { blocker: 'No plan available', writeBlocker: undefined },
  ],
  ['a missing input', valuesError(true), { blocker: '1 input missing', announcement: '1 input missing' }],
  ['an invalid input', valuesError(false), { blocker: '1 values error' }],
  ['a missing input and a violation', valuesError(true, ['c']), { blocker: 'The plan is refused (2)' }],
  ['an unreadable chart', preview({ phase: 'PlanFailed' }), { blocker: 'The plan is refused' }],
  ['a failed apply', preview({ phase: 'Failed' }), { blocker: 'The plan could not be applied' }],
  ['an idle addon', idle, {}],
  [
    'an atomic change to an idle addon',
    { ...idle, atomic: true },
    { blocker: 'The addon is scaled to zero. Start it, or turn off the automatic rollback.' },
  ],
  ['a refused service', { serviceBlocker: 'No service' }, { blocker: 'No service', writeBlocker: undefined }],
  ['a new addon', { ...newAddon, ...preview({ generation: 0 }) }, { verb: 'Install', showsAlerts: true }],
  [
    'a route that is not planned yet',
    { ...newAddon, review: { ...review, current: false, inherited: { route: { mode: 'Isolated' } } } },
    { blocker: planning, showsAlerts: false },
  ],
  ['confirming', { step: 'confirming' }, { locked: true, canSuggest: false }],
  ['writing', { step: 'writing' }, { blocker: 'Saving the change and checking its plan', locked: true }],
  [
    'a removal',
    { ...stored({ deleting: true }), ...valuesError(true) },
    { blocker: 'The addon is being removed', locked: true },
  ],
  ['a conflict in the stream', stored({ generation: 4 }), { blocker: conflict, locked: true }, { conflict: true }],
  ['a conflict in the preview', preview({ generation: 4 }), { blocker: conflict, locked: true }, { conflict: true }],
  ['a stream that lags', stored({ generation: 2 }), {}],
  ['a different stored plan', { mismatch: true }, {}, { planChanged: true }],
  ['a pending change', withPending, { blocker: undecided, writeBlocker: undecided }, { pending: 'undecided' }],
  ['an included pending change', { ...withPending, accepted: 3 }, {}, { pending: 'included' }],
  [
    'a newer pending change',
    { ...withPending, draft: undefined, accepted: 2 },
    { blocker: undecided },
    { pending: 'undecided', planChanged: true },
  ],
  ['a rollback over a pending change', { ...withPending, ...rollback([]) }, {}, { pending: 'replaced' }],
  [
    'a partial rollback over a pending change',
    { ...withPending, ...rollback(['a Secret is missing']) },
    { blocker: undecided },
    { pending: 'undecided' },
  ],
  ['a rollback to another chart', rollback([], otherChart), { verb: 'Roll back' }, { dataNotRolledBack: true }],
  ['a rollback with backups', rollback([], undefined, { ...deployed, backups: {} }), {}, { dataNotRolledBack: true }],
  ['a suspension', { ...stored({ suspended: true }), draft: undefined }, { verb: 'Resume' }, { resumes: true }],
  ['a stored first plan', stored({ suspended: true, lastAppliedChart: undefined }), { verb: 'Install' }],
  [
    'a suspension and a pending change',
    stored({ pending, suspended: true, keepSuspended: true }),
    { blocker: undecided },
    { pending: 'undecided', suspendedByAdmin: true },
  ],
  ['an edit during an atomic install', duringAtomic, {}, { endsAtomicInstall: true }],
  ['a rollback during an atomic install', { ...duringAtomic, ...rollback([]) }, {}],
]

it.each(cases)('editorState: %s', (_, input, want, wantNotices = {}) => {
  const state = editorState({ ...edited, ...input })
  expect(state).toMatchObject({ blocker: undefined, locked: false, ...want })
  const notices = Object.entries(state.notices).filter(([, shown]) => Boolean(shown))
  expect(Object.fromEntries(notices)).toEqual(wantNotices)
})
