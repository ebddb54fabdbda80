package nodetest

import (
	"os"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// The application reports its variable VERSION, which these charts have as fixed text in a ConfigMap.
func TestVariables(t *testing.T) {
	h := newOnlyNode(t, node.Options{})
	h.installForRollouts()

	chart := os.DirFS(filepath.Join(testbed.Root(), "testbed/cmd/rollout/chart"))
	push := func(version, variable string) string {
		ref, err := h.PushFS(h.ctx, "forum", chart, "NAME", "forum", "1.0.0", version,
			"{name: VERSION,", "{name: UNUSED,", "SIGTERM: ", "VERSION: "+variable+", SIGTERM: ")
		h.must(err)
		return ref
	}
	push("1.1.0", "second")
	ref := push("1.0.0", "first")
	h.own("zaddon/forum")
	h.run(0, "addon add "+ref+" --version 1.0.0 --yes --wait --mode shared")
	h.must(wait.Equal(h.servedVersion("forum"), "first"))

	h.run(0, "addon upgrade forum --version 1.1.0 --yes --wait", "variables; new pods")
	h.must(wait.Equal(h.servedVersion("forum"), "second"))

	h.run(0, "addon rollback forum --yes --wait")
	h.must(wait.Equal(h.servedVersion("forum"), "first"))
}
