package route

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

// fillRandomly draws from few values, so that two results often overlap.
func fillRandomly(t *testing.T, random *rand.Rand, v reflect.Value) {
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(true)
	case reflect.String:
		v.SetString([]string{"a", "b", "c"}[random.IntN(3)])
	case reflect.Map:
		v.Set(reflect.ValueOf(map[string]string{"app": "a"}))
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		fillRandomly(t, random, v.Index(0))
		fillRandomly(t, random, v.Index(1))
	case reflect.Struct:
		for _, field := range v.Fields() {
			if random.IntN(2) == 0 {
				fillRandomly(t, random, field)
			}
		}
	default:
		t.Fatalf("add %s to fillRandomly", v.Type())
	}
}

func randomRoute(t *testing.T, random *rand.Rand) *v1alpha1.Route {
	if random.IntN(10) == 0 {
		return &v1alpha1.Route{Mode: v1alpha1.RouteShared}
	}
	r := &v1alpha1.Route{}
	fillRandomly(t, random, reflect.ValueOf(r).Elem())
	r.Mode = v1alpha1.RouteIsolated
	r.Access = []v1alpha1.Access{"", v1alpha1.AccessSignedIn, v1alpha1.AccessPublic}[random.IntN(3)]
	if len(r.Roles) > 0 && !PartlyPublic(r) {
		r.Access = v1alpha1.AccessRoles
	}
	return r
}

func TestIntersect_WidensNoField(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	disjoint := func(a, b []string) bool { return len(a) > 0 && len(b) > 0 && len(common(a, b)) == 0 }
	for range 2000 {
		older := randomRoute(t, random)
		newer := randomRoute(t, random)
		got := Intersect(older, newer)
		validAccess := (got.Access == v1alpha1.AccessRoles) == (len(got.Roles) > 0) || PartlyPublic(got)
		validMode := got.Isolated() || reflect.DeepEqual(got, &v1alpha1.Route{Mode: v1alpha1.RouteShared})
		if !validAccess || !validMode || Widens(newer, got) {
			t.Fatalf("the result is invalid, or widens the newer route:\nolder %+v\nnewer %+v\ngot   %+v", older, newer, got)
		}
		newerDecides := map[string]bool{
			"access": disjoint(older.Roles, newer.Roles), "groups": disjoint(older.Groups, newer.Groups), "userHeader": newer.UserHeader != "",
		}
		for _, change := range Changes(older, got) {
			if change.Widens && !newerDecides[change.Field] {
				t.Fatalf("Intersect does not limit %s:\nolder %+v\nnewer %+v\ngot   %+v", change.Field, older, newer, got)
			}
		}
	}
}

func TestSettings_NameEverySuggestion(t *testing.T) {
	for annotation, purpose := range Annotations {
		named := slices.ContainsFunc(Settings, func(s Setting) bool { return slices.Contains(s.annotations, annotation) })
		if want := purpose.Suggests() && annotation != v1alpha1.ChartAnnotationMode; named != want {
			t.Errorf("a setting names %s: %t, want %t", annotation, named, want)
		}
	}
}

func TestIntersect_KeepsWhatBothAdmit(t *testing.T) {
	// Each route also gets a client of its own, so that neither is within the other.
	for name, tc := range map[string]struct{ older, newer, want string }{
		"public access":             {"access: Public, signInPaths: [/a]", "access: Public, signInPaths: [/b]", "access: Public, signInPaths: [/a, /b]"},
		"an older sign-in":          {"access: SignedIn", "access: Public, signInPaths: [/a]", "signInPaths: [/a]"},
		"a newer sign-in":           {"access: Public, signInPaths: [/a]", "access: SignedIn", "signInPaths: [/a]"},
		"older roles":               {"access: Roles, roles: [a]", "access: SignedIn", "access: Roles, roles: [a]"},
		"newer roles":               {"access: SignedIn", "access: Roles, roles: [a]", "access: Roles, roles: [a]"},
		"a common role":             {"access: Roles, roles: [a, b]", "access: Roles, roles: [b, c]", "access: Roles, roles: [b]"},
		"roles of a public addon":   {"access: Public, signInPaths: [/a], roles: [a]", "access: Public", "access: Public, signInPaths: [/a], roles: [a]"},
		"those roles and a sign-in": {"access: Public, signInPaths: [/a], roles: [a]", "access: SignedIn", "access: Roles, roles: [a], signInPaths: [/a]"},
		"passwords in both":         {"passwords: true", "passwords: true", "passwords: true"},
		"passwords in one":          {"passwords: true", "passwords: false", ""},
		"a common group":            {"groups: [a, b]", "groups: [b, c]", "groups: [b]"},
		"only older groups":         {"groups: [a]", "access: SignedIn", "groups: [a]"},
		"only newer groups":         {"access: SignedIn", "groups: [a]", "groups: [a]"},
		"only an older user header": {"userHeader: X-Old", "access: SignedIn", "userHeader: X-Old"},
		"two user headers":          {"userHeader: X-Old", "userHeader: X-New", "userHeader: X-New"},
		"a common peer":             {"peers: [{namespace: a}, {namespace: b}]", "peers: [{namespace: b}]", "peers: [{namespace: b}]"},
	} {
		got := Intersect(parse(t, tc.older+", clients: [older]"), parse(t, tc.newer+", clients: [newer]"))
		if want := parse(t, tc.want); !got.Equal(want) {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func TestFollow(t *testing.T) {
	const (
		chosen    = "access: Roles, roles: [hr], publicPaths: [/feed]"
		suggested = "access: Roles, roles: [staff], publicPaths: [/api], passwords: true"
	)
	for name, tc := range map[string]struct{ current, suggested, annotation, want string }{
		"roles":                   {chosen, suggested, v1alpha1.ChartAnnotationRoles, "access: Roles, roles: [staff], publicPaths: [/feed]"},
		"public paths":            {chosen, suggested, v1alpha1.ChartAnnotationPublicPaths, "access: Roles, roles: [hr], publicPaths: [/api]"},
		"a withdrawn suggestion":  {chosen, "", v1alpha1.ChartAnnotationPublicPaths, "access: Roles, roles: [hr]"},
		"the mode that it has":    {chosen, suggested, v1alpha1.ChartAnnotationMode, chosen},
		"an addon that is shared": {"none", suggested, v1alpha1.ChartAnnotationRoles, suggested},
		"a chart that is shared":  {chosen, "mode: Shared", v1alpha1.ChartAnnotationMode, "mode: Shared"},
	} {
		current := parse(t, tc.current)
		got := Follow(current, parse(t, tc.suggested), tc.annotation)
		if want := parse(t, tc.want); !got.Equal(want) {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
		if !current.Equal(parse(t, tc.current)) {
			t.Errorf("%s: the current route was modified", name)
		}
	}
}
