package portal_test

import (
	"net/http"
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// planDeletion creates a suspended addon whose plan deletes the PVC old, and adds the PVC new.
func (b *fixture) planDeletion(name string) {
	b.t.Helper()
	b.createAddon(name, v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	b.setStatus(name, func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.Phase = v1alpha1.PhasePlanned
		a.Status.History = []v1alpha1.Installation{{Revision: 1, Chart: *a.Status.LastAppliedChart, InstalledAt: a.CreationTimestamp, Ready: true}}
		a.Status.Plan.DeletesData = []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "old"}}
		a.Status.Plan.Changes.Added = []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "new"}, {Kind: "ConfigMap", Name: "other"}}
	})
}

func TestInstall_ConfirmsTheDeletionsOfItsPlan(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.planDeletion("example")
	b.expect(http.MethodPost, chartPath("example")+"/install", nil, http.StatusAccepted, &apitype.WriteAnswer{})
	if got := b.addon("example").ConfirmedDeletions(); !slices.Equal(got, []string{"old"}) {
		t.Fatalf("the install confirmed %q, want the PVC old", got)
	}

	t.Log("a repeated call neither ends the confirmation nor extends it")
	before := b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.Plan.DeletesData = []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "other"}}
	})
	b.expect(http.MethodPost, chartPath("example")+"/install", nil, http.StatusAccepted, &apitype.WriteAnswer{})
	if after := b.addon("example"); after.ResourceVersion != before.ResourceVersion {
		t.Errorf("the repeated call wrote the addon, which now confirms %q", after.ConfirmedDeletions())
	}

	t.Log("an export does not copy it")
	var exported apitype.Resource
	b.expect(http.MethodGet, chartPath("example")+"/resource", nil, http.StatusOK, &exported)
	if len(exported.Metadata.Annotations) > 0 {
		t.Errorf("the export has the annotations %v", exported.Metadata.Annotations)
	}
}

func TestResume_ConfirmsNoDeletion(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.planDeletion("resumed")
	b.expect(http.MethodPost, chartPath("resumed")+"/resume", nil, http.StatusAccepted, &apitype.WriteAnswer{})
	b.planDeletion("patched")
	b.expect(http.MethodPatch, chartPath("patched"), map[string]any{"suspend": false}, http.StatusAccepted, &apitype.WriteAnswer{})

	for _, name := range []string{"resumed", "patched"} {
		if a := b.addon(name); a.Spec.Suspend || len(a.ConfirmedDeletions()) > 0 {
			t.Errorf("%s: suspended is %t, and the confirmed deletions are %q; want neither", name, a.Spec.Suspend, a.ConfirmedDeletions())
		}
	}
}

func TestAtomic_RecordsAddedClaims(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.planDeletion("example")
	b.expect(http.MethodPost, chartPath("example")+"/install", map[string]any{"atomic": map[string]any{}}, http.StatusAccepted, &apitype.WriteAnswer{})
	if got := b.addon("example").AtomicRequest().AddedClaims; !slices.Equal(got, []string{"new"}) {
		t.Errorf("a rollback would delete the PVCs %q, want only new", got)
	}
}
