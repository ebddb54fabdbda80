package firstday

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/oidcprovider"
	"zaentrum.io/zae/testbed/stack"
)

// setup is the configuration of oidc-provider and of zae install.
type setup struct {
	provider     oidcprovider.Options
	flags        string
	issuerSuffix string
}

// firstDay runs the commands of a first installation, and returns the first that fails, or else the last.
func (h *harness) firstDay(s setup) (r stack.Result, transcript string) {
	h.Helper()
	p, issuer := h.startProvider(s.provider)
	defer p.Stop()
	if r = h.serve(strings.Fields("--issuer " + issuer + s.issuerSuffix + " " + s.flags)...); r.Exit != 0 {
		return r, r.Stderr
	}
	for _, command := range []string{"login", "addon list", "doctor"} {
		r = h.runAs("admin", strings.Fields(command)...)
		if transcript += r.Stdout + r.Stderr; r.Exit != 0 {
			break
		}
	}
	return r, transcript
}

var assignment = regexp.MustCompile(`set (signIn\.\w+=[\w.,=-]*\w)`)

// TestSetupMistakes checks that the first failing command names the setting, and that following its hint fixes the mistake.
func TestSetupMistakes(t *testing.T) {
	tier.Slow(t)
	type options = oidcprovider.Options
	for name, tc := range map[string]struct {
		setup
		fails string
		want  []string
		// fixed is the corrected setup. If it is nil, the first assignment in a hint is passed to --set.
		fixed *setup
	}{
		"opaque access tokens": {
			setup{provider: options{Opaque: true, RolesInIDToken: true}}, "login", []string{"not a signed JWT", "signIn.claimsFrom"}, nil,
		},
		"roles only in userinfo": {
			setup{provider: options{Opaque: true, Groups: true}, flags: "--set signIn.claimsFrom=id-token"}, "addon", []string{"signIn.claimsFrom"}, nil,
		},
		"roles only in the ID token": {setup{provider: options{RolesInIDToken: true}}, "addon", []string{"is missing", "signIn.claimsFrom"}, nil},
		"roles in another claim":     {setup{provider: options{Groups: true}}, "addon", []string{"signIn.roleClaim=groups"}, nil},
		"another admin role": {
			setup{provider: options{AdminRole: "operators"}}, "addon", []string{`lacks the role "zaentrum-admin"`, `lists "operators"`, "signIn.adminRole"},
			&setup{provider: options{AdminRole: "operators"}, flags: "--set signIn.adminRole=operators"},
		},
		"another audience": {
			setup{flags: "--set signIn.audience=portal"}, "login", []string{`audience is "zae-api"; expected "portal"`, "signIn.audience"},
			&setup{flags: "--set signIn.audience=zae-api"},
		},
		"symmetric signatures": {
			setup{provider: options{Algorithm: "HS256"}}, "login", []string{`signed with "HS256"`, "ES384", "asymmetric signing key"},
			&setup{provider: options{Algorithm: "ES384"}},
		},
		"another client ID": {
			setup{provider: options{ClientID: "cli"}}, "login", []string{"client zae", "signIn.clientId"},
			&setup{provider: options{ClientID: "cli"}, flags: "--set signIn.clientId=cli"},
		},
		"the CLI is not an admin client": {
			setup{flags: "--set signIn.adminClients={zaentrum-web}"}, "addon", []string{`add "zae" to signIn.adminClients`},
			&setup{flags: "--set signIn.adminClients={zaentrum-web,zae}"},
		},
		"another redirect URI": {
			setup{provider: options{RedirectURI: "http://localhost/done"}}, "login", []string{"does not allow the redirect URI", "signIn.cliRedirectUri"},
			&setup{provider: options{RedirectURI: "http://localhost/done"}, flags: "--set signIn.cliRedirectUri=http://localhost/done"},
		},
		"a slash after the issuer": {setup{issuerSuffix: "/"}, "login", []string{"issuer mismatch", "set the value issuer"}, &setup{}},
		"an invalid update interval": {
			setup{flags: "--set-string catalog.updateInterval=15"}, "install", []string{"catalog.updateInterval"}, &setup{flags: "--set catalog.updateInterval=1d"},
		},
		"a catalog name in capitals": {
			setup{flags: "--set catalog.sources[0].name=Community,catalog.sources[0].url=https://charts.invalid"}, "install", []string{"catalog.sources[0]"},
			&setup{flags: "--set catalog.sources[0].name=community,catalog.sources[0].url=https://charts.invalid"},
		},
		"an API flag for all components": {
			setup{flags: "--set extraArgs={--audit-entries=10}"}, "install", []string{"extraArgs[0]", "zae-operator"},
			&setup{flags: "--set api.extraArgs={--audit-entries=10}"},
		},
		"a password in the proxy URL": {
			setup{flags: "--set fetchProxy.url=http://user:hunter2@proxy.invalid"}, "install", []string{"fetchProxy.url", "fetchProxy.credentialsSecret"},
			&setup{flags: "--set fetchProxy.url=http://proxy.invalid,fetchProxy.credentialsSecret=proxy"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newHarness(t)
			r, transcript := h.firstDay(tc.setup)
			if r.Exit == 0 || r.Args[0] != tc.fails || strings.Contains(transcript, "hunter2") {
				t.Fatalf("want zae %s to fail, got %s", tc.fails, r)
			}
			h.expect(r, r.Exit, tc.want...)
			if tc.fails == "login" && !slices.Contains(strings.Fields(h.run(5, "whoami").Stdout), "none") {
				t.Error("the refused session was stored")
			}
			fixed := *cmp.Or(tc.fixed, &tc.setup)
			if tc.fixed == nil {
				match := assignment.FindStringSubmatch(transcript)
				if match == nil {
					t.Fatalf("no hint with an assignment:\n%s", transcript)
				}
				fixed.flags += " --set " + match[1]
			}
			if r, transcript = h.firstDay(fixed); r.Exit != 0 || !strings.Contains(transcript, "as admin (name);") || strings.Contains(transcript, "warning:") {
				t.Errorf("with %+v:\n%s", fixed, transcript)
			}
		})
	}
}
