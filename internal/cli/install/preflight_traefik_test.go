package install

import (
	"os"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestPreflight_Traefik(t *testing.T) {
	t.Parallel()
	const address = "--entryPoints.websecure.address=:8443/tcp"
	for _, tc := range []struct{ kind, args, k3sKinds, want string }{
		{"Deployment", address, "HelmChart", "\n" + configureK3sTraefik + "\n"},
		{"Deployment", address, "HelmChart HelmChartConfig", "edit helmchartconfig traefik"},
		{"DaemonSet", address, "", "to the arguments of DaemonSet/"},
		{"Deployment", address + ", " + strings.ToLower(traefikTimeout), "HelmChart", ""},
		{"Deployment", address + ", --configFile=/traefik.yaml", "", ""},
	} {
		const metadata = ", metadata: {name: traefik, namespace: kube-system, labels: {app.kubernetes.io/name: traefik}}"
		objects := []client.Object{
			parse(t, "apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: edge}, spec: {controller: "+traefikController+"}").Unstructured(),
			parse(t, "apiVersion: apps/v1, kind: "+tc.kind+metadata+", spec: {template: {spec: {containers: [{args: ["+tc.args+"]}]}}}").Unstructured(),
		}
		for kind := range strings.FieldsSeq(tc.k3sKinds) {
			objects = append(objects, parse(t, "apiVersion: helm.cattle.io/v1, kind: "+kind+metadata).Unstructured())
		}
		p, out := newPreflight(t, "url: 'https://zae.example.org', ingress: {enabled: true, className: edge}", objects...)
		err := p.checkRoutes(t.Context())
		warned := strings.Contains(out.String(), "60 seconds")
		if err != nil || warned != (tc.want != "") || !strings.Contains(out.String(), tc.want) {
			t.Errorf("%+v: got %v\n%s", tc, err, out)
		}
	}
}

// The tests with real pods run the tutorial's command.
func TestTraefikCommand_IsInTheTutorial(t *testing.T) {
	t.Parallel()
	if page, err := os.ReadFile("../../../docs/start/tutorial.md"); !strings.Contains(string(page), configureK3sTraefik) {
		t.Errorf("the tutorial lacks this command (%v):\n%s", err, configureK3sTraefik)
	}
}
