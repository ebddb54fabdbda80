package health

import (
	"cmp"
	"math"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// ScheduledRun is a Job that a CronJob controls.
type ScheduledRun struct {
	v1alpha1.JobRun
	Job manifest.Object
	// Stuck is set if it will not finish without intervention.
	Stuck bool
	// WaitFailure is the code of the problem that keeps it from getting past object.WaitContainer, or "".
	WaitFailure string
}

// AssessRuns returns the state of a CronJob's Jobs, oldest first, and when a grace period ends. related are the addon's
// objects, and recorded the runs that were reported last.
func AssessRuns(runs, related manifest.Set, pods []*corev1.Pod, recorded []v1alpha1.JobRun, now time.Time) ([]ScheduledRun, time.Time) {
	grace := &gracePeriods{now: now}
	var out []ScheduledRun
	for _, o := range runs {
		j := jobOf(o, pods, related, grace).withRecordedReason(recorded)
		out = append(out, ScheduledRun{JobRun: j.JobRun, Job: o, Stuck: j.stuck && !j.failing, WaitFailure: j.waitFailure})
	}
	slices.SortFunc(out, func(a, b ScheduledRun) int { return CompareRuns(a.JobRun, b.JobRun) })
	return out, grace.next
}

// CompareRuns orders the runs of one CronJob by age. Times are stored in seconds, so a run that follows a short one can
// have the same start time.
func CompareRuns(a, b v1alpha1.JobRun) int {
	if a.Name == b.Name && a.StartTime.Equal(b.StartTime) {
		return 0
	}
	start := func(run v1alpha1.JobRun) int64 {
		if run.StartTime == nil {
			return 0
		}
		return run.StartTime.Unix()
	}
	finish := func(run v1alpha1.JobRun) int64 {
		if run.FinishTime == nil {
			return math.MaxInt64
		}
		return run.FinishTime.Unix()
	}
	return cmp.Or(cmp.Compare(start(a), start(b)), cmp.Compare(finish(a), finish(b)), cmp.Compare(a.Name, b.Name))
}
