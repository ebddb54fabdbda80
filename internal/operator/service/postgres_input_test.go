package service

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestAppliedInBootstrap(t *testing.T) {
	for name, tc := range map[string]struct {
		manager, method string
		want            bool
	}{
		"a new database":      {LeaderElectionID, "initdb", true},
		"a restored database": {LeaderElectionID, "recovery", true},
		"a cloned database":   {LeaderElectionID, "pg_basebackup", true},
		"another manager":     {"kubectl", "initdb", false},
	} {
		fields := metav1.NewFieldsV1(`{"f:spec":{"f:bootstrap":{"f:` + tc.method + `":{"f:database":{}}}}}`)
		cluster := &unstructured.Unstructured{}
		cluster.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: tc.manager, FieldsV1: fields}})
		if got := appliedInBootstrap(cluster, "database"); got != tc.want {
			t.Errorf("%s: appliedInBootstrap(database) = %t, want %t", name, got, tc.want)
		}
		if appliedInBootstrap(cluster, "encoding") {
			t.Errorf("%s: appliedInBootstrap(encoding) = true, want false", name)
		}
	}
}
