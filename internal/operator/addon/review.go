package addon

import (
	"context"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/operator/addon/redaction"
)

// planForReview builds the plan that a user confirms, for a suspended addon or a preview. reviewPlan completes it.
func (r *planner) planForReview(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	request engine.Request,
	known *redaction.Secrets,
) (*outcome, *engine.Previewed, error) {
	checked, err := r.check(ctx, a, request, known)
	if err != nil {
		return nil, nil, err
	}
	previewed, err := r.engine.Preview(ctx, request, checked, owner(a))
	if err != nil {
		return nil, nil, err
	}
	o := previewOutcome(a, previewed)
	o.markReviewed(a)
	o.omitFalseDowngrade(a)
	plan.Warn(o.plan, previewed.NewKeyWarnings(o.plan, known.Generated)...)
	if previewed.Stale != "" && !plan.SpecIsDeployed(a) {
		plan.Warn(o.plan, staleMessage(previewed.Stale, o.plan.Chart.Digest))
	}
	if len(previewed.StillProtected) > 0 {
		plan.Warn(o.plan, plan.DescribeProtected(a.Namespace, previewed.StillProtected))
	}
	if err := r.addBackupEffects(ctx, a, previewed); err != nil {
		return nil, nil, err
	}
	r.addCertificateEffect(a, previewed)
	previewed.WarnScaledToZero()
	return o, previewed, nil
}

// reviewPlan adds to the result of planForReview how it differs from the deployed revision, even if the plan is refused. A
// preview and a stored plan must both call it, because the order of the effects is part of the plan's digest.
//
// a has the planned spec, and stored is the addon as it is in the cluster. The result is the render of the deployed revision,
// or nil if the plan does not need it or it cannot be rendered.
func (r *planner) reviewPlan(
	ctx context.Context,
	a, stored *v1alpha1.ZaentrumAddon,
	request engine.Request,
	o *outcome,
	previewed *engine.Previewed,
	known *redaction.Secrets,
) (deployed *engine.Checked) {
	if needsComparison(a, previewed) {
		deployed = r.checkDeployed(ctx, stored, request, known)
		o.addComparison(a, deployed, previewed)
	}
	r.reviewSources(ctx, a, previewed.Chart.Inputs, o.plan)
	r.reviewRollback(ctx, a, previewed, deployed)
	r.listGenerated(a, o, known.Generated)
	return deployed
}
