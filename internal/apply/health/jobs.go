package health

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply/object"
	"zaentrum.io/zae/internal/manifest"
)

const (
	podCreationGrace = 30 * time.Second // covers a controller's first few retries
	jobStartGrace    = 10 * time.Minute // the default progress deadline of a Deployment; Jobs have none
)

// FinishedRuns returns the runs that completed or failed. These stay on record after their Job is deleted.
func FinishedRuns(runs []v1alpha1.JobRun) []v1alpha1.JobRun {
	return slices.DeleteFunc(slices.Clone(runs), func(j v1alpha1.JobRun) bool {
		return j.Run == "" || j.State != v1alpha1.JobComplete && j.State != v1alpha1.JobFailed
	})
}

// RunOf returns the run of a live Job, without regard to its pods.
func RunOf(o manifest.Object) v1alpha1.JobRun { return jobOf(o, nil, nil, &gracePeriods{}).JobRun }

type job struct {
	v1alpha1.JobRun
	stuck bool // it will not finish without intervention
}

// jobs returns the runs of live Jobs and the recorded runs of deleted ones, sorted by name.
func jobs(live manifest.Set, pods []*corev1.Pod, recorded []v1alpha1.JobRun, grace *gracePeriods) []job {
	var out []job
	for _, o := range live {
		if object.IsJob(o) {
			out = append(out, jobOf(o, pods, live, grace).withRecordedReason(recorded))
		}
	}
	for _, r := range recorded {
		if !slices.ContainsFunc(out, func(now job) bool { return now.Name == r.Name || now.Run == r.Run }) {
			r.Deleted = true
			out = append(out, job{JobRun: r})
		}
	}
	slices.SortStableFunc(out, func(a, b job) int { return cmp.Compare(a.Name, b.Name) })
	return out
}

func jobOf(o manifest.Object, pods []*corev1.Pod, live manifest.Set, grace *gracePeriods) job {
	u := o.Unstructured()
	j := job{JobRun: v1alpha1.JobRun{
		Name: u.GetName(), State: v1alpha1.JobRunning, Run: u.GetAnnotations()[v1alpha1.AnnotationRun],
		StartTime: timeOf(object.Map(o.Tree["metadata"])["creationTimestamp"]),
	}}
	status := object.Map(o.Tree["status"])
	pods = filter(pods, func(p *corev1.Pod) bool {
		ref := controller(p)
		return ref.Kind == "Job" && ref.Name == j.Name && ref.UID == u.GetUID()
	})
	worst := worstProblem(pods, live)
	complete := condition(u, "Complete")
	failed := condition(u, "Failed")
	suspended, _, _ := unstructured.NestedBool(u.Object, "spec", "suspend")
	started := timeOf(status["startTime"]) // reset when a suspended Job resumes
	noPods := len(pods) == 0 && intAt(u, 0, "status", "active")+intAt(u, 0, "status", "succeeded")+intAt(u, 0, "status", "failed") == 0
	switch {
	case complete.status == "True":
		// The two timestamps can differ by a second, and an external controller may set only the condition.
		j.State, j.FinishTime = v1alpha1.JobComplete, cmp.Or(timeOf(status["completionTime"]), complete.since)
	case failed.status == "True":
		j.State, j.FinishTime, j.Reason = v1alpha1.JobFailed, failed.since, failed.reason
		if worst.severity == jobPodFailed {
			j.Reason = cmp.Or(j.Reason, "Failed") + ": " + worst.text
		}
	case suspended:
		j.State = v1alpha1.JobSuspended
	case worst.severity > starting:
		j.Reason = worst.text
		// A Job with failing or crashing pods fails by itself when it reaches its backoff limit.
		endsByItself := worst.severity == jobPodFailed || worst.severity == crashLooping
		j.stuck = worst.permanent || !endsByItself && started != nil && grace.expired(started.Time, jobStartGrace)
	case noPods && started != nil && intAt(u, 1, "spec", "parallelism") > 0 && grace.expired(started.Time, podCreationGrace):
		// Jobs have no ReplicaFailure condition; the cause is only in an event.
		j.stuck, j.Reason = true, "FailedCreate: no pod has been created: see kubectl describe job "+j.Name
	}
	return j
}

// withRecordedReason keeps the detailed failure reason after the pods that explained it are deleted.
func (j job) withRecordedReason(recorded []v1alpha1.JobRun) job {
	for _, r := range recorded {
		if r.Run == j.Run && r.State == j.State && strings.HasPrefix(r.Reason, j.Reason) {
			j.Reason = r.Reason
		}
	}
	return j
}

func (j job) health() (State, string) {
	text := "Job/" + j.Name
	switch {
	case j.State == v1alpha1.JobFailed:
		text += " failed"
		if j.Reason != "" {
			text += " (" + j.Reason + ")"
		}
		if j.Deleted {
			text += " and was deleted; it runs again when it changes"
		}
		return Degraded, text
	case j.stuck:
		return Degraded, text + ": " + j.Reason
	}
	return Ready, ""
}
