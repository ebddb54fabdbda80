package e2e

import (
	"testing"

	"zaentrum.io/zae/testbed/oidc"
)

// The access tokens of all these providers lack auth_time.
func TestPage_SignOut(t *testing.T) {
	t.Parallel()
	for name, provider := range map[string]oidc.Options{
		"without single sign-on":        {},
		"single sign-on":                {SingleSignOn: true},
		"single sign-on without logout": {SingleSignOn: true, NoLogout: true},
	} {
		t.Run(name, func(t *testing.T) {
			if provider.SingleSignOn {
				slow(t)
			}
			pad := localAddon{name: "pad", start: startFakeApplication}
			newPeopleHarnessWith(t, provider, "apps.zaentrum.localhost", pad).browse("sign-out.test.ts")
		})
	}
}
