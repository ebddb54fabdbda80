package addon_test

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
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
