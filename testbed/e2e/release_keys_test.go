package e2e

import (
	"crypto/rand"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// keyObjects is rendered by both a chart and a Template, which set $name and $note.
const keyObjects = `{{- $password := randAlphaNum 32 }}
{{- $users := list (htpasswd "ada" $password) (htpasswd "bob" "fixed-password") | join "\n" }}
{apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}-server}, stringData: {password: {{ quote $password }}, id: {{ uuidv4 | quote }} }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}-client}, stringData: {password: {{ quote $password }}, url: "redis://:{{ $password }}@db"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}-users}, stringData: {auth: {{ quote $users }} }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ $name }} }, data: {note: {{ quote $note }} }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }} }
spec:
  selector: {matchLabels: {app: {{ $name }} }}
  template:
    metadata:
      labels: {app: {{ $name }} }
      annotations:
        checksum/users: {{ sha256sum $users | quote }}
        checksum/config: {{ print $name $password | sha256sum | quote }}
    spec:
      containers: [{name: app, image: "ghcr.io/example/tiny:1.0.0"}]
`

// sharedKeysTemplate has the source of the template as %q.
const sharedKeysTemplate = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: shared-keys, labels: {templates.zaentrum.io/aggregate-to-controller: "true"}}
rules: [{apiGroups: ["", apps], resources: [secrets, configmaps, deployments], verbs: [get, list, watch, create, patch, delete]}]
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: shared-keys}
spec:
  parameters: [{name: note, required: true}]
  gotemplate: %q
`

// The copies of the password are equal in the first instance, and differ in the second.
var keyInstances = []string{"equal", "diverged"}

func (h *upgradeHarness) applyKeyInstances(note string) {
	h.Helper()
	for _, name := range keyInstances {
		h.apply(fmt.Sprintf(`apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: %s}
spec: {templateRef: {name: shared-keys}, parameters: [{name: note, value: %s}]}`, name, note))
		h.waitField("cm/"+name, ".data.note", note)
	}
	h.reconcileKeyInstances()
}

// reconcileKeyInstances waits for a complete reconcile, which restores the phase, and for any rollout that it starts.
func (h *upgradeHarness) reconcileKeyInstances() {
	h.Helper()
	for _, name := range keyInstances {
		h.kubectl("patch", "templateinstance/"+name, "--subresource=status", "--type=merge", "-p", `{"status": {"phase": "Pending"}}`)
		h.kubectl("annotate", "--overwrite", "templateinstance/"+name, "example.org/reconcile="+rand.Text())
		h.waitField("templateinstance/"+name, ".status.phase", "Ready")
		h.kubectl("rollout", "status", "deploy/"+name, "--timeout="+wait.Timeout.String())
	}
}

// deployTemplateKeys needs the templates controller of a release.
func (h *upgradeHarness) deployTemplateKeys(release string) {
	h.Helper()
	h.apply(fmt.Sprintf(sharedKeysTemplate, "{{ $name := .instance.name }}{{ $note := .parameters.note }}"+keyObjects))
	h.Cleanup(func() {
		h.kubectl("delete", "templateinstances", "--all", "--timeout="+wait.Timeout.String())
		h.kubectl("delete", "template/shared-keys", "clusterrole/shared-keys", "--timeout="+wait.Timeout.String())
	})
	h.applyKeyInstances("first")

	if release == release080 {
		h.kubectl("delete", "secret/diverged-client") // it is recreated with a new password
		h.waitField("secret/diverged-client", ".type", "Opaque")
	} else {
		password := rand.Text() + "abcdef"
		h.kubectl("patch", "secret/diverged-client", "-p", fmt.Sprintf(`{"stringData": {"password": %q, "url": "redis://:%s@db"}}`, password, password))
	}
	h.reconcileKeyInstances()
	for _, name := range keyInstances {
		equal := h.secretValue(name+"-server", "password") == h.secretValue(name+"-client", "password")
		if equal != (name == "equal") {
			h.Fatalf("instance %s has equal passwords: %t", name, equal)
		}
	}
}

func (h *upgradeHarness) deployAddonKeys() {
	h.Helper()
	h.push("keys", "1.0.0", map[string]string{
		"templates/service.yaml": "{apiVersion: v1, kind: Service, metadata: {name: keys}, spec: {selector: {app: keys}, ports: [{port: 80}]}}",
		"templates/keys.yaml":    "{{ $name := .Release.Name }}{{ $note := .Chart.Version }}" + keyObjects,
	})
	h.zae(0, "addon", "add", h.ref("keys"), "--version", "1.0.0", "--yes")
	h.waitPhase("keys", "Ready")
}

// deployedKeys describes the Secrets, and the checksums of the htpasswd files.
func (h *upgradeHarness) deployedKeys() string {
	h.Helper()
	lines := []string{h.get("deploy", ".items[*].spec.template.metadata.annotations.checksum/users")}
	for _, name := range append([]string{"keys"}, keyInstances...) {
		for _, suffix := range []string{"-server", "-client", "-users"} {
			lines = append(lines, h.get("secret/"+name+suffix, ".metadata.name} {.metadata.uid} {.data"))
		}
	}
	return strings.Join(lines, "\n")
}

// rollouts describes the pod templates and the ReplicaSets, which also show a change that was reverted.
func (h *upgradeHarness) rollouts() string {
	h.Helper()
	return h.metadata("generation", "rs") + h.get("deploy", ".items[*].spec.template")
}

func TestUpgradeFromRelease_Keys(t *testing.T) { upgradeKeys(t, latestRelease) }

func TestUpgradeFromRelease_EarlierKeys(t *testing.T) { forEachEarlierRelease(t, "0.8.0", upgradeKeys) }

func upgradeKeys(t *testing.T, release string) {
	h := newUpgradeHarnessWith(t, release, options{})
	h.login()
	h.deployAddonKeys()
	templates := h.startController(&templatesLock, h.StartTemplates)
	h.deployTemplateKeys(release)
	removals := h.leaveRemovals(release)
	keys := h.deployedKeys()
	rollouts := h.rollouts()
	checkEqual := func(problem, before, after string) {
		t.Helper()
		if after != before {
			t.Fatalf("%s:\nbefore:\n%s\nafter:\n%s", problem, before, after)
		}
	}

	h.must(h.UpgradeManifests(h.ctx))
	h.upgrade()
	h.waitPhase("keys", "Ready")
	for _, step := range []string{"the upgrade", "the next restart"} {
		h.upgradeTemplates(templates)
		h.reconcileKeyInstances()
		checkEqual(step+" changed a key", keys, h.deployedKeys())
		checkEqual(step+" rolled pods", rollouts, h.rollouts())
		for _, removal := range removals {
			removal.checkUnchanged(step)
		}
	}

	h.applyKeyInstances("second") // this rolls the pods, because checksum/config changes with any parameter
	checkEqual("an unrelated parameter changed a key", keys, h.deployedKeys())
	for _, removal := range removals {
		removal.finish()
	}
}

// TestRecordRelease_TemplateKeys records the instances of TestUpgradeFromRelease_Keys as the latest release leaves them.
func TestRecordRelease_TemplateKeys(t *testing.T) {
	dir := recordingDir(t)
	h := newUpgradeHarness(t, latestRelease)
	h.startController(&templatesLock, h.StartTemplates)
	h.deployTemplateKeys(latestRelease)
	h.leaveRemovals(latestRelease)
	h.writeObjects(filepath.Join(dir, "template-objects.yaml"),
		"templates,templateinstances", "deploy,secrets -l templates.zaentrum.io/owner", "secrets -l "+savedKeyLabel)
}
