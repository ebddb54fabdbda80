package serviceplan_test

import (
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func postgres(t *testing.T, spec string) *servicesv1.Service {
	t.Helper()
	if spec == "" {
		return nil
	}
	s := &servicesv1.Service{}
	if err := yaml.UnmarshalStrict([]byte("{kind: PostgresCluster, metadata: {name: main}, spec: {"+spec+"}}"), s); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestCompute(t *testing.T) {
	const (
		managed   = "mode: managed"
		external  = "mode: external, external: {secretName: theirs}"
		keep      = ", keep cloudnative-pg, keep cert-manager"
		uninstall = ", uninstall cloudnative-pg, uninstall cert-manager"
	)
	for _, test := range []struct {
		from, to, provenance string
		consumers            int32
		want                 string
	}{
		{"", managed, "absent", 0, "install cert-manager, install cloudnative-pg, create main"},
		{"", managed, "adopted", 0, "adopt cert-manager, adopt cloudnative-pg, create main"},
		{"", managed, "", 0, "wait cert-manager, wait cloudnative-pg, create main"},
		{"", external, "absent", 0, "use theirs"},
		{managed, managed, "owned", 1, ""},
		{managed, "managed: {instances: 2}", "owned", 1, "use cert-manager, use cloudnative-pg, update main"},
		{managed, "managed: {name: new}", "owned", 1, "use cert-manager, use cloudnative-pg, create new, delete main"},
		{managed, external, "owned", 1, "use theirs, delete main" + uninstall},
		{managed, "mode: adopt, adopt: {name: main}", "owned", 1, "adopt main, hand-over main" + keep},
		{managed, "mode: adopt, adopt: {name: theirs}", "owned", 1, "adopt theirs, delete main" + keep},
		{managed, "", "owned", 1, "delete main" + uninstall},
		{managed, "", "owned", 2, "delete main" + keep},
		{managed, "", "adopted", 1, "delete main" + keep},
		{"deletionPolicy: Retain", "", "owned", 1, "hand-over main" + keep},
		{external, "", "owned", 1, "keep theirs"},
	} {
		state := servicesv1.CapabilityState{Provenance: test.provenance, Consumers: test.consumers}
		plan := serviceplan.Compute(postgres(t, test.from), postgres(t, test.to), []servicesv1.Capability{
			{Name: "cert-manager", Status: servicesv1.CapabilityStatus{CapabilityState: state}},
			{Name: "cloudnative-pg", Status: servicesv1.CapabilityStatus{CapabilityState: state, Prerequisites: []string{"cert-manager"}}},
		})
		var steps []string
		for _, step := range plan.Steps {
			steps = append(steps, string(step.Action)+" "+step.Name)
		}
		if got := strings.Join(steps, ", "); got != test.want || plan.DeletesData != strings.Contains(test.want, "delete") {
			t.Errorf("%+v: got %q, deletes data: %t", test, got, plan.DeletesData)
		}
	}
}

func TestCompute_DeletionDuringMigration(t *testing.T) {
	s := postgres(t, "mode: external, external: {secretName: theirs}")
	s.Status.UsedBy = []string{"addon/notes"}
	s.Status.Applied = &servicesv1.Applied{Orphans: []servicesv1.ObjectReference{{Kind: serviceplan.KindCluster, Name: "main"}}}
	if plan := serviceplan.Compute(s, nil, nil); !plan.DeletesData || !slices.Equal(plan.BlockedBy, s.Status.UsedBy) {
		t.Errorf("got %+v", plan)
	}
}

func TestCompute_NameConflictDeletesNothing(t *testing.T) {
	s := postgres(t, "mode: managed")
	s.Status.Conditions = []metav1.Condition{{Type: servicesv1.ConditionReady, Reason: servicesv1.ReasonNameConflict}}
	if plan := serviceplan.Compute(s, nil, nil); plan.DeletesData {
		t.Errorf("got %+v", plan)
	}
	s.Generation++
	if plan := serviceplan.Compute(s, nil, nil); !plan.DeletesData {
		t.Errorf("with an outdated condition: got %+v", plan)
	}
}

func TestCompute_Warnings(t *testing.T) {
	for _, test := range []struct{ from, to, want string }{
		{"mode: managed", "mode: external, external: {secretName: theirs}", "not copied"},
		{"mode: managed", "mode: external, external: {secretName: theirs}, skipVerify: true", "not tested"},
		{"deletionPolicy: Retain", "deletionPolicy: Retain, mode: external, external: {secretName: theirs}", "not tested"},
		{"", "mode: adopt, adopt: {name: theirs}, managed: {instances: 2}", "no effect"},
		{"mode: managed", "managed: {storage: 500Mi}", "cannot shrink"},
		{"mode: managed", "managed: {storage: 2Gi}", ""},
		{"postgresRef: {name: a}", "postgresRef: {name: b}", "another database"},
	} {
		got := strings.Join(serviceplan.Compute(postgres(t, test.from), postgres(t, test.to), nil).Warnings, "; ")
		if !strings.Contains(got, test.want) || (test.want == "" && got != "") {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}
