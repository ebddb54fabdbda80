package addon

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/manifest"
)

// listCached lists the objects of one kind that have an addon's label.
func listCached(ctx context.Context, c client.Reader, addon types.NamespacedName, gvk schema.GroupVersionKind, opts ...client.ListOption) ([]unstructured.Unstructured, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	err := c.List(ctx, list, append(opts, client.InNamespace(addon.Namespace), client.MatchingFields{indexAddon: addon.Name})...)
	return list.Items, err
}

// cachedObjects lists the objects of the given kinds that have an addon's label, regardless of owner. They must not be
// modified.
func cachedObjects(ctx context.Context, c client.Reader, addon types.NamespacedName, kindNames ...string) (manifest.Set, error) {
	var objects manifest.Set
	for _, gvk := range kinds {
		if !slices.Contains(kindNames, gvk.Kind) {
			continue
		}
		items, err := listCached(ctx, c, addon, gvk, client.UnsafeDisableDeepCopy)
		if err != nil {
			return nil, err
		}
		for _, item := range items {
			objects = append(objects, manifest.Object{Tree: apply.Unpack(item.Object)})
		}
	}
	return objects, nil
}

// cachedData is cachedObjects for the kinds that hold data.
func cachedData(ctx context.Context, c client.Reader, addon types.NamespacedName) (manifest.Set, error) {
	var names []string
	for _, gvk := range dataKinds() {
		names = append(names, gvk.Kind)
	}
	return cachedObjects(ctx, c, addon, names...)
}

// hasRestoredData reports whether a PVC of the addon is waiting to be adopted. Its data may be useless without the
// addon's values, so the values must not be deleted while the PVC exists. Call it only for an addon that owns no PVC.
func hasRestoredData(ctx context.Context, c client.Reader, addon types.NamespacedName) (bool, error) {
	data, err := cachedData(ctx, c, addon)
	return slices.ContainsFunc(data, awaitsAdoption(apply.Owner{Name: addon.Name})), err
}

// awaitsAdoption matches the objects that have the addon's labels but no owner, and were not kept.
func awaitsAdoption(addon apply.Owner) func(manifest.Object) bool {
	return func(o manifest.Object) bool { return addon.OriginOf(o.ID(), o.Unstructured()).Restored }
}
