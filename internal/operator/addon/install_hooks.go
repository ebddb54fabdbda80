package addon

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// existingData returns what decides whether the install hooks of a wrapped chart run. inherited may be nil.
func (r *planner) existingData(ctx context.Context, a *v1alpha1.ZaentrumAddon, inherited *kept.Record) (data engine.ExistingData, err error) {
	specRestored := specManager(a) == v1alpha1.RestoreFieldManager || r.backups.Restores(a)
	dataRestored := a.Annotations[v1alpha1.AnnotationDataRestoredAt] != "" && len(a.Status.History) > 0
	data.Restored = specRestored || dataRestored
	for _, revision := range a.Status.History {
		if revision.Ready {
			data.HealthyCharts = append(data.HealthyCharts, revision.ChartName)
		}
	}

	data.Kept, data.PendingJobs, err = inherited.Continues(ctx, r.live, a, func(ref servicesv1.Ref) (*servicesv1.Service, error) {
		service, err := r.getService(ctx, a.Namespace, ref)
		if isMissingService(err) {
			return nil, nil
		}
		return service, err
	})
	if apierrors.IsForbidden(err) { // the data is not known to be new
		data.Kept = true
		return data, nil
	}
	return data, err
}

// recordCompletedJobs updates the record's pending install hooks before the status reports a Job as complete. It does
// not wait for a plan or a finalizer: the addon may be suspended, and one with only a database has no finalizer.
func (r *reconciler) recordCompletedJobs(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	key := client.ObjectKeyFromObject(a)
	jobs, err := resources.Cached(ctx, r.client, key, "Job")
	if err != nil {
		return err
	}
	var completed []string
	for _, job := range jobs {
		run := health.RunOf(job)
		reported := slices.ContainsFunc(a.Status.Jobs, func(j v1alpha1.JobRun) bool { return j.Name == run.Name && j.State == run.State })
		if run.State == v1alpha1.JobComplete && !reported && metav1.IsControlledBy(job.Unstructured(), a) {
			completed = append(completed, run.Name)
		}
	}
	if len(completed) == 0 {
		return nil
	}
	return r.recordStore(key).CompleteJobs(ctx, completed)
}
