package route

import "testing"

func TestSameAccess(t *testing.T) {
	for name, tc := range map[string]struct {
		a, b string
		want bool
	}{
		"no route and a shared one":  {"none", "mode: Shared", true},
		"no route and the default":   {"none", "", false},
		"a missing rule":             {"", "access: SignedIn", true},
		"other settings":             {"publicPaths: [/api]", "passwords: true", true},
		"public access":              {"", "access: Public", false},
		"the same roles":             {"access: Roles, roles: [hr, it]", "access: Roles, roles: [hr, it]", true},
		"roles in another order":     {"access: Roles, roles: [hr, it]", "access: Roles, roles: [it, hr]", false},
		"a role that reads like two": {"access: Roles, roles: [hr, it]", "access: Roles, roles: [hr or it]", false},
	} {
		a := parse(t, tc.a)
		b := parse(t, tc.b)
		if SameAccess(a, b) != tc.want || SameAccess(b, a) != tc.want {
			t.Errorf("%s: got %t and, reversed, %t; want %t", name, SameAccess(a, b), SameAccess(b, a), tc.want)
		}
	}
}
