package health_test

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/health"
)

func TestAssess_NamesTheAwaitedPod(t *testing.T) {
	const (
		surged = `observedGeneration: 2, replicas: 2, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1,
conditions: [{type: Progressing, status: "True", reason: ReplicaSetUpdated, message: 'ReplicaSet "d-1" is progressing.'}]`
		running      = "containerStatuses: [{name: w, state: {running: {}}}]"
		initializing = "initContainerStatuses: [{name: seed, state: {running: {}}}]"
		ready        = "{conditions: [{type: Ready, status: 'True'}], containerStatuses: [{name: w, ready: true, state: {running: {}}}]}"
		progress     = "old pods left: 1"
	)
	for name, tc := range map[string]struct {
		replicaSet, status string
		age, recheck       time.Duration
		reason             string
	}{
		"just started":      {"d-1", running, 10 * time.Second, 20 * time.Second, progress},
		"not ready":         {"d-1", running, time.Minute, 0, "the new pod is running but not ready"},
		"an init container": {"d-1", initializing, time.Minute, 0, "the new pod is waiting for its init container seed"},
		"ready":             {"d-1", ready, time.Minute, 0, progress},
		"an old pod":        {"d-0", running, time.Minute, 0, progress},
	} {
		p := podOf(t, "ReplicaSet", tc.replicaSet, tc.status)
		p.CreationTimestamp = metav1.NewTime(now.Add(-tc.age))
		got := health.Assess(applytest.Parse(t, deployment("d", "replicas: 1", surged)), pods{health.SlimPod(p)}, health.Recorded{}, now)

		want := v1alpha1.Component{Name: "d", Kind: "Deployment", Ready: 1, Desired: 1, Reason: tc.reason, RollingOut: true}
		if tc.reason != progress {
			want.RollingOut = false
			want.Code = health.CodeNotReady
		}
		if got.State != health.Installing || got.Components[0] != want {
			t.Errorf("%s: got state %v and %+v, want Installing and %+v", name, got.State, got.Components[0], want)
		}
		if recheck := max(got.RecheckAt.Sub(now), 0); recheck != tc.recheck {
			t.Errorf("%s: got a recheck after %s, want %s", name, recheck, tc.recheck)
		}
	}
}

func TestPodChanged_ReportsOnlyALateStart(t *testing.T) {
	creating := pod(t, waitingStatus("ContainerCreating", ""))
	creating.CreationTimestamp = metav1.NewTime(now)
	for after, want := range map[time.Duration]bool{5 * time.Second: false, time.Minute: true} {
		running := creating.DeepCopy()
		running.Status.ContainerStatuses[0].State = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(now.Add(after))}}
		running = health.SlimPod(running)
		if got := health.PodChanged(health.SlimPod(creating), running); got != want {
			t.Errorf("a start after %s: got %t, want %t", after, got, want)
		}
		if health.PodChanged(running, running) {
			t.Errorf("a start after %s is reported twice", after)
		}
	}
}
