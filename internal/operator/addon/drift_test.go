package addon_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

func TestDrift_RevertsEdit(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	h.edit(&appsv1.Deployment{}, "example-worker", `{"spec":{"replicas":4,"template":{"spec":{"automountServiceAccountToken":null}}}}`)
	h.waitCorrections(1)
	var event eventsv1.Event
	wait.For(h, func() error {
		list := h.eventsOf("example", "DriftCorrected")
		if len(list) != 1 {
			return fmt.Errorf("%d events: %v", len(list), list)
		}
		event = list[0]
		return nil
	})
	want := "corrected drift: Deployment/example-worker spec.replicas (by kubectl-edit), spec.template.spec.automountServiceAccountToken (removed)"
	if event.Note != want || event.Type != corev1.EventTypeWarning || event.Related == nil || event.Related.Name != "example-worker" || event.Related.Kind != "Deployment" {
		t.Errorf("got %s %q about %v, want %q", event.Type, event.Note, event.Related, want)
	}
	if lines := h.lines("drift corrected"); len(lines) != 1 || lines[0]["reason"] != want || lines[0]["level"] != "WARN" ||
		lines[0]["addon"] != "example" || lines[0]["namespace"] != h.namespace || lines[0]["generation"] != 1.0 {
		t.Errorf("unexpected log entry: %v", lines)
	}
	if got := h.metric("zae_drift_corrections_total", "kind=Deployment"); got != 1 {
		t.Errorf("%v Deployments were corrected", got)
	}
	d := &appsv1.Deployment{}
	h.must(h.Get(t.Context(), h.key("example-worker"), d))
	if *d.Spec.Replicas != 2 {
		t.Errorf("%d replicas", *d.Spec.Replicas)
	}
}

func TestDrift_RestoresDeletedObject(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	if n := h.metric("zae_drift_corrections_total"); n != 0 {
		t.Errorf("the install counted %v drift corrections", n)
	}
	service := &corev1.Service{}
	h.must(h.Get(t.Context(), h.key("example"), service))
	h.must(h.Delete(t.Context(), service))
	h.waitCorrections(1)
	wait.For(h, func() error {
		list := h.eventsOf("example", "DriftCorrected")
		if len(list) != 1 || list[0].Note != "corrected drift: Service/example (deleted)" {
			return fmt.Errorf("got %v", list)
		}
		return nil
	})
	// Objects that an upgrade adds are not drift.
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.3.0" })
	h.waitPhase("example", v1alpha1.PhaseInstalling)
	if n := h.metric("zae_drift_corrections_total"); n != 1 || !h.exists(&corev1.ConfigMap{}, "example-features") {
		t.Errorf("after an upgrade %v objects were corrected", n)
	}
}

// Another controller resets a field each time the operator corrects it.
func TestDrift_RateLimitsCorrections(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	h.pushChart("witness", "1.0.0", configMap("witness"))
	h.clock.stop()
	const burst = 20
	for i := range burst {
		h.edit(&appsv1.Deployment{}, "example-worker", fmt.Sprintf(`{"spec":{"replicas":%d}}`, 10+i))
		h.waitCorrections(float64(i + 1))
	}
	h.edit(&appsv1.Deployment{}, "example-worker", `{"spec":{"replicas":9}}`)
	// Other addons are reconciled while this one backs off.
	h.create(h.addon("witness", "witness", "1.0.0"), v1alpha1.PhaseReady)
	if n := h.metric("zae_drift_corrections_total"); n != burst {
		t.Errorf("%v corrections with the clock stopped, want %d", n, burst)
	}
	h.clock.step(2 * time.Second)
	wait.For(h, func() error {
		d := &appsv1.Deployment{}
		h.must(h.Get(t.Context(), h.key("example-worker"), d))
		if *d.Spec.Replicas != 2 {
			return errors.New("not corrected in the end")
		}
		return nil
	})
	// A spec change is not delayed.
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
	h.waitPhase("example", v1alpha1.PhasePlanned)
}

