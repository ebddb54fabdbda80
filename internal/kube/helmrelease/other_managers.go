package helmrelease

import (
	"bytes"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/fieldset"
)

// WorkloadManager names the tool other than Helm that applies a workload's whole manifest, or returns "". Scaling,
// restarting or patching a workload does not count, because none of them declares its selector.
func WorkloadManager(o metav1.Object) string {
	if tool := v1alpha1.GitOpsTracker(o); tool != "" { // both tools leave Helm's annotations in place
		return tool
	}
	for _, entry := range o.GetManagedFields() {
		if entry.Operation != metav1.ManagedFieldsOperationApply || entry.Manager == "helm" {
			continue
		}
		if fieldset.Of(entry).Owns("spec", "selector") {
			return "the field manager " + entry.Manager
		}
	}
	if bytes.Contains([]byte(o.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), []byte(`"selector"`)) {
		return "kubectl apply"
	}
	return ""
}
