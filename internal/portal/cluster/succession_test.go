package cluster

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestSuccession_CoversOnlyReplacedPods(t *testing.T) {
	readyPod := func(uid types.UID, component, revision string) *corev1.Pod {
		p := &corev1.Pod{}
		p.UID = uid
		p.Labels = map[string]string{v1alpha1.LabelComponent: component, appsv1.DefaultDeploymentUniqueLabelKey: revision}
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
		return p
	}
	old := readyPod("old", "web", "1")

	for name, tc := range map[string]struct {
		arrives  *corev1.Pod
		affinity corev1.ServiceAffinity
		want     bool
	}{
		"a new revision":     {readyPod("new", "web", "2"), corev1.ServiceAffinityNone, true},
		"another replica":    {readyPod("new", "web", "1"), corev1.ServiceAffinityNone, false},
		"another Deployment": {readyPod("new", "canary", "2"), corev1.ServiceAffinityNone, false},
		"ClientIP affinity":  {readyPod("new", "web", "2"), corev1.ServiceAffinityClientIP, false},
	} {
		t.Run(name, func(t *testing.T) {
			service := &corev1.Service{Spec: corev1.ServiceSpec{SessionAffinity: tc.affinity}}
			before := &backend{service: service, pods: []*corev1.Pod{old}}
			after := &backend{service: service, pods: []*corev1.Pod{old, tc.arrives}}

			now := time.Now()
			s := before.nextSuccession(after, now)
			if got := s.covers(old, now); got != tc.want {
				t.Errorf("the old pod is avoided: got %t, want %t", got, tc.want)
			}
		})
	}
}
