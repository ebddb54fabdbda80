package engine

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/render/worker"
)

func TestRoutes_OfKeptData(t *testing.T) {
	staff := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"staff"}}
	shell := &worker.Chart{}
	shell.Facts.Name = "shell"
	shell.Facts.Annotations = map[string]string{v1alpha1.ChartAnnotationRoles: "admin"}

	for name, tc := range map[string]struct {
		keptChart          string
		omitsAccess        bool
		suggested, planned string
	}{
		"the same chart":                       {"shell", true, "staff", "staff"},
		"an unrecorded chart":                  {"", true, "staff", "staff"},
		"another chart":                        {"files", true, "admin", "admin"},
		"another chart with an explicit route": {"files", false, "admin", "staff"},
	} {
		r := Request{
			Route:        staff,
			OmitsAccess:  tc.omitsAccess,
			KeptRoute:    staff,
			KeptRevision: &v1alpha1.KeptRevision{ChartName: tc.keptChart},
		}
		got := slices.Concat(r.suggestedRoute(shell).Roles, r.plannedRoute(shell).Roles)
		if want := []string{tc.suggested, tc.planned}; !slices.Equal(got, want) {
			t.Errorf("%s: the suggested and planned roles are %v, want %v", name, got, want)
		}
	}
}
