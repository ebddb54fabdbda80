package template

import (
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

// instanceCache reads the cached instances and what they have published.
type instanceCache struct {
	client  client.Reader
	results *results
}

// list lists cached instances, which must not be modified.
func (c instanceCache) list(ctx context.Context, opts ...client.ListOption) ([]templatesv1.TemplateInstance, error) {
	var list templatesv1.TemplateInstanceList
	err := c.client.List(ctx, &list, append(opts, client.UnsafeDisableDeepCopy)...)
	return list.Items, err
}

// get returns nil if the instance does not exist. The result must not be modified.
func (c instanceCache) get(ctx context.Context, key string) *templatesv1.TemplateInstance {
	var instance templatesv1.TemplateInstance
	if key == "" || c.client.Get(ctx, parseKey(key), &instance, client.UnsafeDisableDeepCopy) != nil {
		return nil
	}
	return &instance
}

// lineage reads an instance's ancestors from the cache.
func (c instanceCache) lineage(ctx context.Context, instance *templatesv1.TemplateInstance) []string {
	return lineageOf(instance, func(key string) *templatesv1.TemplateInstance { return c.get(ctx, key) })
}

// lineageOf returns the keys of an instance and its ancestors, root first. find returns nil for a missing instance.
func lineageOf(instance *templatesv1.TemplateInstance, find func(key string) *templatesv1.TemplateInstance) []string {
	keys := []string{instance.Key()}
	for instance != nil && instance.Parent() != "" && len(keys) <= templatesv1.MaxDepth {
		keys = slices.Insert(keys, 0, instance.Parent())
		instance = find(instance.Parent())
	}
	return keys
}

func (c instanceCache) rootIsDeleted(ctx context.Context, instance *templatesv1.TemplateInstance) bool {
	root := c.get(ctx, c.lineage(ctx, instance)[0])
	return root != nil && root.DeletionTimestamp != nil
}

func parseKey(key string) client.ObjectKey {
	namespace, name, _ := strings.Cut(key, "/")
	return client.ObjectKey{Namespace: namespace, Name: name}
}
