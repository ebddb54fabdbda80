package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

const (
	tenantLabel    = "example.zaentrum.io/tenant"
	sizeAnnotation = "example.zaentrum.io/size"
)

func TestTemplates_Tutorial(t *testing.T) {
	slow(t)
	h := newHarness(t)
	h.startTemplates()
	h.checkOutput(h.template("list"), `tenant-acme +tenant +tenants +Ready +4`, `tenant-globex +tenant +tenants +Ready +2`)

	t.Log("preview and apply an edit")
	edited := h.tutorialFile("templates.yaml", "large: 50", "large: 80")
	h.checkOutput(h.template("diff", "-f", edited), `1 of \d instances would change`, "with 1 dry run", "acme-prod")
	h.waitQuotas("10 10 50")
	h.kubectl("apply", "-f", edited)
	h.template("status", "tenants", "--wait")
	h.waitQuotas("10 10 80")

	t.Log("a broken tenant is listed first and keeps its objects")
	h.kubectl("annotate", "namespace/globex-dev", sizeAnnotation+"=huge")
	h.waitField("templateinstance/tenant-globex", ".status.phase", "Failed")
	h.checkOutput(h.template("status", "tenants"), `(?s)tenant-globex +tenant +Failed.*huge.*tenant-acme +tenant +Ready`)
	h.waitQuotas("10 10 80")

	t.Log("a mass deletion waits for approval")
	var namespaces strings.Builder
	for i := range 4 {
		fmt.Fprintf(&namespaces, "---\n{apiVersion: v1, kind: Namespace, metadata: {name: acme-%d, labels: {%s: acme}}}\n", i, tenantLabel)
	}
	h.apply(namespaces.String())
	h.waitQuotas("10 10 10 10 10 10 80")
	empty := h.tutorialFile("templates.yaml", ":= .parameters.sizes", ":= dict")
	h.checkOutput(h.template("diff", "-f", empty), "would wait until you run zae template approve")
	h.kubectl("apply", "-f", empty)
	h.waitField("templateinstance/tenant-acme", ".status.heldPrune.count", "6")
	wait.For(h, "the bindings are deleted without an approval", func() error {
		return wait.Equal(h.kubectl("get", "rolebindings", "-A", "--field-selector=metadata.name=tenant-viewers", "-o", "name"), "")
	})
	h.checkOutput(h.template("status", "tenant-acme"), "Waiting deletions", "zae template approve")
	h.waitQuotas("10 10 10 10 10 80") // globex is below the threshold
	h.checkOutput(h.template("approve", "tenant-acme", "--yes"), "approved the deletion of 6 objects")
	h.waitQuotas("")

	t.Log("deleting the parent deletes everything")
	h.kubectl("apply", "-f", h.tutorialFile("templates.yaml"))
	h.waitQuotas("10 10 10 10 10 50")
	h.kubectl("delete", "templateinstance/tenants", "--wait=false")
	h.waitField("templateinstances", ".items[*].metadata.name", "")
	h.waitQuotas("")
}

// template runs zae template as cluster-admin.
func (h *harness) template(args ...string) stack.Result {
	h.Helper()
	return h.zae(0, slices.Concat([]string{"template"}, args, []string{"--kubeconfig", bed.Kubeconfig, "-n", h.Namespace})...)
}

// waitQuotas waits until the sorted pod limits of all tenant quotas equal want.
func (h *harness) waitQuotas(want string) {
	h.Helper()
	wait.For(h, "the quotas are ["+want+"]", func() error {
		got, err := reader().jsonPath(h.ctx, "", "resourcequotas", `.items[?(@.metadata.name=="tenant")].spec.hard.pods`)
		h.must(err)
		return wait.Equal(strings.Join(slices.Sorted(strings.FieldsSeq(got)), " "), want)
	})
}
