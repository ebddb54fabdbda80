package health

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// startupGrace is how long a new pod may start before the status reports what it waits for. Most rollouts end sooner, and
// so cost no status write for it.
const startupGrace = 30 * time.Second

// awaitedPod describes what the rollout's slowest new pod waits for, or returns "". The text has no pod name, count or
// duration, so it stays the same while the rollout waits.
func (r rollout) awaitedPod(pods []*corev1.Pod, grace *gracePeriods) string {
	// This schedules a recheck even if the pod cache has not seen the new pod yet.
	if !grace.expired(r.changed, startupGrace) {
		return ""
	}

	var steps []string
	for _, p := range filter(pods, isActive) {
		unready := podCondition(p, corev1.PodReady).Status != corev1.ConditionTrue
		if unready && grace.expired(p.CreationTimestamp.Time, startupGrace) {
			steps = append(steps, startupStep(p))
		}
	}
	if len(steps) == 0 {
		return ""
	}
	return slices.Max(steps) // independent of the order of pods
}

// startupStep describes a pod with a container that runs and is not ready, and returns "" for any other pod.
func startupStep(p *corev1.Pod) string {
	isUnready := func(c corev1.ContainerStatus) bool { return c.State.Running != nil && !c.Ready }
	if slices.ContainsFunc(p.Status.ContainerStatuses, isUnready) {
		return "the new pod is running but not ready"
	}
	if i := slices.IndexFunc(p.Status.InitContainerStatuses, isUnready); i >= 0 {
		return "the new pod is waiting for its init container " + p.Status.InitContainerStatuses[i].Name
	}
	return ""
}

// tookLateStep reports whether a replica has reached another step of its startup after startupGrace, when no recheck is
// scheduled any more.
func tookLateStep(before, after *corev1.Pod) bool {
	if before == nil || !isReplica(after) {
		return false
	}
	late := object.LastContainerChange(after).Sub(after.CreationTimestamp.Time) >= startupGrace
	return late && startupStep(before) != startupStep(after)
}
