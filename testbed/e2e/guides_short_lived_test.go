package e2e

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// kubectl stands in for Flux, under its field manager. CloudNativePG is a fake.
func TestGuides_ShortLivedAddonLeavesNothing(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, services: true})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	edits := strings.NewReplacer(
		"oci://registry.example.org/charts/shop", h.ref("example"),
		"shop-pr-42", "example",
		"namespace: zaentrum", "namespace: "+h.Namespace,
	)
	manifest := edits.Replace(yamlBlock(newGuideShell(h), gitOpsPage, "shop-pr-42"))
	const data = "pvc,secrets,clusters.postgresql.cnpg.io"

	_, err := h.Kubectl(h.ctx, manifest, "apply", "--server-side", "--field-manager=kustomize-controller", "-f", "-")
	h.must(err)
	h.waitPhase("example", "Ready")
	h.must(wait.Contains(h.kubectl("get", data, "-o", "name"), "/example-data", "/zaentrum-addon-example-generated", "cnpg.io/example"))

	_, err = h.Kubectl(h.ctx, manifest, "delete", "-f", "-")
	h.must(err)
	wait.For(h, "nothing of the addon or its service remains", func() error {
		return wait.NotContains(h.kubectl("get", data+",configmaps,networkpolicies", "-o", "name"), "example")
	})
	h.waitOperatorsAbsent()
}
