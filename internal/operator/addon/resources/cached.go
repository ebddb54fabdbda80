package resources

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// IndexAddon indexes cached objects by their addon label.
const IndexAddon = v1alpha1.LabelAddon

// ListCached lists the objects of one kind that have an addon's label.
func ListCached(ctx context.Context, c client.Reader, addon types.NamespacedName, gvk schema.GroupVersionKind, opts ...client.ListOption) ([]unstructured.Unstructured, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	err := c.List(ctx, list, append(opts, client.InNamespace(addon.Namespace), client.MatchingFields{IndexAddon: addon.Name})...)
	return list.Items, err
}

// Cached lists the objects of the given kinds that have an addon's label, regardless of owner. They must not be
// modified.
func Cached(ctx context.Context, c client.Reader, addon types.NamespacedName, kindNames ...string) (manifest.Set, error) {
	var objects manifest.Set
	for _, gvk := range Kinds {
		if !slices.Contains(kindNames, gvk.Kind) {
			continue
		}
		items, err := ListCached(ctx, c, addon, gvk, client.UnsafeDisableDeepCopy)
		if err != nil {
			return nil, err
		}
		for _, item := range items {
			objects = append(objects, manifest.Object{Tree: apply.Unpack(item.Object)})
		}
	}
	return objects, nil
}

// CachedData is Cached for the kinds that hold data.
func CachedData(ctx context.Context, c client.Reader, addon types.NamespacedName) (manifest.Set, error) {
	var names []string
	for _, gvk := range DataKinds() {
		names = append(names, gvk.Kind)
	}
	return Cached(ctx, c, addon, names...)
}

// HasRestoredData reports whether a PVC of the addon is waiting to be adopted, or IsRecoveredData. It may be useless without
// the addon's values, so the values must not be deleted while the PVC exists. Call it only for an addon that owns no PVC.
func HasRestoredData(ctx context.Context, c client.Reader, addon types.NamespacedName) (bool, error) {
	data, err := CachedData(ctx, c, addon)
	if err != nil {
		return false, err
	}
	isRecovered := func(o manifest.Object) bool { return IsRecoveredData(o.Unstructured()) }
	return slices.ContainsFunc(data, AwaitsAdoption(apply.Owner{Name: addon.Name})) || slices.ContainsFunc(data, isRecovered), nil
}

// AwaitsAdoption matches the objects that have the addon's labels but no owner, and were not kept.
func AwaitsAdoption(addon apply.Owner) func(manifest.Object) bool {
	return func(o manifest.Object) bool { return addon.OriginOf(o.ID(), o.Unstructured()).Restored }
}
