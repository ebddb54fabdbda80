package operator_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

const randomMap = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: random\ndata:\n  x: {{ randAlphaNum 12 }}\n"

// A chart that renders otherwise each time is not applied again each time that it was applied.
func TestAChartThatVariesIsAppliedOncePerResync(t *testing.T) {
	h := newHouse(t)
	h.chart("random", "1.0.0", randomMap)
	a := h.create(h.addon("random", "random", "1.0.0"), v1alpha1.PhaseReady)
	if w := strings.Join(a.Status.Plan.Warnings, "\n"); !strings.Contains(w, "ConfigMap/random data.x") {
		t.Errorf("no warning: %s", w)
	}
	value := func() string {
		var c corev1.ConfigMap
		h.must(h.Get(h.Context(), h.key("random"), &c))
		return c.Data["x"]
	}
	first := value()
	h.look("random", 20)
	time.Sleep(time.Second)
	if now := value(); now != first {
		t.Error("it was applied again at once")
	}
	// Who deletes it gets it back as it was, and at once.
	h.must(h.Delete(t.Context(), &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: h.namespace, Name: "random"}}))
	h.eventually(func() string {
		if !h.exists(&corev1.ConfigMap{}, "random") {
			return "what was deleted is not there again"
		}
		return ""
	})
	if now := value(); now != first {
		t.Error("it came back as another one")
	}
	// After a resync, and with each change, it is rendered anew.
	h.clock.step(5 * time.Minute)
	h.look("random", 1)
	h.eventually(func() string {
		if value() == first {
			return "it was not applied again after a resync"
		}
		return ""
	})
	second := value()
	h.change("random", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"other":1}`) })
	h.eventually(func() string {
		if value() == second {
			return "it was not applied again with other values"
		}
		return ""
	})
}

// An apply that is not complete is tried again with what was applied, not with something new each time.
func TestAChartThatVariesIsAppliedOnceWhileItsJobWaits(t *testing.T) {
	h := newHouse(t)
	h.chart("jobs", "1.0.0", randomMap+"---\n"+setupJob)
	a := h.addon("jobs", "jobs", "1.0.0")
	a.Spec.Values = rawValues(`{"job":true,"tag":1}`)
	h.create(a, v1alpha1.PhaseReady)
	first := h.uid()
	h.jobFinalizers("example.org/wait")
	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"job":true,"tag":2}`) })
	h.job(v1alpha1.JobWaiting, false)
	version := func() string {
		var c corev1.ConfigMap
		h.must(h.Get(t.Context(), h.key("random"), &c))
		return c.ResourceVersion
	}
	before := version()
	h.looked()
	if version() != before {
		t.Error("what varies is applied again and again while the Job waits")
	}
	h.jobFinalizers()
	h.anotherJob(first)
}

// Nothing tells that a machine is less busy, and nobody should have to.
func TestWhatABusyMachineStoppedIsRenderedAgain(t *testing.T) {
	h := newHouse(t)
	h.counting.busy.Store(true)
	a := h.create(h.example(), v1alpha1.PhaseFailed)
	if !strings.Contains(a.Status.Message, "rendering the chart was stopped: it took longer than 30s") {
		t.Errorf("no reason is told: %s", a.Status.Message)
	}
	h.counting.busy.Store(false)
	h.phase("example", v1alpha1.PhaseInstalling)
}
