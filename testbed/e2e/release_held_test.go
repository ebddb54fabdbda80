package e2e

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/wait"
)

const (
	savedKeyLabel  = "templates.zaentrum.io/saved-key"
	dataAnnotation = `templates.zaentrum.io/data: "true"`
)

// familyTemplate renders four instances of the Template member.
const familyTemplate = `apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: family}
spec:
  gotemplate: |
    {{- range list "a" "b" "c" "d" }}
    ---
    {apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: member-{{ . }} }, spec: {templateRef: {name: member}}}
    {{- end }}
`

// randomSecrets is a Template whose instances render Secrets with one random key each.
type randomSecrets struct {
	*upgradeHarness
	name       string
	annotation string
	// configMaps is the number of ConfigMaps in each instance. They have the same annotation.
	configMaps int
	// grants adds a ConfigMap that is marked as a grant for each Secret.
	grants bool
}

// render sets the number of Secrets in each instance.
func (s randomSecrets) render(count int) {
	s.Helper()
	s.apply(fmt.Sprintf(`apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: %[1]s}
spec:
  gotemplate: |
    {{- range until %[2]d }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/template: %[1]s}, annotations: { %[3]s } }
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- if %[5]t }}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: grant-{{ . }}, labels: {example.org/template: %[1]s}, annotations: {templates.zaentrum.io/grant: "true"} }
    {{- end }}
    {{- end }}
    {{- range until %[4]d }}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: {{ $.instance.name }}-{{ . }}, annotations: { %[3]s } }
    {{- end }}
`, s.name, count, s.annotation, s.configMaps, s.grants))
}

// keys describes the live Secrets of all instances.
func (s randomSecrets) keys() string {
	s.Helper()
	return s.kubectl("get", "secrets", "-l", "example.org/template="+s.name,
		"-o", `jsonpath={range .items[*]}{.metadata.name}={.data.key} {end}`)
}

func (s randomSecrets) waitCount(count int) {
	s.Helper()
	wait.For(s, fmt.Sprintf("%s has %d Secrets", s.name, count), func() error {
		return wait.Len(strings.Fields(s.keys()), count)
	})
}

