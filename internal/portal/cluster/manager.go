package cluster

import (
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
)

// ManagedBy returns the tool that applies a resource from a file, or "" if there is none.
func ManagedBy(o metav1.Object) string {
	if tool := v1alpha1.GitOpsTool(o); tool != "" {
		return tool
	}

	annotations := o.GetAnnotations()
	var applier string
	if i := slices.IndexFunc(o.GetManagedFields(), appliesSpec); i >= 0 {
		applier = o.GetManagedFields()[i].Manager
	}
	switch {
	case annotations["meta.helm.sh/release-name"] != "":
		return apitype.ManagerHelm
	case applier != "":
		return httpx.Sanitize(applier)
	case annotations[corev1.LastAppliedConfigAnnotation] != "":
		return apitype.ManagerKubectl
	}
	return ""
}

// appliesSpec reports whether an entry is a server-side apply of the spec.
func appliesSpec(e metav1.ManagedFieldsEntry) bool {
	return e.Operation == metav1.ManagedFieldsOperationApply && fieldSet(e)["f:spec"] != nil
}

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

// stripUnusedFields reduces a cached addon's managedFields and last-applied annotation to what ManagedBy and GitOpsTool read.
func stripUnusedFields(object any) (any, error) {
	a, ok := object.(*v1alpha1.ZaentrumAddon)
	if !ok {
		return object, nil
	}
	a.ManagedFields = slices.DeleteFunc(a.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		return !appliesSpec(e) && !v1alpha1.IsGitOpsManager(e)
	})
	if a.Annotations[corev1.LastAppliedConfigAnnotation] != "" {
		a.Annotations[corev1.LastAppliedConfigAnnotation] = "{}"
	}
	matchSpecRef(a)
	return a, nil
}
