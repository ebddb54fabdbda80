package topology

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/portal/api/logs"
)

// maxPods limits the pods of one workload. Evicted pods can number in the hundreds.
const maxPods = 12

// workloads returns the components and Jobs that have pods to show, in the order of the status.
func workloads(addon *v1alpha1.ZaentrumAddon, pods []logs.ControlledPod) []apitype.TopologyWorkload {
	status := &addon.Status
	all := []apitype.TopologyWorkload{}
	add := func(kind, name string, shown []apitype.TopologyPod) {
		if len(shown) > 0 {
			all = append(all, newWorkload(kind, name, shown))
		}
	}
	for _, component := range status.Components {
		add("Deployment", component.Name, componentPods(component, pods, status.VolumeClaims))
	}
	for _, job := range status.Jobs {
		add("Job", job.Name, runPods(&job, pods, status.VolumeClaims))
	}
	for _, schedule := range status.Schedules {
		shown := runPods(schedule.LastRun, pods, status.VolumeClaims)
		if failedEarlier(schedule) {
			shown = append(shown, runPods(schedule.FailedRun, pods, status.VolumeClaims)...)
		}
		add("Job", schedule.Name, shown)
	}
	return all
}

// failedEarlier reports whether a scheduled Job has a failed run other than its last one.
func failedEarlier(schedule v1alpha1.ScheduledJob) bool {
	if schedule.FailedRun == nil {
		return false
	}
	return schedule.LastRun == nil || schedule.LastRun.Name != schedule.FailedRun.Name
}

func newWorkload(kind, name string, pods []apitype.TopologyPod) apitype.TopologyWorkload {
	slices.SortStableFunc(pods, func(a, b apitype.TopologyPod) int { return rank(a) - rank(b) })
	shown := min(len(pods), maxPods)
	return apitype.TopologyWorkload{Kind: kind, Name: name, Pods: pods[:shown], PodsOmitted: len(pods) - shown}
}

// rank puts failing pods first. Those that have stopped come last, so that they cannot displace the ones that serve.
func rank(p apitype.TopologyPod) int {
	switch health.PodState(p.State) {
	case health.PodFailing:
		return 0
	case health.PodFailed:
		return 2
	default:
		return 1
	}
}

// componentPods omits stopped pods once the component is healthy. Kubernetes keeps evicted ones for a long time.
func componentPods(component v1alpha1.Component, pods []logs.ControlledPod, claims []string) []apitype.TopologyPod {
	own := slices.DeleteFunc(slices.Clone(pods), func(p logs.ControlledPod) bool {
		stale := object.HasExited(p.Pod) && (!component.Failing || p.DeletionTimestamp != nil)
		return stale || p.Workload != component.Name || jobOf(p) != ""
	})
	hasOld := slices.ContainsFunc(own, func(p logs.ControlledPod) bool { return p.Old })

	var shown []apitype.TopologyPod
	for _, p := range own {
		pod := describePod(p, component.Reason, claims)
		if p.Old {
			pod.Rollout = apitype.RolloutOld
		} else if hasOld {
			pod.Rollout = apitype.RolloutNew
		}
		shown = append(shown, pod)
	}
	return shown
}

// runPods returns the pods that explain why a run, which may be nil, has not completed.
func runPods(run *v1alpha1.JobRun, pods []logs.ControlledPod, claims []string) []apitype.TopologyPod {
	if run == nil || run.State == v1alpha1.JobComplete {
		return nil
	}
	var shown []apitype.TopologyPod
	for _, p := range pods {
		if jobOf(p) != run.Name {
			continue
		}
		if pod := describePod(p, run.Reason, claims); pod.State != string(health.PodCompleted) {
			shown = append(shown, pod)
		}
	}
	return shown
}

// jobOf returns the name of the Job that controls a pod, or "".
func jobOf(p logs.ControlledPod) string {
	if ref := metav1.GetControllerOfNoCopy(p.Pod); ref != nil && ref.Kind == "Job" {
		return ref.Name
	}
	return ""
}

// describePod uses a cause with names only if it is part of reported, from which the operator has redacted secrets. The
// API server cannot read secrets, so it cannot redact them.
func describePod(p logs.ControlledPod, reported string, claims []string) apitype.TopologyPod {
	status := health.AssessPod(p.Pod, claims)
	cause := status.GenericCause
	if strings.Contains(reported, status.Cause) {
		cause = status.Cause
	}
	return apitype.TopologyPod{Name: p.Name, State: string(status.State), Cause: cause, Restarts: status.Restarts, CreatedAt: p.CreationTimestamp.UTC()}
}
