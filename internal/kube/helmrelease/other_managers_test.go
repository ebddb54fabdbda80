package helmrelease

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestWorkloadManager_NeedsTheSelector(t *testing.T) {
	for name, tc := range map[string]struct{ manager, fields, want string }{
		"a whole manifest": {"terraform", `{"f:spec":{"f:replicas":{},"f:selector":{}}}`, "the field manager terraform"},
		"Helm":             {"helm", `{"f:spec":{"f:selector":{}}}`, ""},
		"a scaler":         {"keda", `{"f:spec":{"f:replicas":{}}}`, ""},
		"a label":          {"labeler", `{"f:metadata":{"f:labels":{"f:selector":{}}}}`, ""},
	} {
		entry := metav1.ManagedFieldsEntry{Manager: tc.manager, Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(tc.fields)}
		workload := &metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{entry}}
		if got := WorkloadManager(workload); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
