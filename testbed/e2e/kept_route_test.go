package e2e

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const ledgerObjects = `{apiVersion: v1, kind: Service, metadata: {name: ledger}, spec: {selector: {app: ledger}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec: {containers: [{name: app, image: "registry.invalid/ledger:1"}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ledger-data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

func TestRoute_WidensOnlyOnRequest(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	_, _, err := h.PushArchive(h.ctx, tarball(t,
		tarEntry{name: "ledger/Chart.yaml", text: `{apiVersion: v2, name: ledger, version: 1.0.0,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: ledger, zaentrum.io/manifest: "{}"}}`},
		tarEntry{name: "ledger/templates/all.yaml", text: ledgerObjects},
	), "ledger", "1.0.0")
	h.must(err)
	h.login()
	apply := func(route string) {
		t.Helper()
		h.apply(fmt.Sprintf(`apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: ledger}
spec: {chart: {ref: %q, version: 1.0.0}, %s}`, h.ref("ledger"), route))
		h.waitPhase("ledger", "Ready")
	}
	remove := func(flags ...string) {
		t.Helper()
		h.zae(0, append([]string{"addon", "remove", "ledger", "--yes", "--wait"}, flags...)...)
		wait.For(h, "the addon is deleted", func() error { return wait.Len(h.list("zaddon,deploy,service", ""), 0) })
	}
	const page = "/portal/app/ledger/.well-known/openid-configuration" // the provider stands in for every Service
	client := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	status := func(token, path string) int {
		r, err := h.tryRequest(client, token, http.MethodGet, path, "")
		h.must(err)
		return r.status
	}
	wantPrivate := func(when string) {
		t.Helper()
		wait.For(h, when+", a user without the role is refused", func() error {
			return wait.Equal(status(h.token("admin", "zae"), "/api/portal/apps/ledger/healthz"), http.StatusForbidden)
		})
		if got := status("", page); got/100 != 3 {
			t.Errorf("%s, an anonymous request got %d, want a redirect to the addon's host", when, got)
		}
		if h.get("networkpolicy/zaentrum-addon-ledger-ingress", ".metadata.uid") == "" {
			t.Errorf("%s, there is no NetworkPolicy", when)
		}
		h.checkOutput(h.zae(0, "addon", "list"), "ledger .* users with the role hr")
	}

	apply("route: {mode: Isolated, access: Roles, roles: [hr]}")
	apply("route: {mode: Isolated}")
	wantPrivate("without access")
	apply("")
	wantPrivate("without a route")
	h.checkOutput(h.zae(0, "addon", "status", "ledger"), "access +users with the role hr", "the spec omits the access rule")

	remove("--keep-data")
	h.checkOutput(h.zae(0, "addon", "list", "--kept"), "ledger-data .* users with the role hr")
	add := []string{"addon", "add", h.ref("ledger"), "--version", "1.0.0"}
	h.checkOutput(h.zae(0, append(add, "--access", "public", "--plan-only", "--yes")...), "it was isolated, for users with the role hr")
	remove("--keep-data")
	h.checkOutput(h.zae(0, append(add, "--yes", "--wait")...), "inherits the removed addon's access")
	wantPrivate("after a second add")
	h.zae(0, "addon", "upgrade", "ledger", "--role", "finanse", "--plan-only", "--yes")
	h.checkOutput(h.zae(0, "addon", "status", "ledger"), "finanse; it applies once it is installed")

	remove("--keep-data")
	apply("")
	wantPrivate("after a file without a route took the data back")
	apply("route: {mode: Shared}")
	wait.For(h, "the shared addon is readable", func() error { return wait.Equal(status("", page), http.StatusOK) })
	remove("--keep-data")
	if r := h.zae(0, append(add, "--dry-run")...); strings.Contains(r.Stdout, "role hr") {
		t.Errorf("the lifted rule returned: %s", r)
	}
}
