package addon_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

// contentEvents returns the note of each ContentChanged event, including repeats.
func (h *fixture) contentEvents(name string) []string {
	h.Helper()
	var list eventsv1.EventList
	h.must(h.List(h.Context(), &list, client.InNamespace(h.namespace)))
	var notes []string
	for i := range list.Items {
		e := &list.Items[i]
		if e.Reason != "ContentChanged" || e.Regarding.Name != name {
			continue
		}
		times := int32(1)
		if e.Series != nil {
			times = e.Series.Count
		}
		for range times {
			notes = append(notes, e.Note)
		}
	}
	return notes
}

// waitContentEvents waits for exactly n ContentChanged events that contain parts.
func (h *fixture) waitContentEvents(name string, n int, parts ...string) {
	h.Helper()
	wait.For(h, func() error {
		notes := h.contentEvents(name)
		if len(notes) != n {
			return fmt.Errorf("%d events instead of %d: %q", len(notes), n, notes)
		}
		for _, p := range parts {
			if !strings.Contains(strings.Join(notes, "\n"), p) {
				return fmt.Errorf("no event contains %q: %q", p, notes)
			}
		}
		return nil
	})
}

func TestMovedTag_HeldBackAfterReview(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("moving", "1.0.0", configMap("moving-a"))
	a := h.addon("moving", "moving", "1.0.0")
	a.Spec.Suspend = true
	got := h.create(a, v1alpha1.PhasePlanned)
	first := got.Status.Plan.Chart.Digest
	if got.Status.Reviewed == nil {
		t.Error("planned while suspended, but status.reviewed is unset")
	}

	// The tag moves between plan and install.
	h.pushChart("moving", "1.0.0", configMap("moving-b"))
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	got = h.waitPhase("moving", v1alpha1.PhaseReady)
	if got.Status.LastAppliedChart.Digest != first || !h.exists(&corev1.ConfigMap{}, "moving-a") || h.exists(&corev1.ConfigMap{}, "moving-b") {
		t.Error("unreviewed content was installed")
	}
	h.waitMessage("moving", v1alpha1.PhaseReady, "published again")
	if got = h.getAddon("moving"); !strings.Contains(strings.Join(got.Status.Plan.Warnings, "\n"), first) || !strings.Contains(got.Status.Conditions[0].Message, first) {
		t.Errorf("plan and condition do not name the content: %q, %q", got.Status.Plan.Warnings, got.Status.Conditions[0].Message)
	}
	h.waitContentEvents("moving", 1, first, "published again", "keeping the reviewed content", "zae addon upgrade moving --version 1.0.0, or set spec.suspend")

	// Neither further reconciles nor a restart repeat the event.
	h.triggerReconcile("moving", 5)
	h.stop()
	h.start()
	h.triggerReconcile("moving", 5)
	h.pushChart("witness", "1.0.0", configMap("witness")) // a barrier: the earlier reconciles finish first
	h.create(h.addon("witness", "witness", "1.0.0"), v1alpha1.PhaseReady)
	h.waitContentEvents("moving", 1)

	// The new content is applied once it has been planned.
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
	again := h.waitPhase("moving", v1alpha1.PhasePlanned)
	second := again.Status.Plan.Chart.Digest
	if second == first || len(again.Status.Plan.Changes.Added) != 1 {
		t.Errorf("the new content is not planned: %+v", again.Status.Plan)
	}
	if w := strings.Join(again.Status.Plan.Warnings, "\n"); !strings.Contains(w, first) || !strings.Contains(w, second) {
		t.Errorf("the plan does not name the content: %q", w)
	}
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	wait.For(h, func() error {
		if h.exists(&corev1.ConfigMap{}, "moving-a") || !h.exists(&corev1.ConfigMap{}, "moving-b") {
			return errors.New("the planned content is not applied")
		}
		return nil
	})

	// Later moves are held back too.
	if got = h.waitPhase("moving", v1alpha1.PhaseReady); got.Status.Reviewed == nil || strings.Contains(got.Status.Message, "published again") {
		t.Errorf("reviewed: %v, message: %s", got.Status.Reviewed, got.Status.Message)
	}
	h.pushChart("moving", "1.0.0", configMap("moving-c"))
	h.triggerReconcile("moving", 1)
	h.waitMessage("moving", v1alpha1.PhaseReady, "keeping the reviewed content")
	if h.exists(&corev1.ConfigMap{}, "moving-c") {
		t.Error("unreviewed content was rolled out")
	}
	h.waitContentEvents("moving", 2, second)
}

