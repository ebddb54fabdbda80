package e2e

import (
	"encoding/json"
	"fmt"

	"zaentrum.io/zae/testbed/internal/wait"
)

// store is an entry of the Template in testdata/stores-template.yaml.
type store struct {
	Kind    string  `json:"kind"`
	Name    string  `json:"name"`
	Entries []store `json:"entries,omitempty"`
	// HoldsOrphan also renders a PVC with the deletion policy Orphan in a Namespace.
	HoldsOrphan bool `json:"holdsOrphan"`
	// OwnerGone renders an owner reference to an object that no longer exists.
	OwnerGone bool `json:"ownerGone"`
	// adopted is true if the object existed before the instance rendered it.
	adopted bool
}

const (
	kindPVC       = "PersistentVolumeClaim"
	kindNamespace = "Namespace"
	kindInstance  = "TemplateInstance"

	// Deleting one of these cascades to the PVCs that it owns.
	kindStatefulSet = "StatefulSet"
	kindAnnotated   = "ConfigMap"
)

// applyStoresTemplate applies the Template, and deletes its instances when the test ends.
func (h *harness) applyStoresTemplate() {
	h.Helper()
	const file = "testdata/stores-template.yaml"
	h.kubectl("apply", "-f", file)
	h.Cleanup(func() {
		h.kubectl("delete", "templateinstances", "-l", "!templates.zaentrum.io/owner", "--timeout="+wait.Timeout.String())
		h.kubectl("delete", "-f", file, "--timeout="+wait.Timeout.String())
	})
}

func storesInstance(name string, entries []store) string {
	value, _ := json.Marshal(append([]store{}, entries...))
	return fmt.Sprintf(`apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: %s}
spec:
  templateRef: {name: stores}
  parameters: [{name: entries, value: %s}]`, name, value)
}

// adoptable returns the manifest of an object that the user creates and offers to an instance.
func (s store) adoptable(namespace, instance string) string {
	manifest := fmt.Sprintf("apiVersion: v1\nkind: %s\nmetadata: {name: %s, annotations: {templates.zaentrum.io/adopt: %s/%s}}\n",
		s.Kind, s.Name, namespace, instance)
	if s.Kind == kindPVC {
		manifest += "spec: {accessModes: [ReadWriteOnce], storageClassName: unprovisioned, resources: {requests: {storage: 1Gi}}}\n"
	}
	return manifest
}
