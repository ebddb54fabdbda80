package compat

import (
	"slices"
	"strings"
	"testing"
	"time"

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
