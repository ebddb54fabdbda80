package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/stack"
)

func TestDiff_PredictsTheApply(t *testing.T) {
	for name, flags := range map[string]string{"server": "--server-side --force-conflicts", "client": ""} {
		t.Run(name, func(t *testing.T) {
			h := newHarnessWith(t, options{apps: true})
			h.login()
			h.zae(0, "addon", "add", h.initChart("notes", "--image", "registry.invalid/notes:1"),
				"--public-path", "/feed", "--set", "image.tag=2,image.repository=registry.invalid/other", "--yes", "--wait")
			field := func(path string) string { return h.get("zaddon/notes", path) }
			file := filepath.Join(t.TempDir(), "notes.yaml")
			diffAndApply := func(exit int, spec, stored string) stack.Result {
				t.Helper()
				h.must(os.WriteFile(file, []byte("apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: notes}\n"+
					"spec: {chart: "+field(".spec.chart")+", "+spec+"}"), 0o600))
				diff := h.zae(exit, "addon", "diff", "--file", file, "--exit-code")
				h.kubectl(append([]string{"apply", "-f", file}, strings.Fields(flags)...)...)
				h.waitField("zaddon/notes", ".spec.values.image.repository}|{.spec.values.image.tag}|{.spec.route.publicPaths[*]", stored)
				h.waitField("zaddon/notes", ".status.observedGeneration}{.status.phase", field(".metadata.generation")+"Ready")
				return diff
			}
			h.checkOutput(diffAndApply(0, "route: {mode: Isolated}, values: {image: {tag: '2'}}", "registry.invalid/other|2|/feed"),
				"an apply keeps .*spec.route.publicPaths, spec.values.image.repository")
			h.checkOutput(diffAndApply(1, "route: {mode: Isolated, publicPaths: []}, values: {image: {tag: '3'}}", "registry.invalid/other|3|"),
				"/feed → none", `\+ .*registry.invalid/other:3`)
			h.checkOutput(diffAndApply(1, "route: {mode: Isolated}", "||"), `\+ .*registry.invalid/notes:1`)
		})
	}
}
