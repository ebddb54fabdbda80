package addon_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

const randomMap = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: random\n  annotations:\n    x: {{ randAlphaNum 12 }}\n"

func TestNondeterministic_AppliedOncePerResync(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("random", "1.0.0", randomMap)
	a := h.create(h.addon("random", "random", "1.0.0"), v1alpha1.PhaseReady)
	if w := strings.Join(a.Status.Plan.Warnings, "\n"); !strings.Contains(w, "ConfigMap/random metadata.annotations.x") {
		t.Errorf("no warning: %s", w)
	}
	value := func() string {
		var c corev1.ConfigMap
		h.must(h.Get(h.Context(), h.key("random"), &c))
		return c.Annotations["x"]
	}
	first := value()
	h.triggerReconcile("random", 20)
	h.waitReconciled("random")
	if now := value(); now != first {
		t.Error("the ConfigMap was reapplied before a resync")
	}
	// A deleted object is restored immediately, with the same content.
	h.must(h.Delete(t.Context(), &corev1.ConfigMap{Namespace: h.namespace, Name: "random"}))
	wait.For(h, func() error {
		if !h.exists(&corev1.ConfigMap{}, "random") {
			return errors.New("the deleted object was not restored")
		}
		return nil
	})
	if now := value(); now != first {
		t.Error("the object was restored with different content")
	}
	// A resync or a spec change renders new content.
	h.clock.step(5 * time.Minute)
	h.triggerReconcile("random", 1)
	wait.For(h, func() error {
		if value() == first {
			return errors.New("the ConfigMap was not reapplied after a resync")
		}
		return nil
	})
	second := value()
	h.change("random", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"other":1}`) })
	wait.For(h, func() error {
		if value() == second {
			return errors.New("the ConfigMap was not reapplied with other values")
		}
		return nil
	})
}

func TestNondeterministic_NotReappliedWhileJobWaits(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("jobs", "1.0.0", randomMap+"---\n"+setupJob)
	a := h.addon("jobs", "jobs", "1.0.0")
	a.Spec.Values = rawValues(`{"job":true,"tag":1}`)
	h.create(a, v1alpha1.PhaseReady)
	first := h.jobUID()
	h.jobFinalizers("example.org/wait")
	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"job":true,"tag":2}`) })
	h.waitJob(v1alpha1.JobWaiting, false)
	version := func() string {
		var c corev1.ConfigMap
		h.must(h.Get(t.Context(), h.key("random"), &c))
		return c.ResourceVersion
	}
	before := version()
	h.waitReconciled("jobs")
	if version() != before {
		t.Error("the ConfigMap was reapplied while the Job waits")
	}
	h.jobFinalizers()
	h.waitNewJob(first)
}
