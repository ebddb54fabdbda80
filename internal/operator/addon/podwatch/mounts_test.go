package podwatch

import (
	"context"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestMounts_NeverUsed(t *testing.T) {
	addon := types.NamespacedName{Namespace: "zaentrum", Name: "notes"}
	sees := func(claim string, phase corev1.PodPhase, ready corev1.ConditionStatus) func(*Mounts) {
		pod := &corev1.Pod{}
		pod.Namespace = addon.Namespace
		pod.Labels = map[string]string{v1alpha1.LabelAddon: addon.Name}
		pod.Spec.Volumes = []corev1.Volume{{}, {}}
		pod.Spec.Volumes[1].PersistentVolumeClaim = &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}
		pod.Status.Phase = phase
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}
		return func(m *Mounts) { m.observe(slim(pod)) }
	}
	source := func(m *Mounts, err error) *toolscache.ListWatch {
		return m.resetOnGaps(&toolscache.ListWatch{
			ListWithContextFunc:  func(context.Context, metav1.ListOptions) (runtime.Object, error) { return nil, err },
			WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return nil, err },
		})
	}
	watches := func(o metav1.ListOptions, err error) func(*Mounts) {
		return func(m *Mounts) { _, _ = source(m, err).WatchWithContext(t.Context(), o) }
	}

	for name, tc := range map[string]struct {
		then func(*Mounts)
		want bool
	}{
		"a pod is not ready":      {sees("data", corev1.PodRunning, corev1.ConditionFalse), true},
		"a pod has another PVC":   {sees("other", corev1.PodRunning, corev1.ConditionTrue), true},
		"a pod is ready":          {sees("data", corev1.PodRunning, corev1.ConditionTrue), false},
		"a pod has succeeded":     {sees("data", corev1.PodSucceeded, corev1.ConditionFalse), false},
		"the watch is resumed":    {watches(metav1.ListOptions{}, nil), true},
		"the watch fails":         {watches(metav1.ListOptions{}, errors.New("refused")), false},
		"the pods are streamed":   {watches(metav1.ListOptions{SendInitialEvents: new(true)}, nil), false},
		"the pods are listed":     {func(m *Mounts) { _, _ = source(m, nil).ListWithContext(t.Context(), metav1.ListOptions{}) }, false},
		"the watch is not active": {func(m *Mounts) { m.watching = func() bool { return false } }, false},
	} {
		m := &Mounts{watching: func() bool { return true }}
		m.Track(addon, "data")
		tc.then(m)
		if got := m.NeverUsed(addon, "data"); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}

	watching := false
	m := &Mounts{watching: func() bool { return watching }}
	m.Track(addon, "data")
	watching = true
	if m.NeverUsed(addon, "data") {
		t.Error("a PVC that was created before the watch started counts as never used")
	}
}
