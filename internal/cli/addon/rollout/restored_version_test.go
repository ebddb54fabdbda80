package rollout

import (
	"testing"

	"zaentrum.io/zae/internal/apitype"
)

func TestRestoredVersion(t *testing.T) {
	for _, tc := range []struct{ spec, deployed, application, want string }{
		{"1.1.1", "1.1.1", "3.2.0", "1.1.1 (application 3.2.0)"},
		{"", "1.1.1", "", "1.1.1"},
		{"", "", "", "the previous chart"},
	} {
		before := &apitype.AddonChart{DeployedVersion: tc.deployed, AppVersion: tc.application}
		if got := RestoredVersion(tc.spec, before); got != tc.want {
			t.Errorf("got %q, want %q", got, tc.want)
		}
	}
}
