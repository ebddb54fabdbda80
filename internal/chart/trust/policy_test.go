package trust_test

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/chart/trust/signers"
	"zaentrum.io/zae/internal/test/signtest"
)

func parse(t testing.TB, format string, args ...any) *trust.Policy {
	t.Helper()
	policy, err := signers.ParsePolicy(fmt.Appendf(nil, format, args...))
	if err != nil {
		t.Fatal(err)
	}
	return policy
}

func TestParse_RejectsInvalidPolicies(t *testing.T) {
	signer := signtest.New(t, "release")
	rule := func(format string, args ...any) string {
		return `rules: [{match: "*", ` + fmt.Sprintf(format, args...) + "}]"
	}
	withRoot := fmt.Sprintf("trustedRoot: %q\n", publicRoot(t, "scaffolding.json"))
	for policy, want := range map[string]string{
		"":                                       "no rules",
		"rules: [":                               "invalid trust policy",
		"rules: [{}]":                            "rules[0]: match must be",
		"rules: [{match: ghcr.io/example}]":      "match must be",
		"rules: [{match: 'oci://ghcr.io/a/*'}]":  "cannot contain a wildcard",
		"rules: [{match: 'https://u:p@host/a'}]": "credentials",
		"rules: [{match: 'oci://ghcr.io/a:1'}]":  "tag or a digest",
		"rules: [{match: 'oci://ghcr.io/a'}, {match: 'oci://GHCR.io/a/'}]": "rules[0] and rules[1] match the same charts",

		rule("mode: audit"):            "warn or enforce",
		rule("mode: warn, mode: warn"): "already set",
		rule("key: []"):                `unknown field "key"`,
		rule("charts: [services]"):     `unknown entry "services"`,

		rule("keys: [{publicKey: %q}]", signer.PublicKey):                           "keys[0]: name is missing",
		rule("keys: [{name: a, publicKey: cosign.pub}]"):                            "one PEM public key",
		rule("keys: [{name: a, publicKey: %q}]", signer.PublicKey+signer.PublicKey): "one PEM public key",
		rule("keyrings: [%q]", signer.PublicKey):                                    "keyrings[0]: expected OpenPGP public keys",

		rule("keyless: [{issuer: a, subject: b}]"):                                "needs trustedRoot",
		"trustedRoot: '{}'\n" + rule("keyless: [{issuer: a, subject: b}]"):        "invalid trustedRoot",
		withRoot + rule("keyless: [{issuer: a}]"):                                 "keyless[0]: set issuer",
		withRoot + rule("keyless: [{subject: b}]"):                                "keyless[0]: set issuer",
		withRoot + rule("keyless: [{issuer: a, subjectRegexp: 'a)|(?:b'}]"):       "subjectRegexp",
		withRoot + rule("keyless: [{issuer: a, subject: b, subjectRegexp: '.'}]"): "either subject or subjectRegexp",
	} {
		if _, err := signers.ParsePolicy([]byte(policy)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.200s: got %v, want %q", policy, err, want)
		}
	}
}

func TestParse_AcceptsWindowsFiles(t *testing.T) {
	signer := signtest.New(t, "release")
	indent := func(text string) string { return "\n      " + strings.ReplaceAll(text, "\n", "\n      ") }
	text := "\ufeffrules:\n- match: '*'\n  keys:\n  - name: release\n    publicKey: |" + indent(signer.PublicKey) + "\n  keyrings:\n  - |" + indent(signer.Keyring)
	rule := parse(t, "%s", strings.ReplaceAll(text, "\n", "\r\n")).Match("oci://example.org/a")
	for _, format := range formats {
		if _, err := rule.Verify(signer.Sign(format, digestA)); err != nil {
			t.Errorf("%s: %v", format, err)
		}
	}
}

func TestMatch(t *testing.T) {
	policy := parse(t, `rules:
- {match: "oci://ghcr.io/example"}
- {match: "oci://ghcr.io/example/lab/", mode: warn}
- {match: "oci://docker.io/example"}
- {match: "https://charts.example.org/stable"}
- {match: "https://charts.example.org/stable/notes-lab", mode: warn}
- {match: "https://index.example.org/stable/index.yaml"}
- {match: "*", mode: warn, charts: [templates]}
- {match: "oci://ghcr.io/example", mode: warn, charts: [capabilities]}`)
	mode := func(rule *trust.Rule) string {
		if rule == nil {
			return "none"
		}
		return map[bool]string{true: "enforce", false: "warn"}[rule.Enforce]
	}
	for _, tc := range []struct {
		use       trust.Use
		url, want string
	}{
		{trust.Addons, "oci://ghcr.io/example", "enforce"},
		{trust.Addons, "oci://ghcr.io/example/notes", "enforce"},
		{trust.Addons, "oci://ghcr.io/example/lab/notes", "warn"},
		{trust.Addons, "oci://ghcr.io/example/labs", "enforce"},
		{trust.Addons, "oci://ghcr.io/examples/notes", "none"},
		{trust.Addons, "oci://ghcr.io:5000/example/notes", "none"},
		{trust.Addons, "oci://ghcr.io.:0443/example/notes", "enforce"},
		{trust.Addons, "oci://registry-1.docker.io/example/notes", "enforce"},
		{trust.Addons, "https://charts.example.org/dev/..//%53table/notes.tgz", "enforce"},
		{trust.Addons, "https://charts.example.org/dev/notes.tgz", "none"},
		{trust.Addons, "https://index.example.org/stable/notes-1.0.0.tgz", "enforce"},
		{trust.Addons, "https://index.example.org/stable/index.yaml", "enforce"},
		{trust.Addons, "https://index.example.org/stables/notes-1.0.0.tgz", "none"},
		{trust.Addons, "https://charts.example.org/stable/notes-lab-1.0.0-rc.1.tgz", "warn"},
		{trust.Addons, "https://charts.example.org/stable/notes-lab-two-1.0.0.tgz", "enforce"},
		{trust.Capabilities, "oci://ghcr.io/example/notes", "warn"},
		{trust.Capabilities, "oci://docker.io/example/notes", "none"},
		{trust.Templates, "oci://ghcr.io/example/notes", "warn"},
	} {
		if got := mode(policy.For(tc.use).Match(tc.url)); got != tc.want {
			t.Errorf("%s for %s: got %s, want %s", tc.url, tc.use, got, tc.want)
		}
	}
	var none *trust.Policy
	if none.For(trust.Addons).ReportOnly().Match("oci://ghcr.io/example/notes") != nil {
		t.Error("a nil policy has a rule")
	}
	if !policy.ReportOnly().IsReportOnly() || policy.IsReportOnly() {
		t.Error("ReportOnly must return a changed copy")
	}
}