func TestDrift_RateLimitsEvents(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	for i := range 5 {
		h.edit(&appsv1.Deployment{}, "example-worker", fmt.Sprintf(`{"spec":{"replicas":%d}}`, 10+i))
		h.waitCorrections(float64(i + 1))
	}
	// Another object has its own first event.
	h.edit(&corev1.Service{}, "example", `{"spec":{"selector":{"app":"other"}}}`)
	h.waitCorrections(6)
	notes := func(want ...string) {
		t.Helper()
		wait.For(h, func() error {
			var got []string
			for _, e := range h.eventsOf("example", "DriftCorrected") {
				got = append(got, e.Note)
				if e.Series != nil {
					got = append(got, "again")
				}
			}
			if len(got) != len(want) {
				return fmt.Errorf("got %q", got)
			}
			for i := range want {
				if !strings.Contains(got[i], want[i]) {
					return fmt.Errorf("got %q", got)
				}
			}
			return nil
		})
	}
	notes("Deployment/example-worker spec.replicas (by kubectl-edit)", "Service/example spec.selector (by kubectl-edit)")
	h.clock.step(11 * time.Minute)
	h.edit(&appsv1.Deployment{}, "example-worker", `{"spec":{"replicas":20}}`)
	h.waitCorrections(7)
	notes("Deployment/example-worker", "Service/example", "Deployment/example-worker spec.replicas (by kubectl-edit), 4 more times since ")
	if lines := h.lines("drift corrected"); len(lines) != 3 {
		t.Errorf("the log has %d lines: %v", len(lines), lines)
	}
}

// edit patches an object as kubectl edit would.
func (h *fixture) edit(o client.Object, name, patch string) {
	h.Helper()
	h.must(h.Get(h.Context(), h.key(name), o))
	h.must(h.Patch(h.Context(), o, client.RawPatch(types.MergePatchType, []byte(patch)), client.FieldOwner("kubectl-edit")))
}

// waitCorrections waits until the drift metric equals n.
func (h *fixture) waitCorrections(n float64) {
	h.Helper()
	wait.For(h, func() error {
		if got := h.metric("zae_drift_corrections_total"); got != n {
			return fmt.Errorf("%v objects were corrected, not %v", got, n)
		}
		return nil
	})
}

func TestDrift_UnrepairableObjectDoesNotBlockOthers(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("app", "1.0.0", configMaps("desired", "a-frozen", "b-edited"))
	h.create(h.addon("app", "app", "1.0.0"), v1alpha1.PhaseReady)
	frozen, edited := &corev1.ConfigMap{}, &corev1.ConfigMap{}
	h.edit(frozen, "a-frozen", `{"immutable":true,"data":{"a":"edited"}}`)
	h.waitMessage("app", v1alpha1.PhaseFailed, "drift in the other objects is still corrected")

	h.edit(edited, "b-edited", `{"data":{"a":"edited"}}`)
	h.waitCorrections(1)
	h.must(h.Delete(t.Context(), &corev1.Service{Namespace: h.namespace, Name: "app"}))
	h.waitCorrections(2)
	if !h.exists(&corev1.Service{}, "app") || !h.exists(edited, "b-edited") || edited.Data["a"] != "desired" {
		t.Errorf("the other objects were not repaired: %v", edited.Data)
	}
	h.waitMessage("app", v1alpha1.PhaseFailed, "ConfigMap/a-frozen")
	wait.For(h, func() error {
		failed, drift := h.eventsOf("app", "Failed"), h.eventsOf("app", "DriftCorrected")
		if len(failed) != 1 || !strings.Contains(failed[0].Note, "ConfigMap/a-frozen") || len(drift) != 2 ||
			!strings.Contains(drift[0].Note, "ConfigMap/b-edited") || !strings.Contains(drift[1].Note, "Service/app (deleted)") {
			return fmt.Errorf("events: %v, %v", failed, drift)
		}
		return nil
	})

	h.must(h.Delete(t.Context(), frozen))
	h.waitPhase("app", v1alpha1.PhaseReady)
}

func TestDrift_ReplacedObjectHasANextStep(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("notes", "1.0.0", configMap("settings"))
	h.create(h.addon("notes", "notes", "1.0.0"), v1alpha1.PhaseReady)
	replacement := &corev1.ConfigMap{}
	replacement.Namespace = h.namespace
	replacement.Name = "settings"
	h.must(h.Update(t.Context(), replacement))
	h.waitMessage("notes", v1alpha1.PhaseFailed, "kubectl delete -n "+h.namespace+" ConfigMap/settings")
	h.must(h.Delete(t.Context(), replacement))
	h.waitPhase("notes", v1alpha1.PhaseReady)
	if !h.exists(replacement, "settings") {
		t.Error("the ConfigMap was not recreated")
	}
}
