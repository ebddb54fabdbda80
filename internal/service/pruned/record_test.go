package pruned_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/pruned"
)

func recordOf(service string, objects ...servicesv1.ObjectReference) pruned.Record {
	return pruned.Record{Service: service, Status: servicesv1.ServiceStatus{Applied: &servicesv1.Applied{Objects: objects}}}
}

func TestGetAndList(t *testing.T) {
	t.Parallel()
	managed := recordOf("postgres/main", servicesv1.ObjectReference{Kind: "Cluster", Name: "main"})
	external := recordOf("postgres/company")
	misnamed := recordOf("postgres/main").ConfigMap("zaentrum")
	misnamed.Name = pruned.Name(recordOf("postgres/misnamed").Ref())
	reader := fake.NewClientBuilder().WithObjects(managed.ConfigMap("zaentrum"), external.ConfigMap("zaentrum"), misnamed).Build()

	for name, want := range map[string]struct{ found, hasDatastore, fails bool }{
		"main":     {found: true, hasDatastore: true},
		"company":  {found: true},
		"absent":   {},
		"misnamed": {fails: true},
	} {
		record, err := pruned.Get(t.Context(), reader, "zaentrum", servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: name})
		hasDatastore := record != nil && record.HasDatastore()
		if (err != nil) != want.fails || (record != nil) != want.found || hasDatastore != want.hasDatastore {
			t.Errorf("Get(%s) = %+v, %v; want %+v", name, record, err, want)
		}
	}

	records, err := pruned.List(t.Context(), reader, "")
	if err != nil || len(records) != 2 {
		t.Errorf("List = %d records, %v; want the 2 valid ones", len(records), err)
	}
}

func TestAdvice_RetainedDatastoreMustBeAdopted(t *testing.T) {
	t.Parallel()
	for policy, want := range map[servicesv1.DeletionPolicy]string{
		servicesv1.DeletionDelete: "restore its manifest in Git",
		servicesv1.DeletionRetain: "zae service create postgres/main --adopt pantry",
	} {
		record := recordOf("postgres/main")
		record.Spec.DeletionPolicy = policy
		record.Status.Applied.Target = servicesv1.Target{Mode: servicesv1.ModeManaged, Ref: "Cluster/pantry"}
		if got := record.Advice(); !strings.Contains(got, want) {
			t.Errorf("with the policy %s, the advice is %q, want %q", policy, got, want)
		}
	}
}
