package portal_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// The URLs differ only in their query. Nothing fetches them.
const (
	firstURL  = "https://charts.example.org/download?token=first"
	secondURL = "https://charts.example.org/download?token=second"
)

// planURL plans the example's spec as the operator would, which writes no query to the status.
func planURL(a *v1alpha1.ZaentrumAddon) {
	planned(a)
	if !v1alpha1.SameRef(a.Spec.Chart.Ref, firstURL) {
		a.Status.Plan.Chart.Digest = digestB
	}
}

// deployURL is like planURL, and also records the spec as deployed.
func deployURL(phase v1alpha1.Phase) func(*v1alpha1.ZaentrumAddon) {
	return func(a *v1alpha1.ZaentrumAddon) {
		planURL(a)
		applied := v1alpha1.AppliedChart{Ref: v1alpha1.HideQuery(a.Spec.Chart.Ref), Digest: a.Status.Plan.Chart.Digest}
		a.Status.Phase, a.Status.LastAppliedChart = phase, &applied
		a.Status.History = slices.Insert(a.Status.History, 0, v1alpha1.Installation{
			Revision: int64(len(a.Status.History) + 1), Chart: applied, InstalledAt: metav1.Now(), Ready: phase == v1alpha1.PhaseReady,
		})
	}
}

// newURLFixture has the example deployed from firstURL, and a pending change to secondURL.
func newURLFixture(t *testing.T) *fixture {
	t.Helper()
	b := newFixture(t, resolving(map[string]*primary{"example": newPrimary(t, `{"service":"example"}`)}))
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: firstURL}})
	b.setStatus("example", deployURL(v1alpha1.PhaseReady))
	b.patchExample(apitype.PatchRequest{Chart: new(secondURL)})
	b.setStatus("example", planURL)
	return b
}

func TestRollback_RestoresHiddenQuery(t *testing.T) {
	t.Parallel()
	b := newURLFixture(t)
	b.postExample("install")
	b.setStatus("example", deployURL(v1alpha1.PhaseReady))

	var rollback apitype.Rollback
	b.expect(http.MethodGet, chartPath("example")+"/rollback", nil, http.StatusOK, &rollback)
	if rollback.Target.Revision != 1 || rollback.Unchanged {
		t.Fatalf("got %+v, want a change to revision 1", rollback)
	}
	b.patchExample(rollback.Patch)
	b.setStatus("example", planURL)
	b.postExample("install")
	b.wantSpec(v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: v1alpha1.HideQuery(firstURL)}})

	// The next rollback returns to the second URL, whose full form has left the spec.
	b.setStatus("example", deployURL(v1alpha1.PhaseReady))
	b.expect(http.MethodGet, chartPath("example")+"/rollback", nil, http.StatusOK, &rollback)
	b.patchExample(rollback.Patch)
	b.wantSpec(v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: v1alpha1.HideQuery(secondURL), Digest: digestB}, Suspend: true})
	b.postExample("discard")
	b.wantSpec(v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: v1alpha1.HideQuery(firstURL)}})
}

func TestAtomic_RestoresHiddenQuery(t *testing.T) {
	t.Parallel()
	b := newURLFixture(t)
	b.expect(http.MethodPost, chartPath("example")+"/install", `{"atomic":{"timeoutSeconds":1}}`, http.StatusAccepted, &apitype.WriteAnswer{})
	b.setStatus("example", deployURL(v1alpha1.PhaseDegraded))
	b.expireCaches() // also passes the deadline
	b.run()
	wait := func(state v1alpha1.AtomicState, digest string) {
		t.Helper()
		b.eventually("the request is "+string(state), func() error {
			if request := b.addon("example").AtomicRequest(); request == nil || request.State != state {
				return fmt.Errorf("got %+v", request)
			}
			return nil
		})
		b.wantSpec(v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: v1alpha1.HideQuery(firstURL), Digest: digest}})
	}
	wait(v1alpha1.AtomicRollingBack, digestA)
	b.setStatus("example", deployURL(v1alpha1.PhaseReady))
	wait(v1alpha1.AtomicRolledBack, "")
}

func TestRegistration_StoresNoQuery(t *testing.T) {
	t.Parallel()
	b := newURLFixture(t)
	b.postExample("install")
	b.setStatus("example", deployURL(v1alpha1.PhaseReady))
	b.run()
	b.eventually("the addon is registered with a hidden query", func() error {
		stored, err := b.db.Addon(t.Context(), "example")
		if err == nil && (stored == nil || stored.Chart.Ref != v1alpha1.HideQuery(secondURL)) {
			return fmt.Errorf("got %+v", stored)
		}
		return err
	})
}
