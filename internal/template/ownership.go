package template

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// AnnotationObject holds the object's own ID. Many controllers copy labels and annotations to the objects that they
// create, and those copies must be neither pruned nor protected.
const AnnotationObject = "templates.zaentrum.io/object"

// Ownership implements apply.Ownership for instances.
type Ownership struct {
	// InFamily reports whether the root instance with this key is the instance's own, or has the same Template. Only Adopts
	// needs it.
	InFamily func(root string) bool
}

// OwnerOf returns an instance as the owner of its objects.
func OwnerOf(instance *templatesv1.TemplateInstance) apply.Owner {
	return apply.Owner{Namespace: instance.Namespace, Name: instance.Name, UID: instance.UID}
}

// Controls also accepts what a predecessor of the same namespace and name still owned, as after the restore of a
// cluster. An orphan has no owner label.
func (Ownership) Controls(o apply.Owner, id manifest.ID, m metav1.Object) bool {
	owner := m.GetLabels()[templatesv1.LabelOwner]
	annotations := m.GetAnnotations()
	if owner == "" || annotations[AnnotationObject] != id.String() {
		return false
	}
	return owner == string(o.UID) || annotations[templatesv1.AnnotationOwner] == o.Namespace+"/"+o.Name
}

// Adopts reports whether an object's marks allow the instance to take it over.
func (w Ownership) Adopts(o apply.Owner, m metav1.Object) bool {
	key := o.Namespace + "/" + o.Name
	annotations := m.GetAnnotations()
	owner := m.GetLabels()[templatesv1.LabelOwner]
	if family := annotations[templatesv1.AnnotationFamily]; family != "" && owner == "" && w.InFamily(family) {
		return true
	}
	named := annotations[templatesv1.AnnotationOwner] == key || annotations[templatesv1.AnnotationAdopt] == key
	labeled := owner != "" && owner == string(o.UID)
	return named || labeled || FieldOwner(key).IsFormerOwner(annotations)
}

// ManagerOf returns the key of the instance that manages a live object, or "" for an orphan or a copy.
func ManagerOf(id manifest.ID, m metav1.Object) string {
	annotations := m.GetAnnotations()
	if m.GetLabels()[templatesv1.LabelOwner] == "" || annotations[AnnotationObject] != id.String() {
		return ""
	}
	return annotations[templatesv1.AnnotationOwner]
}

// OrphanedBy returns the value of AnnotationFamily for an orphan that is not being deleted, and otherwise "".
func OrphanedBy(m metav1.Object) string {
	if m.GetLabels()[templatesv1.LabelOwner] != "" || m.GetDeletionTimestamp() != nil {
		return ""
	}
	return m.GetAnnotations()[templatesv1.AnnotationFamily]
}
