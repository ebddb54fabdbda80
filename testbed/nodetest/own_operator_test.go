package nodetest

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// TestOwnCloudNativePG replaces cluster-admin with the example roles, and takes a database through a failover that loses writes.
func TestOwnCloudNativePG(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	h.extendTimeout(40 * time.Minute)
	defer h.dumpDatabases()
	args, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	h.applyCloudNativePG(stack.SelectedCloudNativePG())
	h.install(args...)

	roles, err := os.ReadFile(filepath.Join(testbed.Root(), "examples/services/rbac.yaml"))
	h.must(err)
	h.apply(string(roles))
	h.install(slices.Concat(args, []string{"--set", "services.clusterRole=zae-postgres"})...)
	bound := h.get("clusterrolebindings", `.items[?(@.roleRef.name=="cluster-admin")].subjects[*].name`)
	h.must(wait.Contains(bound, "system:masters"))
	h.must(wait.NotContains(bound, "zae-services"))
	for _, verb := range []string{"get", "watch"} { // chart pulls must not reach the Kubernetes API
		h.kubectl("auth", "can-i", verb, "endpointslices/kubernetes", "-n", "default", "--as", "system:serviceaccount:zae-services:zae-services")
	}

	h.run(0, "service create postgres/pair --instances 2 --consumers-only --extensions bloom --yes --wait --timeout 8m")
	h.checkProvenance("cloudnative-pg", "adopted")
	h.must(wait.Equal(h.queryService("pair", "pair", "SELECT count(*) FROM pg_extension WHERE extname = 'bloom'"), "1"))

	h.checkStalePromotion()

	h.run(0, "service delete postgres/pair --yes --wait")
	h.must(wait.Equal(h.get(pairCluster, ".metadata.uid"), ""))
	logs := h.kubectl("logs", "-n", "zae-services", "deploy/zae-services")
	h.must(wait.NotContains(logs, "is forbidden"))
}
