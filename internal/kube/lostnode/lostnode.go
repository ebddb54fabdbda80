// Package lostnode recognizes a node that does not respond from its pods, because zae has no permission to read Nodes.
package lostnode

import corev1 "k8s.io/api/core/v1"

const (
	// Reason is the fixed name of this fault in a status.
	Reason = "NodeNotResponding"
	// Command shows which nodes are lost. Unlike zae's commands, it needs neither the API server nor its database.
	Command = "kubectl get nodes"
)

// Has reports whether a pod is on a lost node. Kubernetes then clears Ready without a reason, and no kubelet updates
// ContainersReady. A kubelet always sets a reason, also for a readiness gate.
func Has(pod *corev1.Pod) bool {
	var markedUnready, containersReady bool
	for _, c := range pod.Status.Conditions {
		switch c.Type {
		case corev1.PodReady:
			markedUnready = c.Status == corev1.ConditionFalse && c.Reason == ""
		case corev1.ContainersReady:
			containersReady = c.Status == corev1.ConditionTrue
		}
	}
	return pod.Status.Phase == corev1.PodRunning && markedUnready && containersReady
}

// Describe returns the message for a pod on a lost node.
func Describe(pod *corev1.Pod) string { return "node " + pod.Spec.NodeName + " is not responding" }
