package route

import (
	"reflect"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/fields"
)

func TestFailedInstall(t *testing.T) {
	isolated := func(access v1alpha1.Access, roles ...string) *v1alpha1.Route {
		return &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: access, Roles: roles}
	}
	shared := &v1alpha1.Route{Mode: v1alpha1.RouteShared}
	unreadable := isolated("")
	public := isolated(v1alpha1.AccessPublic)
	signedIn := isolated(v1alpha1.AccessSignedIn)
	hr := isolated(v1alpha1.AccessRoles, "hr")
	finance := isolated(v1alpha1.AccessRoles, "finance")
	openAPI := isolated(v1alpha1.AccessSignedIn)
	openAPI.PublicPaths = []string{"/api"}
	hrOpenAPI := isolated(v1alpha1.AccessRoles, "hr")
	hrOpenAPI.PublicPaths = openAPI.PublicPaths
	closedAdmin := isolated(v1alpha1.AccessSignedIn)
	closedAdmin.SignInPaths = []string{"/admin"}

	for name, tc := range map[string]struct{ suggested, route, corrected, retry, restrict *v1alpha1.Route }{
		"a stricter chart":                 {openAPI, openAPI, finance, finance, finance},
		"a wider chart":                    {signedIn, signedIn, openAPI, openAPI, signedIn},
		"other roles":                      {hr, hr, finance, finance, hr},
		"no roles":                         {hr, hr, public, hr, hr},
		"a chart that was shared":          {shared, shared, finance, finance, finance},
		"a chart that is shared":           {signedIn, hr, shared, hr, hr},
		"the admin's role":                 {openAPI, hrOpenAPI, finance, hr, hr},
		"the admin's closed path":          {openAPI, signedIn, openAPI, signedIn, signedIn},
		"the admin's weaker rule":          {public, signedIn, finance, finance, signedIn},
		"the admin's opening":              {signedIn, public, signedIn, signedIn, public},
		"an unknown suggestion":            {nil, hrOpenAPI, finance, hr, hrOpenAPI},
		"an unreadable restriction":        {openAPI, openAPI, unreadable, unreadable, openAPI},
		"the admin's shared mode":          {signedIn, shared, finance, finance, shared},
		"the admin's isolation":            {shared, signedIn, shared, signedIn, signedIn},
		"an opening after the shared mode": {shared, shared, openAPI, openAPI, openAPI},
		"a withdrawn sign-in path":         {closedAdmin, closedAdmin, signedIn, signedIn, closedAdmin},
		"an unreadable sign-in path":       {closedAdmin, closedAdmin, unreadable, unreadable, closedAdmin},
		"an attempt without a rule":        {unreadable, unreadable, openAPI, openAPI, unreadable},
		"an attempt without a route":       {signedIn, nil, finance, finance, nil},
	} {
		failed := FailedInstall{Route: tc.route, Suggested: tc.suggested}
		if got := failed.Retry(tc.corrected); !got.Equal(tc.retry) || Chosen(got) != Chosen(tc.retry) {
			t.Errorf("%s: Retry returned %+v, want %+v", name, got, tc.retry)
		}
		if got := failed.Restrict(tc.corrected); !got.Equal(tc.restrict) {
			t.Errorf("%s: Restrict returned %+v, want %+v", name, got, tc.restrict)
		}
	}
}

func TestSettings_CopyEveryField(t *testing.T) {
	from := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Peers: []v1alpha1.Peer{{Namespace: "a"}}}
	otherValues := map[string]any{"Peers.PodLabels": map[string]string{"app": "a"}}
	fields.ChangeEach(t, from, otherValues, func(field string) {
		got := &v1alpha1.Route{Mode: from.Mode}
		for _, s := range Settings {
			s.copy(got, from)
			if s.Text(got) != s.Text(from) {
				t.Errorf("the setting %s is not copied", s.Field)
			}
		}
		if !reflect.DeepEqual(got, from) {
			t.Errorf("add %s to Settings", field)
		}
	})
}

func TestFailedInstall_RetryKeepsRolesButNotPublicAccess(t *testing.T) {
	const guarded = "access: Public, signInPaths: [/admin], roles: [hr]"
	attempt := FailedInstall{Route: parse(t, guarded), Suggested: parse(t, "access: SignedIn")}
	for suggested, want := range map[string]string{
		"access: SignedIn": "access: Roles, signInPaths: [/admin], roles: [hr]",
		"access: Public":   guarded,
	} {
		if got := attempt.Retry(parse(t, suggested)); !got.Equal(parse(t, want)) {
			t.Errorf("with the suggestion {%s}: got %+v, want {%s}", suggested, got, want)
		}
	}
}
