package health

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// PodState summarizes the health of one pod.
type PodState string

// The states of a pod.
const (
	PodStarting    PodState = "Starting"
	PodNotReady    PodState = "NotReady" // a container runs, but the pod is not ready
	PodReady       PodState = "Ready"
	PodRunning     PodState = "Running" // instead of NotReady and Ready for a Job's pod
	PodFailing     PodState = "Failing"
	PodFailed      PodState = "Failed" // it has stopped for good
	PodCompleted   PodState = "Completed"
	PodTerminating PodState = "Terminating"
)

// PodStatus is the health of one pod.
type PodStatus struct {
	State PodState
	// Cause explains the state, if there is anything to explain. It has names from the chart, which can derive from a secret.
	Cause string
	// GenericCause is Cause without any name.
	GenericCause string
	Restarts     int32
}

// AssessPod computes the health of one pod. claims are the names of the PVCs that are known to exist.
func AssessPod(p *corev1.Pod, claims []string) PodStatus {
	var live manifest.Set
	for _, name := range claims {
		metadata := map[string]any{"name": name}
		live = append(live, manifest.Object{Tree: map[string]any{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata}})
	}

	found := diagnose(p, live)
	status := PodStatus{State: podState(p, found)}
	if status.State != PodRunning && status.State != PodReady {
		status.Cause = found.text
		status.GenericCause = genericCause(p, found)
	}
	for _, c := range containerStatuses(p) {
		status.Restarts += c.RestartCount
	}
	return status
}

func podState(p *corev1.Pod, found problem) PodState {
	switch {
	case !isActive(p) && found.severity > healthy:
		return PodFailed
	case p.DeletionTimestamp != nil:
		return PodTerminating
	case object.HasExited(p):
		return PodCompleted
	case found.severity > unboundVolume:
		return PodFailing
	case !isRunning(p):
		return PodStarting
	case controller(p).Kind == "Job":
		return PodRunning
	case podCondition(p, corev1.PodReady).Status == corev1.ConditionTrue:
		return PodReady
	}
	return PodNotReady
}

// genericCause describes a problem without the names of containers, images and other objects.
func genericCause(p *corev1.Pod, found problem) string {
	switch {
	case isEvicted(p):
		return "the pod was evicted"
	case found.severity == pullFailed:
		return "an image cannot be pulled"
	case found.severity == startFailed:
		return "a container cannot be started"
	case found.severity == unschedulable:
		return "no node is available"
	case found.severity == nodeLost:
		return "its node is unavailable"
	}

	text := found.text
	for _, c := range containerStatuses(p) {
		if before, after, named := strings.Cut(found.text, "container "+c.Name+" "); named {
			text = before + "a container " + after
		}
	}
	return text
}
