package health

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply/object"
)

var podLabels = []string{v1alpha1.LabelAddon, v1alpha1.LabelComponent, "batch.kubernetes.io/job-name"}

// maxPodText limits the length of the kubelet and scheduler messages that are kept for pattern matching.
const maxPodText = 1024

// SlimPod reduces a pod to its owner and status, for caching. Of the chart's content, only names and images remain.
func SlimPod(p *corev1.Pod) *corev1.Pod {
	slim := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: p.Namespace, Name: p.Name, UID: p.UID, ResourceVersion: p.ResourceVersion,
			CreationTimestamp: p.CreationTimestamp, DeletionTimestamp: p.DeletionTimestamp,
		},
		Status: corev1.PodStatus{
			Phase: p.Status.Phase, Reason: p.Status.Reason,
			InitContainerStatuses: slimStatuses(p.Status.InitContainerStatuses),
			ContainerStatuses:     slimStatuses(p.Status.ContainerStatuses),
		},
	}
	for _, key := range podLabels {
		if v, ok := p.Labels[key]; ok {
			metav1.SetMetaDataLabel(&slim.ObjectMeta, key, v)
		}
	}
	if ref := metav1.GetControllerOfNoCopy(p); ref != nil {
		slim.OwnerReferences = []metav1.OwnerReference{{APIVersion: ref.APIVersion, Kind: ref.Kind, Name: ref.Name, UID: ref.UID, Controller: ref.Controller}}
	}
	for _, c := range p.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			slim.Status.Conditions = append(slim.Status.Conditions, corev1.PodCondition{
				Type: c.Type, Status: c.Status, Reason: c.Reason, Message: truncate(c.Message),
			})
		}
	}
	return slim
}

func slimStatuses(list []corev1.ContainerStatus) []corev1.ContainerStatus {
	var out []corev1.ContainerStatus
	for _, c := range list {
		out = append(out, corev1.ContainerStatus{
			Name: c.Name, Image: c.Image, Ready: c.Ready, RestartCount: c.RestartCount,
			State: slimState(c.State), LastTerminationState: slimState(c.LastTerminationState),
		})
	}
	return out
}

func slimState(s corev1.ContainerState) corev1.ContainerState {
	switch {
	case s.Waiting != nil:
		return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: s.Waiting.Reason, Message: truncate(s.Waiting.Message)}}
	case s.Terminated != nil:
		t := &corev1.ContainerStateTerminated{ExitCode: s.Terminated.ExitCode, Reason: s.Terminated.Reason}
		if neverStarted(t.Reason) { // otherwise the message comes from the container and may hold secrets
			t.Message = truncate(s.Terminated.Message)
		}
		return corev1.ContainerState{Terminated: t}
	case s.Running != nil:
		return corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	}
	return corev1.ContainerState{}
}

// truncate copies the start of s, so that the rest can be garbage collected.
func truncate(s string) string {
	return strings.Clone(s[:min(len(s), maxPodText)])
}

// controller returns a pod's controller reference, or the zero value.
func controller(p *corev1.Pod) metav1.OwnerReference {
	return ptr.Deref(metav1.GetControllerOfNoCopy(p), metav1.OwnerReference{})
}

func filter(pods []*corev1.Pod, keep func(*corev1.Pod) bool) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(p *corev1.Pod) bool { return !keep(p) })
}

// PodChanged reports whether a pod event carries information that its workload's status does not: its problem changed,
// or it belongs to a Job and stopped, which may unblock that Job's replacement. before is nil for a new pod, after for
// a deleted one.
func PodChanged(before, after *corev1.Pod) bool {
	return reportable(before) != reportable(after) || object.ActiveJob(before) != "" && object.ActiveJob(after) == ""
}

// reportable returns the pod's problem unless it is a normal part of starting up.
func reportable(p *corev1.Pod) problem {
	if p == nil {
		return problem{}
	}
	if t := diagnose(p, nil); t.severity > starting {
		return t
	}
	return problem{}
}
