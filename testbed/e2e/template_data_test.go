package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// grantTemplates lets the template controller manage core resources until the test ends.
func (h *harness) grantTemplates(resources string) {
	h.Helper()
	h.apply(fmt.Sprintf(`---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole,
  metadata: {name: %s, labels: {templates.zaentrum.io/aggregate-to-controller: "true"}},
  rules: [{apiGroups: [""], resources: [%s], verbs: [get, list, watch, create, patch, delete]}]}`, h.Namespace, resources))
	h.Cleanup(func() {
		h.kubectl("delete", "templateinstances", "-l", "!templates.zaentrum.io/owner", "--timeout="+wait.Timeout.String())
		h.kubectl("delete", "clusterrole", h.Namespace)
	})
}

func TestTemplates_DeletingSourcesInALoopLosesNoNamespace(t *testing.T) {
	slow(t)
	h := newHarness(t)
	controller := h.startController(&templatesLock, h.StartTemplates)
	h.grantTemplates("namespaces, configmaps")
	const tenants = 12
	objects := fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: homes}, spec: {parameters: [{name: sources}], gotemplate: %q}}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: homes}, spec: {templateRef: {name: homes},
  parameters: [{name: sources, valueFrom: {objectFieldRef: {apiVersion: v1, kind: ConfigMap, namespace: %s, jsonPath: .items}}}]}}`,
		`{{ range .parameters.sources }}{{ if hasPrefix "tenant-" .metadata.name }}
---
{apiVersion: v1, kind: Namespace, metadata: {name: {{ .metadata.namespace }}-{{ .metadata.name }}, labels: {home: {{ .metadata.namespace }} }}}
{{ end }}{{ end }}`, h.Namespace)
	for i := range tenants {
		objects += fmt.Sprintf("\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: tenant-%d}}", i)
	}
	h.apply("---\n" + objects)
	active := func() int { return strings.Count(h.kubectl("get", "namespaces", "-l", "home="+h.Namespace), "Active") }
	h.waitField("templateinstance/homes", ".status.objects", fmt.Sprint(tenants))

	for i := range tenants {
		h.kubectl("delete", fmt.Sprint("configmap/tenant-", i))
		if i == 0 {
			h.waitField("templateinstance/homes", ".status.pendingPrune.data.count", "1")
			h.checkOutput(h.template("status", "homes"), `Data that will be deleted after .*\s+Namespace/\S+-tenant-0`)
		}
		if i == tenants/2 {
			h.restart(controller.Process)
		}
	}
	h.waitField("templateinstance/homes", ".status.heldPrune.data.count", fmt.Sprint(tenants))
	if got := active(); got != tenants {
		t.Fatalf("%d of %d Namespaces are left before the approval", got, tenants)
	}
	h.checkOutput(h.template("approve", "homes", "--yes"), `on cluster https://`, `Data that would be deleted:\s+Namespace/\S+-tenant-0`)
	wait.For(h, "the approved Namespaces are deleted", func() error { return wait.Equal(active(), 0) })
}

func TestTemplates_CascadeModesWhileTheControllerIsDown(t *testing.T) {
	slow(t)
	h := newHarness(t)
	controller := h.startController(&templatesLock, h.StartTemplates)
	h.grantTemplates("persistentvolumeclaims")
	const pvc = "---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}\n"
	h.apply(fmt.Sprintf("---\n{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: volumes}, spec: {gotemplate: %q}}",
		fmt.Sprintf(pvc+pvc, "{{ .instance.name }}-created ", "{{ .instance.name }}-adopted ")))
	modes := []string{"background", "foreground", "orphan"}
	for _, mode := range modes {
		h.apply(fmt.Sprintf(pvc, mode+"-adopted"))
		h.kubectl("annotate", "pvc/"+mode+"-adopted", "templates.zaentrum.io/adopt="+h.Namespace+"/"+mode)
		h.apply(fmt.Sprintf("---\n{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: %s}, spec: {templateRef: {name: volumes}}}", mode))
	}
	h.waitField("templateinstances", ".items[*].status.phase", "Ready Ready Ready")

	h.must(controller.Kill())
	for _, mode := range modes {
		h.kubectl("delete", "templateinstance/"+mode, "--cascade="+mode, "--wait=false")
		h.waitField("templateinstance/"+mode, ".metadata.finalizers[*]", "templates.zaentrum.io/teardown")
	}
	h.must(controller.Start(h.ctx))
	h.waitField("templateinstances", ".items[*].metadata.name", "")
	h.waitField("persistentvolumeclaims", `.items[?(@.spec.resources.requests.storage=="1Mi")].metadata.name`,
		"background-adopted foreground-adopted orphan-adopted orphan-created")
	if terminating := h.get("persistentvolumeclaims", ".items[*].metadata.deletionTimestamp"); terminating != "" {
		t.Errorf("kept PVCs are terminating since %s", terminating)
	}
	wait.For(h, "the cascade markers are deleted", func() error {
		return wait.Equal(h.kubectl("get", "controllerrevisions", "-o", "name"), "")
	})
}
