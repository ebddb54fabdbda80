import type { AddonChart } from '../api/types'
import { count } from '../ui/text'
import type { Draft } from './draft'
import { installVerb } from './install'
import { countBlockers, valuesErrors } from './plan-errors'
import type { Review } from './preview'

export type EditorStep = 'editing' | 'confirming' | 'writing'

export interface EditorInput {
  /** Undefined for a new addon. */
  stored: AddonChart | undefined
  draft: Draft | undefined
  review: Pick<Review, 'doc' | 'current' | 'error' | 'inherited'>
  /** The generation whose stored change the user chose to install. */
  accepted: number | undefined
  step: EditorStep
  /** A field has text that is not in the draft yet. */
  typing: boolean
  /** The last attempt to install found a plan other than the reviewed one. */
  mismatch: boolean
  /** Why the addon's new services cannot be created. */
  serviceBlocker: string | undefined
  /** The user asks to undo the change if it fails. */
  atomic?: boolean
}

export interface EditorNotices {
  /** Another user changed the addon after the draft was started. */
  conflict: boolean
  planChanged: boolean
  /** What the plan does with the stored pending change, if there is one. */
  pending: 'undecided' | 'included' | 'replaced' | undefined
  /** The plan resumes a suspended addon that has no pending change. */
  resumes: boolean
  /** An admin suspended the addon, in addition to the suspension for its pending change. */
  suspendedByAdmin: boolean
  endsAtomicInstall: boolean
  dataNotRolledBack: boolean
}

export interface EditorState {
  /** There is a draft or a stored change to plan. */
  hasPlan: boolean
  /** The addon with the plan to show. Undefined until the first plan arrives. */
  shown: AddonChart | undefined
  showsAlerts: boolean
  /** Why nothing may be written. */
  writeBlocker: string | undefined
  /** Why the plan may not be installed. */
  blocker: string | undefined
  /** The form is read-only. */
  locked: boolean
  /** The user may apply a route that the plan suggests. */
  canSuggest: boolean
  /** The label of the button that installs the plan. */
  verb: string
  /** The outcome of planning, for screen readers. */
  announcement: string | undefined
  notices: EditorNotices
}

/** Decides what the editor shows, and whether its plan may be installed. */
export function editorState(input: EditorInput): EditorState {
  const { stored, draft, review, step, typing, serviceBlocker } = input
  const { doc, current } = review
  const notices = noticesOf(input)
  const writeBlocker = writeBlockerOf(input, notices)
  const reviewBlocker = planBlocker(review) ?? serviceBlocker ?? atomicBlocker(input)
  const locked = stored?.deleting === true || step !== 'editing' || notices.conflict

  const hasPlan = draft !== undefined || stored?.suspended === true
  const awaitsFirstPlan = draft ? doc === stored : !doc?.plan && !current
  const shown = hasPlan && !awaitsFirstPlan ? doc : undefined
  return {
    hasPlan,
    shown,
    // The first plan lacks what the draft inherits, and may be refused for that alone.
    showsAlerts: review.inherited === undefined,
    writeBlocker,
    blocker: writeBlocker ?? reviewBlocker,
    locked,
    // A suggested route is derived from the planned one, so it would overwrite newer edits.
    canSuggest: current && !typing && !locked,
    verb: installVerb(stored, draft, doc),
    announcement: hasPlan && current ? (reviewBlocker ?? 'The plan is ready to install') : undefined,
    notices,
  }
}

function noticesOf(input: EditorInput): EditorNotices {
  const { stored, draft, mismatch } = input
  const pending = pendingChoice(input)
  const installed = stored?.lastAppliedChart !== undefined
  const changesForward = draft !== undefined && !draft.rollback
  return {
    conflict: hasConflict(input),
    planChanged: mismatch || isSuperseded(input),
    pending,
    resumes: installed && stored.suspended && pending === undefined,
    suspendedByAdmin: pending !== undefined && stored?.keepSuspended === true,
    endsAtomicInstall: changesForward && stored?.atomic?.state === 'Pending',
    dataNotRolledBack: needsDataNotice(draft),
  }
}

/** Either the stream or the preview can be the first to report another generation. */
function hasConflict({ stored, draft, review }: EditorInput): boolean {
  if (!draft) return false
  const base = draft.base?.generation ?? 0
  if (stored && stored.generation > base) return true
  return review.current && review.doc?.generation !== base
}

/** Whether a newer stored change has replaced the one that the user chose. */
function isSuperseded({ stored, draft, accepted }: EditorInput): boolean {
  if (draft || accepted === undefined) return false
  return stored?.suspended === true && stored.generation > accepted
}

function pendingChoice({ stored, draft, accepted }: EditorInput): EditorNotices['pending'] {
  if (!stored?.pending) return undefined
  if (replacesPending(draft, stored.pending.changes)) return 'replaced'
  return accepted === stored.generation ? 'included' : 'undecided'
}

/** A rollback keeps the stored route, and optionally the stored secrets. */
function replacesPending(draft: Draft | undefined, changes: string[]): boolean {
  if (!draft?.rollback) return false
  const { notes, secrets } = draft.rollback
  const keepsPendingSecrets = secrets?.kept === true && changes.includes('secrets')
  return notes.length === 0 && !changes.includes('route') && !keepsPendingSecrets
}

/** The data matters to a rollback if the chart changes, or if a backup could restore it. */
function needsDataNotice(draft: Draft | undefined): boolean {
  if (!draft?.rollback || !draft.base) return false
  const changesChart = draft.rollback.target?.chart.digest !== draft.base.lastAppliedChart?.digest
  return changesChart || draft.base.backups !== undefined
}

function writeBlockerOf({ stored, step }: EditorInput, notices: EditorNotices): string | undefined {
  if (stored?.deleting) return 'The addon is being removed'
  if (step === 'writing') return 'Saving the change and checking its plan'
  if (notices.conflict) return 'Another user changed the addon. Load their changes first.'
  if (notices.pending === 'undecided') return 'Include or discard the pending change first'
  return undefined
}

/** Summarizes why the plan cannot be installed. The plan view shows the details. */
function planBlocker({ doc, current, error }: EditorInput['review']): string | undefined {
  if (!current && !error) return 'Planning in progress'
  if (error || !doc?.plan) return 'No plan available'
  if (doc.phase === 'Failed') return 'The plan could not be applied'
  const refused = countBlockers(doc.plan)
  if (refused === 0) return doc.phase === 'PlanFailed' ? 'The plan is refused' : undefined
  const errors = valuesErrors(doc.planSummary)
  if (errors.length !== refused) return `The plan is refused (${refused})`
  return errors.every((e) => e.missing) ? `${count(refused, 'input')} missing` : count(refused, 'values error')
}

/** The server would refuse the install too, but only after the change is stored. */
function atomicBlocker({ atomic, review }: EditorInput): string | undefined {
  const staysIdle = review.doc?.planSummary?.entries?.some((entry) => entry.id === 'scaled-to-zero')
  return atomic && staysIdle ? 'The addon is scaled to zero. Start it, or turn off the automatic rollback.' : undefined
}
