package compat

import (
	"encoding/base64"
	"encoding/json"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/portal/api/addons"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/values"
)

// forEachRecords runs test with a lookup of stored objects by Kind/name, for each release that keeps records in
// annotations. createRecords in testbed/e2e creates these objects.
func forEachRecords(t *testing.T, test func(t *testing.T, stored func(id string) *unstructured.Unstructured)) {
	forEachRelease(t, objectsFixture, func(t *testing.T, path string) {
		if strings.Contains(path, "4e9ff69") {
			t.Skip("this release has no such records")
		}
		objects := map[string]*unstructured.Unstructured{}
		for _, o := range readObjects(t, path) {
			objects[o.GetKind()+"/"+o.GetName()] = o
		}
		test(t, func(id string) *unstructured.Unstructured {
			if objects[id] == nil {
				t.Fatalf("%s has no %s", path, id)
			}
			return objects[id]
		})
	})
}

func decodeAddon(t *testing.T, u *unstructured.Unstructured) *v1alpha1.ZaentrumAddon {
	addon := &v1alpha1.ZaentrumAddon{}
	must(t, json.Unmarshal([]byte(toJSON(t, u)), addon))
	return addon
}

func TestStoredRecords_KeptData(t *testing.T) {
	forEachRecords(t, func(t *testing.T, stored func(string) *unstructured.Unstructured) {
		claim, id := stored("PersistentVolumeClaim/kept"), manifest.ID{APIVersion: "v1", Kind: "PersistentVolumeClaim", Name: "kept"}
		if addon := (object.Owner{Name: "kept", UID: "new"}); !addon.Adopts(id, claim) || !object.WasKept(id, claim) {
			t.Errorf("a new addon of the same name does not take back the PVC with the annotations %v", claim.GetAnnotations())
		}
	})
}

func TestStoredRecords_RevisionValues(t *testing.T) {
	forEachRecords(t, func(t *testing.T, stored func(string) *unstructured.Unstructured) {
		history := decodeAddon(t, stored("ZaentrumAddon/notes")).Status.History
		first := history[len(history)-1]
		var parts [][]byte
		for _, name := range first.ValuesConfigMaps {
			encoded, _, _ := unstructured.NestedString(stored("ConfigMap/"+name).Object, "binaryData", v1alpha1.RevisionValuesKey)
			part, err := base64.StdEncoding.DecodeString(encoded)
			must(t, err)
			parts = append(parts, part)
		}
		raw, err := values.Decompress(parts)
		must(t, err)
		containsJSON(t, `{"notes":"`+strings.Repeat("Bücher", 3000)+`"}`, string(raw))
		if !first.HasValues(&runtime.RawExtension{Raw: raw}) {
			t.Errorf("the values do not match the revision's digest %s", first.ValuesDigest)
		}
	})
}

func TestStoredRecords_AtomicInstallAndUpdate(t *testing.T) {
	forEachRecords(t, func(t *testing.T, stored func(string) *unstructured.Unstructured) {
		addon := decodeAddon(t, stored("ZaentrumAddon/notes"))
		containsJSON(t, addon.Annotations[v1alpha1.AnnotationAtomic], toJSON(t, addon.LastAtomicRequest()))
		document, err := addons.Document(addon, addons.Registration{})
		must(t, err)
		containsJSON(t, `{"range":"^1","timeoutSeconds":120,"last":{"version":"1.1.0","outcome":"Installed"}}`, toJSON(t, document.AutoUpdate))
	})
}

func TestStoredRecords_OwnedFields(t *testing.T) {
	forEachRecords(t, func(t *testing.T, stored func(string) *unstructured.Unstructured) {
		live := manifest.Object{Tree: stored("ServiceAccount/shared").Object}
		released := template.FieldOwner("zaentrum/pull-secret").Release(live, false)
		containsJSON(t, `[{"name":"own"}]`, toJSON(t, released.Tree["imagePullSecrets"]))
		if labels := released.Unstructured().GetLabels(); len(labels) > 0 {
			t.Errorf("the instance left the labels %v", labels)
		}
	})
}

func TestStoredRecords_Chart(t *testing.T) {
	var addon *v1alpha1.ZaentrumAddon
	archives := map[string]string{}
	for _, o := range readObjects(t, "testdata/2146646c/backup-objects.yaml") {
		archives[o.GetName()], _, _ = unstructured.NestedString(o.Object, "binaryData", chart.StoredKey)
		if o.GetName() == "webdav" {
			addon = decodeAddon(t, o)
		}
	}
	src := addon.Spec.Chart
	src.Digest = addon.Status.Plan.Chart.Digest
	data, err := base64.StdEncoding.DecodeString(archives[chart.StoredName(addon.Name, src)])
	must(t, err)
	archive, err := chart.NewArchive(data)
	must(t, err)
	loaded, err := chart.Load(archive)
	must(t, err)
	if loaded.Version != src.Version || archive.Digest != src.Digest {
		t.Errorf("found version %s with the digest %s, want %+v", loaded.Version, archive.Digest, src)
	}
}
