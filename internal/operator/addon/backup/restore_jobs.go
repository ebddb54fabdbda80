package backup

import (
	"context"
	"maps"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// migrator asks the addon controller to run the addon's Jobs on restored data. It uses annotations, which leave the spec alone.
type migrator struct {
	*taskState
	live client.Client
}

// request runs before the addon starts. After a switch back, the Jobs run once more, because they may have failed on the
// restored data. Nothing waits for them then, since the previous data is up to date.
func (r migrator) request(ctx context.Context) error {
	dataOnly := r.task.Spec.DataOnly
	return r.annotate(ctx, func(m *metav1.ObjectMeta) {
		delete(m.Annotations, v1alpha1.AnnotationAwaitsMigration)
		if dataOnly && (!r.aborted() || r.task.Status.Restore.Started) {
			metav1.SetMetaDataAnnotation(m, v1alpha1.AnnotationDataRestoredAt, r.nextRun().UTC().Format(time.RFC3339))
		}
		if dataOnly && !r.aborted() {
			metav1.SetMetaDataAnnotation(m, v1alpha1.AnnotationAwaitsMigration, r.id())
		}
	})
}

// nextRun returns a time after each earlier request, because only a later one runs a Job again.
func (r migrator) nextRun() time.Time {
	latest := v1alpha1.RequestTime(r.addon.Annotations[v1alpha1.AnnotationDataRestoredAt])
	for _, run := range r.addon.Status.Jobs {
		if run.RerunAt != nil {
			latest.Time = later(latest, *run.RerunAt)
		}
	}
	return later(metav1.NewTime(latest.Add(time.Second)), metav1.NewTime(r.now()))
}

// release ends the wait that this task has requested.
func (r migrator) release(ctx context.Context) error {
	return r.annotate(ctx, func(m *metav1.ObjectMeta) {
		if m.Annotations[v1alpha1.AnnotationAwaitsMigration] == r.id() {
			delete(m.Annotations, v1alpha1.AnnotationAwaitsMigration)
		}
	})
}

func (r migrator) annotate(ctx context.Context, edit func(*metav1.ObjectMeta)) error {
	if r.addon == nil {
		return nil
	}
	before := r.addon.DeepCopy()
	edit(&r.addon.ObjectMeta)
	if maps.Equal(before.Annotations, r.addon.Annotations) {
		return nil
	}
	return client.IgnoreNotFound(r.live.Patch(ctx, r.addon, client.MergeFrom(before), client.FieldOwner(fieldManager)))
}
