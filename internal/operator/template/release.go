package template

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
)

// release removes the instance's fields from a live object, unless it now owns that as a whole. A teardown also keeps those
// whose removal the cluster refuses.
func (po *partialOwner) release(ctx context.Context, desired *render, live manifest.Object) error {
	live, err := po.withManagedFields(ctx, live)
	if err != nil {
		return err
	}
	id := live.QualifiedID()
	written, refusal, err := po.applier.patch(ctx, live, fieldOwnerOf(po.instance).Release(live, slices.Contains(desired.ids, id)))
	if err != nil {
		return err
	}
	if refusal == nil {
		po.history.patched[id] = appliedFields{Write: lastwrite.Of(written.Unstructured())}
		return nil
	}
	if po.instance.DeletionTimestamp == nil {
		return errors.New(refusal.String())
	}
	po.events.record(corev1.EventTypeWarning, "ReleaseRefused", "left the fields in place: "+refusal.String())
	_, _, err = po.applier.patch(ctx, live, fieldOwnerOf(po.instance).Release(live, true))
	return err
}
