package template

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/fieldset"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Adopted reports whether a live object existed before the instance managed it. Earlier versions of zae did not set
// AnnotationAdopted, so it also accepts the other traces of an adoption.
func Adopted(instance, o metav1.Object) bool {
	annotations := o.GetAnnotations()
	created, instanceCreated := o.GetCreationTimestamp(), instance.GetCreationTimestamp()
	return annotations[templatesv1.AnnotationAdopted] != "" ||
		annotations[templatesv1.AnnotationAdopt] != "" ||
		inherited(instance, o) ||
		created.Before(&instanceCreated) ||
		slices.ContainsFunc(o.GetManagedFields(), createdMetadata)
}

// inherited reports whether one of an instance's objects still has the owner label of a predecessor.
func inherited(instance, o metav1.Object) bool {
	owner := o.GetLabels()[templatesv1.LabelOwner]
	return owner != "" && owner != string(instance.GetUID())
}

// createdMetadata reports whether a field manager created the map of labels or of annotations. The controller creates
// every object with both, by server-side apply, which does not record the maps themselves.
func createdMetadata(entry metav1.ManagedFieldsEntry) bool {
	if entry.Operation != metav1.ManagedFieldsOperationUpdate || entry.Subresource != "" {
		return false
	}
	set, _ := fieldset.Of(entry).Set() // an unreadable entry is empty, and proves nothing
	metadata := set.WithPrefix(fieldpath.FieldNameElement("metadata"))
	ownsMapAndKeys := func(name string) bool {
		field := fieldpath.FieldNameElement(name)
		return metadata.Members.Has(field) && !metadata.WithPrefix(field).Empty()
	}
	return ownsMapAndKeys("labels") || ownsMapAndKeys("annotations")
}

// SourceConflict describes a conflict with an object for which ReadsKeyOf is true.
const SourceConflict = "is the source of a parameter; change the template or its selector so that it is not rendered"

// ReadsKeyOf reports whether a Secret or ConfigMap is the source of a parameter. Nothing should suggest adopting it,
// because it would then be pruned like one of its copies.
func ReadsKeyOf(instance *templatesv1.TemplateInstance, id manifest.ID) bool {
	return slices.ContainsFunc(instance.Spec.Parameters, func(p templatesv1.Parameter) bool {
		if p.ValueFrom == nil {
			return false
		}

		ref := p.ValueFrom.SecretKeyRef
		kind := secretKind
		if ref == nil {
			ref = p.ValueFrom.ConfigMapKeyRef
			kind = configMapKind
		}
		if ref == nil || id.GVK() != kind {
			return false
		}
		return id.Name == ref.Name && id.Namespace == cmp.Or(ref.Namespace, instance.Namespace)
	})
}
