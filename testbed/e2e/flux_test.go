package e2e

import (
	"fmt"
	"net/http/cgi"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

const fluxProcesses = `export RUNTIME_NAMESPACE="$NAMESPACE"
flags='--watch-all-namespaces=false --metrics-addr=0 --health-addr=0 --requeue-dependency=1s'
mkdir artifacts
%q $flags --log-level=error --storage-path="$PWD/artifacts" --storage-addr=127.0.0.1:9090 --storage-adv-addr=127.0.0.1:9090 &
%q $flags --no-remote-bases &`

// fluxHarness runs Flux's source and kustomize controllers for the test's namespace.
type fluxHarness struct {
	*gitOpsHarness
	gitURL string
}

func newFluxHarness(t *testing.T) *fluxHarness {
	t.Helper()
	slow(t)
	script := fmt.Sprintf(fluxProcesses, tier.Program(t, "source-controller"), tier.Program(t, "kustomize-controller"))
	crds := tier.Program(t, "flux-crds")
	h := newGitOpsHarness(t)
	h.kubectl("apply", "--server-side", "-f", crds)
	h.kubectl("wait", "--for=condition=Established", "-f", crds)
	git, err := exec.LookPath("git")
	h.must(err)
	server := httptest.NewServer(&cgi.Handler{Path: git, Args: []string{"http-backend"}, Env: []string{"GIT_PROJECT_ROOT=" + h.dir, "GIT_HTTP_EXPORT_ALL=1"}})
	t.Cleanup(server.Close)
	h.startSandbox(script, "gitrepositories,kustomizations", server.Listener.Addr().String())
	return &fluxHarness{h, server.URL}
}

// kustomization applies the example's Kustomization to a repository, under that repository's name.
func (h *fluxHarness) kustomization(repository, extraField string) {
	h.Helper()
	name := filepath.Base(repository)
	h.apply(fmt.Sprintf(`---
{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: %s}, spec: {url: "%s/%[1]s", ref: {branch: main}, interval: 2s}}`, name, h.gitURL))
	example, err := os.ReadFile(filepath.Join(testbed.Root(), "examples", "gitops", "flux.yaml"))
	h.must(err)
	edits := strings.NewReplacer("name: addons", "name: "+name, "name: flux-system", "name: "+name,
		"namespace: flux-system", "namespace: "+h.Namespace, "./addons", "./")
	h.apply(edits.Replace(string(example)) + "  " + extraField)
}

// waitOutcome waits until a Kustomization has tried the last commit, and its Ready condition contains want.
func (h *fluxHarness) waitOutcome(name, want string) {
	h.Helper()
	commit, err := exec.CommandContext(h.ctx, "git", "-C", filepath.Join(h.dir, name), "rev-parse", "HEAD").Output()
	h.must(err)
	wait.For(h, fmt.Sprintf("Kustomization %s reports %q", name, want), func() error {
		got := h.kubectl("get", "kustomization/"+name, "-o", `jsonpath={.status.lastAttemptedRevision} {.status.conditions[?(@.type=="Ready")]}`)
		return wait.Contains(got, strings.TrimSpace(string(commit)), want)
	})
}

func (h *fluxHarness) deleteKustomization(name string) {
	h.Helper()
	h.kubectl("delete", "kustomization/"+name, "gitrepository/"+name, "--timeout="+wait.Timeout.String())
}

func TestFlux_GitOpsGuide(t *testing.T) {
	h := newFluxHarness(t)
	h.followGuide(gitOpsTool{
		start:       func(repository string) { h.kustomization(repository, "targetNamespace: "+h.Namespace) },
		refresh:     func() {}, // the source is polled
		waitHealthy: func() { h.waitOutcome("guide", "ReconciliationSucceeded") },
		waitFailed:  func() { h.waitOutcome("guide", "ZaentrumAddon/"+h.Namespace+"/journal status: 'Failed'") },
		remove:      func() { h.deleteKustomization("guide") },
	})
}

func TestFlux_TemplatesExample(t *testing.T) {
	h := newFluxHarness(t)
	h.startController(&templatesLock, h.StartTemplates)
	read := func(name string) string {
		data, err := os.ReadFile(h.tutorialFile(name))
		h.must(err)
		return string(data)
	}
	h.kustomization(h.repository("role", read("rbac.yaml")), "")
	h.kustomization(h.repository("tenants", read("tenants.yaml")), "")
	h.kustomization(h.repository("instances", read("templates.yaml")), "dependsOn: [{name: role}, {name: tenants}]\n  deletionPolicy: WaitForTermination")
	h.waitOutcome("instances", "ReconciliationSucceeded")
	h.waitQuotas("10 10 50")

	t.Log("the deletion of the Kustomization waits for the teardown, so that the role can follow")
	h.deleteKustomization("instances")
	if left := h.kubectl("get", "templates,templateinstances", "-o", "name") + h.kubectl("get", "resourcequotas", "-n", "acme-dev", "-o", "name"); left != "" {
		t.Errorf("the deletion left:\n%s", left)
	}
	h.deleteKustomization("role")
	h.deleteKustomization("tenants")
	h.waitField("namespace/acme-dev", ".metadata.name", "")
}
