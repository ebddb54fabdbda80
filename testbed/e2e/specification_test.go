package e2e

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/registry"
)

const specificationDir = "testdata/specification"

// The files are the examples of the specification of addon charts. None of them has a route. Only the addresses and the
// namespace are replaced.
func TestSpecification_WorksWordForWord(t *testing.T) {
	for _, apps := range []bool{true, false} {
		t.Run(fmt.Sprint("apps=", apps), func(t *testing.T) {
			h := newHarnessWith(t, options{apps: apps})
			archive, err := registry.Package(filepath.Join(specificationDir, "chart"))
			h.must(err)
			ref, _, err := h.PushArchive(h.ctx, archive, "example", "1.2.0")
			h.must(err)

			local := strings.NewReplacer(
				"https://<instance>", h.URL,
				"oci://ghcr.io/example/charts/example", ref,
				"namespace: zaentrum", "namespace: "+h.Namespace,
			)
			read := func(name string) string {
				text, err := os.ReadFile(filepath.Join(specificationDir, name))
				h.must(err)
				return local.Replace(string(text))
			}
			checkRunning := func(databaseURL string) {
				t.Helper()
				h.waitPhase("example", "Ready")
				h.waitAnonymousGet("", "/portal/app/example/", http.StatusOK)
				h.must(wait.Equal(h.get("deploy/example-worker", ".spec.replicas"), "2"))
				h.must(wait.Equal(h.secretValue("example-env", "database-url"), databaseURL))
			}

			t.Log("the curl calls")
			calls := strings.Split(read("calls.txt"), "\n\n")
			h.checkCall(calls[0], `"generation":1`)
			h.waitPhase("example", "Planned")
			wait.For(h, "the API has the plan", func() error { return wait.Contains(h.runCall(calls[1]), `"phase":"Planned"`) })
			h.checkCall(calls[2], `"generation":2`)
			checkRunning("postgres://…")

			h.api(http.StatusOK, "admin", http.MethodDelete, "/api/portal/addon-charts/example", nil)
			wait.For(h, "the addon's objects are deleted", func() error { return wait.Len(h.list(allKinds, "zaentrum.io/addon=example"), 0) })
			wait.For(h, "its resource is deleted", func() error { return wait.Len(h.list("zaddon", ""), 0) })

			t.Log("the manifest")
			h.apply(read("addon.yaml"))
			checkRunning("postgres://example:…@postgres:5432/example")
			if problems := h.notifiableProblems(); strings.Contains(problems, "route-missing") {
				t.Errorf("the specification's addon causes a problem: %s", problems)
			}
		})
	}
}

// runCall runs a shell command with an admin's token in TOKEN, and returns its output.
func (h *harness) runCall(command string) string {
	h.Helper()
	shell := exec.CommandContext(h.ctx, "sh", "-c", command)
	shell.Env = []string{"PATH=" + os.Getenv("PATH"), "TOKEN=" + h.token("admin", "zae")}
	out, err := shell.Output()
	h.must(err)
	return string(out)
}

func (h *harness) checkCall(command, want string) {
	h.Helper()
	h.must(wait.Contains(h.runCall(command), want))
}
