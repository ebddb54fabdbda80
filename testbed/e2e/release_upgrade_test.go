package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
)

// TestUpgradeFromRelease installs addons with the released binary and RBAC rules, swaps in the current binary, and
// then drives the current API with the released CLI.
func TestUpgradeFromRelease(t *testing.T) {
	slow(t)
	checkout := os.Getenv("ZAE_RELEASED")
	if checkout == "" {
		t.Fatal("ZAE_RELEASED is not set: run make test-all")
	}
	released, link := filepath.Join(checkout, "bin", "zae"), filepath.Join(t.TempDir(), "zae")
	use := func(binary string) {
		_ = os.Remove(link)
		if err := os.Symlink(binary, link); err != nil {
			t.Fatal(err)
		}
	}
	use(released)
	h := newHarnessWith(t, options{binary: link, manifests: filepath.Join(checkout, "deploy"), operatorArgs: []string{"--resync", "500ms"}})
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.waitJob("example", "example-migrate Complete")
	// The release passed whole numbers to templates as integers, where Helm passes floats.
	h.push("integers", "1.0.0", map[string]string{
		"values.yaml":            "count: 3\nsize: 10737418240\n",
		"templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: integers}\nspec: {selector: {app: integers}, ports: [{port: 80}]}\n",
		"templates/config.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: integers}\n" +
			`data: {mark: '{{ printf "%d" .Values.count }} {{ gt .Values.count 1 }} {{ .Values.size }}'}`,
	})
	h.zae(0, "addon", "add", h.ref("integers"), "--version", "1.0.0", "--yes")
	h.waitPhase("integers", "Ready")

	snapshot := func() string {
		var out []string
		for _, kind := range []string{"deploy", "rs", "pod", "job"} {
			out = append(out, h.get(kind, "range .items[*]}{.metadata.name} {.metadata.uid} {.metadata.generation}; {end"))
		}
		for _, kind := range []string{"secret", "cm"} {
			out = append(out, h.get(kind, "range .items[*]}{.metadata.name} {.metadata.resourceVersion}; {end"))
		}
		return strings.Join(out, "\n")
	}
	h.waitIdle(4)
	before := snapshot()

	use(zae)
	for _, server := range []*testbed.Process{h.Operator, h.API} {
		if err := server.Stop(); err != nil {
			t.Fatal(err)
		}
		if err := server.Start(h.ctx); err != nil {
			t.Fatal(err)
		}
	}
	h.eventually("the new operator has reconciled", func() bool { return h.reconciles() >= 10 })
	h.waitIdle(4)
	h.waitPhase("example", "Ready")
	h.waitPhase("integers", "Ready")
	if after := snapshot(); after != before {
		t.Errorf("the new operator changed objects:\nbefore:\n%s\nafter:\n%s", before, after)
	}
	h.zae(0, "whoami") // with the sign-in that the released CLI stored

	use(released)
	for _, command := range []string{
		"check", "addon list", "addon status example", "addon events example", "addon export example",
		"addon upgrade example --version 1.3.0 --yes --wait",
		"addon values example --set worker.replicas=1 --yes --wait",
		"addon rollback example --yes --wait",
		"addon remove example --yes",
	} {
		h.zae(0, strings.Fields(command)...)
	}
	h.zae(3, "addon", "status", "example")
	h.zae(0, h.addArgs("--yes", "--wait")...)
}
