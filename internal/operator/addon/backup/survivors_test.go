package backup

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// recovering returns a new cluster whose external database has the row "current". The backup has "saved".
func recovering(t *testing.T) (c *fakeCluster, backup string) {
	lost := withPostgres(t, external)
	backup = lost.diverge()
	c = lost.successor()
	c.connectSurvivor(lost)
	return c, backup
}

func TestSurvivor_KeepsItsRows(t *testing.T) {
	lost := withPostgres(t, external)
	backup := lost.diverge()
	c := lost.successor()
	needs := c.restore(taskSpec{}, v1alpha1.BackupUnavailable).Plan.Needs
	c.contains(needs, "create it first. The restore fills an empty database")
	c.contains(needs, "a practice run needs an empty database")

	c.connectSurvivor(lost)
	status := c.restore(taskSpec{}, "")
	c.equal("the rows", c.sql("TABLE words"), "current")
	c.equal("the files", c.files("cat ./*"), "saved")
	c.equal("the replaced data", status.Plan.Replaces, "[]")
	c.equal("the kept databases", status.Plan.Keeps, "[postgres/ledger]")
	c.contains(status.Message, "kept the current rows of postgres/ledger")
	c.contains(status.Warnings, "zae addon restore notes --backup "+backup)
	c.lacks(status.Warnings, "the restore overwrites")

	t.Log("once the addon is installed, a restore overwrites them, after a safety backup")
	overwrite := c.restore(taskSpec{Backup: backup}, "")
	c.contains(overwrite.Warnings, unmanagedWarning)
	c.expect("saved")
	c.restore(taskSpec{Backup: overwrite.Backup.ID}, "")
	c.equal("the rows from the safety backup", c.sql("TABLE words"), "current")
}

func TestSurvivor_NeedsNoWritableRepository(t *testing.T) {
	c, _ := recovering(t)
	c.useReadOnlyKey()
	c.restore(taskSpec{}, "")
	c.equal("the rows", c.sql("TABLE words"), "current")
}

func TestSurvivor_TablesOfAnotherUser(t *testing.T) {
	c, _ := recovering(t)
	c.superSQL("CREATE SCHEMA closed; ALTER TABLE words OWNER TO postgres; ALTER TABLE words SET SCHEMA closed")
	c.restore(taskSpec{}, "")
	c.equal("the rows", c.superSQL("TABLE closed.words UNION ALL SELECT tablename FROM pg_tables WHERE schemaname = 'public'"), "current")
}

func TestSurvivor_SharedByTwoAddons(t *testing.T) {
	for _, want := range []string{"current", "saved"} {
		t.Run(want, func(t *testing.T) {
			lost := withPostgres(t, external)
			lost.addAddon("reports")
			lost.bind("reports")
			lost.write("stale")
			lost.do(v1alpha1.ActionBackup, taskSpec{Addon: "reports", Live: true}, "")
			lost.diverge()
			c := lost.successor()
			c.connectSurvivor(lost)
			if want == "saved" {
				c.sql("DROP TABLE words")
			}

			// As zae addon restore --all does, plan both and then confirm both.
			shared := &v1alpha1.SharedData{Databases: []string{"postgres/ledger"}}
			tasks := []*task{
				c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned),
				c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "reports", Shared: shared}), v1alpha1.BackupPlanned),
			}
			for _, restore := range tasks {
				c.get(restore.Name, restore)
				restore.Spec.Confirmed = true
				c.must(c.api.Update(t.Context(), restore))
			}
			for _, restore := range slices.Backward(tasks) { // the second one finishes last
				c.finish(restore, "")
				c.addon(restore.Spec.Addon)
			}
			c.equal("the rows", c.sql("TABLE words"), want)
		})
	}
}

func TestSurvivor_RestoredFromItsArchive(t *testing.T) {
	lost := withPostgres(t, managed)
	lost.diverge()
	c := lost.successor()
	c.connectSurvivor(lost)
	c.editService(func(s *servicesv1.Service) {
		s.Spec = servicesv1.ServiceSpec{Managed: &servicesv1.Managed{}, Restore: &servicesv1.Restore{}}
		s.Status.Applied.Mode = servicesv1.ModeManaged
	})
	c.restore(taskSpec{}, "")
	c.equal("the rows", c.sql("TABLE words"), "current")
}

func TestSurvivor_DoesNotAnswer(t *testing.T) {
	c, _ := recovering(t)
	c.superSQL("REVOKE CONNECT ON DATABASE app FROM PUBLIC, app")
	c.equal("has a plan", c.restore(taskSpec{}, v1alpha1.BackupDatabaseFailed).Plan != nil, false)
	c.equal("the rows", c.superSQL("TABLE words"), "current")
}

func TestSurvivor_EmptyTableCounts(t *testing.T) {
	c, _ := recovering(t)
	c.sql("TRUNCATE words")
	c.equal("the kept databases", c.restore(taskSpec{}, "").Plan.Keeps, "[postgres/ledger]")
	c.equal("the rows", c.sql("TABLE words"), "")
}