func TestMovedTag_RolledOutWithoutReview(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("moving", "1.0.0", configMap("moving-a"))
	got := h.create(h.addon("moving", "moving", "1.0.0"), v1alpha1.PhaseReady)
	first := got.Status.LastAppliedChart.Digest
	if got.Status.Reviewed != nil {
		t.Error("never suspended, but status.reviewed is set")
	}
	h.pushChart("moving", "1.0.0", configMap("moving-b"))
	h.triggerReconcile("moving", 1)
	wait.For(h, func() error {
		if h.exists(&corev1.ConfigMap{}, "moving-a") || !h.exists(&corev1.ConfigMap{}, "moving-b") {
			return errors.New("the new content is not applied")
		}
		return nil
	})
	wait.For(h, func() error {
		if got = h.getAddon("moving"); got.Status.LastAppliedChart.Digest == first {
			return errors.New("the status does not name the new content")
		}
		return nil
	})
	h.waitContentEvents("moving", 1, first, got.Status.LastAppliedChart.Digest, "rolling out")
	h.triggerReconcile("moving", 5)
	h.waitContentEvents("moving", 1)

	// After one plan while suspended, new content needs a review.
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
	h.waitPhase("moving", v1alpha1.PhasePlanned)
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPhase("moving", v1alpha1.PhaseReady)
	h.pushChart("moving", "1.0.0", configMap("moving-c"))
	h.triggerReconcile("moving", 1)
	h.waitMessage("moving", v1alpha1.PhaseReady, "keeping the reviewed content")
	if h.exists(&corev1.ConfigMap{}, "moving-c") {
		t.Error("unreviewed content was rolled out")
	}
	h.waitContentEvents("moving", 2)

	// A recreated addon follows the tag again.
	h.must(h.Delete(t.Context(), h.getAddon("moving")))
	h.waitDeleted("moving")
	h.collect(got.UID, &corev1.ConfigMap{Name: "moving-b"}, &corev1.Service{Name: "moving"})
	got = h.create(h.addon("moving", "moving", "1.0.0"), v1alpha1.PhaseReady)
	if got.Status.Reviewed != nil || !h.exists(&corev1.ConfigMap{}, "moving-c") {
		t.Errorf("reviewed: %v", got.Status.Reviewed)
	}
	h.waitContentEvents("moving", 2)
}

// planAndInstall creates the addon "moving" suspended, then resumes it.
func (h *fixture) planAndInstall() {
	h.Helper()
	h.pushChart("moving", "1.0.0", configMap("moving-a"))
	a := h.addon("moving", "moving", "1.0.0")
	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanned)
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPhase("moving", v1alpha1.PhaseReady)
}

func TestMovedTag_FailsIfReviewedArchiveIsLost(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.planAndInstall()
	h.stop()
	h.pushChart("moving", "1.0.0", configMap("moving-b"))
	h.cacheDir = t.TempDir() // as with a new pod
	h.start()
	h.waitMessage("moving", v1alpha1.PhaseFailed, "no longer cached")
	if !h.exists(&corev1.ConfigMap{}, "moving-a") || h.exists(&corev1.ConfigMap{}, "moving-b") {
		t.Error("unreviewed content was rolled out")
	}
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
	if w := strings.Join(h.waitPhase("moving", v1alpha1.PhasePlanned).Status.Plan.Warnings, "\n"); !strings.Contains(w, "this plan uses the new content") {
		t.Errorf("warnings: %q", w)
	}
}

