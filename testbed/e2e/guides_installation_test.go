package e2e

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// installationGuides run in this order on one empty cluster, like that of "testbed up --run-pods". Its third-party
// operators are stand-ins, and neither Argo CD nor Vault runs.
var installationGuides = slices.Concat(
	[]guide{tryInstallationGuide},
	serverGuides,
	[]guide{enableServicesGuide},
	tenantGuides,
	[]guide{zaeInstallGuide},
)

// yamlBlock returns the page's first YAML block that contains text.
func yamlBlock(s *shell, page, text string) string {
	s.Helper()
	for _, block := range codeBlocks(readPage(s.T, page)) {
		if block.language == "yaml" && strings.Contains(block.text, text) {
			return block.text
		}
	}
	s.Fatalf("%s has no YAML block with %q", page, text)
	return ""
}

func TestGuides_Installation(t *testing.T) {
	slow(t)
	runParallel(t, true)
	h := newEmptyCluster(t, zae)
	h.must(h.empty.UseStandIns(h.ctx))
	for _, g := range installationGuides {
		passed := t.Run(g.name(), func(t *testing.T) {
			s := newGuideShell(&harness{T: t, Stack: h.Stack, ctx: h.ctx, limit: h.limit, canary: h.canary})
			s.must(os.Symlink(h.empty.Values, s.path("testbed-values.yaml")))
			s.write("bed.env", fmt.Sprintf("TESTBED_VALUES=%s TESTBED_REGISTRY=%s", h.empty.Values, h.Bed.Registry))
			// Pod status is simulated, so zae install can return before the servers' processes are ready.
			s.settle = func() { s.must(h.empty.Pods.Ready(h.ctx)) }
			g.run(s)
		})
		if !passed {
			t.Fatal("the remaining guides depend on this one")
		}
	}
}
