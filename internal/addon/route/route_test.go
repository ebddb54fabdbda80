package route

import (
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
)

func parse(t *testing.T, fields string) (r *v1alpha1.Route) {
	t.Helper()
	if fields == "none" {
		return nil
	}
	r = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	if err := yaml.UnmarshalStrict([]byte("{"+fields+"}"), r); err != nil {
		t.Fatal(err)
	}
	return r
}

func TestChanges_WidenInOneDirection(t *testing.T) {
	for _, pair := range [][2]string{
		{"access: Roles, roles: [a]", "access: Roles, roles: [a, b]"}, {"access: Roles, roles: [a]", ""}, {"", "access: Public"}, {"", "none"},
		{"publicPaths: [/a]", "publicPaths: [/a, /b]"}, {"", "passThrough: true"}, {"signInPaths: [/a]", ""}, {"userHeader: X-User", "userHeader: Remote-User"},
		{"groups: [a]", ""}, {"groups: [a]", "groups: [a, b]"}, {"", "peers: [{namespace: a}]"}, {"", "clients: [a]"},
		{"publicPaths: [/a]", "access: Public"}, {"passThrough: true", "access: Public"},
		{"access: Roles, roles: [a], signInPaths: [/a]", "access: Public, roles: [a], signInPaths: [/a]"},
		{"access: Public, roles: [a], signInPaths: [/a]", "access: Public, signInPaths: [/a]"},
		{"access: Public, roles: [a], signInPaths: [/a]", "access: Public, roles: [a, b], signInPaths: [/a]"},
	} {
		narrow, wide := parse(t, pair[0]), parse(t, pair[1])
		widens := func(c Change) bool { return c.Widens }
		if back := Changes(wide, narrow); !slices.ContainsFunc(Changes(narrow, wide), widens) || slices.ContainsFunc(back, widens) || len(back) == 0 {
			t.Errorf("only the change from {%s} to {%s} must widen access", pair[0], pair[1])
		}
		if same := slices.Concat(Changes(wide, wide), Changes(narrow, narrow)); len(same) > 0 {
			t.Errorf("%q: a route differs from itself: %+v", pair, same)
		}
	}
}

func TestDroppedRestriction(t *testing.T) {
	for text, want := range map[string]struct{ withDomain, withoutDomain bool }{
		"title=x": {}, "access=public": {}, "mode=isolated": {false, true}, "public-paths=*": {false, true},
		"roles=staff": {false, true}, "access=signed-in": {false, true},
		"role=staff": {true, true}, "access=roles": {true, true}, "roles=": {true, true}, "mode=shared;roles=staff": {true, true},
		"access=public;sign-in-paths=admin": {true, true},
	} {
		annotations := annotationsOf(text)
		refused := func(r *v1alpha1.Route) bool { return DroppedRestriction(annotations, r) != "" }
		without := Omission{Annotations: annotations}.Problem() != ""
		if with := refused(ForNewAddon(annotations)); with != want.withDomain || without != want.withoutDomain {
			t.Errorf("%s: refused with a domain: %t, without one: %t; want %+v", text, with, without, want)
		}
		if refused(parse(t, "mode: Shared")) || refused(parse(t, "access: SignedIn")) {
			t.Errorf("%s: an admin's choice is refused", text)
		}
	}
}

func TestDroppedRestriction_RouteWithoutAccessRule(t *testing.T) {
	if DroppedRestriction(map[string]string{v1alpha1.ChartAnnotationRoles: "staff"}, parse(t, "")) == "" {
		t.Error("the default access replaces the chart's role")
	}
	if got := DroppedRestriction(nil, parse(t, "")); got != "" {
		t.Errorf("the default access is refused for a chart without roles: %s", got)
	}
}

func read(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile("../../../" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func TestValidate_MatchesTheCRD(t *testing.T) {
	crd := read(t, "deploy/crds/zaentrum.io_zaentrumaddons.yaml")
	for _, rule := range []struct {
		field, keyword string
		want           any
	}{
		{"publicPaths", "pattern", pathPrefix()}, {"signInPaths", "pattern", pathPrefix()}, {"userHeader", "pattern", userHeader()},
		{"roles", "maxItems", maxItems}, {"roles", "maxLength", maxItemLength}, {"publicPaths", "maxItems", maxItems},
	} {
		if got := regexp.MustCompile(`(?s) ` + rule.field + `:\n.*?` + rule.keyword + `: (\S+)`).FindStringSubmatch(crd)[1]; got != fmt.Sprint(rule.want) {
			t.Errorf("the CRD's %s of %s is %s, want %v", rule.keyword, rule.field, got, rule.want)
		}
	}
}

func TestAnnotations_AreDocumented(t *testing.T) {
	page := read(t, "docs/reference/charts.md")
	for key := range Annotations {
		if !strings.Contains(page, "`"+path.Base(key)+"`") {
			t.Errorf("the page on charts lacks %s", key)
		}
	}
}

func TestChanges_NameTheSettingsThatWiden(t *testing.T) {
	for name, tc := range map[string]struct{ from, to, want string }{
		"a path of a public addon":           {"access: Public", "access: Public, publicPaths: [/a]", ""},
		"a path of a partly public addon":    {"access: Public, signInPaths: [/a]", "access: Public, signInPaths: [/a], passThrough: true", "passThrough"},
		"an addon that becomes shared":       {"access: Public, publicPaths: [/a]", "mode: Shared", "access"},
		"an addon that stays shared":         {"none", "mode: Shared", ""},
		"a shared addon that becomes public": {"none", "access: Public", "access"},
		"another group":                      {"groups: [a]", "groups: [b]", "groups"},
	} {
		var fields []string
		for _, c := range Changes(parse(t, tc.from), parse(t, tc.to)) {
			if c.Widens {
				fields = append(fields, c.Field)
			}
		}
		if got := strings.Join(fields, " "); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestAdmits(t *testing.T) {
	for name, tc := range map[string]struct {
		route string
		want  bool
	}{
		"the default":      {"", true},
		"signed-in users":  {"access: SignedIn", true},
		"public access":    {"access: Public", true},
		"one of the roles": {"access: Roles, roles: [hr, staff]", true},
		"another role":     {"access: Roles, roles: [hr]", false},
		"an unknown rule":  {"access: Admins", false},

		"public, with one of the roles": {"access: Public, signInPaths: [/a], roles: [staff]", true},
		"public, with another role":     {"access: Public, signInPaths: [/a], roles: [hr]", false},
	} {
		if got := Admits(parse(t, tc.route), []string{"staff"}); got != tc.want {
			t.Errorf("%s: got %t for a user with the role staff, want %t", name, got, tc.want)
		}
	}
}
