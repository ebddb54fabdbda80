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