func TestNewDatabase_WithTheTableOfAnExtension(t *testing.T) {
	c, _ := recovering(t)
	c.superSQL("DROP TABLE words; CREATE EXTENSION pg_buffercache; CREATE TABLE grids (n int); ALTER EXTENSION pg_buffercache ADD TABLE grids")
	c.restore(taskSpec{}, "")
	c.expect("saved")
}

func TestNewDatabase_GetsTablesAfterThePlan(t *testing.T) {
	c, _ := recovering(t)
	c.sql("DROP TABLE words")
	restore := c.await(c.start(restoreNotes), v1alpha1.BackupProving)
	c.sql("CREATE TABLE words AS SELECT 'imported' AS word")
	c.finish(restore, v1alpha1.BackupInterrupted)
	c.equal("the rows", c.sql("TABLE words"), "imported")
	c.restore(taskSpec{}, "")
	c.equal("the rows and the files", c.sql("TABLE words")+" "+c.files("cat ./*"), "imported saved")
}

func TestNewDatabase_AddonIsAppliedDuringTheRestore(t *testing.T) {
	c, _ := recovering(t)
	c.sql("DROP TABLE words")
	restore := c.await(c.start(restoreNotes), v1alpha1.BackupStaging)
	c.create(&v1alpha1.ZaentrumAddon{ObjectMeta: named("notes", v1alpha1.LabelAddon, "notes")})
	c.intercept = func(pod *corev1.Pod) int32 {
		c.equal("may start before the load, during "+pod.Name, strings.Contains(pod.Name, stepOverwriteDump) && !c.stopped(), false)
		return 0
	}
	c.finish(restore, "")
	c.expect("saved")
}

func TestNewDatabase_AddonHasMigratedItFirst(t *testing.T) {
	c, _ := recovering(t)
	c.addAddon("notes")
	c.bind("notes")
	c.sql("DROP TABLE words; CREATE TABLE migrations AS SELECT 1 AS version")
	c.restore(taskSpec{}, "")
	c.expect("saved")
}

func TestNewDatabase_LoadIsRepeatedAfterItsCommit(t *testing.T) {
	c, _ := recovering(t)
	c.sql("DROP TABLE words")
	c.intercept = func(pod *corev1.Pod) int32 {
		if !strings.Contains(pod.Name, stepOverwriteDump) || c.countPods(stepOverwriteDump) > 1 {
			return 0
		}
		c.sql("CREATE TABLE words AS SELECT 'committed' AS word")
		return 137
	}
	c.restore(taskSpec{}, "")
	c.expect("saved")
}

func TestNewDatabase_FailedCheckIsRepeatedBeforeASwitch(t *testing.T) {
	c, _ := recovering(t)
	c.sql("DROP TABLE words")
	c.editService(func(s *servicesv1.Service) {
		s.Spec = managed
		s.Status.Applied.Mode = servicesv1.ModeManaged
		s.Status.TakenBack = true
	})
	const secondCheck = stepFindTables + "-again"
	c.intercept = func(pod *corev1.Pod) int32 {
		if !strings.Contains(pod.Name, secondCheck) || c.countPods(secondCheck) > 1 {
			return 0
		}
		c.sql("CREATE TABLE words AS SELECT 'imported' AS word")
		return 137
	}
	c.restore(taskSpec{}, v1alpha1.BackupInterrupted)
	c.equal("the rows", c.sql("TABLE words"), "imported")
}

func TestNewDatabase_FirstRestoreIsCanceledAfterTheLoad(t *testing.T) {
	c, _ := recovering(t)
	c.sql("DROP TABLE words")
	restore := c.start(restoreNotes)
	c.intercept = func(pod *corev1.Pod) int32 {
		if strings.Contains(pod.Name, stepOverwriteDump) && c.countPods(stepOverwriteDump) == 1 {
			c.must(c.api.Delete(t.Context(), restore))
		}
		return 0
	}
	c.finish(restore, v1alpha1.BackupCanceled)
	c.equal("the tables", c.sql("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), 0)
	c.restore(taskSpec{}, "")
	c.expect("saved")
}

func TestNewDatabase_FirstRestoreIsGivenUpAfterTheLoad(t *testing.T) {
	c, _ := recovering(t)
	c.sql("DROP TABLE words")
	c.useReadOnlyKey()
	restore := c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", Confirmed: true, AllowUnsaved: true})
	c.intercept = func(pod *corev1.Pod) int32 {
		if strings.Contains(pod.Name, stepOverwriteDump) && c.countPods(stepOverwriteDump) == 1 {
			c.must(c.api.Delete(t.Context(), restore))
		}
		return 0
	}
	c.await(restore, v1alpha1.BackupBlocked).Spec.GiveUp = true
	c.must(c.api.Update(t.Context(), restore))
	c.finish(restore, v1alpha1.BackupCanceled)
	c.restore(taskSpec{AllowUnsaved: true}, "")
	c.expect("saved")
}

// Nothing distinguishes these tables from a survivor's, so the rows need a second restore.
func TestNewDatabase_RemovedAddonHasMigratedIt(t *testing.T) {
	c, backup := recovering(t)
	c.sql("DROP TABLE words; CREATE TABLE migrations AS SELECT 1 AS version")
	c.restore(taskSpec{}, "")
	c.restore(taskSpec{Backup: backup}, "")
	c.expect("saved")
}
