package e2e

import (
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// With tracking by label, Argo CD's field manager is the instance's only mark.
func TestArgoCD_PruneKeepsTheTenantsData(t *testing.T) {
	h := newArgoHarness(t)
	h.startController(&templatesLock, h.StartTemplates)
	h.startArgoCD("label")
	s := newGuideShell(h.harness)
	linkExamples(s)
	workspaces := s.localize(s.read("examples/recipes/workspaces.yaml"))
	s.write("workspaces.yaml", workspaces)
	s.run("zae template render -f workspaces.yaml --rbac | kubectl apply -f -")
	const otherFile = "{apiVersion: v1, kind: ConfigMap, metadata: {name: other}}" // Argo CD does not prune an empty Application
	commit := func(manifests ...string) {
		h.repository("tenants", manifests...)
		h.kubectl("annotate", "application/tenants", "argocd.argoproj.io/refresh=hard", "--overwrite")
	}
	waitReady := func() {
		h.waitField("templateinstance/workspaces", ".status.phase", "Ready")
		s.run(awaitWorkspaces)
	}
	prune := func() {
		commit(otherFile)
		wait.For(h, "the prune has finished", func() error { return wait.Len(h.list("templates,templateinstances", ""), 0) })
	}

	h.application("tenants", "default", h.repository("tenants", otherFile, workspaces), h.Namespace)
	waitReady()
	recordWorkspaces(s, "")

	t.Log("a missing file ends the access, and keeps the data and its isolation")
	prune()
	for _, tenant := range workspaceTenants {
		s.checkKept(tenant, "namespace", "volume", "policy")
		s.checkDeleted(tenant, "binding", "password")
		s.waitAccess(tenant, "no")
	}

	t.Log("a revert restores everything")
	commit(otherFile, workspaces)
	waitReady()
	s.checkUntouched(workspaceTenants...)

	t.Log("the listed command deletes the data")
	prune()
	s.run(s.suggested("kubectl delete", s.run("zae template list -n zaentrum")))
	for _, tenant := range workspaceTenants {
		s.checkDeleted(tenant, "namespace", "volume", "policy")
	}
	h.deleteApplications()
	h.kubectl("delete", "clusterrole/zae-templates-for-workspaces")
}
