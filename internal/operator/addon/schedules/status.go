package schedules

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
)

// status reports the schedule. It continues the recorded status, because Jobs can be deleted.
func (s *scheduledJob) status(reason v1alpha1.SuspendReason) v1alpha1.ScheduledJob {
	out := *s.recorded.DeepCopy()
	out.Name = jobName(s.cronJob)
	out.CronJobUID = s.cronJob.Unstructured().GetUID()
	out.Schedule, out.TimeZone = schedule.Of(s.cronJob)
	out.SuspendedFor = reason
	out.RerunAt = s.rerunAt()
	out.NextRunTime = nil
	if due := s.nextRunTime(); !due.IsZero() {
		out.NextRunTime = &metav1.Time{Time: due}
	}

	s.markDeleted(out.LastRun)
	s.markDeleted(out.FailedRun)
	for _, run := range s.runs {
		record(&out, run)
	}
	return out
}

// markDeleted updates a recorded run whose Job no longer exists.
func (s *scheduledJob) markDeleted(recorded *v1alpha1.JobRun) {
	isSame := func(run health.ScheduledRun) bool { return health.CompareRuns(run.JobRun, *recorded) == 0 }
	if recorded == nil || slices.ContainsFunc(s.runs, isSame) {
		return
	}
	if recorded.Active() {
		recorded.State = v1alpha1.JobFailed
		recorded.Reason = cmp.Or(recorded.Reason, "ended before it finished")
	}
	recorded.Deleted = true
}

// record adds a run to a status, unless that already reflects a later one.
func record(status *v1alpha1.ScheduledJob, run health.ScheduledRun) {
	if last := status.LastRun; last != nil && run.StartTime.Before(last.StartTime) {
		return
	}

	reported := run.JobRun
	reported.Run = "" // a digest of the template could confirm a guess of a value
	status.LastRun = &reported

	failing := run.State == v1alpha1.JobFailed || run.Stuck
	switch {
	case run.State == v1alpha1.JobComplete:
		status.FailedRun = nil
	case failing && run.WaitFailure == "": // otherwise it is replaced
		status.FailedRun = reported.DeepCopy()
	}
}

// recordedRuns returns the runs in a status, from which a failure keeps its cause after its pods are deleted.
func recordedRuns(status v1alpha1.ScheduledJob, live manifest.Set) (runs []v1alpha1.JobRun) {
	for _, job := range live {
		if status.LastRun != nil && status.LastRun.Name == job.ID().Name {
			run := *status.LastRun
			run.Run = annotation(job, v1alpha1.AnnotationRun)
			runs = append(runs, run)
		}
	}
	return runs
}
