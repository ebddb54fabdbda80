package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// unknownManager is the field manager of a tool that zae has no rule for.
const unknownManager = "acme-deployer"

var pruningLabels = []string{
	fluxLabel, "objectset.rio.cattle.io/hash", "resourceset.fluxcd.controlplane.io/name", "applyset.kubernetes.io/part-of", "kapp.k14s.io/app",
}

// dataOwners are an addon, a service and a top-level template instance of one name, each with data.
type dataOwners struct {
	*harness
	name string
}

func newDataOwners(t *testing.T, name string) dataOwners {
	h := newHarnessWith(t, options{services: true})
	h.startServices()
	h.startController(&templatesLock, h.StartTemplates)
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	h.applyStoresTemplate()
	h.pushKeyedChart(name)
	return dataOwners{h, name}
}

// pushKeyedChart pushes a chart with a PVC and a generated input.
func (h *harness) pushKeyedChart(name string) {
	h.push(name, "1.0.0", map[string]string{
		"values.schema.json": `{"type":"object","properties":{"key":{"type":"string","writeOnly":true,"x-zaentrum-generate":"random-hex-32"}}}`,
		"templates/all.yaml": strings.ReplaceAll(statefulTemplates, "NAME", name),
	})
}

func (o dataOwners) manifests() string {
	return fmt.Sprintf(`%s
---
{apiVersion: services.zaentrum.io/v1alpha1, kind: PostgresCluster, metadata: {name: %s}, spec: {mode: managed}}
---
%s
`, o.statefulManifest(o.name, "labels: {}"), o.name, storesInstance(o.name, []store{{Kind: kindPVC, Name: o.name + "-tenant"}}))
}

func (o dataOwners) resources() []string {
	return []string{addonObject(o.name), postgresObject(o.name), store{Kind: kindInstance, Name: o.name}.object()}
}

func (o dataOwners) dataObjects() []string {
	return append(claims(o.name, o.name+"-tenant"), "secrets/zaentrum-addon-"+o.name+"-generated", clusterResource+"/"+o.name)
}

// data identifies the objects that hold the data, and the generated key.
func (o dataOwners) data() string {
	const fields = "jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} {.metadata.deletionTimestamp} {.data};{end}"
	return o.kubectl(append([]string{"get", "--ignore-not-found", "-o", fields}, o.dataObjects()...)...)
}

func (o dataOwners) applyWith(flags ...string) {
	o.Helper()
	_, err := o.Kubectl(o.ctx, o.manifests(), append([]string{"apply", "-f", "-"}, flags...)...)
	o.must(err)
}

func (o dataOwners) waitReady() {
	o.Helper()
	for _, resource := range o.resources() {
		o.waitField(resource, ".status.phase", "Ready")
	}
}

func (o dataOwners) deleteResources() {
	o.Helper()
	o.kubectl(append([]string{"delete"}, o.resources()...)...)
}

// waitGone uses no discovery, because a datastore's CRD exists only while it is in use.
func (o dataOwners) waitGone(objects ...string) {
	o.Helper()
	cluster := &dataRun{h: o.harness, ctx: o.ctx}
	for _, object := range objects {
		wait.For(o, object+" is deleted", func() error {
			live, err := cluster.read(object)
			o.must(err)
			return wait.Equal(fieldOf(live, "metadata.uid"), "")
		})
	}
}

// waitResourcesGone also waits for the addon's workload, so that its successor finds no object of another owner.
func (o dataOwners) waitResourcesGone() {
	o.Helper()
	o.waitGone(append(o.resources(), "secrets/"+o.name, "services/"+o.name, "deployments.apps/"+o.name)...)
}

// checkSurvivesPrune prunes the resources, reverts that, and checks after each step that the data is the same.
func (o dataOwners) checkSurvivesPrune(prune, revert func()) {
	o.Helper()
	o.waitReady()
	before := o.data()
	key := o.get("secret/"+o.name, ".data.key")
	if strings.Count(before, ";") != len(o.dataObjects()) {
		o.Fatalf("the data is incomplete before the prune: %s", before)
	}

	prune()
	o.waitResourcesGone()
	if o.data() != before {
		o.Fatal("the prune deleted or changed data")
	}

	revert()
	o.waitReady()
	if o.data() != before || o.get("secret/"+o.name, ".data.key") != key {
		o.Fatal("the revert did not return the same data")
	}
}

func TestPrune_AnyToolKeepsData(t *testing.T) {
	o := newDataOwners(t, "orchard")
	chart := t.TempDir()
	o.must(os.Mkdir(filepath.Join(chart, "templates"), 0o755))
	o.must(os.WriteFile(filepath.Join(chart, "Chart.yaml"), []byte("{apiVersion: v2, name: umbrella, version: 1.0.0}"), 0o644))
	o.must(os.WriteFile(filepath.Join(chart, "templates", "all.yaml"), []byte("{{ if .Values.orchard }}\n"+o.manifests()+"{{ end }}"), 0o644))

	t.Log("a Helm upgrade forgets a value")
	o.helm("install", "umbrella", chart, "--set", "orchard=true")
	o.checkSurvivesPrune(
		func() { o.helm("upgrade", "umbrella", chart, "--set", "other=1") },
		func() { o.helm("rollback", "umbrella") },
	)
	o.checkOutput(o.zae(0, "addon", "status", o.name), "managed by +Helm")

	t.Log("an unknown tool applies the resources server-side, and prunes them")
	o.helm("uninstall", "umbrella")
	o.waitResourcesGone()
	apply := func() { o.applyWith("--server-side", "--field-manager="+unknownManager) }
	apply()
	o.checkSurvivesPrune(o.deleteResources, apply)

	t.Log("zae's commands and the annotation still delete the data")
	o.zae(0, "addon", "remove", o.name, "--yes")
	o.zae(0, "service", "delete", "postgres/"+o.name, "--yes")
	created := store{Kind: kindPVC, Name: o.name + "-new"} // what the instance took back counts as adopted, and stays
	o.applyAsFlux(storesInstance(o.name, []store{{Kind: kindPVC, Name: o.name + "-tenant"}, created}))
	wait.For(t, "the new PVC exists", func() error { return wait.NotEqual(o.uid(created.object()), "") })
	o.kubectl("annotate", "templateinstance/"+o.name, "zaentrum.io/keep-data=false")
	o.kubectl("delete", "templateinstance/"+o.name)
	o.waitGone(append(claims(o.name, created.Name), clusterResource+"/"+o.name)...)
	o.waitOperatorsAbsent()
}

func TestKubectlDelete_DeletesWhatKubectlApplied(t *testing.T) {
	o := newDataOwners(t, "orchard")
	for _, mode := range []string{"--server-side=false", "--server-side=true"} {
		t.Log(mode)
		o.applyWith(mode)
		o.waitReady()
		o.checkOutput(o.zae(0, "addon", "status", o.name), "managed by +kubectl")

		o.deleteResources()
		o.waitGone(o.dataObjects()...)
		o.waitResourcesGone()
	}
	o.waitOperatorsAbsent()
}
