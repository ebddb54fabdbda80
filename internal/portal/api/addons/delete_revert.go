package addons

import (
	"context"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/telemetry"
)

// annotationChanges maps the annotations that a removal sets to their values.
type annotationChanges map[string]annotationChange

type annotationChange struct{ before, after string }

// changedAnnotations returns the annotations that were set on a resource since it was read.
func changedAnnotations(r *cluster.Resource) annotationChanges {
	changes := annotationChanges{}
	for key, after := range r.Object.GetAnnotations() {
		if before := r.Addon.Annotations[key]; before != after {
			changes[key] = annotationChange{before, after}
		}
	}
	return changes
}

// add records the changes of a later attempt, which may have replaced those of an earlier one.
func (c annotationChanges) add(later annotationChanges) {
	for key, change := range later {
		if earlier, ok := c[key]; ok && earlier.after == change.before {
			change.before = earlier.before
		}
		c[key] = change
	}
}

// revert restores each annotation that nothing else has changed since, and reports whether there was one.
func (c annotationChanges) revert(r *cluster.Resource) (reverted bool) {
	for key, change := range c {
		if r.Addon.Annotations[key] == change.after {
			r.SetAnnotation(key, change.before)
			reverted = true
		}
	}
	return reverted
}

// revertAnnotations undoes the write of a removal that failed, so that it does not decide a later deletion, such as a prune.
// The operator then corrects the finalizers. A deletion that is still in flight fails on its resourceVersion.
func (s *Service) revertAnnotations(ctx context.Context, name string, uid types.UID, written annotationChanges) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.Cluster.Timing.Timeouts.UndoRemoval)
	defer cancel()

	err := retry.RetryOnConflict(retry.DefaultRetry, func() error {
		r, err := s.Cluster.Get(ctx, name)
		if err != nil {
			return err
		}
		wasDeleted := r.Addon.UID != uid || r.Addon.DeletionTimestamp != nil
		if wasDeleted || !written.revert(r) {
			return nil
		}
		return s.Cluster.Save(ctx, r)
	})
	if err != nil && fault.CodeOf(err) != fault.NotFound {
		s.Cluster.Log.WarnContext(ctx, "a failed removal may have changed the annotations removal, keep-data and keep-values",
			telemetry.KeyAddon, name, "reason", cluster.Fault(err, "restore the annotations").Error())
	}
}
