package portal_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestRemoval_KeepsTheKeysOfARemainingDatabase(t *testing.T) {
	t.Parallel()
	b := newBoundFixture(t)
	keys := v1alpha1.GeneratedSecretName("example")
	addon := b.addon("example")
	patch := client.MergeFrom(addon.DeepCopy())
	addon.Finalizers = []string{v1alpha1.FinalizerData}
	b.must(b.cluster.Patch(t.Context(), addon, patch))

	deployWith := func(sources []v1alpha1.ValuesSource) {
		b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
			running(a)
			a.Status.History = []v1alpha1.Installation{{Chart: *a.Status.LastAppliedChart, InstalledAt: a.CreationTimestamp, ValuesFrom: sources}}
			a.Status.ValuesSecrets = []v1alpha1.ValuesSecret{{Name: keys, Keys: []string{".random.app_KEY"}, Generated: true, CreatedAt: a.CreationTimestamp}}
		})
	}
	check := func(when string, kept bool) {
		t.Helper()
		var got apitype.Removal
		b.expect(http.MethodGet, chartPath("example")+"/removal", nil, http.StatusOK, &got)
		impact := got.Impact
		listedAsKept := slices.Contains(impact.KeptSecrets, keys) && fmt.Sprint(impact.KeysKeptFor) == "[postgres/main]"
		listedAsDeleted := impact.LosesKeys || slices.Contains(got.ValuesSecrets, keys)
		if listedAsKept != kept || listedAsDeleted == kept {
			t.Errorf("%s: got %+v and the deleted Secrets %q; want the keys to be kept: %t", when, impact, got.ValuesSecrets, kept)
		}
	}

	deployWith(nil)
	check("with a binding that is only planned", false)
	deployWith(addon.Spec.ValuesFrom)
	check("with a deployed binding", true)
	b.must(b.cluster.Delete(t.Context(), b.postgres()))
	check("without the database", false)
}

func TestRemoval_ListsAnUnusedKeptPVC(t *testing.T) {
	t.Parallel()
	b := newBoundFixture(t)
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.VolumeClaims = []string{"used"}
		a.Status.KeptVolumeClaims = []string{"unused"}
	})

	var got apitype.Removal
	b.expect(http.MethodGet, chartPath("example")+"/removal", nil, http.StatusOK, &got)
	if fmt.Sprint(got.PVCs, got.Impact.KeptPVCs) != "[used] [unused]" {
		t.Errorf("the removal deletes %q and keeps %q", got.PVCs, got.Impact.KeptPVCs)
	}
}
