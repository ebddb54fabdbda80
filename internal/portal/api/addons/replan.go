package addons

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal/cluster"
)

// requestReplan makes the operator plan again if a write repeats a refused change. The cause may have been removed in
// the meantime, and an unchanged spec would leave the old refusal in place.
func requestReplan(r *cluster.Resource, specChanged bool) {
	if !specChanged && r.Addon.Spec.Suspend && r.Addon.Status.Plan.Blocked() {
		r.SetAnnotation(v1alpha1.AnnotationReplan, r.Addon.ResourceVersion)
	}
}

// replanning reports whether the operator has yet to answer requestReplan.
func replanning(a *v1alpha1.ZaentrumAddon) bool {
	requested := a.Annotations[v1alpha1.AnnotationReplan]
	return requested != "" && a.Status.Plan.Blocked() && a.Status.Plan.Replan != requested
}