// deploy creates an instance of the Template root, and returns the keys once all Secrets exist.
func (s randomSecrets) deploy(root string, total int) string {
	s.Helper()
	s.apply(fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance,
  metadata: {name: %[1]s}, spec: {templateRef: {name: %[1]s}}}`, root))
	s.waitCount(total)
	s.template("status", root, "--wait")
	return s.keys()
}

// revert renders the Secrets again, and expects their earlier keys.
func (s randomSecrets) revert(count int, keys string) {
	s.Helper()
	s.render(count)
	wait.For(s, "the keys of "+s.name+" have returned", func() error { return wait.Equal(s.keys(), keys) })
}

// checkHeld reconciles the instances, and checks that they still wait for an approval and have their keys.
func (s randomSecrets) checkHeld(step, keys string, instances ...string) {
	s.Helper()
	for _, name := range instances {
		s.reconcileInstance(name)
		wait.For(s, name+" asks for approval", func() error {
			return wait.Contains(s.get("templateinstance/"+name, ".status.message"), "approval")
		})
	}
	if after := s.keys(); after != keys {
		s.Fatalf("%s released a held deletion:\nbefore:\n%s\nafter:\n%s", step, keys, after)
	}
}

// reconcileInstance waits for a complete reconcile, which restores the instance's message.
func (h *upgradeHarness) reconcileInstance(name string) {
	h.Helper()
	instance := "templateinstance/" + name
	h.kubectl("patch", instance, "--subresource=status", "--type=merge", "-p", `{"status": {"message": "stale"}}`)
	h.kubectl("annotate", "--overwrite", instance, "example.org/reconcile="+rand.Text())
	wait.For(h, name+" is reconciled", func() error { return wait.NotEqual(h.get(instance, ".status.message"), "stale") })
}

// releasedRemoval is a removal of Secrets that a release has held, or whose keys it has saved.
type releasedRemoval struct {
	// checkUnchanged runs after each restart of the controller.
	checkUnchanged func(step string)
	// finish approves any held deletion, and checks that the keys return when they are rendered again.
	finish func()
}

// leaveRemovals uses each brake that a release has, and its saved keys.
func (h *upgradeHarness) leaveRemovals(release string) []releasedRemoval {
	h.Helper()
	switch release {
	case release080:
		return nil
	case release090: // a random key alone makes a Secret data, and a brake needs over 10 deletions
		return []releasedRemoval{h.holdParent(3, "")}
	case release0100:
		return []releasedRemoval{h.holdParent(1, dataAnnotation), h.holdData(), h.saveKey()}
	default:
		return []releasedRemoval{h.holdParent(1, dataAnnotation), h.holdData(), h.holdKind(), h.holdAccess(release), h.saveKey()}
	}
}

// holdParent engages the brake for the data of children. perChild must be too few for a child's own brakes.
func (h *upgradeHarness) holdParent(perChild int, annotation string) releasedRemoval {
	h.Helper()
	total := 4 * perChild
	secrets := randomSecrets{upgradeHarness: h, name: "member", annotation: annotation}
	secrets.render(perChild)
	h.apply(familyTemplate)
	keys := secrets.deploy("family", total)
	h.waitField("secret/member-a-0", `.metadata.annotations.templates\.zaentrum\.io/data`, "true")

	secrets.render(0)
	h.waitBrake("family", "childBrake", total)

	return releasedRemoval{
		checkUnchanged: func(step string) {
			secrets.checkHeld(step, keys, "member-a", "member-b", "member-c", "member-d", "family")
			h.waitBrake("family", "childBrake", total)
		},
		finish: func() {
			approved := h.template("approve", "family", "--yes")
			h.checkOutput(approved, fmt.Sprintf("approved the deletion of %d objects", total))
			secrets.waitCount(0)
			secrets.revert(perChild, keys)
		},
	}
}

// holdData engages an instance's data brake, and then renders all but one Secret again. One deletion engages no brake,
// so only the stored state holds it.
func (h *upgradeHarness) holdData() releasedRemoval {
	h.Helper()
	secrets := randomSecrets{upgradeHarness: h, name: "braked", annotation: dataAnnotation}
	secrets.render(3)
	keys := secrets.deploy("braked", 3)

	secrets.render(0)
	h.waitBrake("braked", "dataBrake", 3)
	secrets.render(2)
	h.waitBrake("braked", "dataBrake", 1)

	return releasedRemoval{
		checkUnchanged: func(step string) {
			secrets.checkHeld(step, keys, "braked")
			h.waitBrake("braked", "dataBrake", 1)
		},
		finish: func() {
			h.template("approve", "braked", "--yes")
			secrets.waitCount(2)
			secrets.revert(3, keys)
		},
	}
}

// holdKind engages an instance's data brake for all of its Secrets, although they are only two of seven objects of data.
func (h *upgradeHarness) holdKind() releasedRemoval {
	h.Helper()
	secrets := randomSecrets{upgradeHarness: h, name: "mixed", annotation: dataAnnotation, configMaps: 5}
	secrets.render(2)
	keys := secrets.deploy("mixed", 2)

	secrets.render(0)
	h.waitBrake("mixed", "dataBrake", 2)

	return releasedRemoval{
		checkUnchanged: func(step string) {
			secrets.checkHeld(step, keys, "mixed")
			h.waitBrake("mixed", "dataBrake", 2)
		},
		finish: func() {
			h.template("approve", "mixed", "--yes")
			secrets.waitCount(0)
			secrets.revert(2, keys)
		},
	}
}

// holdAccess engages the brake for all objects. The upgrade must end any access that it holds, and keep the data.
func (h *upgradeHarness) holdAccess(release string) releasedRemoval {
	h.Helper()
	const count = 6
	secrets := randomSecrets{upgradeHarness: h, name: "granting", annotation: dataAnnotation, grants: true}
	waitGrants := func(want int) {
		h.Helper()
		wait.For(h, "the number of grants", func() error { return wait.Len(h.list("configmaps", "example.org/template=granting"), want) })
	}
	secrets.render(count)
	keys := secrets.deploy("granting", count)

	heldGrants := count
	if releases.AtLeast(release, "0.14.0") {
		heldGrants = 0
	}
	secrets.render(0)
	h.waitBrake("granting", "brake", count+heldGrants)
	waitGrants(heldGrants)

	return releasedRemoval{
		checkUnchanged: func(step string) {
			waitGrants(0)
			secrets.checkHeld(step, keys, "granting")
			h.waitBrake("granting", "brake", count)
		},
		finish: func() {
			secrets.revert(count, keys)
			waitGrants(count)
		},
	}
}

func (h *upgradeHarness) waitBrake(instance, brake string, held int) {
	h.Helper()
	h.waitField("templateinstance/"+instance, ".status."+brake+".engaged} {.status.heldPrune.count", fmt.Sprint("true ", held))
}

// saveKey prunes one of two Secrets that are not data.
func (h *upgradeHarness) saveKey() releasedRemoval {
	h.Helper()
	secrets := randomSecrets{upgradeHarness: h, name: "retired"}
	secrets.render(2)
	keys := secrets.deploy("retired", 2)

	secrets.render(1)
	secrets.waitCount(1)
	saved := h.list("secrets", savedKeyLabel)
	h.must(wait.Len(saved, 1))

	return releasedRemoval{
		checkUnchanged: func(step string) {
			h.reconcileInstance("retired")
			if after := h.list("secrets", savedKeyLabel); !slices.Equal(after, saved) {
				h.Fatalf("%s changed the saved keys from %q to %q", step, saved, after)
			}
		},
		finish: func() { secrets.revert(2, keys) },
	}
}
