package identity

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestUserHeaders(t *testing.T) {
	deployed := &v1alpha1.AppliedChart{Digest: "sha256:deployed"}
	plan := func(digest string) *v1alpha1.Plan {
		annotations := map[string]string{v1alpha1.ChartAnnotationUserHeader: "X-Planned"}
		return &v1alpha1.Plan{Chart: v1alpha1.PlanChart{Digest: digest, Annotations: annotations}}
	}
	recorded := []v1alpha1.Installation{{UserHeader: "X-Recorded"}}
	route := &v1alpha1.RouteStatus{UserHeader: "X-Route"}

	for name, tc := range map[string]struct {
		status v1alpha1.ZaentrumAddonStatus
		want   []string
	}{
		"a failed pull":             {v1alpha1.ZaentrumAddonStatus{History: recorded}, []string{"X-Recorded"}},
		"an earlier release":        {v1alpha1.ZaentrumAddonStatus{Plan: plan(deployed.Digest)}, []string{"X-Planned"}},
		"a chart that is planned":   {v1alpha1.ZaentrumAddonStatus{Plan: plan("sha256:other")}, nil},
		"the route and the chart's": {v1alpha1.ZaentrumAddonStatus{History: recorded, Route: route}, []string{"X-Route", "X-Recorded"}},
	} {
		tc.status.LastAppliedChart = deployed
		if got := UserHeaders(&v1alpha1.ZaentrumAddon{Status: tc.status}); !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
