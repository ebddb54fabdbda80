import type { AddonChart, PatchRequest, Rollback } from '../api/types'
import { applyChange, mergeValues, type Draft } from './draft'

/** A draft has its own precondition: the generation of its base. */
const unconditional = (patch: PatchRequest): PatchRequest => ({ ...patch, generation: undefined })

/** Starts a rollback. If the server offers the choice, it keeps the current secrets, unless they are outdated. */
export function rollbackDraft(base: AddonChart, { target, patch, notes, keepSecrets }: Rollback): Draft {
  const restore = { patch, notes }
  const kept = keepSecrets !== undefined && !keepSecrets.outdated
  const chosen = kept ? keepSecrets : restore
  const secrets = keepSecrets && { keep: keepSecrets, restore, kept }
  return {
    name: base.name,
    base,
    patch: unconditional(chosen.patch),
    rollback: { notes: chosen.notes, target, secrets },
  }
}

/** Switches a rollback between the current secrets and the revision's. The user's edits stay. */
export function withSecretsKept(draft: Draft, kept: boolean): Draft {
  const { rollback } = draft
  if (!rollback?.secrets || rollback.secrets.kept === kept) return draft
  const { keep, restore } = rollback.secrets
  const previous = kept ? restore : keep
  const chosen = kept ? keep : restore
  const patch = mergeValues(unconditional(previous.patch), draft.patch, unconditional(chosen.patch)) as PatchRequest
  const switched = { ...draft, patch, rollback: { ...rollback, notes: chosen.notes, secrets: { keep, restore, kept } } }
  // A secret that the user has typed wins over the revision's.
  const { secretValues } = draft.patch
  return (secretValues && applyChange(switched, { secretValues })) ?? switched
}
