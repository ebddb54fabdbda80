package template

import (
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
)

// Adopted reports whether a live object existed before the instance managed it. Earlier versions of zae did not set
// AnnotationAdopted, so it also accepts the other traces of an adoption.
func Adopted(instance, o metav1.Object) bool {
	annotations := o.GetAnnotations()
	created, instanceCreated := o.GetCreationTimestamp(), instance.GetCreationTimestamp()
	return annotations[templates.AnnotationAdopted] != "" ||
		annotations[templates.AnnotationAdopt] != "" ||
		inherited(instance, o) ||
		created.Before(&instanceCreated) ||
		slices.ContainsFunc(o.GetManagedFields(), createdMetadata)
}

// inherited reports whether one of an instance's objects still has the owner label of a predecessor.
func inherited(instance, o metav1.Object) bool {
	owner := o.GetLabels()[templates.LabelOwner]
	return owner != "" && owner != string(instance.GetUID())
}

// createdMetadata reports whether a field manager created the map of labels or of annotations. The controller creates
// every object with both, by server-side apply, which does not record the maps themselves.
func createdMetadata(entry metav1.ManagedFieldsEntry) bool {
	if entry.Operation != metav1.ManagedFieldsOperationUpdate || entry.Subresource != "" || entry.FieldsV1 == nil {
		return false
	}
	raw, _ := entry.FieldsV1.MarshalJSON()
	if compacted := ""; json.Unmarshal(raw, &compacted) == nil { // the controller's cache stores a string
		raw = []byte(compacted)
	}
	var fields struct {
		Metadata map[string]map[string]any `json:"f:metadata"`
	}
	_ = json.Unmarshal(raw, &fields) // an unreadable entry proves nothing
	return fields.Metadata["f:labels"]["."] != nil || fields.Metadata["f:annotations"]["."] != nil
}
