package restore

import (
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestLastFailure(t *testing.T) {
	job := func(minute int, phase corev1.PodPhase) corev1.Pod {
		return corev1.Pod{
			Name: fmt.Sprint("job-", minute), Labels: map[string]string{"cnpg.io/jobRole": "full-recovery"},
			CreationTimestamp: metav1.Date(2026, 1, 1, 0, minute, 0, 0, time.UTC),
			Status:            corev1.PodStatus{Phase: phase},
		}
	}
	instance := func(state, last corev1.ContainerState) corev1.Pod {
		containers := []corev1.ContainerStatus{{Name: "bootstrap-instance", State: state, LastTerminationState: last}}
		return corev1.Pod{Name: "main-1", Status: corev1.PodStatus{InitContainerStatuses: containers}}
	}
	var (
		none      corev1.ContainerState
		running   = corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
		backOff   = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
		failed    = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}}
		succeeded = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}
	)
	for name, tc := range map[string]struct {
		pods []corev1.Pod
		want string
	}{
		"no pod":              {},
		"1.30, running":       {pods: []corev1.Pod{job(1, corev1.PodRunning)}},
		"1.30, failed":        {[]corev1.Pod{job(1, corev1.PodFailed), job(2, corev1.PodFailed)}, "job-2 {full-recovery false} retrying: false"},
		"1.30, retrying":      {[]corev1.Pod{job(1, corev1.PodFailed), job(2, corev1.PodRunning)}, "job-1 {full-recovery false} retrying: true"},
		"1.30, succeeded":     {pods: []corev1.Pod{job(1, corev1.PodFailed), job(2, corev1.PodSucceeded), {}}},
		"1.31, running":       {pods: []corev1.Pod{instance(running, none)}},
		"1.31, failed":        {[]corev1.Pod{instance(failed, none)}, "main-1 {bootstrap-instance false} retrying: false"},
		"1.31, backing off":   {[]corev1.Pod{instance(backOff, failed)}, "main-1 {bootstrap-instance false} retrying: false"},
		"1.31, retrying":      {[]corev1.Pod{instance(running, failed)}, "main-1 {bootstrap-instance true} retrying: true"},
		"1.31, succeeded":     {pods: []corev1.Pod{instance(succeeded, failed)}},
		"1.31, a failed join": {pods: []corev1.Pod{instance(succeeded, none), instance(backOff, failed)}},
	} {
		var got string
		if attempt := lastFailure(tc.pods); attempt != nil {
			got = fmt.Sprintf("%s %v retrying: %t", attempt.pod.Name, attempt.log, attempt.retrying)
		}
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
