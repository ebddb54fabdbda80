package restore

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/operator/service/archive"
)

const (
	// recoveryJob is the role of the Job that recovers a database up to CloudNativePG 1.30, and the name of its container.
	recoveryJob = "full-recovery"
	// bootstrapContainer is the init container that does so from 1.31 on, in the pod of the first instance.
	bootstrapContainer = "bootstrap-instance"
)

// failedAttempt is a run of the recovery that has failed.
type failedAttempt struct {
	pod *corev1.Pod
	log archive.Log
	// retrying is true if the next attempt has started.
	retrying bool
}

// lastFailure returns the latest failed attempt among the pods of a Cluster. It returns nil if there is none, or if the
// recovery has succeeded since.
func lastFailure(pods []corev1.Pod) *failedAttempt {
	pods = slices.Clone(pods)
	slices.SortFunc(pods, func(a, b corev1.Pod) int { return b.CreationTimestamp.Compare(a.CreationTimestamp.Time) })
	jobs := slices.DeleteFunc(slices.Clone(pods), func(pod corev1.Pod) bool { return pod.Labels["cnpg.io/jobRole"] != recoveryJob })
	if len(jobs) > 0 {
		return lastFailedJob(jobs)
	}
	// The same container joins a replica, which CloudNativePG creates only once the first instance has been restored.
	if len(pods) != 1 {
		return nil
	}
	return failedBootstrap(&pods[0])
}

// lastFailedJob examines the pods of the Job, newest first. Each attempt has its own.
func lastFailedJob(pods []corev1.Pod) *failedAttempt {
	last := slices.IndexFunc(pods, func(pod corev1.Pod) bool { return pod.Status.Phase == corev1.PodFailed })
	if last < 0 || pods[0].Status.Phase == corev1.PodSucceeded {
		return nil
	}
	return &failedAttempt{pod: &pods[last], log: archive.Log{Container: recoveryJob}, retrying: last > 0}
}

// failedBootstrap examines the init container, which the kubelet restarts for each attempt.
func failedBootstrap(pod *corev1.Pod) *failedAttempt {
	i := slices.IndexFunc(pod.Status.InitContainerStatuses, func(c corev1.ContainerStatus) bool { return c.Name == bootstrapContainer })
	if i < 0 {
		return nil
	}
	status := pod.Status.InitContainerStatuses[i]
	exit := status.State.Terminated
	if exit == nil {
		exit = status.LastTerminationState.Terminated
	}
	if exit == nil || exit.ExitCode == 0 {
		return nil
	}
	retrying := status.State.Running != nil
	return &failedAttempt{pod: pod, log: archive.Log{Container: bootstrapContainer, Previous: retrying}, retrying: retrying}
}
