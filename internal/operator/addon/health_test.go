package addon_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

// waitWatchedPod waits until the operator's pod cache has p, by making it report a transient failure.
func (h *fixture) waitWatchedPod(addon string, p *corev1.Pod) {
	h.Helper()
	h.setWaiting(p, "ErrImagePull", "pull QPS exceeded")
	h.waitMessage(addon, v1alpha1.PhaseInstalling, "rate limit exceeded")
	h.setWaiting(p, "", "")
}

func TestHealth_TransientFailuresAndScalingAreNotDegraded(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("web", "1.0.0", deployment("web", "web", "1"))
	h.create(h.addon("web", "web", "1.0.0"), v1alpha1.PhaseInstalling)
	d := h.startRollout("web")
	h.waitWatchedPod("web", h.pod("web-1-a", "ReplicaSet", "web-1", "u", d.Spec.Template))
	h.rollout("web", 1, 1)
	h.waitPhase("web", v1alpha1.PhaseReady)

	// An autoscaler adds a replica. The Deployment keeps the condition of its completed rollout.
	h.edit(d, "web", `{"spec":{"replicas":2}}`)
	h.rollout("web", 2, 1)
	h.waitMessage("web", v1alpha1.PhaseInstalling, "1 of 2 pods available")
	h.rollout("web", 2, 2)
	h.waitPhase("web", v1alpha1.PhaseReady)

	// It scales down again, and the surplus pod is still running.
	h.edit(d, "web", `{"spec":{"replicas":1}}`)
	h.rollout("web", 2, 2)
	wait.For(h, func() error {
		if s := h.getAddon("web").Status; s.Phase != v1alpha1.PhaseReady || s.Components[0].Desired != 1 {
			return fmt.Errorf("%s: %+v", s.Phase, s.Components)
		}
		return nil
	})
	h.stop() // flushes events
	if events := h.eventsOf("web", "Degraded"); len(events) > 0 {
		t.Errorf("reported as Degraded: %s", events[0].Note)
	}
}

// Nothing changes in the cluster when the grace period ends, so the operator has to requeue for it.
func TestHealth_JobWithoutPodsIsDegradedAfterGracePeriod(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.jobAddon()
	h.clock.stop()
	j := &batchv1.Job{}
	h.must(h.Get(t.Context(), h.key("setup"), j))
	j.Status.StartTime = new(metav1.NewTime(h.clock.now().Add(-29 * time.Second)))
	h.must(h.Status().Update(t.Context(), j))
	wait.For(h, func() error { // with the clock stopped, each recheck schedules another
		if h.metric("zae_settled_looks_total") < 4 {
			return errors.New("health is not rechecked")
		}
		return nil
	})
	h.waitPhase("jobs", v1alpha1.PhaseReady)
	h.clock.step(time.Second)
	h.waitMessage("jobs", v1alpha1.PhaseDegraded, "Job/setup: FailedCreate")
}

func TestHealth_UnboundPlatformPVC(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("web", "1.0.0", deployment("web", "web", "1")+"      volumes: [{name: d, persistentVolumeClaim: {claimName: media}}]\n")
	h.create(h.addon("web", "web", "1.0.0"), v1alpha1.PhaseInstalling)
	p := h.pod("web-1-a", "ReplicaSet", "web-1", "u", h.startRollout("web").Spec.Template)
	p.Status.Conditions = []corev1.PodCondition{{
		Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable,
		Message: "0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found",
	}}
	h.must(h.Status().Update(t.Context(), p))
	h.waitMessage("web", v1alpha1.PhaseInstalling, "waiting for a PersistentVolumeClaim to be bound")
}

func TestHealth_ScaledToZeroIsNotReady(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("web", "1.0.0", deployment("web", "web", "1"))
	h.pushChart("web", "2.0.0", deployment("web", "web", "2"))
	h.pushChart("web", "3.0.0", strings.Replace(deployment("web", "web", "2"), "spec:\n", "spec:\n  replicas: 0\n", 1))
	h.create(h.addon("web", "web", "1.0.0"), v1alpha1.PhaseInstalling)
	h.rollout("web", 1, 1)
	h.waitPhase("web", v1alpha1.PhaseReady)

	h.edit(&appsv1.Deployment{}, "web", `{"spec":{"replicas":0}}`)
	h.rollout("web", 0, 0)
	h.waitMessage("web", v1alpha1.PhaseDegraded, "kubectl scale deployment/web -n "+h.namespace+" --replicas=1")

	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
	h.waitPhase("web", v1alpha1.PhaseDegraded)
	h.rollout("web", 0, 0)
	h.triggerReconcile("web", 1)
	if untried := h.waitPhase("web", v1alpha1.PhaseDegraded).Status.History[0]; untried.ChartVersion != "2.0.0" || untried.Ready {
		t.Errorf("the revision that never ran is %+v", untried)
	}

	// Now the chart asks for it.
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "3.0.0" })
	h.waitFor("version 3.0.0 is applied", func() bool { return h.getAddon("web").Status.LastAppliedChart.Version == "3.0.0" })
	h.rollout("web", 0, 0)
	h.waitPhase("web", v1alpha1.PhaseReady)
}
