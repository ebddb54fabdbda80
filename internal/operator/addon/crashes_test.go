package addon_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// crash reports one more crash of a pod's container, which started at a time. It returns the component once that shows it.
func (h *fixture) crash(p *corev1.Pod, crashes int32, started time.Time) v1alpha1.Component {
	h.Helper()
	exit := &corev1.ContainerStateTerminated{ExitCode: crashes, StartedAt: metav1.NewTime(started)}
	p.Status.Phase = corev1.PodRunning
	p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: p.Spec.Containers[0].Name, RestartCount: crashes - 1, State: corev1.ContainerState{Terminated: exit}}}
	h.must(h.Status().Update(h.Context(), p))
	h.clock.step(2 * time.Second) // progress is rate-limited
	h.waitMessage("web", v1alpha1.PhaseInstalling, "exited with code "+string('0'+crashes))
	return h.getAddon("web").Status.Components[0]
}

func TestCrashes_CountOnlyWhileBoundServicesAreReady(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	database := servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "main"}
	service := h.mainService()
	unbound := h.mainService()
	unbound.SetName("unbound") // never Ready
	h.must(h.Create(t.Context(), service))
	h.must(h.Create(t.Context(), unbound))
	setReady := func(status string, since time.Time) {
		service.Object["status"] = map[string]any{"conditions": []any{map[string]any{
			"type": servicesv1.ConditionReady, "status": status, "reason": "Test", "message": "", "lastTransitionTime": since.UTC().Format(time.RFC3339),
		}}}
		h.must(h.Status().Update(t.Context(), service))
	}
	start := time.Now()
	setReady("False", start)

	h.secret(database.BindingSecretName("web"), "web", map[string]string{servicesv1.KeyURI: canary})
	h.pushChart("web", "1.0.0", deployment("web", "web", "1"))
	a := h.addon("web", "web", "1.0.0")
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{servicesv1.Binding{Path: "s", Service: database, Key: servicesv1.KeyURI}.ValuesSource("web")}
	h.create(a, v1alpha1.PhaseInstalling)

	var reads atomic.Int32
	h.api.hook(func(r *http.Request) *http.Response {
		if strings.Contains(r.URL.Path, servicesv1.KindPostgres.GVK().Group) && strings.HasSuffix(r.URL.Path, "/main") {
			reads.Add(1)
		}
		return nil
	})
	pod := h.pod("web-1-a", "ReplicaSet", "web-1", "u", h.startRollout("web").Spec.Template)
	h.waitWatchedPod("web", pod)
	if n := reads.Load(); n > 0 {
		t.Errorf("without a crash loop, the service was read %d times", n)
	}

	if got := h.crash(pod, 4, start.Add(time.Minute)).Crashes; got != 0 {
		t.Errorf("while the database is down: got %d crashes, want 0", got)
	}
	setReady("True", start.Add(3*time.Minute))
	if got := h.crash(pod, 5, start.Add(2*time.Minute)).Crashes; got != 0 {
		t.Errorf("for a container that started before the database: got %d crashes, want 0", got)
	}
	if got := h.crash(pod, 6, start.Add(4*time.Minute)).Crashes; got != 6 {
		t.Errorf("for a container that started after the database: got %d crashes, want 6", got)
	}
	if reads.Load() == 0 {
		t.Error("the test counts no read of the service")
	}
}

func TestCrashes_OnlyARevisionExtendsTheDeadline(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	for version, mode := range map[string]string{"1.0.0": "typo", "1.0.1": "good"} {
		h.pushChart("web", version, configMap("settings")+"data: {mode: "+mode+"}\n---\n"+deployment("web", "web", "1"))
	}
	h.create(h.addon("web", "web", "1.0.0"), v1alpha1.PhaseInstalling)
	d := h.startRollout("web")
	d.Status.Conditions[0].Status = corev1.ConditionFalse
	d.Status.Conditions[0].Reason = "ProgressDeadlineExceeded"
	h.clock.step(time.Hour)
	h.must(h.Status().Update(t.Context(), d))
	h.waitMessage("web", v1alpha1.PhaseDegraded, "ProgressDeadlineExceeded")

	h.edit(&corev1.ConfigMap{}, "settings", `{"data":{"mode":"edited"}}`)
	h.waitCorrections(1)
	h.waitReconciled("web")
	if phase := h.getAddon("web").Status.Phase; phase != v1alpha1.PhaseDegraded {
		t.Errorf("after a drift repair and a resync, the addon is %s", phase)
	}

	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.0.1" })
	h.waitPhase("web", v1alpha1.PhaseInstalling)
	h.clock.step(11 * time.Minute)
	h.triggerReconcile("web", 1)
	h.waitMessage("web", v1alpha1.PhaseDegraded, "ProgressDeadlineExceeded")
}
