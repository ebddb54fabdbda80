package resources

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/validate/content"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// ListLive lists the metadata of the objects with an addon's label from the API server.
func ListLive(ctx context.Context, live client.Reader, addon client.ObjectKey, gvks ...schema.GroupVersionKind) ([]*metav1.PartialObjectMetadata, error) {
	if len(addon.Name) > content.LabelValueMaxLength {
		return nil, nil // the name is not a valid label value, so no object is labeled with it
	}
	var objects []*metav1.PartialObjectMetadata
	for _, gvk := range gvks {
		var list metav1.PartialObjectMetadataList
		list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
		if err := live.List(ctx, &list, client.InNamespace(addon.Namespace), client.MatchingLabels{v1alpha1.LabelAddon: addon.Name}); err != nil {
			return nil, fmt.Errorf("list %s objects: %w", gvk.Kind, err)
		}
		for i := range list.Items {
			list.Items[i].SetGroupVersionKind(gvk)
			objects = append(objects, &list.Items[i])
		}
	}
	return objects, nil
}
