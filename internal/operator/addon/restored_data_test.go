package addon_test

import (
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// restoreData does to the addon "jobs" what a restore of only the data does, from the stop to the start.
func (h *fixture) restoreData() {
	h.Helper()
	stop := &corev1.Secret{
		Namespace:   h.namespace,
		Name:        v1alpha1.ValuesObjectPrefix("jobs") + "stop-0000beef",
		Labels:      map[string]string{v1alpha1.LabelAddon: "jobs"},
		Annotations: map[string]string{v1alpha1.AnnotationStop: "restore/jobs:0000beef"},
	}
	marker := stop.DeepCopy()
	h.must(h.Create(h.Context(), stop))
	h.waitTags("web:1- worker:1-")

	h.request(v1alpha1.AnnotationAwaitsMigration, "0000beef")
	h.request(v1alpha1.AnnotationDataRestoredAt, "2030-01-01T00:00:00Z")
	marker.Name = v1alpha1.GeneratedSecretName("jobs")
	marker.Annotations = map[string]string{v1alpha1.AnnotationRevision: "0000beef-0"}
	h.must(h.Create(h.Context(), marker))
	h.startMigration(func() { h.must(h.Delete(h.Context(), stop)) })
}

func TestRestoredData_PrimaryStartsAfterTheMigration(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installMigrating()
	h.migrateTo(`{"report":true}`)
	h.endJob(batchv1.JobComplete)
	var report batchv1.Job
	h.waitFor("the other Job exists", func() bool { return h.exists(&report, "report") })
	earlier := report.UID

	h.restoreData()
	h.waitMessage("jobs", v1alpha1.PhaseInstalling, "waiting for the pre-upgrade Job/setup")
	h.wantTags("web:1- worker:1")

	h.endJob(batchv1.JobComplete)
	h.waitTags("web:1 worker:1")
	h.waitFor("the other Job runs again", func() bool { return h.exists(&report, "report") && report.UID != earlier })
	h.waitFor("the wait has ended", func() bool { return h.getAddon("jobs").Status.PreUpgrade == nil })
	if a := h.getAddon("jobs"); a.Generation != 2 || len(a.Status.History) != 2 {
		t.Errorf("got generation %d and %d revisions, want the 2 from before the restore", a.Generation, len(a.Status.History))
	}
}

func TestRestoredData_FailedMigrationKeepsThePrimaryStopped(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installMigrating()
	h.restoreData()
	h.endJob(batchv1.JobFailed)
	h.waitMessage("jobs", v1alpha1.PhaseDegraded, "before it starts on the restored data")
	h.wantTags("web:1- worker:1")

	h.request(v1alpha1.AnnotationAwaitsMigration, "") // the restore has ended
	h.waitTags("web:1 worker:1")
}
