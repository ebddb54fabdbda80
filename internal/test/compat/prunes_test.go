package compat

import (
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/template"
)

// pruneFixture holds what a release stored for pruned resources and pending deletions. TestRecordRelease_Prunes records it.
const pruneFixture = "prune-objects.yaml"

// fakeClusterWith serves the ConfigMaps and PVCs of a fixture, and returns their namespace.
func fakeClusterWith(t *testing.T, path string) (_ client.Client, namespace string) {
	builder := fake.NewClientBuilder()
	for _, o := range readObjects(t, path) {
		if o.GetAPIVersion() == "v1" {
			o.SetManagedFields(nil)
			builder.WithObjects(o)
			namespace = o.GetNamespace()
		}
	}
	return builder.Build(), namespace
}

func storedAddon(t *testing.T, path, name string) *v1alpha1.ZaentrumAddon {
	t.Helper()
	addons := decodeAll[v1alpha1.ZaentrumAddon](t, path, "ZaentrumAddon")
	i := slices.IndexFunc(addons, func(a v1alpha1.ZaentrumAddon) bool { return a.Name == name })
	if i < 0 {
		t.Fatalf("%s has no addon %s", path, name)
	}
	return &addons[i]
}

func TestStoredPrunes_ConfirmedDeletion(t *testing.T) {
	forEachRelease(t, pruneFixture, func(t *testing.T, path string) {
		if got := storedAddon(t, path, "ledger").ConfirmedDeletions(); !slices.Equal(got, []string{"first"}) {
			t.Errorf("the confirmed deletions are %q, want first", got)
		}
	})
}

func TestStoredPrunes_BegunRemovalsKeepTheirChoice(t *testing.T) {
	forEachRelease(t, pruneFixture, func(t *testing.T, path string) {
		for name, want := range map[string]bool{"spared": true, "discarded": false} {
			if got := storedAddon(t, path, name).KeepsData(); got != want {
				t.Errorf("the removal of %s keeps its data: %t, want %t", name, got, want)
			}
		}
	})
}

func TestStoredPrunes_PendingJobs(t *testing.T) {
	forEachRelease(t, pruneFixture, func(t *testing.T, path string) {
		cluster, namespace := fakeClusterWith(t, path)
		record, err := kept.Find(t.Context(), cluster, client.ObjectKey{Namespace: namespace, Name: "seeds"})
		must(t, err)
		containsJSON(t, `{"revision":{"chartName":"seeds","version":"1.0.0","pendingJobs":["seed"]}}`, toJSON(t, record))
	})
}

func TestStoredPrunes_Service(t *testing.T) {
	forEachRelease(t, pruneFixture, func(t *testing.T, path string) {
		cluster, namespace := fakeClusterWith(t, path)
		records, err := pruned.List(t.Context(), cluster, namespace)
		must(t, err)
		if len(records) != 1 {
			t.Fatalf("found %d records of pruned services, want 1", len(records))
		}

		var stored corev1.ConfigMap
		must(t, cluster.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: pruned.Name(records[0].Ref())}, &stored))
		containsJSON(t, stored.Data["record.json"], toJSON(t, records[0]))
		if got := records[0].Datastores(); !slices.Equal(got, []string{"Cluster/orchard"}) {
			t.Errorf("the kept datastores are %q, want Cluster/orchard", got)
		}
	})
}

func TestStoredPrunes_TemplateInstance(t *testing.T) {
	forEachRelease(t, pruneFixture, func(t *testing.T, path string) {
		stored := decodeAll[appsv1.ControllerRevision](t, path, "ControllerRevision")[0]
		containsJSON(t, `{"instance":"stores","data":["PersistentVolumeClaim"]}`, toJSON(t, template.DecodeKeptRecord(&stored)))

		selector, err := labels.Parse(template.KeptSelector(stored.Namespace + "/stores"))
		must(t, err)
		var selected []string
		for _, claim := range decodeAll[corev1.PersistentVolumeClaim](t, path, "PersistentVolumeClaim") {
			if selector.Matches(labels.Set(claim.Labels)) {
				selected = append(selected, claim.Name)
			}
		}
		if !slices.Equal(selected, []string{"rendered"}) {
			t.Errorf("the instance has kept the PVCs %q, want rendered", selected)
		}
	})
}
