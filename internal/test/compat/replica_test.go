package compat

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/health/problem"
)

// TestRecordRelease_DisconnectedReplica records the fixture.
func TestStoredService_DisconnectedReplicaStaysAProblem(t *testing.T) {
	forEachRelease(t, "replica-objects.yaml", func(t *testing.T, path string) {
		service, err := servicesv1.FromUnstructured(readObjects(t, path)[0])
		must(t, err)

		problems := problem.Find(&problem.Input{
			Services: []*servicesv1.Service{service},
			Now:      service.CreationTimestamp.Add(time.Hour),
		})
		replacesReplica := func(p apitype.HealthProblem) bool {
			return p.NeedsAction() && strings.Contains(p.Next.Command, "cnpg.io/instanceName=main-2")
		}
		if !slices.ContainsFunc(problems, replacesReplica) {
			t.Errorf("no problem has the command that replaces main-2: %s", toJSON(t, problems))
		}
	})
}

// TestRecordRelease_FormerPrimary records the fixture.
func TestStoredService_FormerPrimaryKeepsItsVolume(t *testing.T) {
	forEachRelease(t, "failover-objects.yaml", func(t *testing.T, path string) {
		service, err := servicesv1.FromUnstructured(readObjects(t, path)[0])
		must(t, err)
		volume := decodeAll[corev1.PersistentVolumeClaim](t, path, "PersistentVolumeClaim")[0]

		replication := service.Status.Datastore.Replication
		if replication == nil || replication.Primary != "main-2" || len(replication.FormerPrimaries) != 1 {
			t.Fatalf("the record is %+v, want the primary main-2 and one former primary", replication)
		}
		former := replication.FormerPrimaries[0]
		if former.Name != volume.Name || former.PVCUID != string(volume.UID) {
			t.Errorf("the former primary is %+v, want PVC %s with the UID %s", former, volume.Name, volume.UID)
		}

		problems := problem.Find(&problem.Input{
			Services: []*servicesv1.Service{service},
			Now:      former.Since.Add(time.Hour),
		})
		namesVolume := func(p apitype.HealthProblem) bool {
			return p.ID == "writes-missing/postgres/main" && p.NeedsAction() && strings.Contains(p.Detail, "main-1")
		}
		if !slices.ContainsFunc(problems, namesVolume) {
			t.Errorf("no problem reports that main-1 may have the only copy of writes: %s", toJSON(t, problems))
		}
		if all := toJSON(t, problems); strings.Contains(all, "kubectl delete") {
			t.Errorf("a problem suggests a deletion: %s", all)
		}
	})
}
