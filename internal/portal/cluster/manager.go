package cluster

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/fieldset"
)

// specFields returns the part of an entry's fields that describes the spec, or nil.
func specFields(entry metav1.ManagedFieldsEntry) map[string]any {
	return object.Map(fieldset.Of(entry).Tree()["f:spec"])
}

// stripUnusedFields reduces a cached addon's managedFields and last-applied annotation to what v1alpha1.ManagerOf reads.
func stripUnusedFields(cached any) (any, error) {
	a, ok := cached.(*v1alpha1.ZaentrumAddon)
	if !ok {
		return cached, nil
	}
	a.ManagedFields = slices.DeleteFunc(a.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		return !v1alpha1.AppliesSpec(e) && !v1alpha1.IsGitOpsManager(e)
	})
	if a.Annotations[corev1.LastAppliedConfigAnnotation] != "" {
		a.Annotations[corev1.LastAppliedConfigAnnotation] = "{}"
	}
	matchSpecRef(a)
	return a, nil
}
