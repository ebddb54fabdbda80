package podwatch

import (
	"sync"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
)

const maxDeletedPods = 256

// deletedPods holds the last deleted pods that explain a failure. The Job controller can delete a failing pod within
// seconds, before a busy operator has copied its cause to the status.
type deletedPods struct {
	mu   sync.Mutex
	pods [maxDeletedPods]*corev1.Pod
	next int
}

func (d *deletedPods) add(p *corev1.Pod) {
	if p = health.FinalState(p); p == nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.pods[d.next] = p
	d.next = (d.next + 1) % maxDeletedPods
}

func (d *deletedPods) list(namespace, addon string) []*corev1.Pod {
	d.mu.Lock()
	defer d.mu.Unlock()
	var pods []*corev1.Pod
	for _, p := range d.pods {
		if p != nil && p.Namespace == namespace && p.Labels[v1alpha1.LabelAddon] == addon {
			pods = append(pods, p)
		}
	}
	return pods
}
