package previews

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestSuggestAdminRole_UsesConfiguredName(t *testing.T) {
	route := &v1alpha1.Route{Roles: []string{"staff", "zaentrum-admin"}}
	first := route.DeepCopy()
	for _, plan := range []*v1alpha1.Plan{nil, {}, {SuggestedRoute: route}} {
		(&Handlers{AdminRole: "operators"}).suggestAdminRole(&v1alpha1.PreviewStatus{Plan: plan, FirstRoute: first})
	}
	if want := []string{"staff", "operators"}; !slices.Equal(route.Roles, want) || !slices.Equal(first.Roles, want) {
		t.Errorf("got the roles %q and %q, want %q", route.Roles, first.Roles, want)
	}
}

func TestSuggestAdminRole_WithoutACommonRole(t *testing.T) {
	result := &v1alpha1.PreviewStatus{
		Plan: &v1alpha1.Plan{
			Chart:          v1alpha1.PlanChart{Annotations: map[string]string{v1alpha1.ChartAnnotationRoles: "zaentrum-admin"}},
			SuggestedRoute: &v1alpha1.Route{Mode: v1alpha1.RouteIsolated},
		},
		RestrictedRoute: &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"zaentrum-admin"}},
	}
	(&Handlers{AdminRole: "operators"}).suggestAdminRole(result)

	if got := result.RestrictedRoute.Roles; !slices.Equal(got, []string{"operators"}) {
		t.Errorf("the restricted route has the roles %q, want only operators", got)
	}
	if got := result.Plan.SuggestedRoute.Roles; len(got) > 0 {
		t.Errorf("the suggested route has the roles %q, want none", got)
	}
}
