package e2e

import (
	"fmt"
	"strings"
	"testing"
)

// The operator charts are stand-ins, and CloudNativePG is a fake.
func TestAdd_IsolatedWithOwnService(t *testing.T) {
	h := newHarnessWith(t, options{services: true, apps: true})
	h.publishFeeds("1.0.0", `zaentrum.io/public-paths: /v1`)
	h.publishFeeds("2.0.0", `zaentrum.io/public-paths: "/v1,/admin", zaentrum.io/access: public`)
	h.login()
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	add := []string{"addon", "add", h.ref("feeds"), "--version", "1.0.0", "--create-services"}

	h.checkOutput(h.zae(0, append(add, "--dry-run")...), `(?s)Plan for feeds.*public paths +/v1.*installs [^\n]*cloudnative-pg`)
	if got := h.kubectl("get", "zaddon,postgresclusters", "-o", "name"); got != "" {
		t.Fatalf("the dry run created %s", got)
	}
	r := h.zae(0, append(add, "--yes", "--wait")...)
	h.checkOutput(r, "created postgres/feeds", "open it at "+h.AppURL("feeds"))
	if output := r.Stdout + r.Stderr; strings.Contains(output, "is required") || strings.Contains(output, "does not exist") {
		t.Errorf("the new binding is reported as a problem:\n%s", r)
	}
	if got := h.secretValue("feeds", "url"); !strings.Contains(got, "@feeds-rw") {
		t.Error("the addon does not have the URL of its database")
	}

	generation := h.get("deploy/feeds", ".metadata.generation")
	h.checkOutput(h.zae(0, "addon", "upgrade", "feeds", "--role", "staff", "--peer", "monitoring", "--yes", "--wait"), "any signed-in user → users with the role staff")
	if got := h.get("deploy/feeds", ".metadata.generation"); got != generation {
		t.Errorf("the route change updated the Deployment from generation %s to %s", generation, got)
	}
	if got := h.get("networkpolicy/zaentrum-addon-feeds-ingress", ".spec.ingress"); !strings.Contains(got, "monitoring") {
		t.Errorf("the NetworkPolicy does not admit the peer: %s", got)
	}

	route := h.get("zaddon/feeds", ".status.route")
	h.zae(0, "addon", "upgrade", "feeds", "--version", "2.0.0", "--yes", "--wait")
	if got := h.get("zaddon/feeds", ".status.route"); got != route {
		t.Errorf("the new version changed the route from %s to %s", route, got)
	}
	h.checkOutput(h.zae(0, "addon", "export", "feeds"), `(?s)route:.*access: Roles`)
	h.checkOutput(h.zae(0, "addon", "open", "feeds"), h.AppURL("feeds"))
	h.checkOutput(h.zae(0, "addon", "remove", "feeds", "--yes"), "kept +service postgres/feeds", "zae service delete postgres/feeds")
	h.checkOutput(h.zae(0, append(add, "--dry-run")...), "access +users with the role staff", "inherits the removed addon's access")
}

// publishFeeds pushes a chart that declares its manifest and asks for a database.
func (h *harness) publishFeeds(version, annotations string) {
	h.Helper()
	const objects = `apiVersion: v1
kind: Secret
metadata: {name: feeds}
stringData: {url: {{ .Values.url | quote }}}
---
apiVersion: v1
kind: Service
metadata: {name: feeds}
spec: {selector: {app: feeds}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: feeds}
spec:
  selector: {matchLabels: {app: feeds}}
  template:
    metadata: {labels: {app: feeds}}
    spec:
      containers: [{name: feeds, image: "registry.example.org/feeds:{{ .Chart.Version }}"}]
`
	metadata := fmt.Sprintf(`{apiVersion: v2, name: feeds, version: %s, annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: feeds, zaentrum.io/manifest: "{}", %s}}`, version, annotations)
	_, _, err := h.PushArchive(h.ctx, tarball(h.T,
		tarEntry{name: "feeds/Chart.yaml", text: metadata},
		tarEntry{name: "feeds/templates/all.yaml", text: objects},
		tarEntry{name: "feeds/values.schema.json", text: `{"type": "object", "required": ["url"], "properties": {"url": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres"}}}`},
	), "feeds", version)
	h.must(err)
}
