package helmrelease

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
)

const (
	managedByLabel             = "app.kubernetes.io/managed-by"
	releaseNameAnnotation      = "meta.helm.sh/release-name"
	releaseNamespaceAnnotation = "meta.helm.sh/release-namespace"
	owned                      = "owned"
)

// Marks are the label and the annotation that together identify an object as owned by zae.
type Marks struct {
	Manager string // value of the managed-by label
	Prefix  string // prefix of the provenance annotation
}

// DefaultMarks returns the marks that apply unless flags change them.
func DefaultMarks() Marks { return Marks{Manager: "zaentrum-operator", Prefix: "zaentrum.io"} }

// Annotation returns the key of the provenance annotation.
func (m Marks) Annotation() string { return m.Prefix + "/provenance" }

// Owns reports whether o has both marks.
func (m Marks) Owns(o metav1.Object) bool { return m.labeled(o) && m.annotated(o) }

// Stamp adds both marks to o.
func (m Marks) Stamp(o metav1.Object) {
	o.SetLabels(labels.Merge(o.GetLabels(), labels.Set{managedByLabel: m.Manager}))
	o.SetAnnotations(labels.Merge(o.GetAnnotations(), labels.Set{m.Annotation(): owned}))
}

// Strip removes both marks from o.
func (m Marks) Strip(o metav1.Object) {
	set, annotations := o.GetLabels(), o.GetAnnotations()
	if m.labeled(o) {
		delete(set, managedByLabel)
	}
	delete(annotations, m.Annotation())
	o.SetLabels(set)
	o.SetAnnotations(annotations)
}

func (m Marks) labeled(o metav1.Object) bool   { return o.GetLabels()[managedByLabel] == m.Manager }
func (m Marks) annotated(o metav1.Object) bool { return o.GetAnnotations()[m.Annotation()] == owned }

// ReleaseOf returns the release that Helm's annotations assign o to, or the zero value.
func ReleaseOf(o metav1.Object) types.NamespacedName {
	annotations := o.GetAnnotations()
	return types.NamespacedName{Namespace: annotations[releaseNamespaceAnnotation], Name: annotations[releaseNameAnnotation]}
}

// Assign sets the metadata that makes Helm accept an existing object as part of a release.
func Assign(o metav1.Object, release types.NamespacedName) {
	o.SetLabels(labels.Merge(o.GetLabels(), labels.Set{managedByLabel: "Helm"}))
	o.SetAnnotations(labels.Merge(o.GetAnnotations(), labels.Set{
		releaseNameAnnotation:      release.Name,
		releaseNamespaceAnnotation: release.Namespace,
	}))
}
