package install

import (
	"errors"
	"strings"
	"testing"
)

func TestPreflight_Certificates(t *testing.T) {
	t.Parallel()
	const ready = ", status: {conditions: [{type: Ready, status: 'True'}]}"
	acme := func(solver string) string { return "spec: {acme: {solvers: [" + solver + "]}}" + ready }
	for _, tc := range []struct{ name, issuer, secret, combined, want string }{
		{"typo", acme("{dns01: {}}"), "apps", "false", "ClusterIssuer/letsencrypt, which does not exist"},
		{"letsencrypt", acme("{dns01: {}}"), "media", "false", "both Ingresses name the Secret media"},
		{"letsencrypt", acme("{dns01: {}}"), "media", "true", ""},
		{"letsencrypt", acme("{http01: {}}"), "apps", "false", "no DNS-01 solver for *.apps.example.org"},
		{"letsencrypt", acme("{http01: {}}"), "media", "true", "no DNS-01 solver"},
		{"letsencrypt", acme("{dns01: {}, selector: {dnsZones: [example.net]}}"), "apps", "false", "no DNS-01 solver"},
		{"letsencrypt", acme("{http01: {}}, {dns01: {}, selector: {dnsZones: [example.org]}}"), "apps", "false", ""},
		{"letsencrypt", "spec: {ca: {}}" + ready, "apps", "false", ""},
		{"letsencrypt", "spec: {ca: {}}", "apps", "false", "which is not ready"},
	} {
		issuer := parse(t, "apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: "+tc.name+"}, "+tc.issuer)
		p, out := newPreflight(t, "url: 'https://media.example.org', apps: {domain: apps.example.org, tlsSecret: "+tc.secret+"}, "+
			"ingress: {enabled: true, tlsSecret: media, combined: "+tc.combined+
			", annotations: {kubernetes.io/ingress.class: gce, cert-manager.io/cluster-issuer: letsencrypt}}", issuer.Unstructured())
		err := p.checkRoutes(t.Context())
		if got := strings.Join(p.routeProblems, "\n"); err != nil || !strings.Contains(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%+v: got %v\n%s", tc, err, out)
		}
	}
}

func TestPreflight_Cluster(t *testing.T) {
	t.Parallel()
	openShift := func(name string) string {
		return "apiVersion: v1, kind: Namespace, metadata: {name: " + name + ", annotations: {openshift.io/sa.scc.uid-range: 1000700000/10000}}"
	}
	policy := func(namespace, spec string) string {
		return "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p, namespace: " + namespace + "}, spec: {" + spec + "}"
	}
	for _, tc := range []struct{ object, values, want string }{
		{openShift("zaentrum"), "", "set openshift=true"},
		{openShift("default"), "", "set openshift=true"},
		{openShift("zaentrum"), "openshift: true", ""},
		{openShift("zaentrum"), "openshift: true, apps: {domain: example.org}", "WildcardsAllowed"},
		{policy("zaentrum", "policyTypes: [Ingress, Egress]"), "", "denies ingress and egress by default"},
		{policy("zae-services", "policyTypes: [Egress], egress: [{ports: [{port: 53}]}]"), "services: {enabled: true}", "denies egress"},
		{policy("zaentrum", "policyTypes: [Egress], egress: [{}]"), "", ""},
		{policy("zaentrum", "policyTypes: [Ingress], podSelector: {matchLabels: {app: other}}"), "", ""},
	} {
		p, out := newPreflight(t, "url: 'https://media.example.org', "+tc.values, parse(t, tc.object).Unstructured())
		err := errors.Join(p.checkOpenShift(t.Context()), p.checkNetworkPolicies(t.Context()))
		if err != nil || !strings.Contains(out.String(), tc.want) || (out.Len() == 0) != (tc.want == "") {
			t.Errorf("%+v: got %v: %s", tc, err, out)
		}
	}
}

func TestPreflight_ServicesController(t *testing.T) {
	t.Parallel()
	other := parse(t, "apiVersion: apps/v1, kind: Deployment, spec: {template: {spec: {containers: [{args: [serve-operator]}]}}}, "+
		"metadata: {name: zae-services, namespace: other, labels: {app.kubernetes.io/name: zae-services}}")
	p, out := newPreflight(t, "url: 'https://zae.invalid', services: {enabled: true}", other.Unstructured())
	p.Key.Name = releaseName

	err := p.checkServicesController(t.Context())
	for _, want := range []string{"Deployment/other/zae-services already manages", "ClusterRole cluster-admin does not exist"} {
		if err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("got %v and %q, want %q", err, out, want)
		}
	}
}
