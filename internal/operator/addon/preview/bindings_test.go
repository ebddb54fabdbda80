package preview

import (
	"regexp"
	"strings"
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

func TestPlaceholderConnection_IsCompleteAndDistinctive(t *testing.T) {
	distinctive := regexp.MustCompile(`^unbound[a-z]+$`)
	for _, kind := range servicesv1.Kinds() {
		c := PlaceholderConnection(kind)
		for _, key := range servicesv1.ConnectionKeys() {
			if c[key] == "" {
				t.Errorf("%s: the key %s is missing", kind, key)
			}
		}
		for _, key := range []string{servicesv1.KeyUsername, servicesv1.KeyPassword, servicesv1.KeyDatabase} {
			if !distinctive.MatchString(c[key]) {
				t.Errorf("%s: the %s %q may occur in ordinary values", kind, key, c[key])
			}
		}
		if host := c[servicesv1.KeyHost]; !strings.HasSuffix(host, ".invalid") {
			t.Errorf("%s: the host %s may resolve", kind, host)
		}
		if length := len(c[servicesv1.KeyPassword]); length < 64 {
			t.Errorf("%s: the password has %d characters, want at least 64", kind, length)
		}
	}
}

func TestWarnOfPlaceholders_OnlyInARefusedPlan(t *testing.T) {
	services := []servicesv1.Ref{{Kind: servicesv1.KindPostgres, Name: "main"}}
	for name, tc := range map[string]struct {
		phase    v1alpha1.Phase
		services []servicesv1.Ref
		want     bool
	}{
		"refused":               {v1alpha1.PhasePlanFailed, services, true},
		"accepted":              {v1alpha1.PhasePlanned, services, false},
		"without a new binding": {v1alpha1.PhasePlanFailed, nil, false},
	} {
		status := v1alpha1.PreviewStatus{Phase: tc.phase, Plan: &v1alpha1.Plan{}}
		warnOfPlaceholders(&status, tc.services)
		got := strings.Contains(strings.Join(status.Plan.Warnings, " "), "placeholder for the connection to postgres/main")
		if got != tc.want {
			t.Errorf("%s: got the warnings %q", name, status.Plan.Warnings)
		}
	}
}
