package serviceplan

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

func TestKeepsData_UntilReadyOnKeptData(t *testing.T) {
	published := &servicesv1.LocalReference{Name: "main-postgres-connection"}
	for name, tc := range map[string]struct {
		status servicesv1.ServiceStatus
		kept   bool
	}{
		"a new datastore":             {},
		"published, but not Ready":    {servicesv1.ServiceStatus{TakenBack: true, TakeBackPending: true, Binding: published}, true},
		"blocked by an older release": {servicesv1.ServiceStatus{TakenBack: true}, true},
		"Ready before":                {servicesv1.ServiceStatus{TakenBack: true, Binding: published}, false},
	} {
		s := &servicesv1.Service{Kind: servicesv1.KindPostgres, Status: tc.status}
		s.Name = "main"
		s.Status.Applied = &servicesv1.Applied{Target: Target(s), Objects: Desired(s)}
		if got := Compute(s, nil, nil).Data; !slices.Equal(got, []string{"Cluster/main"}) {
			t.Errorf("%s: the plan of zae service delete names %q, want the Cluster", name, got)
		}

		s.DeletionTimestamp = &metav1.Time{}
		if got := KeepsData(s); got != tc.kept {
			t.Errorf("%s: kubectl delete keeps the data: got %t, want %t", name, got, tc.kept)
		}
	}
}
