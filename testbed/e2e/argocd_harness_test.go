package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/pods"
)

// argoProcesses runs as process 1 of the sandbox, so its exit stops the others.
const argoProcesses = `trap 'exit 0' TERM
redis-server --bind 127.0.0.1 --save '' --loglevel warning &
ARGOCD_BINARY_NAME=argocd-repo-server argocd --redis 127.0.0.1:6379 --loglevel warn &
ARGOCD_BINARY_NAME=argocd-application-controller argocd -n "$NAMESPACE" --redis 127.0.0.1:6379 --repo-server 127.0.0.1:8081 \
  --app-resync 5 --app-resync-jitter 0 --repo-error-grace-period-seconds 0 --persist-resource-health --loglevel warn &
wait`

// argoHarness runs Argo CD's application controller and repository server for the test's namespace. Its tests are
// serial, because the controller is a cluster admin that watches every object.
type argoHarness struct {
	*harness
	dir string
}

func newArgoHarness(t *testing.T) *argoHarness {
	t.Helper()
	slow(t)
	for _, name := range []string{"argocd", "redis-server", "git", "bwrap"} {
		if _, err := exec.LookPath(name); err != nil {
			t.Skipf("needs %s in PATH", name)
		}
	}
	dir := t.TempDir()
	return &argoHarness{newHarnessWith(t, options{serial: true, apps: true}), dir}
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
	h.eventually("Argo CD's kinds are served", func() bool {
		_, err := h.Kubectl(h.ctx, "", "get", "applications,appprojects")
		return err == nil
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

	log, err := os.Create(filepath.Join(h.dir, "argocd.log"))
	h.must(err)
	defer log.Close()
	args := []string{"--unshare-pid", "--as-pid-1", "--ro-bind", "/", "/", "--proc", "/proc", "--dev", "/dev", "--bind", h.dir, h.dir, "--chdir", h.dir, "--clearenv"}
	for name, value := range map[string]string{
		"PATH": os.Getenv("PATH"), "HOME": h.dir, "TMPDIR": h.dir, "KUBECONFIG": bed.Kubeconfig, "NAMESPACE": h.Namespace,
		"ARGOCD_FAKE_IN_CLUSTER": "true", "ARGOCD_GPG_ENABLED": "false", "ARGOCD_ASK_PASS_SOCK": "/dev/shm/ask-pass.sock",
	} {
		args = append(args, "--setenv", name, value)
	}
	stop, err := pods.Isolate(strings.TrimPrefix(bed.APIServer, "https://"), log, append(args, "sh", "-c", argoProcesses)...)
	h.must(err)
	h.Cleanup(func() {
		if text, err := os.ReadFile(log.Name()); err == nil && h.Failed() {
			h.Logf("Argo CD:\n%s\n%s", text[max(0, len(text)-6000):], h.kubectl("get", "applications", "-o", "jsonpath={.items[*].status}"))
		}
		h.must(stop())
	})
}

// repository commits manifests to a Git repository, which it creates if needed, and returns its URL.
func (h *argoHarness) repository(name string, manifests ...string) string {
	h.Helper()
	dir := filepath.Join(h.dir, name)
	h.must(os.MkdirAll(dir, 0o700))
	h.must(os.WriteFile(filepath.Join(dir, "all.yaml"), []byte("---\n"+strings.Join(manifests, "\n---\n")), 0o600))
	cmd := exec.CommandContext(h.ctx, "sh", "-ec", "git init -q; git add .; git -c user.name=test -c user.email=test@example.org commit -qm update")
	cmd.Dir, cmd.Env = dir, []string{"PATH=" + os.Getenv("PATH"), "HOME=" + h.dir}
	if out, err := cmd.CombinedOutput(); err != nil {
		h.Fatalf("git: %v\n%s", err, out)
	}
	return "file://" + dir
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
	h.eventually(fmt.Sprintf("%s of Application %s contains %q", template, name, want), func() bool {
		return strings.Contains(h.kubectl("get", "application/"+name, "-o", "jsonpath="+template), want)
	})
}

func (h *argoHarness) waitHealth(name, health string) {
	h.Helper()
	h.waitApplication(name, "{.status.sync.status} {.status.health.status}", "Synced "+health)
}

func (h *argoHarness) deleteApplications() {
	h.Helper()
	h.kubectl("delete", "applications", "--all", "--timeout="+waitTimeout.String())
}
