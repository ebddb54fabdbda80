package addon

import (
	"context"
	"log/slog"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/operator/addon/redaction"
)

// A change through kubectl or GitOps is not reviewed, and a plan loses its effects once it is applied. So the operator
// reports what a change does to data in an event.

const (
	reasonDataAtRisk     = "DataAtRisk"
	reasonDataNotChecked = "DataNotChecked"
)

// dataRisks is what the review of a change would show about data.
type dataRisks struct {
	change   renderKey
	messages []string
	// mountsUnknown is set if the addon has PVCs, and the deployed revision could not be rendered.
	mountsUnknown bool
}

// findDataRisks reviews a plan before it is applied. It returns nil if the plan is blocked, or is not a new change.
func (r *reconciler) findDataRisks(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	request engine.Request,
	p *engine.Previewed,
	known *redaction.Secrets,
) *dataRisks {
	if p.Blocked() {
		return nil
	}

	change := renderKey{a.Generation, p.Chart.Facts.Digest, p.Checksum}
	if r.state(a).reportedChange == change { // an apply can take several reconciles
		return nil
	}
	// This also holds after a restart, when the plan may still list a deletion that waits for the rollout.
	if !isNewRevision(a.Status.History, a, deployedChart(a, p.Chart.Facts)) && !request.ChangesValues(p.Checked) {
		return nil
	}

	risks := &dataRisks{change: change}
	review := &outcome{plan: p.Plan.DeepCopy()}
	if needsComparison(a, p) {
		deployed := r.checkDeployed(ctx, a, request, known)
		review.addComparison(a, deployed, p)
		risks.mountsUnknown = mountsUnknown(a, deployed.Version())
	}

	_, dropped := bindingChanges(a)
	for _, ref := range dropped {
		r.reviewDroppedBinding(ctx, a, ref, review.plan)
	}

	risks.messages = append(plan.DataEffects(review.plan), p.NewKeyWarnings(p.Plan, known.Generated)...)
	return risks
}

// recordDataRisks reports the risks with the first write of their change, since the apply may never complete.
func (r *reconciler) recordDataRisks(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	known *redaction.Secrets,
	risks *dataRisks,
	c *engine.Converged,
) {
	started := c.Applied || len(c.Report.Applied) > 0
	if risks == nil || !started {
		return
	}
	r.state(a).reportedChange = risks.change
	if risks.mountsUnknown {
		r.recordEvent(a, nil, corev1.EventTypeWarning, reasonDataNotChecked, mountsUnknownWarning)
	}
	if len(risks.messages) == 0 {
		return
	}
	text := known.Redactor().Line(strings.Join(risks.messages, "; "))
	r.logAddon(ctx, a, slog.LevelWarn, "data at risk", slog.String("reason", text))
	var hint string
	if a.Status.LastAppliedChart != nil {
		hint = "; a rollback restores stored keys and mounts, but not deleted data"
	}
	r.recordEvent(a, nil, corev1.EventTypeWarning, reasonDataAtRisk, display.Fit(text, maxNote-len(hint))+hint)
}
