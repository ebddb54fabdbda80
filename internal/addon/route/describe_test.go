package route

import "testing"

func TestDescribe(t *testing.T) {
	for name, tc := range map[string]struct{ route, want string }{
		"no route":         {"none", "shared"},
		"the default":      {"", "isolated, for any signed-in user"},
		"roles":            {"access: Roles, roles: [hr, staff]", "isolated, for users with the role hr or staff"},
		"public access":    {"access: Public, signInPaths: [/admin]", "isolated, for anyone, without sign-in, sign-in paths /admin"},
		"pass-through":     {"passThrough: true", "isolated, for any signed-in user, pass-through all requests, without sign-in"},
		"a user header":    {"userHeader: X-User", "isolated, for any signed-in user, user header X-User"},
		"the usual header": {"userHeader: Remote-User", "isolated, for any signed-in user"},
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
