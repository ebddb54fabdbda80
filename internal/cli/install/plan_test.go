package install

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// newUpgrade plans a change of values on a fake cluster, whose release has no drift.
func newUpgrade(t *testing.T, previous, desired string, objects ...client.Object) *preflight {
	t.Helper()
	const url = "url: 'http://zae.localhost', "
	before, _ := newPreflight(t, url+previous)
	p, _ := newPreflight(t, url+desired, objects...)
	p.Stored = before.desired
	for _, o := range p.desired.Objects {
		next := target{Object: o}
		if live, found := p.Stored.Objects.Find(o.ID()); found {
			next.live = live.Unstructured()
		}
		p.targets = append(p.targets, next)
	}
	return p
}

func TestPlan_AnnouncesClusterAdmin(t *testing.T) {
	t.Parallel()
	const services = "services: {enabled: true}"
	for _, tc := range []struct {
		previous, desired string
		want              bool
	}{
		{"", services, true},
		{services, "services: {enabled: true, namespace: other}", true},
		{services, services, false},
		{"", "templates: {enabled: true}", false},
	} {
		effects := newUpgrade(t, tc.previous, tc.desired).bindingEffects()
		if got := len(effects) == 1 && effects[0].Widens; got != tc.want {
			t.Errorf("%+v: got %+v", tc, effects)
		}
	}
}

func TestPlan_AnnouncesDowntime(t *testing.T) {
	t.Parallel()
	const postgres = "postgresql: {url: 'postgres://zae@db/zae'}, "
	const newFlag = "apps: {sessionLifetime: 1h}"
	for _, tc := range []struct{ previous, desired, want string }{
		{"", newFlag, "while the API server restarts"},
		{"", "operator: {replicas: 1}", ""},
		{postgres, postgres + newFlag, ""},
		{postgres, "", "while the API server restarts"},
		{"", "api: {replicas: 0}", "no API server remains"},
		{"", "api: {enabled: false}", "no API server remains"},
		{"api: {enabled: false}", "", ""},
		{"api: {replicas: 0}", newFlag, ""},
	} {
		p := newUpgrade(t, tc.previous, tc.desired)
		if got := p.interruption(); !strings.Contains(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("from %q to %q: got %q, want %q", tc.previous, tc.desired, got, tc.want)
		}
	}
}

func TestChangedValues(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ before, after, want string }{
		{"", "addonBackups: {retention: 7d}", "addonBackups.retention: 30d -> 7d"},
		{"registrySecret: charts", "", "registrySecret: charts -> unset"},
		{"", "operator: {replicas: 2}", ""},
		{"", "api: {resources: {limits: {cpu: 1}}}", "api.resources changes"},
		{"", "api: {extraEnv: [{name: A, value: s3cret}]}", "api.extraEnv changes"},
		{"", "podAnnotations: {token: s3cret}", "podAnnotations changes"},
		{"postgresql: {url: 'postgres://db/zae?sslpassword=s3cret'}", "", "postgresql.url changes"},
	} {
		effects, err := changedValues(parse(t, tc.before).Tree, parse(t, tc.after).Tree)
		got := ""
		for _, e := range effects {
			got += e.Message
		}
		if err != nil || got != tc.want || strings.Contains(encode(effects), "s3cret") {
			t.Errorf("%+v: got %+v and %v", tc, effects, err)
		}
	}
}
