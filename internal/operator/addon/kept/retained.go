package kept

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
)

// Retain makes the records that name a service last as long as an object that outlives it. Call it before deleting the
// service's connection Secret, which may be their last owner.
func Retain(ctx context.Context, live client.Client, service servicesv1.Ref, data client.Object) error {
	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(configMapKind.GroupVersion().WithKind("ConfigMapList"))
	if err := live.List(ctx, &list, client.InNamespace(data.GetNamespace()), client.HasLabels{v1alpha1.LabelAddon}); err != nil {
		return err
	}

	kind, err := live.GroupVersionKindFor(data)
	if err != nil {
		return err
	}

	owner := metav1.OwnerReference{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind, Name: data.GetName(), UID: data.GetUID()}
	for i := range list.Items {
		object := &list.Items[i]
		if object.GetName() != v1alpha1.RecordName(object.GetLabels()[v1alpha1.LabelAddon]) {
			continue
		}

		record, err := recordIn(object)
		if err != nil { // its services are unknown, and the addon's next plan reports the error
			continue
		}
		if !slices.Contains(record.Services, service.String()) || slices.Contains(record.Retained, owner) {
			continue
		}

		before := operator.OptimisticPatch(object)
		record.Retained = append(record.Retained, owner)
		setRecord(object, record)
		if owners := object.GetOwnerReferences(); len(owners) > 0 { // otherwise the addon or its own data still exists
			object.SetOwnerReferences(append(owners, owner))
		}
		if err := live.Patch(ctx, object, before); client.IgnoreNotFound(err) != nil {
			return err
		}
	}

	return nil
}
