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

func TestFirstRoute(t *testing.T) {
	// The earlier attempt has a closed path, which its chart suggested too.
	attempt := func(edit func(*v1alpha1.ZaentrumAddon)) *v1alpha1.ZaentrumAddon {
		a := &v1alpha1.ZaentrumAddon{Spec: v1alpha1.ZaentrumAddonSpec{Route: signedIn()}}
		a.Status.Plan = &v1alpha1.Plan{SuggestedRoute: signedIn()}
		edit(a)
		return a
	}
	open := signedIn("/feed")
	for name, tc := range map[string]struct {
		stored          *v1alpha1.ZaentrumAddon
		suggested, want *v1alpha1.Route
	}{
		"a new addon":                   {&v1alpha1.ZaentrumAddon{}, open, open},
		"no suggestion":                 {attempt(func(*v1alpha1.ZaentrumAddon) {}), nil, nil},
		"an installed addon":            {attempt(func(a *v1alpha1.ZaentrumAddon) { a.Status.LastAppliedChart = &v1alpha1.AppliedChart{} }), open, nil},
		"an earlier chart's suggestion": {attempt(func(*v1alpha1.ZaentrumAddon) {}), open, open},
		"an admin's restriction":        {attempt(func(a *v1alpha1.ZaentrumAddon) { a.Status.Plan.SuggestedRoute = open }), open, signedIn()},
		"an attempt without a plan":     {attempt(func(a *v1alpha1.ZaentrumAddon) { a.Status.Plan = nil }), open, signedIn()},
		"an outdated plan":              {attempt(func(a *v1alpha1.ZaentrumAddon) { a.Generation++ }), open, signedIn()},
	} {
		if got := FirstRoute(tc.stored, tc.suggested); !got.Equal(tc.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}

func TestRestrictedRoute_IsNilUnlessStricter(t *testing.T) {
	for name, tc := range map[string]struct{ stored, suggested, want *v1alpha1.Route }{
		"a stricter chart":         {signedIn("/feed"), signedIn(), signedIn()},
		"the same suggestion":      {signedIn("/feed"), signedIn("/feed"), nil},
		"wider access":             {signedIn(), public, nil},
		"an additional path":       {signedIn(), signedIn("/feed"), nil},
		"an addon without a route": {nil, signedIn(), nil},
	} {
		a := &v1alpha1.ZaentrumAddon{Spec: v1alpha1.ZaentrumAddonSpec{Route: tc.stored}}
		a.Status.Plan = &v1alpha1.Plan{SuggestedRoute: tc.stored}
		if got := RestrictedRoute(a, tc.suggested); !got.Equal(tc.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}

func TestIsOtherChart(t *testing.T) {
	for name, tc := range map[string]struct {
		kept *v1alpha1.KeptRevision
		want bool
	}{
		"another chart":    {&v1alpha1.KeptRevision{ChartName: "wiki"}, true},
		"the same chart":   {&v1alpha1.KeptRevision{ChartName: "shop"}, false},
		"an unknown chart": {&v1alpha1.KeptRevision{}, false},
		"no kept data":     {nil, false},
	} {
		if got := IsOtherChart(tc.kept, "shop"); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
