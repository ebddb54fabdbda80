package operation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/kube/lostnode"
)

// The kinds that only pods show. They are not in the addon's status, and so not in the table.
const (
	// Debugging is a pod that zae addon exec has copied.
	Debugging Kind = "Debugging"
	// StuckPod is a pod whose end no kubelet confirms. It may still write, if its node is only cut off.
	StuckPod Kind = "StuckPod"
)

// overdueSeconds is how long a pod may outlast its grace period.
const overdueSeconds = 120

// CheckStop returns what would keep running if the addon were scaled to zero, or nil. pods are its pods that have not exited.
func CheckStop(addon string, pods []corev1.Pod, now metav1.Time) *Blocker {
	for _, pod := range pods {
		if cause := whyStuck(&pod, now); cause != "" {
			exit := "start that node or, once you know that it is off, run: kubectl delete node " + pod.Spec.NodeName
			return &Blocker{Operation{StuckPod, "cannot stop its pod " + pod.Name + ": " + cause, exit}, Refuse, addon}
		}
	}
	for _, pod := range pods {
		// A Deployment's own pods belong to a ReplicaSet.
		isCopy := slices.ContainsFunc(pod.OwnerReferences, func(owner metav1.OwnerReference) bool { return owner.Kind == "Deployment" })
		if isCopy {
			exit := "to end it: kubectl -n " + pod.Namespace + " delete pod " + pod.Name
			return &Blocker{Operation{Debugging, "has a debugging pod from zae addon exec", exit}, Wait, addon}
		}
	}
	return nil
}

// whyStuck returns "" for a pod that can be expected to terminate.
func whyStuck(pod *corev1.Pod, now metav1.Time) string {
	if lostnode.Has(pod) {
		return lostnode.Describe(pod)
	}
	overdue := pod.DeletionTimestamp != nil && now.Sub(pod.DeletionTimestamp.Time).Seconds() > overdueSeconds
	if overdue && pod.Spec.NodeName != "" {
		return "node " + pod.Spec.NodeName + " has not confirmed its deletion"
	}
	return ""
}
