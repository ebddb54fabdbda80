package addon

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/addon/rollout"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/fault"
)

// rollbackChoice decides which revision a rollback restores, and with which secrets. It writes nothing.
type rollbackChoice struct {
	addonClient
	before   *apitype.AddonChart
	history  *history
	previews *previewer

	yes          bool // --yes is set
	mayAsk       bool // the user can answer a question
	choseSecrets bool // --keep-secrets was passed, with either value

	// query starts as the flags, and ends as what was chosen.
	query rollbackQuery
	// rollback is nil until selectTarget succeeds.
	rollback *apitype.Rollback
}

// checkRestores fails if a rollback would change nothing. On a suspended addon it still resumes the revision.
func (r *rollbackChoice) checkRestores() error {
	switch {
	case !r.rollback.Unchanged:
		return nil
	case len(r.rollback.Notes) > 0:
		return fault.New(fault.Invalid, "cannot roll back: nothing of that revision can be restored (%s); %s",
			strings.Join(r.rollback.Notes, "; "), valueflags.NothingSent).
			WithHint("to see what differs between revisions: zae addon history %s", r.name)
	case !r.before.Suspended:
		return fault.New(fault.Usage, "%s is already at that revision; %s", r.name, valueflags.NothingSent)
	}
	return nil
}

// replacedParts returns the parts of a pending change that the rollback replaces entirely.
func (r *rollbackChoice) replacedParts() []string {
	replaced := []string{apitype.PendingChart}
	if !r.query.keepSecrets {
		replaced = append(replaced, apitype.PendingSecrets)
	}
	if !r.rollback.Target.ValuesLeftOut {
		replaced = append(replaced, apitype.PendingValues)
	}
	return replaced
}

// request returns the server's patch as a request.
func (r *rollbackChoice) request() apitype.PreviewRequest {
	patch := r.rollback.Patch
	patch.Generation = nil // the change is conditional on the state that it started from
	return apitype.PreviewRequest{Name: r.name, Patch: &patch}
}

// announce prints the target, and what the rollback discards or cannot restore.
func (r *rollbackChoice) announce() {
	if discardsPending(r.before, r.rollback) {
		r.a.Err.Notef("this discards the pending change (%s), which is not in the history", r.before.Pending.Summary)
	}

	target := r.rollback.Target
	printRollbackNotes(r.a, r.rollback)
	rollout.NoteDataKept(r.a, r.before, r.before.DeployedVersion, cmp.Or(target.ChartVersion, target.Chart.Version), target.Revision)
	printRollbackTarget(r.a, target)
}

// discardsPending reports whether a rollback replaces the whole pending change with something else.
func discardsPending(now *apitype.AddonChart, rollback *apitype.Rollback) bool {
	restored := rollback.Target
	if now.Pending == nil || restored.ValuesLeftOut || slices.Contains(now.Pending.Changes, apitype.PendingRoute) {
		return false
	}
	patch := rollback.Patch
	keepsSources := patch.ValuesFrom == nil && len(patch.SecretRefs) == 0 && len(patch.ClearSecrets) == 0
	if keepsSources { // the revision's own may have been deleted
		restored.SecretRefs = now.SecretRefs
		restored.ValuesFrom = now.ValuesFrom
	}
	return differsFrom(now, &restored)
}

func printRollbackNotes(a *cmdutil.App, rollback *apitype.Rollback) {
	for _, note := range rollback.Notes {
		a.Err.Notef("%s", note)
	}
}

func printRollbackTarget(a *cmdutil.App, target apitype.Install) {
	a.Err.Printf("rolling back to revision %d: %s\n", target.Revision, cmdutil.RevisionText(target))
}
