package cluster

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/kube/lenient"
)

// WatchConfigMap lets ConfigMap return the named one without a request, until ctx is done.
func (c *Client) WatchConfigMap(ctx context.Context, name string) {
	named := client.MatchingFields{"metadata.name": name}
	watch := informer.New(lenient.ListWatch(c.API, c.Namespace, &corev1.ConfigMapList{}, named), informer.Options[*corev1.ConfigMap]{Name: name, Quiet: true})
	c.configMaps.Store(name, watch)
	defer c.configMaps.Delete(name)
	watch.Run(ctx)
}

// ConfigMap reads a ConfigMap from its watch, or else from the API server. It returns an empty one if there is none.
func (c *Client) ConfigMap(ctx context.Context, name string) (*corev1.ConfigMap, error) {
	stored, _ := c.configMaps.Load(name)
	if watch, ok := stored.(*informer.Informer[*corev1.ConfigMap]); ok && watch.Current() {
		if found := watch.Get(c.Namespace, name); found != nil {
			return found.DeepCopy(), nil
		}
	}
	var found corev1.ConfigMap
	if err := c.API.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: name}, &found); client.IgnoreNotFound(err) != nil {
		return nil, Fault(err, "read ConfigMap "+name)
	}
	return &found, nil
}
