package addon

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// stopOrder keeps an addon serving until its workers have exited, which takes their whole grace period if they ignore SIGTERM.
// The Deployments behind its other Services stop together with the primary, whose requests would fail without them.
type stopOrder struct {
	workers []string // the Deployments that stop first
	pods    []string // their pods that have not exited
}

// newStopOrder takes an addon's live Services and Deployments, and its pods.
func newStopOrder(objects manifest.Set, pods []*corev1.Pod) stopOrder {
	order := stopOrder{workers: health.Workers(objects)}
	for _, pod := range pods {
		if slices.Contains(order.workers, pod.Labels[v1alpha1.LabelComponent]) && !object.HasExited(pod) {
			order.pods = append(order.pods, "pod/"+pod.Name)
		}
	}
	slices.Sort(order.pods)
	return order
}

func (o stopOrder) awaitsWorkers() bool { return len(o.pods) > 0 }

// stops reports whether a Deployment stops now.
func (o stopOrder) stops(deployment string) bool {
	return !o.awaitsWorkers() || slices.Contains(o.workers, deployment)
}
