package apply

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/manifest"
)

// Prune deletes owned objects that are no longer desired, in reverse apply order, and returns them. It deletes only
// objects that the owner controls and that have the OwnerLabel and PruneLabels. Call it after a complete Apply.
func (c *Cluster) Prune(ctx context.Context, o Owner, desired []manifest.ID, obs *Observation) ([]manifest.ID, error) {
	var pruned []manifest.ID
	for _, obj := range slices.Backward(obs.Owned) {
		id := obj.ID()
		if slices.Contains(desired, id) {
			continue
		}
		deleted, err := c.pruneOne(ctx, o, id, obj.Unstructured())
		if err != nil {
			return pruned, err
		}
		if deleted {
			pruned = append(pruned, id)
		}
	}
	return pruned, nil
}

// pruneTries limits the attempts to delete an object that keeps changing.
const pruneTries = 5

func (c *Cluster) pruneOne(ctx context.Context, o Owner, id manifest.ID, u client.Object) (bool, error) {
	for try := 1; ; try++ {
		if !c.prunable(o, id, u) {
			return false, nil
		}
		err := c.remove(ctx, o, id, u, true)
		if err == nil {
			return true, nil
		}
		if fault.CodeOf(err) != fault.Conflict || try == pruneTries {
			return false, err
		}
		// The object changed, so check its labels and owner again.
		head := &metav1.PartialObjectMetadata{}
		head.SetGroupVersionKind(id.GVK())
		err = c.Live.Get(ctx, client.ObjectKeyFromObject(u), head)
		if apierrors.IsNotFound(err) {
			return true, nil
		}
		if err != nil {
			return false, clusterError(err, "get %s", id)
		}
		u = head
	}
}

func (c *Cluster) prunable(o Owner, id manifest.ID, u client.Object) bool {
	labels := u.GetLabels()
	for k, v := range c.PruneLabels {
		if labels[k] != v {
			return false
		}
	}
	return labels[c.OwnerLabel] == o.Name &&
		controlledBy(u, o.UID) &&
		c.manages(id.GVK()) &&
		!c.reserved(id.Name) &&
		u.GetDeletionTimestamp() == nil
}
