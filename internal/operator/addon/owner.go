package addon

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
)

func withoutOwner(refs []metav1.OwnerReference, a *v1alpha1.ZaentrumAddon) []metav1.OwnerReference {
	return slices.DeleteFunc(slices.Clone(refs), func(ref metav1.OwnerReference) bool { return ref.UID == a.UID })
}

func ownedBy(o client.Object, a *v1alpha1.ZaentrumAddon) bool {
	return slices.ContainsFunc(o.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return ref.UID == a.UID })
}

func owner(a *v1alpha1.ZaentrumAddon) apply.Owner {
	return apply.Owner{
		APIVersion: v1alpha1.GroupVersion.String(),
		Kind:       v1alpha1.KindZaentrumAddon,
		Namespace:  a.Namespace,
		Name:       a.Name,
		UID:        a.UID,
	}
}
