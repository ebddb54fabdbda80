package addon

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply"
)

func object(gvk schema.GroupVersionKind) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	return u
}

func metadata(gvk schema.GroupVersionKind) *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(gvk)
	return m
}

// metadataOf copies an object's metadata, so that it can be patched without transferring its data.
func metadataOf(o *unstructured.Unstructured) *metav1.PartialObjectMetadata {
	m := meta.AsPartialObjectMetadata(o)
	m.SetGroupVersionKind(o.GroupVersionKind())
	return m
}

func withoutOwner(refs []metav1.OwnerReference, a *v1alpha1.ZaentrumAddon) []metav1.OwnerReference {
	return slices.DeleteFunc(slices.Clone(refs), func(ref metav1.OwnerReference) bool { return ref.UID == a.UID })
}

func ownedBy(o client.Object, a *v1alpha1.ZaentrumAddon) bool {
	return slices.ContainsFunc(o.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return ref.UID == a.UID })
}

// ownerReference returns a non-controller reference, for values Secrets.
func ownerReference(a *v1alpha1.ZaentrumAddon) metav1.OwnerReference {
	return metav1.OwnerReference{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrumAddon, Name: a.Name, UID: a.UID,
	}
}

func owner(a *v1alpha1.ZaentrumAddon) apply.Owner {
	return apply.Owner{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrumAddon,
		Namespace: a.Namespace, Name: a.Name, UID: a.UID,
	}
}
