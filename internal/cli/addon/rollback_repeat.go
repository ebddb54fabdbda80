package addon

import (
	"context"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// selectRollback is planRollback for a command that a script may repeat. A rollback is itself a revision, so a second one
// would otherwise select another target, or restore the secrets that the first one kept.
func (ch *change) selectRollback(ctx context.Context, o *rollbackOptions) (*apitype.Rollback, error) {
	// The history is read second, so that a rollback that is deployed between the two requests is found.
	rollback, planErr := planRollback(ctx, ch.c, ch.before, o)
	last, err := ch.deployedRollback(ctx)
	if err != nil {
		return nil, err
	}
	if last == nil {
		return rollback, planErr
	}

	// Without a flag, a rollback never selects an unhealthy revision, so it is the way back from one.
	namesTarget := o.revision != 0 || o.to != 0
	if !namesTarget && last.Target.Ready && !ch.wasRolledBackAutomatically() {
		ch.a.Err.Notef("%s was already rolled back to revision %d; to select another revision, pass --revision", ch.name, last.Target.Revision)
		o.revision = int(last.Target.Revision)
		rollback, planErr = planRollback(ctx, ch.c, ch.before, o)
	}
	if planErr != nil {
		return nil, planErr
	}

	onlySecretsDiffer := rollback.Target.Revision == last.Target.Revision && !rollback.Unchanged
	if !onlySecretsDiffer || o.choseSecrets {
		return rollback, nil
	}
	ch.a.Err.Notef(keepingSecretsNote)
	o.revision = int(last.Target.Revision)
	return last, nil
}

// deployedRollback returns the rollback that produced the deployed revision, planned again with the current secrets. It
// returns nil without --yes, and if the addon has changed or was suspended since.
func (ch *change) deployedRollback(ctx context.Context) (*apitype.Rollback, error) {
	if !ch.flags.yes || !ch.before.Supports(apitype.FeatureCarryOver) {
		return nil, nil
	}
	deployed := ch.deployedRevision(ctx)
	if deployed == nil || deployed.RollbackTo == 0 || !sameSources(ch.before, deployed) {
		return nil, nil
	}

	got, err := ch.c.Rollback(ctx, ch.name, deployed.RollbackTo, true)
	if fault.CodeOf(err) == fault.Invalid { // its target has left the history
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if !ch.isAtRevision(ctx, &got.Doc) {
		return nil, nil
	}
	return &got.Doc, nil
}

// wasRolledBackAutomatically reports whether the server wrote the addon's spec, to undo a failed atomic install.
func (ch *change) wasRolledBackAutomatically() bool {
	atomic := ch.before.Atomic
	return atomic != nil && (atomic.State == v1alpha1.AtomicRollingBack || atomic.State == v1alpha1.AtomicRolledBack)
}

// isAtRevision reports whether the addon runs all of the target that can be restored, as after the same rollback.
func (ch *change) isAtRevision(ctx context.Context, rollback *apitype.Rollback) bool {
	if !rollback.Unchanged || ch.before.Suspended {
		return false
	}
	if len(rollback.Notes) == 0 {
		return true
	}
	deployed := ch.deployedRevision(ctx)
	return deployed != nil && deployed.RollbackTo == rollback.Target.Revision
}

// repeatRollback finishes like any other change that changes nothing, so that a script can be retried.
func (ch *change) repeatRollback(ctx context.Context) error {
	if ch.flags.dryRun {
		return ch.dryRun(ctx, apitype.PreviewRequest{Name: ch.name, Patch: &apitype.PatchRequest{}})
	}
	return ch.finishNoop(ctx)
}
