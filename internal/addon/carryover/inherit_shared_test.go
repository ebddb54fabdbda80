package carryover

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestReturnsAsShared(t *testing.T) {
	kept := &v1alpha1.KeptRevision{ChartName: "wiki", Version: "1.0.0"}
	isolated := v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	for name, tc := range map[string]struct {
		change func(*v1alpha1.Plan)
		want   bool
	}{
		"the same chart":              {func(*v1alpha1.Plan) {}, true},
		"another chart":               {func(p *v1alpha1.Plan) { p.Chart.Name = "blog" }, false},
		"another version":             {func(p *v1alpha1.Plan) { p.Chart.Version = "1.1.0" }, false},
		"a chart that limits access":  {func(p *v1alpha1.Plan) { p.Chart.Annotations[v1alpha1.ChartAnnotationRoles] = "staff" }, false},
		"a chart that needs no route": {func(p *v1alpha1.Plan) { p.Chart.Annotations = nil }, false},
		"isolated data":               {func(p *v1alpha1.Plan) { p.Route = &v1alpha1.RouteStatus{Route: isolated} }, false},
		"a domain":                    {func(p *v1alpha1.Plan) { p.SuggestedRoute = &isolated }, false},
	} {
		annotations := map[string]string{v1alpha1.ChartAnnotationManifest: "{}"}
		p := &v1alpha1.Plan{Chart: v1alpha1.PlanChart{Name: "wiki", Version: "1.0.0", Annotations: annotations}}
		tc.change(p)
		if got := returnsAsShared(p, kept); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
