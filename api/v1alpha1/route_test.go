package v1alpha1

import "testing"

func TestRoute_InheritAndOverride(t *testing.T) {
	hr := &Route{Mode: RouteIsolated, Access: AccessRoles, Roles: []string{"hr"}}
	isolated, shared := &Route{Mode: RouteIsolated}, &Route{Mode: RouteShared}
	signedIn, public := &Route{Mode: RouteIsolated, Access: AccessSignedIn}, &Route{Mode: RouteIsolated, Access: AccessPublic}
	for _, tc := range []struct{ spec, previous, inherited, overridden *Route }{
		{nil, nil, nil, nil},
		{nil, shared, nil, nil},
		{nil, hr, hr, shared},
		{isolated, hr, hr, signedIn},
		{isolated, public, signedIn, signedIn},
		{signedIn, hr, signedIn, signedIn},
		{shared, hr, shared, shared},
	} {
		if got := tc.spec.Inherit(tc.previous); !got.Equal(tc.inherited) {
			t.Errorf("%v after %v is %v, want %v", tc.spec, tc.previous, got, tc.inherited)
		}
		if got := tc.spec.Override(tc.previous).Inherit(tc.previous); !got.Equal(tc.overridden) {
			t.Errorf("%v overriding %v is %v, want %v", tc.spec, tc.previous, got, tc.overridden)
		}
	}
}
