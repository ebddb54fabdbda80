package serviceplan_test

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// review returns the refusal or the warnings for a change to a datastore that runs a version on fixed volumes of 2Gi.
func review(t *testing.T, kind servicesv1.Kind, running, from, to string) string {
	t.Helper()
	current, desired := postgres(t, "managed: {"+from+"}"), postgres(t, "managed: {"+to+"}")
	current.Kind, desired.Kind = kind, kind
	current.Status.Datastore = &servicesv1.Datastore{
		Target: serviceplan.Target(current), Version: running, Storage: &servicesv1.Volumes{Size: "2Gi", Class: "slow"},
	}
	if err := serviceplan.Check(current, desired); err != nil {
		return "refused: " + err.Error()
	}
	return strings.Join(serviceplan.Compute(current, desired, nil).Warnings, "; ")
}

func TestCheck(t *testing.T) {
	const pg, redis, search, olap = servicesv1.KindPostgres, servicesv1.KindRedis, servicesv1.KindMeilisearch, servicesv1.KindClickHouse
	for _, test := range []struct {
		kind                    servicesv1.Kind
		running, from, to, want string
	}{
		{pg, "", "storage: 2Gi", "storage: 3Gi", "refused: existing volumes cannot grow"},
		{pg, "", "storage: 2Gi", "", "refused: existing volumes cannot shrink"},
		{pg, "", "storage: 2Gi", "storage: 2048Mi, storageClass: slow", ""},
		{pg, "", "", "storageClass: fast", "refused: existing volumes cannot change"},
		{pg, "", "storage: 3Gi", "storage: 2Gi", ""},               // reverts a rejected change
		{pg, "", "storage: 3Gi", "storage: 3Gi, instances: 2", ""}, // unrelated to it
		{pg, "", "", "storage: 1500Mi", ""},                        // the user expanded the volumes
		{pg, "", "", "name: new, storage: 9Gi, storageClass: fast", "consumers switch"},
		{pg, "", "", "memory: 1Gi", "each instance restarts"},
		{pg, "17.5", "", "version: '17.5'", ""},
		{pg, "17.5", "", "version: '17'", ""},
		{pg, "17.5", "version: '17.5'", "", ""},
		{pg, "17.5", "", "version: '17.4'", "the version changes from 17.5 to 17.4: each instance restarts"},
		{pg, "17.5", "", "version: '18.1'", "the version changes from 17.5 to 18.1: the database is unavailable"},
		{pg, "17.5", "", "version: '18'", "refused: invalid version"},
		{pg, "17.5", "", "version: '16.9'", "refused: version 16.9 cannot read"},
		{redis, "7.2.11", "", "version: '7.4'", "refused: invalid version"},
		{redis, "7.2.11", "", "version: 7.0.15", "refused: version 7.0.15 cannot read"},
		{redis, "7.0.15", "version: 7.2.99", "version: 7.0.15", ""}, // the newer one never ran
		{search, "1.48.3", "", "version: 1.48.2", "refused: version 1.48.2 cannot read"},
		{search, "1.9.0", "", "version: 1.48.3", "refused: a database of version 1.9.0"},
		{search, "1.48.3", "", "version: 1.100.0", "the version changes from 1.48.3 to 1.100.0: the server restarts and upgrades"},
		{olap, "latest", "", "instances: 2", "the image tag is latest"},
		{olap, "", "", "name: " + strings.Repeat("a", 37), "the ClickHouse operator does not delete volumes"},
		{olap, "", "", "name: " + strings.Repeat("a", 38), "refused: the name of a managed ClickHouse can have at most 37"},
	} {
		if got := review(t, test.kind, test.running, test.from, test.to); !strings.HasPrefix(got, test.want) || (test.want == "" && got != "") {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestCompute_LostDatastore(t *testing.T) {
	current := postgres(t, "mode: managed")
	current.Status.DataLossID = "abc"
	current.Status.Datastore = &servicesv1.Datastore{Target: serviceplan.Target(current), LostAt: &metav1.Time{}}
	for spec, want := range map[string]string{
		"acceptDataLoss: abc": "create", "acceptDataLoss: abd": "refused", "acceptDataLoss: unverified": "wait", "managed: {instances: 2}": "wait",
	} {
		desired := postgres(t, spec)
		desired.Status = current.Status
		steps := serviceplan.Compute(current, desired, nil).Steps
		got := string(steps[len(steps)-1].Action)
		if serviceplan.Check(current, desired) != nil {
			got = "refused"
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", spec, got, want)
		}
	}
}

func TestCompute_DeletingClickHouseNamesItsVolumes(t *testing.T) {
	s := postgres(t, "mode: managed")
	s.Kind = servicesv1.KindClickHouse
	s.Namespace = "apps"
	if got := fmt.Sprint(serviceplan.Compute(s, nil, nil).Warnings); !strings.Contains(got, "kubectl delete pvc -n apps -l 'app in (main-clickhouse,main-keeper)'") {
		t.Errorf("got the warnings %s", got)
	}
}

func TestCompute_ScalingDownNamesAFormerPrimary(t *testing.T) {
	current := postgres(t, "managed: {instances: 2}")
	former := []servicesv1.FormerPrimary{{Name: "main-1", Overdue: true}}
	current.Status.Datastore = &servicesv1.Datastore{Replication: &servicesv1.Replication{FormerPrimaries: former}}

	for spec, want := range map[string]bool{"managed: {instances: 1}": true, "managed: {instances: 3}": false} {
		got := fmt.Sprint(serviceplan.Compute(current, postgres(t, spec), nil).Warnings)
		if strings.Contains(got, "can delete PVC main-1") != want {
			t.Errorf("%s: got the warnings %s", spec, got)
		}
	}
}

func TestCheckPostgresImage(t *testing.T) {
	adopted := []servicesv1.Capability{{
		Name:   "cloudnative-pg",
		Status: servicesv1.CapabilityStatus{Provenance: servicesv1.ProvenanceAdopted},
	}}
	for _, test := range []struct {
		running, settings string
		capabilities      []servicesv1.Capability
		refused           bool
	}{
		{"", "version: '17'", nil, true},
		{"", "version: '99'", nil, true},
		{"", "version: '17.5'", adopted, false},
		{"", "version: '18'", nil, false},
		{"", "version: '17'", adopted, false},
		{"", "version: '17', overrides: {imageName: 'pg:17.5'}", nil, false},
		{"17.5", "version: '17'", adopted, false},
		{"17.5", "version: '17', name: next", nil, true},
		{"17.5", "version: '17.6', overrides: {imageCatalogRef: {name: all}}", nil, true},
	} {
		var current *servicesv1.Service
		if test.running != "" {
			current = postgres(t, "mode: managed")
			current.Status.Datastore = &servicesv1.Datastore{Target: serviceplan.Target(current), Version: test.running}
		}
		err := serviceplan.CheckPostgresImage(current, postgres(t, "managed: {"+test.settings+"}"), test.capabilities)
		if (err != nil) != test.refused {
			t.Errorf("%+v: got %v", test, err)
		}
	}
}

func TestCompute_WarnsOfSettingsThatMayNeverStart(t *testing.T) {
	for settings, want := range map[string]string{
		"version: '99.1'": "[version 99.1 is newer", "storage: 5Mi": "[a volume of 5Mi is too small", "version: '18.9', storage: 100Mi": "[]",
	} {
		if got := fmt.Sprint(serviceplan.Compute(nil, postgres(t, "managed: {"+settings+"}"), nil).Warnings); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got the warnings %s, want %s", settings, got, want)
		}
	}
}
