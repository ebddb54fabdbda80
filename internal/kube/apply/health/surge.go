package health

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// HasOldPods reports whether a Deployment still has pods of an earlier template.
func HasOldPods(deployment *unstructured.Unstructured) bool {
	r := rolloutOf(deployment)
	return r.total > r.updated
}

// HasReadyPods reports whether any pod of a Deployment is ready.
func HasReadyPods(deployment *unstructured.Unstructured) bool { return rolloutOf(deployment).ready > 0 }

// IsRolledOut reports whether a Deployment has only pods of its current template, and all are available.
func IsRolledOut(deployment *unstructured.Unstructured) bool {
	r := rolloutOf(deployment)
	return r.observed && r.progress() == ""
}

// ExceedsQuota reports whether a message of the API server refuses an object because a quota is used up.
func ExceedsQuota(message string) bool { return exceeded().MatchString(message) }

// BlockedByQuota reports whether a Deployment's last attempt to create a pod exceeded a quota.
func BlockedByQuota(deployment *unstructured.Unstructured) bool {
	r := rolloutOf(deployment)
	return r.observed && r.failing.status == "True" && ExceedsQuota(r.failing.message)
}

// BlockedByOtherPods reports whether a pod is unschedulable because a node is full, or because of anti-affinity.
func BlockedByOtherPods(p *corev1.Pod) bool {
	scheduled := podCondition(p, corev1.PodScheduled)
	if scheduled.Status != corev1.ConditionFalse || scheduled.Reason != corev1.PodReasonUnschedulable {
		return false
	}
	causes, _, _ := strings.Cut(scheduled.Message, "preemption:")
	return containsAny(causes, []string{"insufficient ", "too many pods", "anti-affinity"})
}
