package engine_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestAdopt_Plan(t *testing.T) {
	s := newFixture(t)
	chart := app("{own: app}", "{own: app}")
	s.create(strings.ReplaceAll(chart, "{name: app}", "{name: app, labels: {app.kubernetes.io/managed-by: Helm}, "+
		"annotations: {meta.helm.sh/release-name: old, meta.helm.sh/release-namespace: "+s.owner.Namespace+"}}"))
	r := s.request(chart)
	for _, tc := range []struct {
		adopt, message string
		adopted        int
	}{
		{"", "run zae addon adopt app --helm-release old", 0},
		{"true", "zaentrum.io/adopt is ignored", 0},
		{"helm:", "zaentrum.io/adopt is ignored", 0},
		{"helm:other", "nothing to adopt", 0},
		{"helm:old", "do not run helm uninstall old", 2},
	} {
		r.Adopt = tc.adopt
		p := s.preview(r)
		text := fmt.Sprint(p.Plan.Violations, p.Plan.Warnings)
		if !strings.Contains(text, tc.message) || len(p.Plan.Changes.Adopted) != tc.adopted || p.Blocked() != (tc.adopted == 0) {
			t.Errorf("%q: adopts %v: %s", tc.adopt, p.Plan.Changes.Adopted, text)
		}
	}

	// The selector is checked although adoption does not change it.
	s.create(`{apiVersion: v1, kind: Service, metadata: {name: theirs}, spec: {selector: {own: app}, ports: [{port: 80}]}}`)
	if c := s.converge(r); len(c.Report.Applied) > 0 || !strings.Contains(fmt.Sprint(c.Plan.Violations), "Service/theirs") {
		t.Errorf("applied %v despite %v", c.Report.Applied, c.Plan.Violations)
	}
}

// A foreign object is found whether the dry runs are cached or not.
func TestPlan_FindsUncachedForeignObject(t *testing.T) {
	const config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: config}}"
	s := newFixture(t)
	r := s.request(app("{own: app}", "{own: app}") + "---\n" + config)
	if p := s.preview(r); p.Blocked() {
		t.Fatal(p.Plan.Violations)
	}
	s.create(config)
	if !s.preview(r).Blocked() {
		t.Error("the cached dry run hid the object")
	}
	if c := s.converge(r); len(c.Report.Applied) > 0 || len(c.Plan.Findings) == 0 || c.Plan.Findings[0].ID != "ownership" {
		t.Errorf("applied %v with findings %v", c.Report.Applied, c.Plan.Findings)
	}
}
