package addon

import (
	"context"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/planview"
)

// installRevision plans and installs a revision without a confirmation. It reverts its write if that fails.
func (ch *change) installRevision(ctx context.Context, patch apitype.PatchRequest, digest string, keepPin bool) error {
	if err := ch.submitRevision(ctx, patch, digest, keepPin); err != nil {
		if ch.reached(stageWritten) {
			ch.abort(ctx) // do not leave the addon suspended
		}
		return err
	}
	return ch.clearTemporary(ctx)
}

func (ch *change) submitRevision(ctx context.Context, patch apitype.PatchRequest, digest string, keepPin bool) error {
	if err := ch.sendRollback(ctx, patch, digest, keepPin); err != nil {
		return err
	}
	planned, err := ch.waitForPlan(ctx)
	if err != nil {
		return err
	}
	ch.planned = &planned.Doc
	v := planview.New(ch.planned, ch.before, nil)
	ch.printPlan(v)
	if err := v.Refusal(); err != nil {
		return err
	}
	// No ETag: the failing rollout may still change the plan, and the spec was confirmed when it was first installed.
	_, err = ch.install(ctx, "", true)
	return err
}

// sendRollback writes a rollback to the archive that digest identifies. The server removes that digest when the plan is
// installed. The platform's API does not, so there it is pinned only with keepPin or if the version no longer resolves to it.
func (ch *change) sendRollback(ctx context.Context, patch apitype.PatchRequest, digest string, keepPin bool) error {
	if patch.RollbackTo != 0 || keepPin || digest == "" {
		return ch.patch(ctx, patch)
	}
	patch.Digest = new("")
	if err := ch.patch(ctx, patch); err != nil {
		return err
	}
	got, err := ch.waitForPlan(ctx)
	if err != nil {
		return err
	}
	if got.Doc.Plan != nil && got.Doc.Plan.Chart.Digest == digest {
		return nil
	}
	ch.planned = &got.Doc
	ch.pinned = true
	return ch.patch(ctx, apitype.PatchRequest{Digest: &digest})
}
