package addon

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/manifest"
)

// cachedObjects lists the objects of the given kinds that have an addon's label, regardless of owner. They must not be
// modified.
func cachedObjects(ctx context.Context, c client.Reader, addon types.NamespacedName, kindNames ...string) (manifest.Set, error) {
	var objects manifest.Set
	for _, gvk := range kinds {
		if !slices.Contains(kindNames, gvk.Kind) {
			continue
		}
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
		err := c.List(ctx, list, client.InNamespace(addon.Namespace), client.MatchingFields{indexAddon: addon.Name}, client.UnsafeDisableDeepCopy)
		if err != nil {
			return nil, err
		}
		for _, item := range list.Items {
			objects = append(objects, manifest.Object{Tree: apply.Unpack(item.Object)})
		}
	}
	return objects, nil
}

// hasRestoredData reports whether a PVC of the addon is waiting to be adopted. Its data may be useless without the
// addon's values, so the values must not be deleted while the PVC exists.
func hasRestoredData(ctx context.Context, c client.Reader, addon types.NamespacedName) (bool, error) {
	claims, err := cachedObjects(ctx, c, addon, "PersistentVolumeClaim")
	return slices.ContainsFunc(claims, func(o manifest.Object) bool {
		u := o.Unstructured()
		return len(u.GetOwnerReferences()) == 0 && u.GetDeletionTimestamp() == nil && u.GetLabels()[v1alpha1.LabelManagedBy] == v1alpha1.ManagedBy
	}), err
}
