package addon

import (
	"context"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// selectTarget is planRollback for a command that a script may repeat. A rollback is itself a revision, so a second one
// would otherwise select another target, or restore the secrets that the first one kept.
func (r *rollbackChoice) selectTarget(ctx context.Context) error {
	// The history is read second, so that a rollback that is deployed between the two requests is found.
	rollback, planErr := planRollback(ctx, r.c, r.before, r.query)
	last, err := r.deployedRollback(ctx)
	if err != nil {
		return err
	}
	if last == nil {
		r.rollback = rollback
		return planErr
	}

	// Without a flag, a rollback never selects an unhealthy revision, so it is the way back from one.
	namesTarget := r.query.revision != 0 || r.query.position != 0
	if !namesTarget && last.Target.Ready && !r.wasRolledBackAutomatically() {
		r.a.Err.Notef("%s was already rolled back to revision %d; to select another revision, pass --revision", r.name, last.Target.Revision)
		r.query.revision = last.Target.Revision
		rollback, planErr = planRollback(ctx, r.c, r.before, r.query)
	}
	if planErr != nil {
		return planErr
	}

	onlySecretsDiffer := rollback.Target.Revision == last.Target.Revision && !rollback.Unchanged
	if !onlySecretsDiffer || r.choseSecrets {
		r.rollback = rollback
		return nil
	}
	r.a.Err.Notef(keepingSecretsNote)
	r.query.revision = last.Target.Revision
	r.rollback = last
	return nil
}

// deployedRollback returns the rollback that produced the deployed revision, planned again with the current secrets. It
// returns nil without --yes, and if the addon has changed or was suspended since.
func (r *rollbackChoice) deployedRollback(ctx context.Context) (*apitype.Rollback, error) {
	if !r.yes || !r.before.Supports(apitype.FeatureCarryOver) {
		return nil, nil
	}
	deployed := r.history.loadDeployed(ctx)
	if deployed == nil || deployed.RollbackTo == 0 || !sameSources(r.before, deployed) {
		return nil, nil
	}

	got, err := r.c.Rollback(ctx, r.name, deployed.RollbackTo, true)
	if fault.CodeOf(err) == fault.Invalid { // its target has left the history
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if !r.isAtRevision(ctx, &got.Doc) {
		return nil, nil
	}
	return &got.Doc, nil
}

// wasRolledBackAutomatically reports whether the server wrote the addon's spec, to undo a failed atomic install.
func (r *rollbackChoice) wasRolledBackAutomatically() bool {
	atomic := r.before.Atomic
	return atomic != nil && (atomic.State == v1alpha1.AtomicRollingBack || atomic.State == v1alpha1.AtomicRolledBack)
}

// isRepeated reports whether the addon already runs the selected revision.
func (r *rollbackChoice) isRepeated(ctx context.Context) bool {
	return r.query.revision != 0 && r.isAtRevision(ctx, r.rollback)
}

// isAtRevision reports whether the addon runs all of the target that can be restored, as after the same rollback.
func (r *rollbackChoice) isAtRevision(ctx context.Context, rollback *apitype.Rollback) bool {
	if !rollback.Unchanged || r.before.Suspended {
		return false
	}
	if len(rollback.Notes) == 0 {
		return true
	}
	deployed := r.history.loadDeployed(ctx)
	return deployed != nil && deployed.RollbackTo == rollback.Target.Revision
}
