package addon_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/values"
)

func TestHistory_StoresLargeValuesInConfigMaps(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("app", "1.0.0", configMap("app"))
	stored := func() []corev1.ConfigMap {
		var list corev1.ConfigMapList
		h.must(h.List(h.Context(), &list, client.InNamespace(h.namespace), client.HasLabels{v1alpha1.LabelRevisionValues}))
		return list.Items
	}
	a := h.addon("app", "app", "1.0.0")
	a.Spec.Values = rawValues(`{"notes":"` + strings.Repeat("x", 17000) + `","url":"later-a-secret"}`)
	revision := h.create(a, v1alpha1.PhaseReady).Status.History[0]
	first := stored()
	if len(first) != 1 || revision.Values != nil || !slices.Equal(revision.ValuesConfigMaps, []string{first[0].Name}) || len(first[0].OwnerReferences) != 1 {
		t.Fatalf("%d ConfigMaps hold the values of %+v", len(first), revision)
	}
	if got, err := values.Decompress([][]byte{first[0].BinaryData[v1alpha1.RevisionValuesKey]}); err != nil || !revision.HasValues(rawValues(string(got))) {
		t.Errorf("the ConfigMap holds other values: %v", err)
	}

	h.must(h.Delete(h.Context(), &first[0]))
	h.waitFor("the deleted ConfigMap is recreated", func() bool { return len(stored()) == 1 })

	secret := h.secret("zaentrum-addon-app-values", "app", map[string]string{"url": "later-a-secret"})
	h.change("app", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Values = nil
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: secret.Name, ValuesKey: "url", TargetPath: "url"}}
	})
	old := h.waitPhase("app", v1alpha1.PhaseReady).Status.History[1]
	h.waitFor("the values that contain a secret are deleted", func() bool { return len(stored()) == 0 })
	if old.ValuesKnown() || len(old.ValuesConfigMaps) > 0 {
		t.Errorf("the revision still identifies those values: %+v", old)
	}
}

// Another build of zae compresses differently, so it can have split the same values into more parts.
func TestHistory_KeepsValuesThatAnotherBuildStored(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("app", "1.0.0", configMap("app"))
	h.pushChart("app", "2.0.0", configMap("app"))
	a := h.addon("app", "app", "1.0.0")
	a.Spec.Values = rawValues(`{"notes":"` + strings.Repeat("x", 17000) + `"}`)
	h.create(a, v1alpha1.PhaseReady)
	h.stop()

	read := func(name string) (stored corev1.ConfigMap, _ error) {
		err := h.Get(h.Context(), client.ObjectKey{Namespace: h.namespace, Name: name}, &stored)
		return stored, err
	}
	a = h.waitPhase("app", v1alpha1.PhaseReady)
	deployed := &a.Status.History[0]
	whole, err := read(deployed.ValuesConfigMaps[0])
	h.must(err)
	h.must(h.Delete(h.Context(), &whole))

	data := whole.BinaryData[v1alpha1.RevisionValuesKey]
	digest := resources.KeyedDigest(string(a.UID), deployed.ValuesDigest)
	var names []string
	var part *corev1.ConfigMap
	for i, half := range [][]byte{data[:len(data)/2], data[len(data)/2:]} {
		name := fmt.Sprintf("zaentrum-addon-app-revision-%s-%d", digest, i) // as 0.13.0 names it
		part = whole.DeepCopy()
		part.ObjectMeta = metav1.ObjectMeta{Namespace: h.namespace, Name: name, Labels: whole.Labels, OwnerReferences: whole.OwnerReferences}
		part.BinaryData[v1alpha1.RevisionValuesKey] = half
		h.must(h.Create(h.Context(), part))
		names = append(names, name)
	}
	deployed.ValuesConfigMaps = names
	h.must(h.Status().Update(h.Context(), a))

	h.start()
	h.change("app", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
	history := h.waitPhase("app", v1alpha1.PhaseReady).Status.History
	if len(history) != 2 || !slices.Equal(history[0].ValuesConfigMaps, names) || !slices.Equal(history[1].ValuesConfigMaps, names) {
		t.Fatalf("want two revisions with their values in %v: %+v", names, history)
	}

	h.must(h.Delete(h.Context(), part))
	h.waitFor("both revisions have their values again", func() bool {
		history := h.waitPhase("app", v1alpha1.PhaseReady).Status.History
		var parts [][]byte
		for _, name := range history[0].ValuesConfigMaps {
			stored, _ := read(name) // a missing part fails below
			parts = append(parts, stored.BinaryData[v1alpha1.RevisionValuesKey])
		}
		got, err := values.Decompress(parts)
		shared := slices.Equal(history[0].ValuesConfigMaps, history[1].ValuesConfigMaps)
		return err == nil && shared && string(got) == string(a.Spec.Values.Raw)
	})
}

// A null removes a chart's default, so a revision without it would render other objects.
func TestHistory_KeepsNulls(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("app", "1.0.0", configMap("app"))
	const first = `{"a":null,"b":{"c":null},"d":[null,{"e":null}]}`
	a := h.addon("app", "app", "1.0.0")
	a.Spec.Values = rawValues(first)
	h.create(a, v1alpha1.PhaseReady)
	h.change("app", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"a":null}`) })
	history := h.waitPhase("app", v1alpha1.PhaseReady).Status.History
	if len(history) != 2 || !history[0].HasValues(rawValues(`{"a":null}`)) || !history[1].HasValues(rawValues(first)) {
		t.Errorf("history: %+v", history)
	}
}
