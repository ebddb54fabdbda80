package schedules

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// scheduledJob is the observed state of one schedule.
type scheduledJob struct {
	cronJob manifest.Object
	runs    []health.ScheduledRun // oldest first
	// recorded is what the addon's status reported last.
	recorded v1alpha1.ScheduledJob
	// requested is the time of the last rerun request, or zero.
	requested metav1.Time
	// deletedClaims names the addon's terminating PVCs.
	deletedClaims []string
}

// annotationInstantiate is "manual" on a run that was not started by the schedule. kubectl create job --from sets it too.
const annotationInstantiate = "cronjob.kubernetes.io/instantiate"

func annotation(o manifest.Object, key string) string {
	return values.At[string](o.Tree, "metadata", "annotations", key)
}

func isActive(run health.ScheduledRun) bool { return run.Active() }

func isActiveManualRun(run health.ScheduledRun) bool {
	return run.Active() && annotation(run.Job, annotationInstantiate) == "manual"
}

func isSuspended(cronJob manifest.Object) bool {
	return values.At[bool](cronJob.Tree, "spec", "suspend")
}

// jobName returns the name of the chart's Job.
func jobName(cronJob manifest.Object) string {
	return cmp.Or(annotation(cronJob, v1alpha1.AnnotationScheduledJob), cronJob.ID().Name)
}

func (s *scheduledJob) suspended() bool { return isSuspended(s.cronJob) }

// isSuspendedFor reports whether the CronJob already shows a decision.
func (s *scheduledJob) isSuspendedFor(reason v1alpha1.SuspendReason) bool {
	stored := values.At[any](s.cronJob.Tree, "metadata", "annotations", v1alpha1.AnnotationSuspendedFor)
	return stored == string(reason) && s.suspended() == (reason != "")
}

// suspendedByChart reports whether the Job has spec.suspend. Its runs would never finish, and so block the later ones.
func (s *scheduledJob) suspendedByChart() bool { return isSuspended(s.cronJob.AsJob()) }

func (s *scheduledJob) template() manifest.Object {
	return manifest.Object{Tree: values.At[map[string]any](s.cronJob.Tree, "spec", "jobTemplate")}
}

// rerunAt returns the time of the last request whose run has been seen, or nil.
func (s *scheduledJob) rerunAt() *metav1.Time {
	latest := s.recorded.RerunAt
	for _, run := range s.runs {
		if latest == nil || latest.Before(run.RerunAt) {
			latest = run.RerunAt
		}
	}
	return latest
}

func (s *scheduledJob) rerunPending() bool {
	applied := s.rerunAt()
	return !s.requested.IsZero() && (applied == nil || applied.Before(&s.requested))
}

// blockedRun returns the last run if zae's init container keeps it from starting, or nil.
func (s *scheduledJob) blockedRun() *health.ScheduledRun {
	if len(s.runs) == 0 {
		return nil
	}
	last := &s.runs[len(s.runs)-1]
	if last.WaitFailure == "" {
		return nil
	}
	return last
}

// obsoleteRuns returns the runs that only keep something else from happening.
func (s *scheduledJob) obsoleteRuns() (obsolete []health.ScheduledRun) {
	isDeleted := func(claim string) bool { return slices.Contains(s.deletedClaims, claim) }
	for i, run := range s.runs {
		replaced := run.WaitFailure != "" && i < len(s.runs)-1
		// The change may be the fix, and no later run starts while this one is active.
		outdated := run.Stuck && run.Run != annotation(s.template(), v1alpha1.AnnotationRun)
		// Kubernetes does not delete a PVC while any pod mounts it, even one that has exited.
		holdsClaim := !run.Active() && slices.ContainsFunc(object.MountedClaims(run.Job), isDeleted)
		if replaced || outdated || holdsClaim {
			obsolete = append(obsolete, run)
		}
	}
	return obsolete
}

// nextRunTime returns the first scheduled time that Kubernetes has not started a run for, or zero.
func (s *scheduledJob) nextRunTime() time.Time {
	since, err := time.Parse(time.RFC3339, values.At[string](s.cronJob.Tree, "status", "lastScheduleTime"))
	if err != nil { // it has not run yet
		since = s.cronJob.Unstructured().GetCreationTimestamp().Time
	}
	expression, zone := schedule.Of(s.cronJob)
	return schedule.Next(expression, zone, since)
}
