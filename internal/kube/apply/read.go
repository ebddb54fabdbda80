package apply

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/manifest"
)

// ReadOwned reads those of the objects that the owner controls or adopts from the API server. Unlike the objects of an
// Observation, they have the data of Secrets.
func (c *Cluster) ReadOwned(ctx context.Context, o Owner, ids []manifest.ID) (manifest.Set, error) {
	obs, err := c.Observe(ctx, o, ids)
	if err != nil {
		return nil, err
	}
	var objects manifest.Set
	for _, owned := range obs.Owned {
		id := c.id(owned)
		if !slices.Contains(ids, id) {
			continue
		}
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(id.GVK())
		err := c.Live.Get(ctx, client.ObjectKey{Namespace: c.namespace(o, id), Name: id.Name}, live)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read %s: %w", id, err)
		}
		if live.GetUID() == owned.Unstructured().GetUID() {
			objects = append(objects, manifest.Object{Tree: live.Object})
		}
	}
	return objects, nil
}
