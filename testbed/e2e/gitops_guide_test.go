package e2e

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const journalObjects = `{apiVersion: v1, kind: Secret, metadata: {name: journal}, stringData: {url: {{ quote .Values.database }} }}
---
{apiVersion: v1, kind: Service, metadata: {name: journal}, spec: {selector: {app: journal}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: journal}
spec:
  selector: {matchLabels: {app: journal}}
  template:
    metadata:
      labels: {app: journal}
      {{- if eq .Values.state "broken" }}
      annotations: {testbed.zaentrum.io/fault: image-pull}
      {{- end }}
    spec: {containers: [{name: app, image: "registry.invalid/journal:1", envFrom: [{secretRef: {name: journal}}]}]}
`

// gitOpsTool is a real controller that applies and prunes one repository.
type gitOpsTool struct {
	start                                    func(repository string)
	refresh, waitHealthy, waitFailed, remove func()
}

func TestArgoCD_GitOpsGuide(t *testing.T) {
	const name = "journal"
	h := newArgoHarness(t)
	h.followGuide(gitOpsTool{
		start: func(repository string) {
			h.startArgoCD("annotation")
			h.application(name, "default", repository, h.Namespace)
		},
		refresh:     func() { h.kubectl("annotate", "--overwrite", "application/"+name, "argocd.argoproj.io/refresh=hard") },
		waitHealthy: func() { h.waitHealth(name, "Healthy") },
		waitFailed: func() {
			h.waitApplication(name, `{.status.resources[?(@.kind=="ZaentrumAddon")].health.status}`, "Degraded")
		},
		remove: h.deleteApplications,
	})
}

// followGuide follows docs/addons/gitops.md. Pods are simulated, and CloudNativePG is a fake.
func (h *gitOpsHarness) followGuide(tool gitOpsTool) {
	const name = "journal"
	t := h.T
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	_, _, err := h.PushArchive(h.ctx, tarball(t,
		tarEntry{name: "journal/Chart.yaml", text: `{apiVersion: v2, name: journal, version: 1.0.0,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: journal, zaentrum.io/manifest: "{}"}}`},
		tarEntry{name: "journal/values.schema.json", text: `{"type": "object", "required": ["database"], "properties": {
  "state": {"type": "string"}, "database": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres"}}}`},
		tarEntry{name: "journal/templates/all.yaml", text: journalObjects},
	), name, "1.0.0")
	h.must(err)
	h.login()
	h.zae(0, "addon", "add", h.ref(name), "--version", "1.0.0", "--create-services", "--role", "staff", "--public-path", "/.well-known", "--set", "state=working", "--yes", "--wait")
	waitAnonymous := func(want int) {
		t.Helper()
		h.waitAnonymousGet(h.appHost(name), "/.well-known/openid-configuration", want)
	}
	waitAnonymous(http.StatusOK)

	t.Log("export and take over")
	file := h.zae(0, "addon", "export", name).Stdout
	commit := func(service string) string {
		return h.repository("guide", file, "{apiVersion: services.zaentrum.io/v1alpha1, kind: PostgresCluster, metadata: {name: "+service+"}, spec: {mode: managed}}")
	}
	tool.start(commit(name))
	tool.waitHealthy()
	edit := func(service, pattern, replacement string) {
		t.Helper()
		edited := regexp.MustCompile(pattern).ReplaceAllString(file, replacement)
		if edited == file {
			t.Fatalf("no %q in:\n%s", pattern, file)
		}
		file = edited
		commit(service)
		tool.refresh()
	}

	t.Log("remove a public path")
	edit(name, `\s+publicPaths:\s+- \S+`, "")
	waitAnonymous(http.StatusUnauthorized)
	tool.waitHealthy()

	t.Log("a failing re-binding keeps the pruned database")
	file = strings.Replace(file, "state: working", "state: broken", 1)
	edit("next", `bind\.postgres\.journal`, "bind.postgres.next")
	h.waitField("postgrescluster/journal", ".status.phase", "Deleting")
	h.waitPhase(name, "Degraded")
	tool.waitFailed()
	h.waitField("postgrescluster/journal", ".status.usedBy[*]", "addon/journal")
	h.kubectl("get", "clusters.postgresql.cnpg.io/journal")

	t.Log("the prune finishes once the successor works")
	edit("next", "state: broken", "state: working")
	wait.For(h, "the old database is deleted", func() error {
		return wait.Equal(h.kubectl("get", "clusters.postgresql.cnpg.io/journal", "--ignore-not-found"), "")
	})
	tool.waitHealthy()
	tool.remove()
	h.waitOperatorsAbsent()
}
