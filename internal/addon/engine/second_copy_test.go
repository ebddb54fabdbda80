package engine_test

import (
	"strings"
	"testing"
)

// A namespace holds one copy of a chart with fixed object names, and adoption cannot change that.
func TestPlan_SecondCopyIsNotOfferedAdoption(t *testing.T) {
	s := newFixture(t)
	chart := app("{own: app}", "{own: app}")
	s.create(strings.ReplaceAll(chart, "{name: app}", "{name: app, labels: {app.kubernetes.io/managed-by: zaentrum-operator, zaentrum.io/addon: first}, "+
		"ownerReferences: [{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, name: first, uid: u, controller: true}]}"))
	violations := s.preview(s.request(chart)).Plan.Violations
	if len(violations) != 2 {
		t.Fatalf("got %q, want a violation for each of the two objects", violations)
	}
	if !strings.Contains(violations[0], "must name its objects after .Release.Name") {
		t.Errorf("got %q, want the fix", violations[0])
	}
	for _, text := range violations {
		if !strings.Contains(text, "by the addon first") || strings.Contains(text, "adopt") {
			t.Errorf("got %q, want the other addon's name and no advice to adopt", text)
		}
	}
}
