package route

import (
	"regexp"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
)

// annotationsOf parses NAME=VALUE;… into a chart's annotations.
func annotationsOf(text string) map[string]string {
	annotations := map[string]string{}
	for pair := range strings.SplitSeq(text, ";") {
		key, value, _ := strings.Cut(pair, "=")
		annotations["zaentrum.io/"+key] = value
	}
	return annotations
}

func TestOmission_Problem(t *testing.T) {
	type verdict struct{ refused, needsOnlyAMode bool }
	never, application, always := verdict{}, verdict{true, true}, verdict{true, false}

	for text, want := range map[string]verdict{
		"addon=true;primary=example;title=x;description=x;icon=x": never,
		"manifest={};mode=shared":                                 never,
		"manifest={};access=public":                               never,
		"mode=isolated;access=public;passwords=true":              never,

		"manifest={}":                application,
		"mode=isolated":              application,
		"mode=misspelled":            application,
		"public-paths=/v1":           application,
		"passwords=true":             application,
		"user-header=X-Remote-User":  application,
		"oidc-callbacks=/oidc/login": application,

		"roles=staff":                        always,
		"role=staff":                         always,
		"access=signed-in":                   always,
		"mode=shared;roles=staff":            always,
		"access=public;sign-in-paths=/admin": always,
	} {
		annotations := annotationsOf(text)
		for _, hasDomain := range []bool{true, false} {
			got := verdict{Omission{Annotations: annotations, HasDomain: hasDomain}.Problem() != "", NeedsOnlyAMode(annotations)}
			if got != want {
				t.Errorf("%s, with a domain: %t: got %+v, want %+v", text, hasDomain, got, want)
			}
		}
	}
}

func TestOmission_NamesTheRouteToWrite(t *testing.T) {
	firstRoute := regexp.MustCompile(`set spec.route to (\{.*?\})`)
	for _, tc := range []struct {
		annotations string
		hasDomain   bool
		want        string
	}{
		{"manifest={}", true, "access: SignedIn"},
		{"manifest={};public-paths=/v1;passwords=true", true, "access: SignedIn, publicPaths: [/v1], passwords: true"},
		{"oidc-callbacks=/in?a=1&b=2", true, `access: SignedIn, oidcCallbacks: ["/in?a=1&b=2"]`},
		{"roles=staff,hr", true, "access: Roles, roles: [staff, hr]"},
		{"manifest={}", false, "mode: Shared"},
		{"roles=staff", false, "mode: Shared"},
	} {
		annotations := annotationsOf(tc.annotations)
		problem := Omission{Annotations: annotations, HasDomain: tc.hasDomain}.Problem()
		match := firstRoute.FindStringSubmatch(problem)
		if match == nil {
			t.Fatalf("%s: no route in %q", tc.annotations, problem)
		}

		got := &v1alpha1.Route{}
		if err := yaml.UnmarshalStrict([]byte(match[1]), got); err != nil {
			t.Fatalf("%s: %v", problem, err)
		}
		if !got.Equal(parse(t, tc.want)) || Validate(got) != nil || DroppedRestriction(annotations, got) != "" {
			t.Errorf("%s: got %q, want an accepted route with %s", tc.annotations, problem, tc.want)
		}
	}
}
