package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/oidc"
)

// TestPage_Benchmark times the screens of a large installation. No controller runs meanwhile: the addons are copies of
// one that the operator installed, and the instances have a written status.
func TestPage_Benchmark(t *testing.T) {
	if os.Getenv("BENCH") == "" {
		t.Skip("a benchmark: run make bench-page")
	}
	var names, args []string
	for i := range 200 {
		name := fmt.Sprintf("addon-%03d", i)
		manifest := fmt.Sprintf(`{"service":%q,"kind":"addon","version":"1.0.0","ui":{"console":true}}`, name)
		names = append(names, name)
		args = append(args, "--resolve", name+"="+serveDocs(t, map[string]string{"/.well-known/zaentrum-capability.json": manifest}))
	}
	h := newPageHarnessWith(t, oidc.Options{}, options{apps: true, serial: true, apiArgs: args})
	controller, err := h.StartTemplates(h.ctx) // it also grants the API access to the instances
	h.must(err)
	h.must(controller.Stop())
	h.createWithStatus(h.copiesOfAddon(names[0], names[1:]))
	h.createWithStatus(h.tenantInstances(1000))
	h.browse("benchmark.test.ts")
}

// copiesOfAddon installs an addon, stops the operator, and returns the addon's manifest under each other name.
func (h *pageHarness) copiesOfAddon(name string, others []string) string {
	h.Helper()
	const header = `{"apiVersion":"zaentrum.io/v1alpha1","kind":"ZaentrumAddon","metadata":{"name":%q},`
	h.push(name, "1.0.0", map[string]string{
		"values.yaml":            `{volume: data, fault: ""}`,
		"templates/objects.yaml": strings.ReplaceAll(applicationWithVolume, "NAME", name),
	})
	h.apply(fmt.Sprintf(header+`"spec":{"chart":{"ref":%q,"version":"1.0.0"},"route":{"mode":"Isolated"}}}`, name, h.ref(name)))
	h.waitPhase(name, "Ready")
	h.must(h.Operator.Stop())

	field := func(path string) string { return h.kubectl("get", "zaddon", name, "-o", "jsonpath={"+path+"}") }
	original := fmt.Sprintf(header+`"spec":%s,"status":%s}`, name, field(".spec"), field(".status"))
	var copies strings.Builder
	for _, other := range others {
		fmt.Fprintln(&copies, strings.ReplaceAll(original, name, other))
	}
	return copies.String()
}

// tenantInstances returns the manifests of a parent and its children, each of which has applied 16 objects.
func (h *pageHarness) tenantInstances(total int) string {
	const instance = `---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: %s, %s}
spec: {templateRef: {name: tenant}}
status: {phase: Ready, observedGeneration: 1, applied: true, objects: 16, appliedObjects: [%s]}
`
	objects := strings.Repeat("ResourceQuota/tenant-production/tenant, ", 16)
	owner := fmt.Sprintf("labels: {templates.zaentrum.io/owner: parent}, annotations: {templates.zaentrum.io/instance: %s/tenants}", h.Namespace)
	var all strings.Builder
	fmt.Fprintf(&all, instance, "tenants", "", objects)
	for i := 1; i < total; i++ {
		fmt.Fprintf(&all, instance, fmt.Sprintf("tenant-%03d", i), owner, objects)
	}
	return all.String()
}

func (h *pageHarness) createWithStatus(manifests string) {
	h.Helper()
	_, err := h.Kubectl(h.ctx, manifests, "create", "-f", "-")
	h.must(err)
	_, err = h.Kubectl(h.ctx, manifests, "apply", "--server-side", "--subresource=status", "-f", "-")
	h.must(err)
}
