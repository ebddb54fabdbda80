package addon_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

var exampleKeys = v1alpha1.GeneratedSecretName("example")

// installBound installs an addon with a generated value, a random key and a database. It returns the addon's manifest
// without the binding, which no services controller would recreate.
func (h *fixture) installBound() *v1alpha1.ZaentrumAddon {
	h.Helper()
	h.pushChartWithSchema("example", "9.0.0", generatedKeySchema, keysTemplate)
	a := h.boundExample()
	a.Spec.Chart.Version = "9.0.0"
	a.Spec.Suspend = false
	h.secret(servicesv1.Bindings(a)[0].Service.ConnectionSecretName(), "", nil)
	h.secret(a.Spec.ValuesFrom[0].Name, "example", map[string]string{"uri": canary})
	h.create(a.DeepCopy(), v1alpha1.PhaseReady)
	a.Spec.ValuesFrom = nil
	return a
}

// removeExample deletes the addon of installBound, and its objects.
func (h *fixture) removeExample() {
	h.Helper()
	removed := h.getAddon("example")
	h.must(h.Delete(h.Context(), removed))
	h.waitDeleted("example")
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Name: name} }
	h.collect(removed.UID, &corev1.Service{ObjectMeta: named("example")}, &corev1.Secret{ObjectMeta: named("db")},
		&corev1.Secret{ObjectMeta: named(exampleKeys)})
	h.waitFor("garbage collection", func() bool { return !h.exists(&corev1.Secret{}, "db") && !h.exists(&corev1.Service{}, "example") })
}

// waitKeysOwnedBy waits until the generated values have exactly these owners.
func (h *fixture) waitKeysOwnedBy(want ...string) {
	h.Helper()
	wait.For(h, func() error {
		var owners []string
		for _, owner := range h.getSecret(exampleKeys).OwnerReferences {
			owners = append(owners, owner.Name)
		}
		return wait.Equal("the owners", fmt.Sprint(owners), fmt.Sprint(want))
	})
}

func TestDatastoreKeys_ReturnWithTheAddon(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.installBound()
	deployed := h.getSecret("db").Data
	record := v1alpha1.RecordName("example")

	h.removeExample()
	h.waitKeysOwnedBy(record)
	if labels := h.getSecret(exampleKeys).Labels; labels[v1alpha1.LabelKeep] != "" {
		t.Errorf("the keys have the labels %v, and so would keep the record", labels)
	}
	var stored corev1.ConfigMap
	h.must(h.Get(t.Context(), h.key(record), &stored))
	if owners := stored.OwnerReferences; len(owners) != 1 || owners[0].Name != "main-postgres-connection" {
		t.Errorf("the record has the owners %v, want the database", owners)
	}

	t.Log("they do not expire like an unreferenced Secret")
	witness := h.secret("zaentrum-addon-example-witness", "example", nil)
	h.waitFor("the other Secret expires", func() bool {
		h.clock.step(2 * time.Hour)
		trigger := h.secret(fmt.Sprint("zaentrum-addon-example-trigger-", h.clock.now().UnixNano()), "example", nil)
		h.must(h.Delete(t.Context(), trigger))
		return !h.exists(&corev1.Secret{}, witness.Name)
	})
	if since := h.getSecret(exampleKeys).Annotations[v1alpha1.AnnotationUnreferencedSince]; since != "" {
		t.Errorf("the keys count as unreferenced since %s", since)
	}

	t.Log("an addon that is only planned takes them back, and returns them")
	planned := a.DeepCopy()
	planned.Spec.Suspend = true
	h.create(planned, v1alpha1.PhasePlanned)
	h.waitKeysOwnedBy()
	h.removeExample()
	h.waitKeysOwnedBy(record)

	h.create(a.DeepCopy(), v1alpha1.PhaseReady)
	h.waitKeysOwnedBy()
	if !maps.EqualFunc(h.getSecret("db").Data, deployed, slices.Equal) {
		t.Fatal("the new addon has other keys")
	}

	t.Log("they also stay after a deletion without the finalizer")
	h.stop()
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Finalizers = nil })
	h.removeExample()
	h.start()
	h.waitKeysOwnedBy(record)

	t.Log("the keep label makes them independent of the record")
	secret := h.getSecret(exampleKeys)
	secret.Labels[v1alpha1.LabelKeep] = "true"
	h.must(h.Update(t.Context(), secret))
	h.waitKeysOwnedBy()
}

func TestDatastoreKeys_AreDeletedWithoutADatastore(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installBound()
	h.must(h.Delete(t.Context(), h.getSecret("main-postgres-connection")))
	h.removeExample()
	if h.exists(&corev1.Secret{}, exampleKeys) {
		t.Error("the keys outlive the addon and its database")
	}
}

func TestKeptGenerated_ReplacingOneRisksData(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.installBound()
	h.removeExample()
	previewRisks := func() bool {
		t.Helper()
		return hasDetail(h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan, v1alpha1.DifferenceGeneratedDropped)
	}
	if previewRisks() {
		t.Error("the plan has an alert although it uses the kept key")
	}

	own := &corev1.Secret{StringData: map[string]string{"key": canary}}
	own.Namespace = h.namespace
	own.Name = "zaentrum-addon-example-own"
	own.Labels = map[string]string{v1alpha1.LabelAddon: "example", v1alpha1.LabelKeep: "true"}
	h.must(h.Create(t.Context(), own))
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: own.Name, ValuesKey: "key", TargetPath: "key"}}
	if !previewRisks() {
		t.Error("the plan replaces the kept key without an alert")
	}
	h.create(a.DeepCopy(), v1alpha1.PhaseReady)
	if note := h.waitDataRisks("example", 1); !strings.Contains(note, "key: the stored generated value is no longer used") {
		t.Errorf("got the event %q, want the replaced key", note)
	}

	h.removeExample()
	h.waitKeysOwnedBy(v1alpha1.RecordName("example"))
	if previewRisks() {
		t.Error("the plan has an alert although the removed addon had already replaced the key")
	}
}
