package addon_test

import (
	"cmp"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/charts"
	"zaentrum.io/zae/internal/portal/api/addons"
)

// In these tests, the tag of notes 1.0.0 moves from a chart that renders the ConfigMap "saved" to one that renders "moved".

// expectPreviewed checks which chart zae addon diff --file plans for a manifest of notes 1.0.0 without a digest.
func (h *fixture) expectPreviewed(renders string) {
	h.Helper()
	proposed := h.getAddon("notes")
	proposed.Spec = h.addon("notes", "notes", "1.0.0").Spec
	service := addons.Service{Cluster: h.portalClient()}
	kept, err := service.KeptDigest(h.Context(), proposed)
	h.must(err)
	if got := cmp.Or(kept, h.packNotes("1.0.0", "moved").Digest); got != h.packNotes("1.0.0", renders).Digest {
		h.Errorf("the preview keeps the digest %q, want the chart that renders %s", kept, renders)
	}
}

// expectApplied applies that manifest, and checks which chart is deployed.
func (h *fixture) expectApplied(renders string) {
	h.Helper()
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec = h.addon("notes", "notes", "1.0.0").Spec })
	h.waitRendered(renders)
	h.waitReconciled("notes")
	if status := h.getAddon("notes").Status; status.LastAppliedChart.Digest != h.packNotes("1.0.0", renders).Digest {
		h.Errorf("the operator did not apply the chart that renders %s: %s", renders, status.Message)
	}
}

// occupy blocks the plan of a chart that renders a ConfigMap.
func (h *fixture) occupy(configMap string) (release func()) {
	object := &corev1.ConfigMap{Namespace: h.namespace, Name: configMap}
	h.must(h.Create(h.Context(), object))
	return func() { h.must(h.Delete(h.Context(), object)) }
}

func TestKeptDigest_RefusedPinIsReverted(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository)
	h.restoreNotesFromStoredChart()
	h.publishNotes("1.0.0", "moved")
	h.backups.Repository = ""
	h.replaceOperator(nil)
	h.expectRestoredContent()

	release := h.occupy("moved")
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Digest = h.packNotes("1.0.0", "moved").Digest })
	h.waitPhase("notes", v1alpha1.PhaseFailed)
	h.expectPreviewed("saved")
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Digest = "" })
	h.waitReconciled("notes")
	release()
	h.expectApplied("saved")
}

func TestKeptDigest_RestoredButNotDeployedYet(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	release := h.occupy("saved")
	a := h.addon("notes", "notes", "1.0.0")
	archive := h.packNotes("1.0.0", "saved")
	source := a.Spec.Chart
	source.Digest = archive.Digest
	h.must(charts.Store(t.Context(), h.Client, h.key("notes"), source, archive.Bytes))
	h.must(h.Create(t.Context(), a))
	h.waitFor("a plan", func() bool {
		plan := h.getAddon("notes").Status.Plan
		return plan != nil && plan.Chart.Digest == archive.Digest
	})

	h.publishNotes("1.0.0", "moved")
	h.replaceOperator(nil)
	h.expectPreviewed("saved")
	release()
	h.expectApplied("saved")
}

func TestKeptDigest_Reviewed(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.publishNotes("1.0.0", "saved")
	a := h.addon("notes", "notes", "1.0.0")
	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanned)
	h.expectApplied("saved")

	h.publishNotes("1.0.0", "moved")
	h.triggerReconcile("notes", 1)
	h.waitWarning("notes", "keeping the reviewed content")
	h.expectPreviewed("saved")
	h.expectApplied("saved")
}

func TestKeptDigest_UnreviewedAddonFollowsItsTag(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.publishNotes("1.0.0", "saved")
	h.create(h.addon("notes", "notes", "1.0.0"), v1alpha1.PhaseReady)

	h.publishNotes("1.0.0", "moved")
	h.expectPreviewed("moved")
	h.replaceOperator(nil)
	h.expectApplied("moved")
}
