package backup

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
)

// withOnlyADatabase returns a cluster whose addons have no PVC. The backup of notes has the row "saved".
func withOnlyADatabase(t *testing.T) *fakeCluster {
	c := withPostgres(t, managed)
	c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) { s.VolumeClaims = nil }
	c.must(c.api.Delete(t.Context(), &corev1.PersistentVolumeClaim{ObjectMeta: named("notes")}))
	c.settle()
	c.diverge()
	return c
}

func (c *fakeCluster) shareDatabase() {
	c.addAddon("reports")
	c.bind("reports")
}

func TestSafetyBackup_HoldsNothing(t *testing.T) {
	c := newCluster(t)
	c.diverge()
	c.kill(stepSaveVolume)
	safety := c.restore(taskSpec{AllowUnsaved: true}, "").Backup
	c.kill()
	c.equal("the safety backup", contents(safety), "[] without [pvc/notes]")

	status := c.restore(taskSpec{Backup: safety.ID}, v1alpha1.BackupUnavailable)
	c.contains(status.Plan.Needs, "would not return pvc/notes")
	c.equal("stopped", status.StoppedAt != nil, false)
	c.successor().restore(taskSpec{Backup: safety.ID}, v1alpha1.BackupUnavailable)
}

func TestSafetyBackup_HoldsOnlyWhatIsNowShared(t *testing.T) {
	c := withOnlyADatabase(t)
	safety := c.restore(taskSpec{}, "").Backup
	c.shareDatabase()
	c.contains(c.restore(taskSpec{Backup: safety.ID}, v1alpha1.BackupUnavailable).Message, "would not return postgres/ledger")
}

func TestSafetyBackup_HoldsPartOfTheData(t *testing.T) {
	c := withPostgres(t, managed)
	c.diverge()
	c.kill(stepSaveVolume)
	safety := c.restore(taskSpec{AllowUnsaved: true}, "").Backup
	c.kill()
	c.restore(taskSpec{Backup: safety.ID}, "")
	c.equal("the rows and the files", c.sql("TABLE words")+" "+c.files("cat ./*"), "current saved")
}

func TestSafetyBackup_UndoesARestoreOfValuesAlone(t *testing.T) {
	c := withOnlyADatabase(t)
	c.shareDatabase()
	c.setValues(`{"title":"current"}`)
	safety := c.restore(taskSpec{}, "").Backup
	c.equal("has values after the restore", c.addon("notes").Spec.Values != nil, false)

	c.restore(taskSpec{Backup: safety.ID}, "")
	c.equal("the values", string(c.addon("notes").Spec.Values.Raw), `{"title":"current"}`)
}

func TestSafetyBackup_OfAnAddonWithoutData(t *testing.T) {
	c := newCluster(t)
	c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) { s.VolumeClaims = nil }
	c.settle()
	c.backUp()
	c.setValues(`{"title":"current"}`)
	safety := c.restore(taskSpec{}, "").Backup

	c.restore(taskSpec{Backup: safety.ID}, "")
	c.equal("the values", string(c.addon("notes").Spec.Values.Raw), `{"title":"current"}`)
}

func TestSafetyBackup_RecordWithoutUntouchedData(t *testing.T) {
	const older = `{"format": 1, "addon": {"metadata": {"name": "notes"}}, "backup": {"cause": "Restore", "data": ["postgres/ledger"]}}`
	rec, err := decodeRecord([]byte(older), "notes")
	if err != nil {
		t.Fatal(err)
	}
	if got := rec.replacedData(); len(got) != 1 {
		t.Errorf("with an unsaved database, got the replaced data %q, want that database", got)
	}
	rec.Contents = map[string]content{"postgres/ledger": {}}
	if got := rec.replacedData(); len(got) != 0 {
		t.Errorf("with a saved database, which the restore may have left alone, got the replaced data %q, want none", got)
	}
}

func (c *fakeCluster) setValues(values string) {
	addon := c.addon("notes")
	addon.Spec.Values = &runtime.RawExtension{Raw: []byte(values)}
	c.must(c.api.Update(c.Context(), addon))
	c.settle()
}
