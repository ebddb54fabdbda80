package route

import "testing"

func TestDescribe(t *testing.T) {
	for name, tc := range map[string]struct{ route, want string }{
		"no route":            {"none", "shared"},
		"the default":         {"", "isolated, for any signed-in user"},
		"roles":               {"access: Roles, roles: [hr, staff]", "isolated, for users with the role hr or staff"},
		"a role with a comma": {"access: Roles, roles: ['hr, it', staff]", `isolated, for users with the role "hr, it" or staff`},
		"public access":       {"access: Public, signInPaths: [/admin]", "isolated, for anyone, without sign-in; at /admin, any signed-in user"},
		"a guarded path":      {"access: Public, signInPaths: [/a], roles: [hr]", "isolated, for anyone, without sign-in; at /a, users with the role hr"},
		"groups":              {"groups: [hr]", "isolated, for any signed-in user, groups sent hr"},
		"pass-through":        {"passThrough: true", "isolated, for any signed-in user, pass-through all requests, without sign-in"},
		"a user header":       {"userHeader: X-User", "isolated, for any signed-in user, user header X-User"},
		"the usual header":    {"userHeader: Remote-User", "isolated, for any signed-in user"},
		"peers": {
			"peers: [{namespace: a}, {podLabels: {app: b}}, {namespace: c, podLabels: {app: d}}]",
			"isolated, for any signed-in user, peers a app=b c:app=d",
		},
	} {
		if got := Describe(parse(t, tc.route)); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestDescribeAccess_WithOpenings(t *testing.T) {
	for name, tc := range map[string]struct{ route, want string }{
		"a shared addon": {"mode: Shared", SharedAccess},
		"no opening":     {"", "any signed-in user"},
		"public paths":   {"publicPaths: [/api, /feed]", "any signed-in user; anyone at /api /feed"},
		"pass-through":   {"passThrough: true, publicPaths: [/api]", "any signed-in user; anyone can send requests"},
		"public access":  {"access: Public, publicPaths: [/api]", "anyone, without sign-in"},
	} {
		r := parse(t, tc.route)
		if got := DescribeAccess(r) + DescribeOpenings(r); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestDescribeKeptOpenings(t *testing.T) {
	for name, tc := range map[string]struct{ from, to, want string }{
		"no opening":          {"", "", ""},
		"kept and new paths":  {"publicPaths: [/a, /b, /old]", "publicPaths: [/a, /b, /new]", "; public paths stay open to anyone: /a /b"},
		"closed paths":        {"publicPaths: [/a]", "", ""},
		"a kept pass-through": {"passThrough: true", "passThrough: true", "; pass-through stays on, so anyone can send requests"},
		"a new pass-through":  {"publicPaths: [/a]", "publicPaths: [/a], passThrough: true", ""},
		"public access":       {"publicPaths: [/a]", "publicPaths: [/a], access: Public", ""},
		"a shared addon":      {"none", "publicPaths: [/a]", ""},
	} {
		if got := DescribeKeptOpenings(parse(t, tc.from), parse(t, tc.to)); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
