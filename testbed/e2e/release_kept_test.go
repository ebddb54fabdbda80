package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// recordedObjects are the objects of a fixture, by kind/name in lowercase.
type recordedObjects map[string]*unstructured.Unstructured

func TestUpgradeFromRelease_KeptData(t *testing.T) {
	t.Parallel()
	fixtures, _ := filepath.Glob("../../internal/test/compat/testdata/*/" + removedFixture) // the pattern is valid
	if len(fixtures) == 0 {
		t.Fatal("no release has recorded removed addons")
	}
	for _, fixture := range fixtures {
		dir := filepath.Dir(fixture)
		t.Run(filepath.Base(dir), func(t *testing.T) { addRemovedAddons(t, dir) })
	}
}

// addRemovedAddons adds the addons that TestRecordRelease_KeptData removed, and compares them with what it had deployed.
func addRemovedAddons(t *testing.T, dir string) {
	h := dayTwo{newHarnessWith(t, options{apps: true, services: true})}
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	deployed := h.readRecorded(filepath.Join(dir, deployedFixture))
	removed := h.readRecorded(filepath.Join(dir, removedFixture))
	h.createRecorded(removed)
	claimUID := h.get("pvc/ledger", ".metadata.uid")
	h.checkOutput(h.zae(0, "addon", "list", "--kept"), "PersistentVolumeClaim/ledger .* role ledger-staff", "drafts-values-.* add REF --name drafts +users")

	ledgerFlags := "" // since 0.10.0, the record lists the binding and the secret input
	if release := filepath.Base(dir); release == release070 || release == release080 {
		ledgerFlags = "--bind database=postgres/ledger --secret-ref token=" + removed.valuesSecret("ledger")
	}
	for name, flags := range map[string]string{
		"ledger": ledgerFlags,
		"drafts": "", // its secret input returns by itself
	} {
		h.pushRecordedArchive(name)
		add := "add " + h.pushRecordedChart(dir, name, "1.2.0") + " --name " + name + " " + flags
		h.run(0, add+" --dry-run --unset image.tag", "downgraded from 29.0.0 to 28.4.0")
		h.run(0, add+" --yes --wait")
		h.checkRecorded(deployed, "zaentrumaddon/"+name, "spec.chart.version", "spec.values", "spec.route")
		h.checkRecorded(deployed, "secret/"+name+"-keys", "data")
		h.checkRecorded(deployed, "secret/"+name+"-account-admin", "data")
		h.checkRecorded(deployed, "secret/"+name+"-inputs", "data.token", "data.pepper")
		h.waitExcluded(name)
	}
	h.waitField("pvc/ledger", `.metadata.uid} {.metadata.annotations.zaentrum\.io/owner`, claimUID+" "+h.get("zaddon/ledger", ".metadata.uid")+"/ledger")
	if h.secretValue("ledger-inputs", "database") != h.secretValue("ledger-postgres-connection", "uri") {
		t.Error("ledger is not bound to its database")
	}

	t.Log("a database alone keeps the access rule")
	addFeeds := "add " + h.pushRecordedArchive("feeds") + " --name feeds --bind database=postgres/feeds"
	h.run(0, addFeeds+" --yes --wait")
	h.checkRecorded(deployed, "zaentrumaddon/feeds", "spec.route")
	h.waitExcluded("feeds")

	t.Log("a new record replaces what the release stored")
	h.run(0, "upgrade feeds --role board --yes --wait")
	h.removeAndWait("feeds")
	h.run(0, addFeeds+" --dry-run", "users with the role board")
}

// readRecorded reads a fixture, and moves its objects to the test's namespace.
func (h *harness) readRecorded(file string) recordedObjects {
	h.Helper()
	text, err := os.ReadFile(file)
	h.must(err)
	objects := recordedObjects{}
	for _, document := range strings.Split("\n"+string(text), "\n---\n")[1:] {
		o := &unstructured.Unstructured{}
		h.must(yaml.Unmarshal([]byte(document), o))
		moved := strings.ReplaceAll(document, o.GetNamespace(), h.Namespace)
		h.must(yaml.Unmarshal([]byte(moved), o))
		objects[strings.ToLower(o.GetKind())+"/"+o.GetName()] = o
	}
	return objects
}

func (r recordedObjects) valuesSecret(addon string) string {
	for id, o := range r {
		if strings.HasPrefix(id, "secret/zaentrum-addon-"+addon+"-values-") {
			return o.GetName()
		}
	}
	return ""
}

// createRecorded creates the objects without the fields that their cluster had assigned. The databases are provisioned
// again, so their connection Secrets get only the recorded route, and the records that they owned have no owner.
func (h *harness) createRecorded(objects recordedObjects) {
	h.Helper()
	var data, records []string
	var connections []*unstructured.Unstructured
	for _, o := range objects {
		if strings.HasSuffix(o.GetName(), "-postgres-connection") {
			connections = append(connections, o)
			continue
		}
		for path := range strings.FieldsSeq("status metadata.uid metadata.resourceVersion metadata.ownerReferences spec.volumeName") {
			unstructured.RemoveNestedField(o.Object, strings.Split(path, ".")...)
		}
		unstructured.RemoveNestedField(o.Object, "metadata", "annotations", "pv.kubernetes.io/bind-completed")
		text, err := yaml.Marshal(o.Object)
		h.must(err)
		if strings.HasPrefix(o.GetName(), recordPrefix) {
			records = append(records, string(text))
		} else {
			data = append(data, string(text))
		}
	}
	_, err := h.Kubectl(h.ctx, strings.Join(data, "---\n"), "create", "-f", "-")
	h.must(err)
	h.waitField("postgresclusters", ".items[*].status.phase", "Ready Ready")
	for _, record := range records { // last, because the operator deletes a record without data
		h.apply(record)
	}
	for _, secret := range connections {
		const key = "zaentrum.io/kept-route"
		if route, found := secret.GetAnnotations()[key]; found { // only 0.7.0 has it
			h.kubectl("annotate", "secret/"+secret.GetName(), key+"="+route)
		}
	}
}

// checkRecorded checks that fields of a live object have their recorded values.
func (h *harness) checkRecorded(objects recordedObjects, id string, paths ...string) {
	h.Helper()
	var live map[string]any
	h.must(json.Unmarshal([]byte(h.kubectl("get", id, "-o", "json")), &live))
	for _, path := range paths {
		fields := strings.Split(path, ".")
		want, found, _ := unstructured.NestedFieldNoCopy(objects[id].Object, fields...)
		got, _, _ := unstructured.NestedFieldNoCopy(live, fields...)
		if !found || !reflect.DeepEqual(want, got) {
			h.Errorf("%s of %s = %v, but the release had %v", path, id, got, want)
		}
	}
}
