package addon

import (
	"context"
	"maps"
	"slices"

	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/fault"
)

// checkKeepSecrets refuses --keep-secrets for a server that would restore them.
func (ch *change) checkKeepSecrets() error {
	if ch.before.Supports(apitype.FeatureCarryOver) {
		return nil
	}
	return fault.New(fault.Unavailable, "this server does not support --keep-secrets").
		WithHint("upgrade zae on the cluster, or omit the flag")
}

// offerCurrentSecrets asks whether to keep the current secrets, if the rollback would change one. If so, it replaces the
// rollback's patch and notes, and returns true.
func (ch *change) offerCurrentSecrets(ctx context.Context, rollback *apitype.Rollback) (bool, error) {
	if rollback.KeepSecrets == nil || ch.flags.dryRun || !ch.mayPrompt() {
		return false, nil
	}

	previewCtx, cancel := withPreviewTimeout(ctx, ch.name, ch.flags.timeout)
	defer cancel()

	got, err := ch.awaitPreview(previewCtx, apitype.PreviewRequest{Name: ch.name, Patch: &rollback.Patch})
	if err != nil {
		return false, context.Cause(ctx) // the stored plan reports the secrets too
	}

	changes := slices.DeleteFunc(slices.Clone(got.Doc.Addon.Summary().Entries), func(e plan.Entry) bool {
		return e.Alert != effect.AlertSecret
	})
	if len(changes) == 0 {
		return false, nil
	}

	for _, change := range changes {
		ch.a.Err.Notef("this rollback %s", change.Message)
	}

	drawbacks := ch.drawbacksOfKeeping(previewCtx, rollback)
	for _, drawback := range drawbacks {
		ch.a.Err.Notef("%s", drawback)
	}

	keepByDefault := len(drawbacks) == 0
	keep, err := ch.a.Prompter().Confirm(ctx, "Keep the current secrets and bindings instead?", keepByDefault)
	if err != nil {
		return false, err
	}
	if keep {
		rollback.Patch = rollback.KeepSecrets.Patch
		rollback.Notes = rollback.KeepSecrets.Notes
	}

	return keep, nil
}

// drawbacksOfKeeping returns the reasons not to keep the current secrets in a rollback.
func (ch *change) drawbacksOfKeeping(ctx context.Context, rollback *apitype.Rollback) []string {
	if rollback.KeepSecrets.Outdated {
		return []string{"the current secrets are older than the revision's, because a rollback restored them"}
	}

	isUnset := func(path string) bool { return !slices.Contains(ch.before.SecretKeys, path) }
	if !slices.ContainsFunc(slices.Collect(maps.Keys(rollback.Target.SecretRefs)), isUnset) {
		return nil
	}
	got, err := ch.awaitPreview(ctx, apitype.PreviewRequest{Name: ch.name, Patch: &rollback.KeepSecrets.Patch})
	if err != nil {
		return nil // the plan reports a missing secret too
	}

	var drawbacks []string
	for _, e := range got.Doc.Addon.Summary().Entries {
		if e.IsMissingInput() {
			drawbacks = append(drawbacks, "with the current secrets, "+e.Subject+" would not be set")
		}
	}
	return drawbacks
}
