package firstday

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/oidcprovider"
)

// TestOIDCProvider signs in with each flow and each source of claims, and refreshes the session.
func TestOIDCProvider(t *testing.T) {
	tier.Slow(t)
	for claimsFrom, options := range map[string]oidcprovider.Options{
		"access-token": {},
		"id-token":     {Opaque: true, RolesInIDToken: true},
		"userinfo":     {Opaque: true},
	} {
		t.Run(claimsFrom, func(t *testing.T) {
			t.Parallel()
			h := newHarness(t)
			p, issuer := h.startProvider(options)
			h.expect(h.serve("--issuer", issuer, "--set", "signIn.audience=zae-api,signIn.scopes={profile,offline_access},signIn.claimsFrom="+claimsFrom), 0)
			for i, login := range []string{"login", "login --device"} {
				h.run(0, login, "as admin (name);")
				h.expireSession()
				h.run(0, "whoami", "roles zaentrum-admin admin yes", "renewed automatically")
				wait.For(h, "the refresh is logged", func() error {
					return wait.AtLeast(strings.Count(p.Log(), "grant=refresh_token client=zae\n"), i+1)
				})
				h.run(0, "logout --all")
			}
			h.expect(h.runAs("guest", "login"), 0, "you cannot manage addons", `lists "users"`)
			h.run(5, "addon list")
			text := h.visitPage("admin")
			if !strings.Contains(text, "grant refresh_token: 200") || !strings.Contains(text, "admin (name)Sign out") {
				t.Errorf("the page:\n%s", text)
			}
		})
	}
}

func TestOIDCProvider_Refusals(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newHarness(t)
	_, issuer := h.startProvider(oidcprovider.Options{NoRefresh: true})
	h.expect(h.serve("--issuer", issuer), 0)
	h.run(0, "login", "cannot be renewed", "--scope openid,profile,offline_access")
	h.run(0, "login --scope profile,offline_access", "allow the refresh token grant")

	h.expect(h.serve("--issuer", issuer, "--set", "signIn.audience=portal"), 0)
	if text := h.visitPage("admin"); !strings.Contains(text, `expected "portal"`) || !strings.Contains(text, "signIn.audience") {
		t.Errorf("the page:\n%s", text)
	}
}
