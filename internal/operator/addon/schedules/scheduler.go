package schedules

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	batchv1apply "k8s.io/client-go/applyconfigurations/batch/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Scheduler carries out the decisions about schedules.
type Scheduler struct {
	Client client.Client
	// Live reads from the API server.
	Live client.Reader
	Now  func() time.Time
}

// Observation is the cached state of an addon.
type Observation struct {
	Addon    *v1alpha1.ZaentrumAddon
	Activity Activity
	// Owned are the objects that the addon controls, including its CronJobs.
	Owned manifest.Set
	// Jobs, Claims and Pods are those with the addon's label.
	Jobs, Claims manifest.Set
	Pods         []*corev1.Pod
}

// Result is the outcome of Sync.
type Result struct {
	Schedules []v1alpha1.ScheduledJob
	// Replaced lists the runs that were started again without zae's init container.
	Replaced []health.ScheduledRun
	// RecheckAt, unless zero, is when to sync again. No watch event marks that moment.
	RecheckAt time.Time
}

func (r *Result) recheck(at time.Time) {
	if !at.IsZero() && (r.RecheckAt.IsZero() || at.Before(r.RecheckAt)) {
		r.RecheckAt = at
	}
}

// Sync suspends or resumes each schedule, and starts and deletes runs. The result is complete even with an error.
func (c Scheduler) Sync(ctx context.Context, o Observation) (Result, error) {
	var result Result
	var errs []error
	for _, cronJob := range o.Owned {
		if !cronJob.IsCronJob() || cronJob.IsTerminating() {
			continue
		}

		s, graceEnd := o.observe(cronJob, c.Now())
		act := next(o.Activity, s, c.Now())
		status := s.status(act.suspendFor)
		err := c.execute(ctx, s, act)
		if rejected, ok := errors.AsType[*rejectedRun](err); ok {
			rejected.report(&status, c.Now())
			result.recheck(c.Now()) // to resume the schedule
			err = nil
		}
		errs = append(errs, err)

		if act.replace != nil {
			result.Replaced = append(result.Replaced, *act.replace)
		}
		result.Schedules = append(result.Schedules, status)
		result.recheck(graceEnd)
		result.recheck(act.retryAt)
	}
	slices.SortFunc(result.Schedules, func(a, b v1alpha1.ScheduledJob) int { return cmp.Compare(a.Name, b.Name) })
	return result, errors.Join(errs...)
}

// observe returns the state of one schedule, and when a grace period of its runs ends.
func (o Observation) observe(cronJob manifest.Object, now time.Time) (_ *scheduledJob, graceEnd time.Time) {
	name := jobName(cronJob)
	s := &scheduledJob{cronJob: cronJob, requested: v1alpha1.RequestTime(o.Addon.Annotations[v1alpha1.AnnotationRerunPrefix+name])}

	// The name may be redacted, and the CronJob may have been recreated.
	i := slices.IndexFunc(o.Addon.Status.Schedules, func(recorded v1alpha1.ScheduledJob) bool {
		return recorded.Name == name || recorded.CronJobUID == cronJob.Unstructured().GetUID()
	})
	if i >= 0 {
		s.recorded = o.Addon.Status.Schedules[i]
	} else if !s.requested.IsZero() { // a request from before the schedule, as in a restored addon
		s.recorded.RerunAt = new(s.requested)
	}

	for _, claim := range o.Claims {
		if claim.IsTerminating() {
			s.deletedClaims = append(s.deletedClaims, claim.ID().Name)
		}
	}

	jobs := schedule.Runs(cronJob, o.Jobs)
	s.runs, graceEnd = health.AssessRuns(jobs, o.Owned, o.Pods, recordedRuns(s.recorded, jobs), now)
	return s, graceEnd
}

func (c Scheduler) execute(ctx context.Context, s *scheduledJob, act action) error {
	starts := act.rerun || act.replace != nil
	if starts || !s.isSuspendedFor(act.suspendFor) { // the cache may not show that the schedule was just resumed
		if err := c.setSuspension(ctx, s.cronJob.Unstructured(), act.suspendFor); err != nil {
			return err
		}
	}

	for _, run := range act.remove {
		if err := c.deleteRun(ctx, run); err != nil {
			return err
		}
	}

	switch {
	case act.rerun:
		return c.rerun(ctx, s)
	case act.replace != nil:
		return c.replace(ctx, s, *act.replace)
	}
	return nil
}

// Suspend suspends the addon's schedules ahead of an activity that its status does not show yet. It bypasses the cache,
// and returns the CronJobs.
func (c Scheduler) Suspend(ctx context.Context, a *v1alpha1.ZaentrumAddon, reason v1alpha1.SuspendReason) ([]batchv1.CronJob, error) {
	var list batchv1.CronJobList
	if err := c.Live.List(ctx, &list, client.InNamespace(a.Namespace), client.MatchingLabels{v1alpha1.LabelAddon: a.Name}); err != nil {
		return nil, apply.RequestError(err, "list CronJobs")
	}
	cronJobs := slices.DeleteFunc(list.Items, func(cronJob batchv1.CronJob) bool { return !metav1.IsControlledBy(&cronJob, a) })
	for i := range cronJobs {
		if ptr.Deref(cronJobs[i].Spec.Suspend, false) {
			continue
		}
		if err := c.setSuspension(ctx, &cronJobs[i], reason); err != nil {
			return nil, err
		}
	}
	return cronJobs, nil
}

// fieldManager owns spec.suspend, so that applying the chart neither changes it nor reports it as drift.
const fieldManager = "zaentrum-addon-schedule"

func (c Scheduler) setSuspension(ctx context.Context, cronJob metav1.Object, reason v1alpha1.SuspendReason) error {
	config := batchv1apply.CronJob(cronJob.GetName(), cronJob.GetNamespace()).
		WithUID(cronJob.GetUID()).
		WithAnnotations(map[string]string{v1alpha1.AnnotationSuspendedFor: string(reason)}).
		WithSpec(batchv1apply.CronJobSpec().WithSuspend(reason != ""))
	err := c.Client.Apply(ctx, config, client.FieldOwner(fieldManager), client.ForceOwnership)
	if err != nil {
		return apply.RequestError(err, "suspend or resume CronJob/%s", cronJob.GetName())
	}
	return nil
}
