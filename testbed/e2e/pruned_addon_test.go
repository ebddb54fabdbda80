package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// kubectl stands in for Flux in these tests, with its label.
const fluxLabel = "kustomize.toolkit.fluxcd.io/name"

// statefulManifest returns the addon of newAdoptionHarness, with further metadata.
func (h *harness) statefulManifest(name, metadata string) string {
	return fmt.Sprintf(`---
{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: %s, %s}, spec: {chart: {ref: %q, version: 1.0.0}}}`, name, metadata, h.ref(name))
}

// dataOf returns the UID of an addon's PVC and its generated key.
func (h *harness) dataOf(name string) string {
	return h.get("pvc/"+name, ".metadata.uid} {.metadata.deletionTimestamp") + h.get("secret/"+name, ".data.key")
}

// waitNothingLeft also waits for the values Secrets and the record.
func (h *harness) waitNothingLeft(name string) {
	h.Helper()
	wait.For(h, "nothing of "+name+" is left", func() error { return wait.Len(h.list(allKinds, "zaentrum.io/addon="+name), 0) })
}

func TestPrunedAddon_ReturnsWithItsData(t *testing.T) {
	const name = "herbarium"
	h := newAdoptionHarness(t, name)
	manifest := h.statefulManifest(name, "labels: {"+fluxLabel+": garden}")
	h.apply(manifest)
	h.waitPhase(name, "Ready")
	before := h.dataOf(name)

	for _, cascade := range []string{"background", "foreground"} {
		h.kubectl("delete", "zaddon", name, "--cascade="+cascade)
		h.waitField("secret/"+name, ".metadata.uid", "")
		h.apply(manifest)
		h.waitPhase(name, "Ready")
		if h.dataOf(name) != before {
			t.Fatalf("%s: the PVC or the generated value was replaced", cascade)
		}
	}
}

func TestPrunedAddon_OtherDeletionsLeaveNothing(t *testing.T) {
	const name = "herbarium"
	const marked = "labels: {" + fluxLabel + ": garden}"
	h := newAdoptionHarness(t, name)
	prune := func() { h.kubectl("delete", "zaddon", name) }
	for _, tc := range []struct {
		metadata string
		delete   func()
	}{
		{"labels: {}", prune},
		{marked + `, annotations: {zaentrum.io/keep-data: "false"}`, prune},
		{marked, func() { h.zae(0, "addon", "remove", name, "--yes") }},
	} {
		t.Log(tc.metadata)
		h.apply(h.statefulManifest(name, tc.metadata))
		h.waitPhase(name, "Ready")
		tc.delete()
		h.waitNothingLeft(name)
	}
}

func TestPrunedAddon_FailedAtomicInstallDeletesItsClaim(t *testing.T) {
	const name = "herbarium"
	h := newHarness(t)
	h.login()
	failing := strings.Replace(statefulTemplates, "metadata: {labels: {app: NAME}}",
		"metadata: {labels: {app: NAME}, annotations: {testbed.zaentrum.io/fault: image-pull}}", 1)
	h.push(name, "1.0.0", map[string]string{"values.yaml": "key: fixed", "templates/all.yaml": strings.ReplaceAll(failing, "NAME", name)})
	h.zae(0, "addon", "add", h.ref(name), "--version", "1.0.0", "--plan-only", "--yes")
	h.kubectl("label", "zaddon", name, fluxLabel+"=garden")

	h.zae(1, "addon", "install", name, "--atomic", "--yes")
	h.waitField("zaddon/"+name, ".metadata.uid", "")
	h.waitObjectsDeleted(name)
}

func TestPrunedAddon_ReturnsToItsDatabase(t *testing.T) {
	const name = "journal"
	h := newHarnessWith(t, options{services: true, apps: true})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	h.push(name, "1.0.0", map[string]string{
		"values.schema.json": `{"type": "object", "required": ["database"], "properties": {"state": {"type": "string"},
  "database": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres"}}}`,
		"templates/all.yaml": journalObjects,
	})
	h.zae(0, "addon", "add", h.ref(name), "--version", "1.0.0", "--create-services", "--role", "staff", "--set", "state=working", "--yes", "--wait")
	manifest := h.zae(0, "addon", "export", name).Stdout
	takeOver := func() {
		h.apply(manifest)
		h.kubectl("label", "zaddon", name, fluxLabel+"=garden")
		h.waitPhase(name, "Ready")
	}
	state := func() string {
		return h.get("secret/"+name, ".data.url") + h.get("zaddon/"+name, ".status.route") +
			h.kubectl("get", clusterResource+"/"+name, "-o", "jsonpath={.metadata.uid}")
	}
	takeOver()
	before := state()

	h.kubectl("delete", "zaddon", name, "--cascade=foreground")
	takeOver()
	if state() != before {
		t.Error("the database, its URL or the access has changed")
	}
	if finalizers := h.get("zaddon/"+name, ".metadata.finalizers"); finalizers != "" {
		t.Errorf("an addon without data of its own has the finalizers %s", finalizers)
	}

	h.zae(0, "addon", "remove", name, "--yes")
	h.kubectl("delete", "postgrescluster/"+name)
	h.waitOperatorsAbsent()
}

func TestKeepData_SurvivesAReinstall(t *testing.T) {
	const name = "herbarium"
	const inherits = "inherits the removed addon's annotation zaentrum.io/keep-data"
	h := newAdoptionHarness(t, name)
	add := func(announced bool) {
		t.Helper()
		args := []string{"addon", "add", h.ref(name), "--version", "1.0.0"}
		for _, flag := range []string{"--dry-run", "--yes"} {
			r := h.zae(0, append(args, flag)...)
			if strings.Contains(strings.Join(strings.Fields(r.Stdout), " "), inherits) != announced {
				t.Errorf("want the plan to announce the annotation: %t; got %s", announced, r)
			}
		}
		h.waitPhase(name, "Ready")
	}
	add(false)
	before := h.dataOf(name)

	t.Log("the choice of one removal is not inherited")
	h.zae(0, "addon", "remove", name, "--keep-data", "--yes")
	add(false)
	if got := h.get("zaddon/"+name, `.metadata.annotations.zaentrum\.io/keep-data`); got != "" {
		t.Errorf("the new addon has keep-data %q", got)
	}

	t.Log("a user's annotation is")
	h.kubectl("annotate", "zaddon", name, "zaentrum.io/keep-data=true")
	h.zae(0, "addon", "remove", name, "--yes")
	add(true)
	h.kubectl("delete", "zaddon", name)

	t.Log("except by a manifest")
	h.waitField("secret/"+name, ".metadata.uid", "")
	h.apply(h.statefulManifest(name, "labels: {}"))
	h.waitPhase(name, "Ready")
	if h.dataOf(name) != before {
		t.Fatal("the PVC or the generated value was replaced")
	}
	h.kubectl("delete", "zaddon", name)
	h.waitObjectsDeleted(name)
}
