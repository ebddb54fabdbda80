package addon

import (
	"context"
	"fmt"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
)

// endConfirmations limits the addon's confirmed deletions to those of the plan that is about to be applied. It runs before
// the apply, so that no failure can leave a confirmation for a PVC that is in use again.
func (r *reconciler) endConfirmations(ctx context.Context, a *v1alpha1.ZaentrumAddon, next *v1alpha1.Plan) error {
	confirmed := a.ConfirmedDeletions()
	remaining := slices.DeleteFunc(slices.Clone(next.DeletesData), func(claim v1alpha1.ObjectRef) bool {
		return !slices.Contains(confirmed, claim.Name)
	})
	value := v1alpha1.FormatConfirmedDeletions(a.UID, a.Generation, remaining)
	if value == a.Annotations[v1alpha1.AnnotationConfirmedDeletions] {
		return nil
	}

	patched := a.DeepCopy()
	if value == "" {
		delete(patched.Annotations, v1alpha1.AnnotationConfirmedDeletions)
	} else {
		patched.Annotations[v1alpha1.AnnotationConfirmedDeletions] = value
	}
	if err := r.client.Patch(ctx, patched, operator.OptimisticPatch(a)); err != nil {
		return fmt.Errorf("update the confirmed deletions: %w", err)
	}
	a.ObjectMeta = patched.ObjectMeta
	r.state(a).recordWrite(a, r.now())
	return nil
}
