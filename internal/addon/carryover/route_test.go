package carryover

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

func forRoles(roles ...string) *v1alpha1.Route {
	return &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: roles}
}

func signedIn(publicPaths ...string) *v1alpha1.Route {
	return &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn, PublicPaths: publicPaths}
}

var (
	public       = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessPublic}
	shared       = &v1alpha1.Route{Mode: v1alpha1.RouteShared}
	withCallback = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, OIDCCallbacks: []string{"/callback"}}
)

func TestOtherChartRoute(t *testing.T) {
	for name, tc := range map[string]struct{ kept, suggested, want *v1alpha1.Route }{
		"kept public access":     {public, forRoles("admin"), forRoles("admin")},
		"a kept public path":     {signedIn("/feed"), signedIn(), signedIn()},
		"a kept callback":        {withCallback, signedIn(), signedIn()},
		"a kept role":            {forRoles("staff"), public, forRoles("staff")},
		"a common role":          {forRoles("staff", "hr"), forRoles("hr", "admin"), forRoles("hr")},
		"disjoint roles":         {forRoles("staff"), forRoles("admin"), forRoles("staff")}, // no rule of its own
		"a chart that is shared": {public, shared, signedIn()},
	} {
		if got := OtherChartRoute(tc.kept, tc.suggested).Inherit(tc.kept); !got.Equal(tc.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}

	unreadable := route.ForNewAddon(map[string]string{v1alpha1.ChartAnnotationAccess: "admins"})
	if got := OtherChartRoute(forRoles("staff"), unreadable); route.Chosen(got) {
		t.Errorf("the kept rule %+v replaces a restriction that cannot be read", got)
	}
}

func TestRouteAfterDiscard(t *testing.T) {
	for name, tc := range map[string]struct{ deployed, confirmed, want *v1alpha1.Route }{
		"the same route":     {signedIn("/feed"), signedIn("/feed"), signedIn("/feed")},
		"a closed path":      {signedIn("/feed"), signedIn(), signedIn()},
		"a replaced path":    {signedIn("/feed"), signedIn("/api"), signedIn()},
		"a removed callback": {withCallback, signedIn(), signedIn()},
		"wider access":       {forRoles("staff"), public, forRoles("staff")},
		"the shared mode":    {public, shared, public},
		"the isolated mode":  {shared, forRoles("staff"), shared},
		"disjoint roles":     {forRoles("staff"), forRoles("hr"), nil},
	} {
		got, ok := RouteAfterDiscard(tc.deployed, tc.confirmed)
		if ok {
			got = got.Inherit(tc.deployed)
		}
		if !got.Equal(tc.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}
