package route

import (
	"strings"
	"testing"
)

func TestValidate(t *testing.T) {
	const needsIsolation = "require the mode Isolated"
	// want is a part of the error, or empty for a valid route.
	for name, tc := range map[string]struct{ route, want string }{
		"no route":        {"none", ""},
		"an isolated one": {"", ""},
		"a shared one":    {"mode: Shared", ""},
		"an unknown mode": {"mode: Private", "route.mode"},

		"signed-in users":         {"access: SignedIn", ""},
		"public access":           {"access: Public", ""},
		"an unknown access rule":  {"access: Admins", "route.access must be"},
		"a role":                  {"access: Roles, roles: [staff]", ""},
		"the rule without roles":  {"access: Roles", "requires route.roles"},
		"roles without the rule":  {"roles: [staff]", "route.roles requires"},
		"roles for sign-in paths": {"access: Public, roles: [staff], signInPaths: [/admin]", ""},
		"roles without a sign-in": {"access: Public, roles: [staff]", "route.roles requires"},
		"an empty role":           {`access: Roles, roles: [staff, ""]`, "empty role"},
		"groups and clients":      {"groups: [staff], clients: [app]", ""},
		"an empty group":          {`groups: [""]`, "empty item"},
		"an empty client":         {`clients: [""]`, "empty item"},
		"a user header":           {"userHeader: X-User", ""},
		"a standard user header":  {"userHeader: Authorization", "route.userHeader"},
		"public paths":            {"publicPaths: [/api, /.well-known/, /.zaext]", ""},
		"a wildcard":              {"publicPaths: [/api, /files/*]", "route.publicPaths[1]"},
		"a public root":           {"publicPaths: [/]", "route.publicPaths[0]"},
		"a reserved path":         {"publicPaths: [/.zae]", "reserved"},
		"a sign-in path":          {"signInPaths: [/admin]", ""},
		"a relative sign-in path": {"signInPaths: [admin]", "route.signInPaths[0]"},
		"a callback":              {"oidcCallbacks: [/callback]", ""},
		"another host's callback": {`oidcCallbacks: ["https://example.org/callback"]`, "route.oidcCallbacks[0]"},

		"a peer by namespace":  {"peers: [{namespace: monitoring}]", ""},
		"a peer by label":      {"peers: [{podLabels: {app: backup}}]", ""},
		"an empty peer":        {"peers: [{}]", "needs a namespace, pod labels or both"},
		"an invalid namespace": {"peers: [{namespace: Monitoring}]", "invalid namespace"},
		"an invalid pod label": {"peers: [{podLabels: {app: a b}}]", "invalid pod label"},

		"shared with access":        {"mode: Shared, access: Public", needsIsolation},
		"shared with roles":         {"mode: Shared, roles: [staff]", needsIsolation},
		"shared with public paths":  {"mode: Shared, publicPaths: [/api]", needsIsolation},
		"shared with peers":         {"mode: Shared, peers: [{namespace: a}]", needsIsolation},
		"shared with pass-through":  {"mode: Shared, passThrough: true", needsIsolation},
		"shared with callbacks":     {"mode: Shared, oidcCallbacks: [/callback]", needsIsolation},
		"shared with a user header": {"mode: Shared, userHeader: X-User", needsIsolation},
		"shared with sign-in paths": {"mode: Shared, signInPaths: [/admin]", needsIsolation},
		"shared with groups":        {"mode: Shared, groups: [staff]", needsIsolation},
		"shared with clients":       {"mode: Shared, clients: [app]", needsIsolation},
		"shared with passwords":     {"mode: Shared, passwords: true", needsIsolation},
	} {
		err := Validate(parse(t, tc.route))
		if tc.want == "" && err != nil {
			t.Errorf("%s: got %v, want no error", name, err)
		}
		if tc.want != "" && (err == nil || !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%s: got %v, want an error with %q", name, err, tc.want)
		}
	}
}
