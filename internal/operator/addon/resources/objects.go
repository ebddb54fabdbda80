// Package resources has the helpers that the addon controller and its subpackages share for reading and patching an
// addon's Kubernetes objects.
package resources

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// New returns an empty object of a kind.
func New(gvk schema.GroupVersionKind) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	return u
}

// Metadata returns empty metadata of a kind.
func Metadata(gvk schema.GroupVersionKind) *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(gvk)
	return m
}

// MetadataOf copies an object's metadata, so that it can be patched without transferring its data.
func MetadataOf(o *unstructured.Unstructured) *metav1.PartialObjectMetadata {
	m := meta.AsPartialObjectMetadata(o)
	m.SetGroupVersionKind(o.GroupVersionKind())
	return m
}

// OwnerReference returns a non-controller reference, for values Secrets.
func OwnerReference(a *v1alpha1.ZaentrumAddon) metav1.OwnerReference {
	return metav1.OwnerReference{
		APIVersion: v1alpha1.GroupVersion.String(),
		Kind:       v1alpha1.KindZaentrumAddon,
		Name:       a.Name,
		UID:        a.UID,
	}
}

// Kinds are the kinds that a chart may render, all of which are watched.
var Kinds = []schema.GroupVersionKind{
	corev1.SchemeGroupVersion.WithKind("ServiceAccount"),
	SecretKind,
	corev1.SchemeGroupVersion.WithKind("ConfigMap"),
	ClaimKind,
	corev1.SchemeGroupVersion.WithKind("Service"),
	appsv1.SchemeGroupVersion.WithKind("Deployment"),
	batchv1.SchemeGroupVersion.WithKind("Job"),
}

// SecretKind is the kind of Secrets.
var SecretKind = corev1.SchemeGroupVersion.WithKind("Secret")

// ClaimKind is the kind of PVCs.
var ClaimKind = corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim")

// DataKinds returns the kinds that a chart may render and that hold data.
func DataKinds() []schema.GroupVersionKind {
	return slices.DeleteFunc(slices.Clone(Kinds), func(gvk schema.GroupVersionKind) bool { return !IDOf(Metadata(gvk)).IsDataKind() })
}

// IDOf returns an object's ID.
func IDOf(m *metav1.PartialObjectMetadata) manifest.ID {
	return manifest.ID{APIVersion: m.APIVersion, Kind: m.Kind, Name: m.Name}
}

// AddonByLabel maps an object to the addon that its label names.
func AddonByLabel(_ context.Context, o client.Object) []reconcile.Request {
	if addon := AddonOf(o); addon.Name != "" {
		return []reconcile.Request{{NamespacedName: addon}}
	}
	return nil
}

// AddonOf returns the addon that an object's label names.
func AddonOf(o client.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: o.GetNamespace(), Name: o.GetLabels()[v1alpha1.LabelAddon]}
}

// IgnoreStale ignores the error from writing an object that has changed since it was read. Its watch event triggers
// another reconcile.
func IgnoreStale(err error) error {
	if IsStale(err) {
		return nil
	}
	return err
}

// IsStale reports whether a write failed because the object was changed or deleted.
func IsStale(err error) bool { return apierrors.IsNotFound(err) || apierrors.IsConflict(err) }
