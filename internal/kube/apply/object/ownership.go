package object

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Mark returns the owner annotation for a data object. It includes the object's name, so that a copy made as a backup
// does not belong to the owner.
func (o Owner) Mark(name string) string { return string(o.UID) + "/" + name }

// Controls reports whether an object belongs to the owner.
func (o Owner) Controls(id manifest.ID, m metav1.Object) bool {
	if o.UID == "" {
		return false
	}
	if ref := metav1.GetControllerOf(m); ref != nil {
		return ref.UID == o.UID
	}
	return id.IsDataKind() && m.GetAnnotations()[v1alpha1.AnnotationOwner] == o.Mark(id.Name)
}
