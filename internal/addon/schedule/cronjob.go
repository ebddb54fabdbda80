package schedule

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// maxNameLength leaves room for the suffix that Kubernetes appends to the name of each run.
const maxNameLength = 52

// CronJobName returns the name of a Job's CronJob. A name that is too long ends with a hash instead.
func CronJobName(job string) string {
	if len(job) <= maxNameLength {
		return job
	}
	suffix := fmt.Sprintf("-%.4x", sha256.Sum256([]byte(job)))
	return strings.TrimRight(job[:maxNameLength-len(suffix)], "-.") + suffix
}

// IsScheduled reports whether a rendered object is a Job with a schedule.
func IsScheduled(o manifest.Object) bool {
	id := o.ID()
	return id.APIVersion == "batch/v1" && id.Kind == "Job" && annotations(o)[v1alpha1.AnnotationSchedule] != nil
}

// CronJobs returns rendered objects with a CronJob in place of each Job that has a schedule.
func CronJobs(rendered manifest.Set) manifest.Set {
	out := slices.Clone(rendered)
	for i, o := range out {
		if IsScheduled(o) {
			out[i] = cronJob(o.Clone())
		}
	}
	return out
}

// cronJob omits spec.suspend, which the operator sets apart from the chart. It keeps the newest run of each result, for
// the logs and so that the operator finds the result after a downtime.
func cronJob(job manifest.Object) manifest.Object {
	name := job.ID().Name
	expression, _ := annotations(job)[v1alpha1.AnnotationSchedule].(string)
	zone, _ := annotations(job)[v1alpha1.AnnotationTimeZone].(string)

	metadata := map[string]any{
		"name":        CronJobName(name),
		"annotations": map[string]any{v1alpha1.AnnotationScheduledJob: name},
	}
	runAnnotations := annotations(job)
	delete(runAnnotations, v1alpha1.AnnotationSchedule)
	delete(runAnnotations, v1alpha1.AnnotationTimeZone)
	runMetadata := map[string]any{"annotations": runAnnotations}
	if labels := values.At[map[string]any](job.Tree, "metadata", "labels"); labels != nil {
		metadata["labels"] = labels
		runMetadata["labels"] = maps.Clone(labels)
	}

	return manifest.Object{Source: job.Source, Tree: map[string]any{
		"apiVersion": "batch/v1",
		"kind":       manifest.CronJobKind,
		"metadata":   metadata,
		"spec": map[string]any{
			"schedule":                   expression,
			"timeZone":                   cmp.Or(zone, DefaultTimeZone),
			"concurrencyPolicy":          string(batchv1.ForbidConcurrent),
			"successfulJobsHistoryLimit": int64(1),
			"failedJobsHistoryLimit":     int64(1),
			"jobTemplate":                map[string]any{"metadata": runMetadata, "spec": job.Tree["spec"]},
		},
	}}
}

// Of returns the schedule and the time zone of a CronJob.
func Of(cronJob manifest.Object) (expression, timeZone string) {
	return values.At[string](cronJob.Tree, "spec", "schedule"), values.At[string](cronJob.Tree, "spec", "timeZone")
}

// Runs returns those of the Jobs that a live CronJob controls.
func Runs(cronJob manifest.Object, jobs manifest.Set) (runs manifest.Set) {
	for _, job := range jobs {
		if metav1.IsControlledBy(job.Unstructured(), cronJob.Unstructured()) {
			runs = append(runs, job)
		}
	}
	return runs
}

// IsActiveRun reports whether a CronJob controls a Job that has neither completed nor failed.
func IsActiveRun(job *batchv1.Job) bool {
	controller := metav1.GetControllerOfNoCopy(job)
	if controller == nil || controller.Kind != manifest.CronJobKind {
		return false
	}
	return !slices.ContainsFunc(job.Status.Conditions, func(c batchv1.JobCondition) bool {
		return c.Status == corev1.ConditionTrue && (c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed)
	})
}

func annotations(o manifest.Object) map[string]any {
	return values.At[map[string]any](o.Tree, "metadata", "annotations")
}
