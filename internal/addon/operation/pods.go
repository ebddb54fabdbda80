package operation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Debugging is the kind of a pod that zae addon exec has copied. It is not in the addon's status, and so not in the table.
const Debugging Kind = "Debugging"

// CheckStop returns what would keep running if the addon were scaled to zero, or nil. pods are its pods that have not exited.
func CheckStop(addon string, pods []corev1.Pod) *Blocker {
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
