package health

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// waitAdmissionGrace is how long a Job with object.WaitContainer may have no pod. It ends well before podCreationGrace, so
// that the Job is replaced before it makes the addon Degraded.
const waitAdmissionGrace = 10 * time.Second

// WaitFailure explains why a live Job cannot get past its object.WaitContainer, or returns "".
func WaitFailure(job manifest.Object, pods []*corev1.Pod, now time.Time) string {
	return jobOf(job, pods, nil, &gracePeriods{now: now}).waitFailure
}

// diagnoseWait explains why none of a Job's pods gets past object.WaitContainer, or returns "".
func diagnoseWait(pods []*corev1.Pod) string {
	if slices.ContainsFunc(pods, hasPassedWait) { // replacing the Job would interrupt that pod
		return ""
	}
	var worst problem
	for _, p := range pods {
		wait := waitStatus(p)
		if wait == nil || isEvicted(p) {
			continue
		}
		onlyWait := &corev1.Pod{ObjectMeta: p.ObjectMeta, Status: corev1.PodStatus{InitContainerStatuses: []corev1.ContainerStatus{*wait}}}
		worst = worse(worst, reportable(onlyWait))
	}
	return codes[worst.severity]
}

func hasPassedWait(p *corev1.Pod) bool {
	wait := waitStatus(p)
	return isActive(p) && wait != nil && wait.State.Terminated != nil && wait.State.Terminated.ExitCode == 0
}

func waitStatus(p *corev1.Pod) *corev1.ContainerStatus {
	for i, c := range p.Status.InitContainerStatuses {
		if c.Name == object.WaitContainer {
			return &p.Status.InitContainerStatuses[i]
		}
	}
	return nil
}
