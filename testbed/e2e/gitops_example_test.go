package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
)

// The real argocd CLI evaluates the example's health check against the live addon in each state.
func TestGitOpsExample_ArgoCDHealth(t *testing.T) {
	slow(t)
	if _, err := exec.LookPath("argocd"); err != nil {
		t.Skip("needs argocd in PATH")
	}
	h := newHarnessWith(t, options{apps: true})
	example, err := os.ReadFile(filepath.Join(testbed.Root(), "examples", "gitops", "addons", "example.yaml"))
	h.must(err)
	commit := func(edits ...string) {
		edits = append(edits, "oci://ghcr.io/example/charts/example", h.ref("example"), "namespace: zaentrum", "namespace: "+h.Namespace)
		h.apply(strings.NewReplacer(edits...).Replace(string(example)))
	}
	check := func(phase, health string) {
		t.Helper()
		if phase != "" {
			h.waitPhase("example", phase)
		}
		if phase == "Ready" {
			h.waitJob("example", "example-migrate Complete")
		}
		if got := h.argoCDHealth(h.kubectl("get", "zaddon/example", "-o", "yaml")); got != health {
			t.Errorf("phase %q: got %s, want %s", phase, got, health)
		}
	}
	setFault := func(fault string) {
		h.kubectl("patch", "deploy/example-worker", "-p", `{"spec": {"template": {"metadata": {"annotations": {"testbed.zaentrum.io/fault": `+fault+`}}}}}`)
	}

	h.must(h.Operator.Stop())
	commit()
	check("", "Progressing")
	h.must(h.Operator.Start(h.ctx))
	check("Failed", "Degraded") // the Secret is missing
	h.apply(`---
{apiVersion: v1, kind: Secret, metadata: {name: zaentrum-addon-example-values, labels: {zaentrum.io/addon: example}},
  stringData: {database.url: "postgres://db/example"}}`)
	check("Ready", "Healthy")
	setFault(`"never-ready"`)
	check("Installing", "Progressing")
	setFault(`"image-pull"`)
	check("Degraded", "Degraded")
	setFault("null")
	commit("version: 1.2.0", "version: 1.3.0\n  suspend: true")
	check("Planned", "Suspended")
	commit("version: 1.2.0", "version: 9.9.9\n  suspend: true")
	check("PlanFailed", "Degraded")
	commit("1.2.0", "1.3.0")
	check("Ready", "Healthy")
	h.must(h.Operator.Stop())
	commit()
	check("", "Progressing") // the status is stale
	h.must(h.Operator.Start(h.ctx))
}

var argoCDStatus = regexp.MustCompile(`STATUS: (\w+)`)

// argoCDHealth returns the health that the argocd CLI computes for an object with the example's configuration.
func (h *harness) argoCDHealth(object string) string {
	h.Helper()
	file := filepath.Join(h.TempDir(), "live.yaml")
	h.must(os.WriteFile(file, []byte(object), 0o600))
	out, err := exec.CommandContext(h.ctx, "argocd", "admin", "settings", "resource-overrides", "health", file,
		"--argocd-cm-path", filepath.Join(testbed.Root(), "examples", "gitops", "argocd-cm.yaml"), "--kubeconfig", bed.Kubeconfig).CombinedOutput()
	status := argoCDStatus.FindSubmatch(out)
	if err != nil || status == nil {
		h.Fatalf("argocd: %v\n%s", err, out)
	}
	return string(status[1])
}
