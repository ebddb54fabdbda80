package cluster

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
)

const (
	// successionTime is how long older pods are avoided if none is deleted, as with minReadySeconds. A new pod that does
	// not listen yet therefore costs a request only one attempt to connect.
	successionTime = 500 * time.Millisecond
	// maxPredecessors limits the load that one new pod takes over. By default, a larger Deployment deletes pods without
	// waiting for a new one.
	maxPredecessors = 3
)

// succession is the step of a rolling update between a new pod's readiness and the deletion of an older one. The kubelet
// learns of that deletion as early as the proxy does, so only the readiness leaves time for open requests to finish.
type succession struct {
	predecessors []types.UID
	at           time.Time // when this replica saw the new pod
}

// nextSuccession compares a backend with the one that replaces it.
func (b *backend) nextSuccession(next *backend, now time.Time) succession {
	if next.service.Spec.SessionAffinity == corev1.ServiceAffinityClientIP {
		return succession{}
	}

	before := b.servingUIDs()
	if slices.Equal(before, next.servingUIDs()) {
		return b.succession
	}

	serving := next.filter(serves)
	arrived := slices.IndexFunc(serving, func(p *corev1.Pod) bool { return !slices.Contains(before, p.UID) })
	if arrived < 0 {
		return succession{}
	}

	var predecessors []types.UID
	for _, p := range serving {
		if replaces(serving[arrived], p) {
			predecessors = append(predecessors, p.UID)
		}
	}
	if len(predecessors) > maxPredecessors {
		return succession{}
	}
	return succession{predecessors: predecessors, at: now}
}

// replaces reports whether two pods belong to different revisions of one Deployment.
func replaces(p, q *corev1.Pod) bool {
	same := func(label string) bool { return p.Labels[label] == q.Labels[label] }
	return same(v1alpha1.LabelComponent) && !same(appsv1.DefaultDeploymentUniqueLabelKey)
}

func (s succession) covers(p *corev1.Pod, now time.Time) bool {
	return now.Sub(s.at) < successionTime && slices.Contains(s.predecessors, p.UID)
}
