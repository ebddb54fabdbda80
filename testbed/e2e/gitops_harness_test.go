package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/gitops"
	"zaentrum.io/zae/testbed/pods"
)

// gitOpsHarness has Git repositories and a sandbox for a GitOps controller. Its tests are serial, because the
// controller is a cluster admin.
type gitOpsHarness struct {
	*harness
	dir string
}

func newGitOpsHarness(t *testing.T, programs ...string) *gitOpsHarness {
	t.Helper()
	slow(t)
	for _, name := range append(programs, "git", "bwrap") {
		if _, err := exec.LookPath(name); err != nil {
			t.Skipf("needs %s in PATH", name)
		}
	}
	dir := t.TempDir()
	return &gitOpsHarness{newHarnessWith(t, options{serial: true, apps: true}), dir}
}

// startSandbox runs a script's background processes until the test ends. They reach only the cluster and addresses.
// A failed test logs their output and the status of resources.
func (h *gitOpsHarness) startSandbox(script, resources string, addresses ...string) {
	h.Helper()
	log, err := os.Create(filepath.Join(h.dir, "sandbox.log"))
	h.must(err)
	defer log.Close()
	args := []string{"--unshare-pid", "--as-pid-1", "--ro-bind", "/", "/", "--proc", "/proc", "--dev", "/dev", "--bind", h.dir, h.dir, "--chdir", h.dir, "--clearenv"}
	for name, value := range map[string]string{"PATH": os.Getenv("PATH"), "HOME": h.dir, "TMPDIR": h.dir, "KUBECONFIG": bed.Kubeconfig, "NAMESPACE": h.Namespace} {
		args = append(args, "--setenv", name, value)
	}
	args = append(args, "sh", "-c", "trap 'exit 0' TERM\n"+script+"\nwait") // the exit of process 1 stops the others
	stop, err := pods.Isolate(append(addresses, strings.TrimPrefix(bed.APIServer, "https://")), log, args...)
	h.must(err)
	h.Cleanup(func() {
		if text, err := os.ReadFile(log.Name()); err == nil && h.Failed() {
			h.Logf("the sandbox:\n%s\n%s", text[max(0, len(text)-6000):], h.kubectl("get", resources, "-o", "jsonpath={.items[*].status}"))
		}
		h.must(stop())
	})
}

// repository commits manifests to a Git repository, which it creates if needed, and returns its URL.
func (h *gitOpsHarness) repository(name string, manifests ...string) string {
	h.Helper()
	url, err := gitops.Commit(h.ctx, filepath.Join(h.dir, name), manifests...)
	h.must(err)
	return url
}
