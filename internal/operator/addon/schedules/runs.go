package schedules

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

var jobKind = batchv1.SchemeGroupVersion.WithKind("Job")

// ActiveRun returns the name of a CronJob's unfinished run, or "". It bypasses the cache.
func (c Scheduler) ActiveRun(ctx context.Context, cronJob metav1.Object) (string, error) {
	var jobs batchv1.JobList
	labels := client.MatchingLabels{v1alpha1.LabelAddon: cronJob.GetLabels()[v1alpha1.LabelAddon]}
	if err := c.Live.List(ctx, &jobs, client.InNamespace(cronJob.GetNamespace()), labels); err != nil {
		return "", apply.RequestError(err, "list Jobs")
	}
	for i := range jobs.Items {
		if job := &jobs.Items[i]; metav1.IsControlledBy(job, cronJob) && schedule.IsActiveRun(job) {
			return job.Name, nil
		}
	}
	return "", nil
}

// rerun starts the requested run, unless Kubernetes has just started one. The request then stays pending.
func (c Scheduler) rerun(ctx context.Context, s *scheduledJob) error {
	active, err := c.ActiveRun(ctx, s.cronJob.Unstructured())
	if err != nil {
		return err
	}
	if active != "" {
		return nil
	}
	job := s.newRun(s.requested.UTC().Format(time.RFC3339), &s.requested)
	return c.createRun(ctx, job, &s.requested)
}

// replace creates the new run first, so that an interruption cannot lose it. The old one has not started.
func (c Scheduler) replace(ctx context.Context, s *scheduledJob, blocked health.ScheduledRun) error {
	job := s.newRun(string(blocked.Job.Unstructured().GetUID()), blocked.RerunAt)
	object.RemoveNetworkWait(job.Tree)
	createErr := c.createRun(ctx, job, blocked.RerunAt)
	if _, rejected := errors.AsType[*rejectedRun](createErr); createErr != nil && !rejected {
		return createErr
	}
	if err := c.deleteRun(ctx, blocked); err != nil {
		return err
	}
	return createErr
}

// newRun returns a Job from the CronJob's template. Its name depends only on cause, so that a retry creates no second one.
func (s *scheduledJob) newRun(cause string, rerunAt *metav1.Time) manifest.Object {
	cronJob := s.cronJob.Unstructured()
	job := s.template().Clone()
	u := job.Unstructured()
	u.SetGroupVersionKind(jobKind)
	u.SetNamespace(cronJob.GetNamespace())
	u.SetName(fmt.Sprintf("%s-r%.4x", cronJob.GetName(), sha256.Sum256([]byte(string(cronJob.GetUID())+cause))))
	u.SetOwnerReferences([]metav1.OwnerReference{{
		APIVersion: cronJob.GetAPIVersion(),
		Kind:       cronJob.GetKind(),
		Name:       cronJob.GetName(),
		UID:        cronJob.GetUID(),
		Controller: new(true),
	}})
	object.Child(job.Tree, "metadata", "annotations")[annotationInstantiate] = "manual"
	unstructured.RemoveNestedField(job.Tree, "spec", "suspend")
	if rerunAt != nil {
		annotations := object.Child(job.Tree, "spec", "template", "metadata", "annotations")
		annotations[v1alpha1.AnnotationRestartedAt] = rerunAt.UTC().Format(time.RFC3339)
	}
	return job
}

func (c Scheduler) createRun(ctx context.Context, job manifest.Object, rerunAt *metav1.Time) error {
	err := c.Client.Create(ctx, job.Unstructured(), client.FieldOwner(fieldManager))
	if client.IgnoreAlreadyExists(err) == nil {
		return nil
	}
	if apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) {
		return &rejectedRun{name: job.ID().Name, reason: apply.RequestReason(err), rerunAt: rerunAt}
	}
	return apply.RequestError(err, "create %s", job.ID())
}

func (c Scheduler) deleteRun(ctx context.Context, run health.ScheduledRun) error {
	job := resources.MetadataOf(run.Job.Unstructured())
	err := c.Client.Delete(ctx, job, client.Preconditions{UID: &job.UID}, client.PropagationPolicy(metav1.DeletePropagationBackground))
	if resources.IgnoreStale(err) != nil {
		return apply.RequestError(err, "delete %s", run.Job.ID())
	}
	return nil
}

// rejectedRun is a run that the cluster refuses to create, as for a quota. It counts as failed, because the schedule would
// stay suspended during retries.
type rejectedRun struct {
	name, reason string
	rerunAt      *metav1.Time
}

func (r *rejectedRun) Error() string {
	return "the cluster rejects the Job: " + cmp.Or(r.reason, "request failed")
}

func (r *rejectedRun) report(status *v1alpha1.ScheduledJob, now time.Time) {
	at := metav1.NewTime(now).Rfc3339Copy()
	status.LastRun = &v1alpha1.JobRun{
		Name:       r.name,
		State:      v1alpha1.JobFailed,
		Reason:     r.Error(),
		StartTime:  &at,
		FinishTime: &at,
		Deleted:    true,
		RerunAt:    r.rerunAt,
	}
	status.FailedRun = status.LastRun.DeepCopy()
	status.RerunAt = cmp.Or(r.rerunAt, status.RerunAt)
}
