package e2e

import (
	"crypto/rand"
	"fmt"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

// familyTemplates has a parent with four children. Each child has the number of keys in %d, and three are too few for its own brake.
const familyTemplates = `apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: family}
spec:
  gotemplate: |
    {{- range list "a" "b" "c" "d" }}
    ---
    {apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: member-{{ . }} }, spec: {templateRef: {name: member}}}
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: member}
spec:
  gotemplate: |
    {{- range until %d }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/family: "true"}}
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: family}
spec: {templateRef: {name: family}}
`

// familyKeys describes the Secrets of the family's children.
func (h *upgradeHarness) familyKeys() string {
	h.Helper()
	return h.kubectl("get", "secrets", "-l", "example.org/family", "-o", `jsonpath={range .items[*]}{.metadata.name}={.data.key} {end}`)
}

// holdParent makes release 0.9.0 hold the deletion of Secrets that are data only for their random keys, and returns those keys.
func (h *upgradeHarness) holdParent() string {
	h.Helper()
	h.apply(fmt.Sprintf(familyTemplates, 3))
	wait.For(h, "the children have their keys", func() error { return wait.Equal(len(strings.Fields(h.familyKeys())), 12) })
	h.template("status", "family", "--wait")
	h.waitField("secret/member-a-0", `.metadata.annotations.templates\.zaentrum\.io/data`, "true")
	keys := h.familyKeys()

	h.apply(fmt.Sprintf(familyTemplates, 0))
	h.waitField("templateinstance/family", ".status.childBrake.engaged} {.status.heldPrune.count", "true 12")
	return keys
}

// reconcileHeldFamily waits for a complete reconcile of each instance, which restores its message.
func (h *upgradeHarness) reconcileHeldFamily() {
	h.Helper()
	for _, name := range []string{"member-a", "member-b", "member-c", "member-d", "family"} {
		instance := "templateinstance/" + name
		h.kubectl("patch", instance, "--subresource=status", "--type=merge", "-p", `{"status": {"message": "stale"}}`)
		h.kubectl("annotate", "--overwrite", instance, "example.org/reconcile="+rand.Text())
		wait.For(h, name+" asks for approval", func() error { return wait.Contains(h.get(instance, ".status.message"), "approval") })
	}
	h.waitField("templateinstance/family", ".status.heldPrune.count", "12")
}

// approveAndRevertFamily checks that an approval deletes the held Secrets, and that their keys return.
func (h *upgradeHarness) approveAndRevertFamily(keys string) {
	h.Helper()
	h.checkOutput(h.template("approve", "family", "--yes"), "approved the deletion of 12 objects")
	wait.For(h, "the held Secrets are deleted", func() error { return wait.Equal(h.familyKeys(), "") })
	h.apply(fmt.Sprintf(familyTemplates, 3))
	wait.For(h, "the keys have returned", func() error { return wait.Equal(h.familyKeys(), keys) })
}
