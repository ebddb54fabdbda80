package addon

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/kube/apply/health"
)

// omitFalseDowngrade removes the warning of a downgrade from the rollback of an image that could not be pulled. A version
// that crashes keeps it, because it may have migrated the data first.
func (o *outcome) omitFalseDowngrade(a *v1alpha1.ZaentrumAddon) {
	if !undoesFailedRevision(a) {
		return
	}
	var neverStarted []string
	for _, c := range a.Status.Components {
		if c.Code == health.CodePullFailed && c.Desired == 1 { // another replica may have started on another node
			neverStarted = append(neverStarted, c.Name)
		}
	}
	plan.OmitFalseDowngrade(o.plan, neverStarted)
}

// undoesFailedRevision reports whether the newest revision was never healthy, and the spec returns to the one before it.
func undoesFailedRevision(a *v1alpha1.ZaentrumAddon) bool {
	history := a.Status.History
	if len(history) < 2 || history[0].Ready {
		return false
	}
	previous := history[1]
	return selectsChart(a, previous.Chart.Digest, previous.Chart) && previous.HasValues(a.Spec.Values)
}
