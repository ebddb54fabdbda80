package previews

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestSuggestAdminRole_UsesConfiguredName(t *testing.T) {
	route := &v1alpha1.Route{Roles: []string{"staff", "zaentrum-admin"}}
	for _, plan := range []*v1alpha1.Plan{nil, {}, {SuggestedRoute: route}} {
		(&Handlers{AdminRole: "operators"}).suggestAdminRole(plan)
	}
	if want := []string{"staff", "operators"}; !slices.Equal(route.Roles, want) {
		t.Errorf("got the roles %q, want %q", route.Roles, want)
	}
}
