package e2e

import (
	"fmt"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/gitops"
	"zaentrum.io/zae/testbed/internal/wait"
)

// argoHarness runs Argo CD's application controller and repository server for the test's namespace.
type argoHarness struct{ *gitOpsHarness }

func newArgoHarness(t *testing.T) *argoHarness {
	t.Helper()
	return &argoHarness{newGitOpsHarness(t, "argocd", "redis-server")}
}

func (h *harness) installArgoCRDs() {
	h.Helper()
	h.apply(gitops.ArgoCRDs())
	wait.For(h, "Argo CD's kinds are served", func() error {
		_, err := h.Kubectl(h.ctx, "", "get", "applications,appprojects")
		return err
	})
}

// startArgoCD starts Argo CD with the example's health checks and a tracking method, annotation or label.
func (h *argoHarness) startArgoCD(tracking string) {
	h.Helper()
	h.installArgoCRDs()
	h.apply(gitops.ArgoSettings(tracking))
	h.kubectl("patch", "configmap/argocd-cm", "--patch-file", filepath.Join(testbed.Root(), "examples", "gitops", "argocd-cm.yaml"))
	h.startSandbox(gitops.ArgoProcesses, "applications")
}

// application creates an Application that syncs and prunes automatically, and whose deletion cascades.
func (h *argoHarness) application(name, project, repository, namespace string) {
	h.Helper()
	h.apply(gitops.ArgoApplication(name, project, repository, namespace, "ServerSideApply=true"))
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