// Each replica has its own cache. During an outage, an older cached archive must not be mistaken for new content.
func TestMovedTag_IgnoresOlderCachedArchive(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("moving", "1.0.0", configMap("moving-a"))
	h.create(h.addon("moving", "moving", "1.0.0"), v1alpha1.PhaseReady)
	h.stop()
	older := h.cacheDir
	h.cacheDir = t.TempDir()
	h.pushChart("moving", "1.0.0", configMap("moving-b"))
	h.start()
	h.waitContentEvents("moving", 1, "rolling out")
	newer := h.waitPhase("moving", v1alpha1.PhaseReady).Status.LastAppliedChart.Digest
	h.stop()
	h.registry.Close()
	h.cacheDir = older
	h.start()
	h.waitMessage("moving", v1alpha1.PhaseFailed, "registry") // the deployed archive is not in this cache
	if got := h.getAddon("moving").Status.LastAppliedChart.Digest; got != newer || !h.exists(&corev1.ConfigMap{}, "moving-b") || h.exists(&corev1.ConfigMap{}, "moving-a") {
		t.Errorf("%s was rolled out in place of %s, which is newer", got, newer)
	}
	h.waitContentEvents("moving", 1)
}

func TestMovedTag_RemovingDigestKeepsContent(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.planAndInstall()
	h.pushChart("moving", "1.0.0", configMap("moving-b"))
	newer := h.create(h.addon("witness", "moving", "1.0.0"), v1alpha1.PhaseFailed).Status.Plan.Chart.Digest // fails on a name conflict, but reports the digest
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Digest = newer })
	h.waitPhase("moving", v1alpha1.PhaseReady)
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Digest = "" })
	got := h.waitPhase("moving", v1alpha1.PhaseReady)
	if got.Status.LastAppliedChart.Digest != newer || !h.exists(&corev1.ConfigMap{}, "moving-b") || h.exists(&corev1.ConfigMap{}, "moving-a") {
		t.Errorf("the deployed chart was replaced: %s", got.Status.Message)
	}
	// The digest now counts as reviewed.
	h.pushChart("moving", "1.0.0", configMap("moving-c"))
	h.triggerReconcile("moving", 1)
	h.waitMessage("moving", v1alpha1.PhaseReady, "keeping the reviewed content")
}

func TestMovedTag_WarnsInPlan(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("moving", "1.0.0", configMap("moving-a"))
	a := h.addon("moving", "moving", "1.0.0")
	a.Spec.Suspend = true
	first := h.create(a, v1alpha1.PhasePlanned).Status.Plan.Chart.Digest
	h.pushChart("moving", "1.0.0", configMap("moving-b"))
	h.triggerReconcile("moving", 1)
	wantMessage := func() error {
		got := h.getAddon("moving")
		w := strings.Join(got.Status.Plan.Warnings, "\n")
		if got.Status.Plan.Chart.Digest == first || !strings.Contains(w, first) || !strings.Contains(w, got.Status.Plan.Chart.Digest) || !strings.Contains(got.Status.Message, "published again") {
			return fmt.Errorf("planned is %s, warnings %q, message %s", got.Status.Plan.Chart.Digest, got.Status.Plan.Warnings, got.Status.Message)
		}
		return nil
	}
	wait.For(h, wantMessage)
	h.waitContentEvents("moving", 1, first, "this plan uses the new content")
	// The warning survives further reconciles.
	h.triggerReconcile("moving", 3)
	h.pushChart("witness", "1.0.0", configMap("witness"))
	h.create(h.addon("witness", "witness", "1.0.0"), v1alpha1.PhaseReady)
	wait.For(h, wantMessage) // a slow fetch can replace the message briefly
	h.waitContentEvents("moving", 1)
}

func TestMovedTag_ReviewSurvivesFailedPlan(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("moving", "1.0.0", configMap("moving-a"))
	a := h.addon("moving", "moving", "1.0.0")
	a.Spec.Suspend = true
	first := h.create(a, v1alpha1.PhasePlanned).Status.Plan.Chart.Digest
	h.must(h.Delete(h.Context(), h.platform("platform")))
	h.waitPhase("moving", v1alpha1.PhaseFailed)
	h.change("moving", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPhase("moving", v1alpha1.PhaseFailed)
	h.pushChart("moving", "1.0.0", configMap("moving-evil"))
	h.must(h.Create(h.Context(), h.platform("platform")))
	got := h.waitPhase("moving", v1alpha1.PhaseReady)
	if got.Status.LastAppliedChart.Digest != first || h.exists(&corev1.ConfigMap{}, "moving-evil") {
		t.Errorf("unreviewed content was installed: %s", got.Status.Message)
	}
	h.waitMessage("moving", v1alpha1.PhaseReady, "published again")
}
