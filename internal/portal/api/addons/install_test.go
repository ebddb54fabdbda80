package addons

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
)

func TestPlanETag_IgnoresAutoscaler(t *testing.T) {
	const (
		idle  = v1alpha1.DetailScaledToZero
		other = v1alpha1.DetailNeverReady
	)

	etag := func(warnings ...string) string {
		var a v1alpha1.ZaentrumAddon
		a.Status.Plan = &v1alpha1.Plan{}
		for _, id := range warnings {
			plan.Add(a.Status.Plan, id, v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: id})
		}

		warning := plan.ScaledToZero(a.Status.Plan)
		tag := planETag(&a)
		if plan.ScaledToZero(a.Status.Plan) != warning {
			t.Error("computing the ETag modifies the plan")
		}
		return tag
	}

	if etag(idle) != etag() || etag(idle, idle, other) != etag(other) {
		t.Error("scaling to zero changes the ETag")
	}
	if etag(idle, other) == etag(idle) {
		t.Error("another warning does not change the ETag")
	}
}
