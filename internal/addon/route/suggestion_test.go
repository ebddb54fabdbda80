package route_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

func TestSuggested(t *testing.T) {
	isolated := func(access v1alpha1.Access, roles, paths []string) v1alpha1.Route {
		return v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: access, Roles: roles, PublicPaths: paths}
	}
	standard, shared := isolated(v1alpha1.AccessSignedIn, nil, nil), v1alpha1.Route{Mode: v1alpha1.RouteShared}
	for _, tc := range []struct {
		annotations string // NAME=VALUE;…
		want        v1alpha1.Route
		ignored     string
	}{
		{"title=x", standard, ""},
		{"passwords=True", v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn, Passwords: true}, ""},
		{"passwords=yes", standard, "passwords"},
		{"mode=shared;passwords=true", shared, "passwords"},
		{"mode=SHARED", shared, ""},
		{"mode=shared;access=public;public-paths=/a", shared, "access public-paths"},
		{"mode=own;access=everyone", standard, "mode access"},
		{"access=Signed-In;public-paths=/v1, /.well-known/caldav/,", isolated(v1alpha1.AccessSignedIn, nil, []string{"/v1", "/.well-known/caldav/"}), ""},
		{"access=public;roles=a", isolated(v1alpha1.AccessPublic, nil, nil), "roles"},
		{"roles=Family, admins", isolated(v1alpha1.AccessRoles, []string{"Family", "admins"}, nil), ""},
		{"access=roles", standard, "access"},
		{"access=roles;roles=a\x1b", standard, "roles access"},
		{"roles=" + strings.Repeat("a,", 65), standard, "roles"},
		{"access=roles;roles=a;public-paths=/", isolated(v1alpha1.AccessRoles, []string{"a"}, nil), "public-paths"},
		{"public-paths=/a,/b/../c", standard, "public-paths"},
		{"public-paths=/.zae/health", standard, "public-paths"},
		{"user-header=X-User", standard, ""},
		{"access=public;roles=a;sign-in-paths=/a", v1alpha1.Route{
			Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessPublic, Roles: []string{"a"}, SignInPaths: []string{"/a"},
		}, ""},
		{"public-paths=/api/*", standard, "public-paths"},
		{"user-header=Authorization", standard, "user-header"},
		{"passwords=false", standard, ""},
		{"pass-through=true", v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn, PassThrough: true}, ""},
		{"pass-through=never", standard, ""},
		{"mode=isolated;access=public", isolated(v1alpha1.AccessPublic, nil, nil), ""},
		{"mode=shared;title=x", shared, ""},
		{"access=signed-in;roles=a", standard, "roles"},
		{"roles=" + strings.Repeat("a,", 64), isolated(v1alpha1.AccessRoles, slices.Repeat([]string{"a"}, 64), nil), ""},
		{"roles=" + strings.Repeat("a", 256), isolated(v1alpha1.AccessRoles, []string{strings.Repeat("a", 256)}, nil), ""},
		{"roles=" + strings.Repeat("a", 257), standard, "roles"},
		{"roles=a" + strings.Repeat(" ", 4096), standard, "roles"},
	} {
		annotations := map[string]string{}
		for pair := range strings.SplitSeq(tc.annotations, ";") {
			name, value, _ := strings.Cut(pair, "=")
			annotations["zaentrum.io/"+name] = value
		}
		got, invalid := route.Suggested(annotations)
		var ignored []string
		for _, s := range invalid {
			ignored = append(ignored, strings.TrimPrefix(s.Annotation, "zaentrum.io/"))
		}
		if diff := cmp.Diff(tc.want, *got); diff != "" || strings.Join(ignored, " ") != tc.ignored {
			t.Errorf("%q: ignored %q, want %q; route (-want +got):\n%s", tc.annotations, ignored, tc.ignored, diff)
		}
	}
}

// The API server would reject a whole status whose suggestion the CRD does not allow.
func FuzzSuggested(f *testing.F) {
	crd, err := os.ReadFile("../../../deploy/crds/zaentrum.io_zaentrumaddons.yaml")
	if err != nil {
		f.Fatal(err)
	}
	allowed := regexp.MustCompile(string(regexp.MustCompile(`(?s)publicPaths:.*?pattern: (\S+)`).FindSubmatch(crd)[1]))
	f.Add("isolated", "roles", "a,b", "/api,/.well-known/x/")
	f.Add("shared", "public", "", "/..,//")
	f.Fuzz(func(t *testing.T, mode, access, roles, paths string) {
		r, _ := route.Suggested(map[string]string{
			v1alpha1.ChartAnnotationMode: mode, v1alpha1.ChartAnnotationAccess: access,
			v1alpha1.ChartAnnotationRoles: roles, v1alpha1.ChartAnnotationPublicPaths: paths,
		})
		if (r.Access == v1alpha1.AccessRoles) != (len(r.Roles) > 0) || (!r.Isolated() && (r.Access != "" || r.PublicPaths != nil)) {
			t.Errorf("inconsistent route %+v", r)
		}
		if err := route.Validate(r); err != nil {
			t.Errorf("the API refuses the suggestion: %v", err)
		}
		for _, path := range r.PublicPaths {
			if !allowed.MatchString(path) {
				t.Errorf("the CRD rejects %q", path)
			}
		}
	})
}
