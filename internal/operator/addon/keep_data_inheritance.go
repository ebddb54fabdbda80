package addon

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
)

// passesOnKeepData reports whether a user, and not just the addon's removal, asked to keep its data.
func passesOnKeepData(a *v1alpha1.ZaentrumAddon) bool {
	return a.AsksToKeepData() && a.Annotations[v1alpha1.AnnotationKeepDataOnce] != "true"
}

// inheritsKeepData reports whether a new addon gets the annotation keep-data of its predecessor, which may be nil.
func inheritsKeepData(a *v1alpha1.ZaentrumAddon, predecessor *v1alpha1.KeptRevision) bool {
	if predecessor == nil || !predecessor.KeepData {
		return false
	}
	return a.Annotations[v1alpha1.AnnotationInherit] == "true" && a.Annotations[v1alpha1.AnnotationKeepData] == ""
}

// inheritKeepData sets the annotation just before the first apply. Set earlier, it would make a canceled install keep
// its secret inputs.
func (r *reconciler) inheritKeepData(ctx context.Context, a *v1alpha1.ZaentrumAddon, predecessor *v1alpha1.KeptRevision) error {
	if !inheritsKeepData(a, predecessor) {
		return nil
	}
	patched := a.DeepCopy()
	metav1.SetMetaDataAnnotation(&patched.ObjectMeta, v1alpha1.AnnotationKeepData, "true")
	if err := r.client.Patch(ctx, patched, operator.OptimisticPatch(a)); err != nil {
		return fmt.Errorf("inherit %s: %w", v1alpha1.AnnotationKeepData, err)
	}
	a.ObjectMeta = patched.ObjectMeta
	r.state(a).recordWrite(a, r.now())

	_, err := r.syncFinalizers(ctx, a, nil)
	return err
}
