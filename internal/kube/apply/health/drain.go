package health

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

const (
	// drainGrace is time for kube-proxy to stop sending connections to a terminating pod, and for zae's proxy to stop reusing
	// its own. Each takes up to a second, and the time of a pod's deletion is rounded down to seconds.
	drainGrace = 4 * time.Second
	// lingeringGrace is time for a pod to exit if its Service continues to send it connections.
	lingeringGrace = 10 * time.Second
)

// stillServes reports whether p is a pod of an old ReplicaSet that may still answer through a Service. A Deployment's
// status does not count terminating pods.
func (r rollout) stillServes(p *corev1.Pod, live manifest.Set, grace *gracePeriods) bool {
	if r.replicaSet == "" || controller(p).Name == r.replicaSet || object.HasExited(p) {
		return false
	}

	period := drainGrace
	if r.lingersInService(live) {
		period = lingeringGrace
	}
	if p.DeletionTimestamp == nil { // the pod cache lags behind the Deployment
		return r.progressing.updated != nil && !grace.expired(r.progressing.updated.Time, period)
	}
	return !grace.expired(deletionRequested(p), period)
}

// lingersInService reports whether a Service leads clients to the Deployment's pods after their deletion. One that
// publishes unready addresses does so until a pod exits, and a headless one while DNS caches have the pod's address.
func (r rollout) lingersInService(live manifest.Set) bool {
	isThisDeployment := func(o manifest.Object) bool { return o.ID().Name == r.name }
	for _, o := range live {
		if !object.Is(o, "", "Service") {
			continue
		}
		spec := object.Map(o.Tree["spec"])
		publishesUnready, _ := spec["publishNotReadyAddresses"].(bool)
		headless := spec["clusterIP"] == corev1.ClusterIPNone
		if !publishesUnready && !headless {
			continue
		}
		selected, _ := selectedBy(live, o.ID().Name)
		if slices.ContainsFunc(selected, isThisDeployment) {
			return true
		}
	}
	return false
}
