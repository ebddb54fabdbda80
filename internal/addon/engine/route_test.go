package engine

import (
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/render/worker"
)

func TestRoutes_OfKeptData(t *testing.T) {
	shell := &worker.Chart{}
	shell.Facts.Name = "shell"
	shell.Facts.Annotations = map[string]string{v1alpha1.ChartAnnotationRoles: "admin"}

	for name, tc := range map[string]struct {
		keptChart                string
		omitsAccess              bool
		kept, suggested, planned string // roles
	}{
		"the same chart":                       {"shell", true, "staff", "staff", "staff"},
		"an unrecorded chart":                  {"", true, "staff", "staff", "staff"},
		"another chart with a common role":     {"files", true, "admin staff", "admin", "admin"},
		"another chart without a common role":  {"files", true, "staff", "", ""},
		"another chart with an explicit route": {"files", false, "staff", "", "staff"},
	} {
		kept := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: strings.Fields(tc.kept)}
		r := Request{
			Route:        kept,
			OmitsAccess:  tc.omitsAccess,
			KeptRoute:    kept,
			KeptRevision: &v1alpha1.KeptRevision{ChartName: tc.keptChart},
		}

		planned := r.plannedRoute(shell)
		got := []string{strings.Join(r.suggestedRoute(shell).Roles, " "), strings.Join(planned.Roles, " ")}
		if want := []string{tc.suggested, tc.planned}; !slices.Equal(got, want) {
			t.Errorf("%s: the suggested and planned roles are %q, want %q", name, got, want)
		}

		refused := route.DroppedRestriction(shell.Facts.Annotations, planned) != ""
		if want := tc.planned == ""; refused != want {
			t.Errorf("%s: refused = %t, want %t", name, refused, want)
		}
	}
}
