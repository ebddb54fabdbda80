package e2e

import (
	"fmt"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
)

const argoProcesses = `export ARGOCD_FAKE_IN_CLUSTER=true ARGOCD_GPG_ENABLED=false ARGOCD_ASK_PASS_SOCK=/dev/shm/ask-pass.sock
redis-server --bind 127.0.0.1 --save '' --loglevel warning &
ARGOCD_BINARY_NAME=argocd-repo-server argocd --redis 127.0.0.1:6379 --loglevel warn &
ARGOCD_BINARY_NAME=argocd-application-controller argocd -n "$NAMESPACE" --redis 127.0.0.1:6379 --repo-server 127.0.0.1:8081 \
  --app-resync 5 --app-resync-jitter 0 --repo-error-grace-period-seconds 0 --persist-resource-health --loglevel warn &`

// argoHarness runs Argo CD's application controller and repository server for the test's namespace.
type argoHarness struct{ *gitOpsHarness }

func newArgoHarness(t *testing.T) *argoHarness {
	t.Helper()
	return &argoHarness{newGitOpsHarness(t, "argocd", "redis-server")}
}

// installArgoCRDs installs schemaless CRDs. The extensions package validates against the real ones.
func (h *harness) installArgoCRDs() {
	h.Helper()
	for plural, kind := range map[string]string{"applications": "Application", "appprojects": "AppProject"} {
		h.apply(fmt.Sprintf(`---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %s.argoproj.io},
  spec: {group: argoproj.io, scope: Namespaced, names: {plural: %[1]s, kind: %s}, versions: [{name: v1alpha1, served: true, storage: true,
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`, plural, kind))
	}
	wait.For(h, "Argo CD's kinds are served", func() error {
		_, err := h.Kubectl(h.ctx, "", "get", "applications,appprojects")
		return err
	})
}

// startArgoCD starts Argo CD with the example's health checks and a tracking method, annotation or label.
func (h *argoHarness) startArgoCD(tracking string) {
	h.Helper()
	h.installArgoCRDs()
	h.apply(`---
{apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}},
  data: {application.resourceTrackingMethod: ` + tracking + `}}
---
{apiVersion: v1, kind: Secret, metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}, stringData: {server.secretkey: test-only}}
---
{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: default},
  spec: {sourceRepos: ["*"], destinations: [{server: "*", namespace: "*"}], clusterResourceWhitelist: [{group: "*", kind: "*"}]}}`)
	h.kubectl("patch", "configmap/argocd-cm", "--patch-file", filepath.Join(testbed.Root(), "examples", "gitops", "argocd-cm.yaml"))
	h.startSandbox(argoProcesses, "applications")
}

// application creates an Application that syncs and prunes automatically, and whose deletion cascades.
func (h *argoHarness) application(name, project, repository, namespace string) {
	h.Helper()
	h.apply(fmt.Sprintf(`---
{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: %s, finalizers: [resources-finalizer.argocd.argoproj.io]},
  spec: {project: %s, source: {repoURL: %q, path: ., targetRevision: HEAD}, destination: {server: "https://kubernetes.default.svc", namespace: %s},
    syncPolicy: {automated: {prune: true, selfHeal: true}, retry: {limit: 0}, syncOptions: [ServerSideApply=true]}}}`, name, project, repository, namespace))
}

// waitApplication waits until a JSONPath template on an Application contains want.
func (h *argoHarness) waitApplication(name, template, want string) {
	h.Helper()
	wait.For(h, fmt.Sprintf("%s of Application %s contains %q", template, name, want), func() error {
		return wait.Contains(h.kubectl("get", "application/"+name, "-o", "jsonpath="+template), want)
	})
}

func (h *argoHarness) waitHealth(name, health string) {
	h.Helper()
	h.waitApplication(name, "{.status.sync.status} {.status.health.status}", "Synced "+health)
}

func (h *argoHarness) deleteApplications() {
	h.Helper()
	h.kubectl("delete", "applications", "--all", "--timeout="+wait.Timeout.String())
}
