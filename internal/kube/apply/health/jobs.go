package health

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

const (
	podCreationGrace = 30 * time.Second // covers a controller's first few retries
	jobStartGrace    = 10 * time.Minute // the default progress deadline of a Deployment; Jobs have none
)

// FinishedRuns returns the runs that completed or failed. These stay on record after their Job is deleted.
func FinishedRuns(runs []v1alpha1.JobRun) []v1alpha1.JobRun {
	return slices.DeleteFunc(slices.Clone(runs), func(j v1alpha1.JobRun) bool {
		finished := j.State == v1alpha1.JobComplete || j.State == v1alpha1.JobFailed
		return j.Run == "" || !finished
	})
}

// RunOf returns the run of a live Job, without regard to its pods.
func RunOf(o manifest.Object) v1alpha1.JobRun { return jobOf(o, nil, nil, &gracePeriods{}).JobRun }

type job struct {
	v1alpha1.JobRun
	stuck bool // it will not complete without intervention
	// unexplained is set if the pods that could explain a failure may have been deleted.
	unexplained bool
	failing     bool // the controller has decided to fail it, and waits for its pods to terminate
	// waitFailure is the code of the problem that keeps it from getting past object.WaitContainer.
	waitFailure string
}

// jobs returns the runs of live Jobs and the recorded runs of deleted ones, sorted by name.
func jobs(live manifest.Set, pods []*corev1.Pod, recorded []v1alpha1.JobRun, grace *gracePeriods) []job {
	var out []job
	for _, o := range live {
		if object.IsJob(o) {
			out = append(out, jobOf(o, pods, live, grace).withRecordedReason(recorded))
		}
	}
	for _, r := range FinishedRuns(recorded) {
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
	j := job{
		Name:      u.GetName(),
		State:     v1alpha1.JobRunning,
		Run:       u.GetAnnotations()[v1alpha1.AnnotationRun],
		StartTime: timeOf(object.Map(o.Tree["metadata"])["creationTimestamp"]),
		RerunAt:   restartedAt(o),
	}

	status := object.Map(o.Tree["status"])
	pods = podsOfJob(u, pods)

	worst := worstProblem(pods, live)
	if slices.ContainsFunc(pods, isRunning) { // the command does start
		worst.permanent = worstProblem(filter(pods, isActive), live).permanent
	}

	complete := condition(u, "Complete")
	failed := condition(u, "Failed")
	suspended, _, _ := unstructured.NestedBool(u.Object, "spec", "suspend")
	started := timeOf(status["startTime"]) // reset when a suspended Job resumes
	counted := intAt(u, 0, "status", "active") + intAt(u, 0, "status", "succeeded") + intAt(u, 0, "status", "failed")
	awaitsFirstPod := len(pods) == 0 && counted == 0 && intAt(u, 1, "spec", "parallelism") > 0
	activeFor := func(period time.Duration) bool { return started != nil && grace.expired(started.Time, period) }
	j.failing = condition(u, "FailureTarget").status == "True"
	if complete.status != "True" && failed.status != "True" && !j.failing {
		worst = worse(worst, diagnoseStartup(podSpecOf(u), pods, live, grace))
	}

	if complete.status != "True" && object.NetworkWait(o.Tree) != nil {
		j.waitFailure = diagnoseWait(pods)
		if awaitsFirstPod && !suspended && failed.status != "True" && activeFor(waitAdmissionGrace) { // admission may refuse its image
			j.waitFailure = codes[createFailed]
		}
	}

	switch {
	case complete.status == "True":
		// The two timestamps can differ by a second, and an external controller may set only the condition.
		j.State = v1alpha1.JobComplete
		j.FinishTime = cmp.Or(timeOf(status["completionTime"]), complete.since)
	case failed.status == "True":
		j.State = v1alpha1.JobFailed
		j.FinishTime = failed.since
		j.Reason = failed.reason
		j.unexplained = worst.severity <= starting
		if !j.unexplained {
			j.Reason = failureReason(j.Reason, cmp.Or(worst.exit, worst.text)) // the Job controller deletes a crashing pod and its logs
		}
	case suspended:
		j.State = v1alpha1.JobSuspended
	case worst.severity > starting:
		j.Reason = worst.text + worst.advice
		j.LastExit = worst.exit
		// A Job with failing or crashing pods fails by itself when it reaches its backoff limit.
		endsByItself := worst.severity == podFailed || worst.severity == crashLooping
		j.stuck = worst.permanent || j.failing || (!endsByItself && activeFor(jobStartGrace))
	case awaitsFirstPod && activeFor(podCreationGrace):
		// Jobs have no ReplicaFailure condition; the cause is only in an event.
		j.stuck = true
		j.Reason = "FailedCreate: no pod has been created: see kubectl describe job " + j.Name
	default:
		j.unexplained = !slices.ContainsFunc(pods, isActive) && (j.failing || intAt(u, 0, "status", "active") == 0)
	}

	return j
}

func podsOfJob(job *unstructured.Unstructured, pods []*corev1.Pod) []*corev1.Pod {
	return filter(pods, func(p *corev1.Pod) bool {
		ref := controller(p)
		return ref.Kind == "Job" && ref.Name == job.GetName() && ref.UID == job.GetUID()
	})
}

// HasSucceeded reports whether the one pod that a Job needs has succeeded. The Job controller records that a second later.
func HasSucceeded(job manifest.Object, pods []*corev1.Pod) bool {
	u := job.Unstructured()
	failed := condition(u, "FailureTarget").status == "True" || condition(u, "Failed").status == "True"
	if failed || intAt(u, 0, "spec", "completions") != 1 {
		return false
	}
	return slices.ContainsFunc(podsOfJob(u, pods), func(p *corev1.Pod) bool {
		return p.Status.Phase == corev1.PodSucceeded && p.DeletionTimestamp == nil // a deleted pod may exit with 0 halfway
	})
}

// failureReason joins the reason of a Job's Failed condition with its cause.
func failureReason(condition, cause string) string { return cmp.Or(condition, "Failed") + ": " + cause }

// withRecordedReason keeps the cause of a failure after the pods that explained it are deleted.
func (j job) withRecordedReason(recorded []v1alpha1.JobRun) job {
	i := slices.IndexFunc(recorded, func(r v1alpha1.JobRun) bool {
		sameRun := r.Name == j.Name && r.Run == j.Run && r.StartTime.Equal(j.StartTime)
		return sameRun && r.Reason != ""
	})
	if i < 0 || !j.unexplained {
		return j
	}
	r := recorded[i]
	// The reason of an unexplained Job is empty, or Kubernetes' own, such as BackoffLimitExceeded.
	sameCondition := strings.HasPrefix(r.Reason, j.Reason)
	switch {
	case r.State == j.State && sameCondition:
		j.Reason = r.Reason
		j.LastExit = r.LastExit
		j.stuck = j.stuck || j.failing
	case r.State == v1alpha1.JobRunning && j.State == v1alpha1.JobFailed:
		j.Reason = failureReason(j.Reason, cmp.Or(r.LastExit, r.Reason))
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
		return Degraded, text + ": " + cmp.Or(j.LastExit, j.Reason)
	}
	return Ready, ""
}
