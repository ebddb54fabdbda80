package v1alpha1

import (
	"encoding/json"
	"testing"
)

func TestRoute_InheritAndOverride(t *testing.T) {
	hr := &Route{Mode: RouteIsolated, Access: AccessRoles, Roles: []string{"hr"}}
	isolated, shared := &Route{Mode: RouteIsolated}, &Route{Mode: RouteShared}
	signedIn, public := &Route{Mode: RouteIsolated, Access: AccessSignedIn}, &Route{Mode: RouteIsolated, Access: AccessPublic}
	guarded := &Route{Mode: RouteIsolated, Access: AccessPublic, SignInPaths: []string{"/admin"}, UserHeader: "X-User", Groups: []string{"hr"}}
	callbacks := &Route{Mode: RouteIsolated, OIDCCallbacks: []string{"/callback"}}
	exposed := &Route{Mode: RouteIsolated, OIDCCallbacks: callbacks.OIDCCallbacks, PassThrough: true}
	admin := &Route{Mode: RouteIsolated, Access: AccessPublic, SignInPaths: []string{"/admin"}}
	adminForHR := &Route{Mode: RouteIsolated, Access: AccessPublic, SignInPaths: admin.SignInPaths, Roles: hr.Roles}
	for _, tc := range []struct{ spec, previous, inherited, overridden *Route }{
		{nil, nil, nil, nil},
		{nil, shared, nil, nil},
		{nil, hr, hr, shared},
		{nil, public, signedIn, shared},
		{nil, exposed, callbacks, shared},
		{nil, &Route{Mode: RouteIsolated, PublicPaths: []string{"/api"}, Passwords: true, Peers: []Peer{{Namespace: "a"}}}, signedIn, shared},
		{isolated, hr, hr, signedIn},
		{isolated, public, signedIn, signedIn},
		{signedIn, hr, signedIn, signedIn},
		{public, guarded, guarded, public},
		{isolated, exposed, callbacks, signedIn},
		{shared, guarded, shared, shared},
		{shared, hr, shared, shared},
		{public, hr, public, public},
		{admin, hr, adminForHR, admin},
		{admin, adminForHR, adminForHR, admin},
		{public, adminForHR, adminForHR, public},
		{nil, adminForHR, &Route{Mode: RouteIsolated, Access: AccessRoles, Roles: hr.Roles, SignInPaths: admin.SignInPaths}, shared},
	} {
		if got := tc.spec.Inherit(tc.previous); !got.Equal(tc.inherited) {
			t.Errorf("%v after %v is %v, want %v", tc.spec, tc.previous, got, tc.inherited)
		}
		var stored *Route // an empty list must differ from an omitted one in JSON too
		text, _ := json.Marshal(tc.spec.Override(tc.previous))
		if err := json.Unmarshal(text, &stored); err != nil {
			t.Fatal(err)
		}
		if got := stored.Inherit(tc.previous); !got.Equal(tc.overridden) {
			t.Errorf("%v overriding %v is %v, want %v", tc.spec, tc.previous, got, tc.overridden)
		}
	}
}
