package cluster

import (
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// fieldSet decodes an entry's fields. It is never nil.
func fieldSet(e metav1.ManagedFieldsEntry) map[string]any {
	var set map[string]any
	if encoded, err := json.Marshal(e.FieldsV1); err != nil || json.Unmarshal(encoded, &set) != nil || set == nil {
		return map[string]any{}
	}
	return set
}

func encodeFieldSet(set map[string]any) *metav1.FieldsV1 {
	fields := &metav1.FieldsV1{}
	encoded, _ := json.Marshal(set) // decoded from JSON, so neither call can fail
	_ = fields.UnmarshalJSON(encoded)
	return fields
}

// stripUnusedFields reduces a cached addon's managedFields and last-applied annotation to what v1alpha1.ManagerOf reads.
func stripUnusedFields(object any) (any, error) {
	a, ok := object.(*v1alpha1.ZaentrumAddon)
	if !ok {
		return object, nil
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
