package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// installHarness runs zae install, and the servers from the image that it pushes. On a testbed of its own, use kubectl
// instead of get and list, which read the shared one.
type installHarness struct {
	*harness
	empty *stack.Empty
}

// newEmptyCluster starts a testbed without CRDs. The CLI runs without access to the checkout.
func newEmptyCluster(t *testing.T, binary string) *installHarness {
	t.Helper()
	options := testbed.Full()
	options.Identity.AccessTokenLifetime = time.Hour
	own, err := testbed.Start(t.Context(), options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := own.Stop(); err != nil {
			t.Error(err)
		}
	})
	h := newInstallHarness(t, own, "", binary)
	h.Namespace = "zaentrum"
	for _, version := range []string{"1.2.0", "1.3.0"} {
		_, _, err := h.PushChart(h.ctx, "examples/example/"+version, "example", version)
		h.must(err)
	}
	return h
}

func newInstallHarness(t *testing.T, b *testbed.Bed, namespace, binary string) *installHarness {
	t.Helper()
	ctx, limit := startTimeLimit(t, 15*time.Minute)
	h := &harness{T: t, ctx: ctx, limit: limit, canary: "c4n4ry-" + t.Name()}
	wrapper := filepath.Join(t.TempDir(), "zae")
	h.must(os.WriteFile(wrapper, fmt.Appendf(nil, `#!/bin/sh
KUBECONFIG=%q exec bwrap --die-with-parent --dev-bind / / --tmpfs %q --ro-bind %q "$0" --chdir / "$0" "$@"
`, b.Kubeconfig, testbed.Root(), binary), 0o700))
	empty, err := stack.StartEmpty(ctx, stack.Options{Bed: b, Zae: wrapper, Namespace: namespace, Primary: primary, Progress: t.Output()})
	h.must(err)
	t.Cleanup(func() { h.must(empty.Stop()) })
	h.Stack = empty.Stack
	h.chartPrefix = path.Join(b.Registry, namespace)
	return &installHarness{h, empty}
}

// run runs zae with space-separated arguments, and checks that its output contains each of want, ignoring spacing.
func (h *installHarness) run(exit int, args string, want ...string) string {
	h.Helper()
	r := h.zae(exit, strings.Fields(args)...)
	output := strings.Join(strings.Fields(r.Stderr+r.Stdout), " ")
	for _, part := range want {
		if !strings.Contains(output, part) {
			h.Errorf("missing %q in %s", part, r)
		}
	}
	return r.Stdout
}

// install runs zae install with the testbed's values, and waits for the servers.
func (h *installHarness) install(exit int, flags string, want ...string) string {
	h.Helper()
	out := h.run(exit, "install -n "+h.Namespace+" -f "+h.empty.Values+" "+flags, want...)
	h.must(h.empty.Pods.Ready(h.ctx))
	return out
}

func (h *installHarness) pushFlags() string {
	return fmt.Sprintf("--push-image %s/tools --allow-loopback-registry %[1]s", h.Bed.Registry)
}

func (h *installHarness) addExample() {
	h.Helper()
	h.run(0, "addon add oci://"+h.Bed.Registry+"/charts/example --version 1.2.0 --set-secret database.url=env:DATABASE_URL --yes --wait")
}

func (h *installHarness) upgradeAndRemoveExample() {
	h.Helper()
	h.run(0, "addon upgrade example --version 1.3.0 --yes --wait")
	h.run(0, "addon list", "1.3.0", "Ready")
	h.run(0, "addon remove example --yes")
	h.kubectl("wait", "--for=delete", "--timeout=2m", "deploy/example")
}

// snapshot lists the name, UID and one more metadata field of the objects that kubectl get selects.
func (h *installHarness) snapshot(field, selection string) string {
	h.Helper()
	return h.kubectl(strings.Fields("get " + selection + " --no-headers -o custom-columns=:.kind,:.metadata.name,:.metadata.uid,:.metadata." + field)...)
}

// checkUndisturbed fails if change rolls one of the example's pods or re-runs its Job.
func (h *installHarness) checkUndisturbed(change func()) {
	h.Helper()
	h.kubectl("wait", "--for=condition=Complete", "--timeout=2m", "job/example-migrate")
	const workloads = "rs,pod,job -l zaentrum.io/addon=example"
	before := h.snapshot("generation", workloads)
	change()
	// Restoring an object proves that the new operator has applied the chart. The second time, it has finished once.
	for range 2 {
		h.kubectl("delete", "cm/example-settings")
		wait.For(h, "the operator restores the ConfigMap", func() error {
			return wait.NotEqual(h.kubectl("get", "cm/example-settings", "--ignore-not-found"), "")
		})
	}
	if after := h.snapshot("generation", workloads); after != before || !strings.Contains(before, "Pod") {
		h.Errorf("before:\n%s\nafter:\n%s", before, after)
	}
}

func runProgram(t *testing.T, name string, args ...string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), name, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", name, err, out)
	}
}

func requiredEnv(t *testing.T, name string) string {
	t.Helper()
	if os.Getenv(name) == "" {
		tier.Missing(t, name, "test-all")
	}
	return os.Getenv(name)
}
