package backup

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/service/pruned"
)

const prunedService = "the service postgres/ledger, which was pruned; restore its manifest in Git"

// deleteService deletes only the resource, so the server and the connection Secret stay. It returns the deleted service.
func (c *fakeCluster) deleteService() *servicesv1.Service {
	service, err := objectReader{live: c.api, owner: taskOwner{namespace: namespace}}.getService(c.Context(), database)
	c.must(err)
	u, err := service.Unstructured()
	c.must(err)
	c.must(c.api.Delete(c.Context(), u))
	return service
}

// takeBack creates a deleted service again, on the same server.
func (c *fakeCluster) takeBack(service *servicesv1.Service) {
	service.ObjectMeta = named(database.Name)
	service.Status.TakenBack = true
	u, err := service.Unstructured()
	c.must(err)
	c.create(u)
}

// pruneService does what the services controller does on a prune. It returns a function that reverts the prune.
func (c *fakeCluster) pruneService() (revert func()) {
	service := c.deleteService()
	earlier := pruned.Record{Service: database.String(), Spec: service.Spec, Status: service.Status}.ConfigMap(namespace)
	c.create(earlier)
	return func() {
		c.takeBack(service)
		c.must(c.api.Delete(c.Context(), earlier))
	}
}

// backUpWithoutDatabase takes a backup as version 0.14.0 did while the service was pruned.
func (c *fakeCluster) backUpWithoutDatabase() *v1alpha1.Backup {
	backup := c.await(c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes", Live: true}), v1alpha1.BackupPreparing)
	blobs := c.controller.newRun(backup).blobs
	rec, err := blobs.requireRecord(c.Context(), blobCurrent)
	c.must(err)
	rec.Services = nil
	rec.Backup.Data = without(rec.Backup.Data, []string{database.String()})
	rec.Backup.LeftOut = []string{database.String()}
	c.must(blobs.storeRecord(c.Context(), blobCurrent, rec))
	return c.finish(backup, "").Backup
}

func TestPrunedService_BackupDumpsTheDatabase(t *testing.T) {
	lost := withPostgres(t, managed)
	lost.write("saved")
	lost.pruneService()
	status := lost.do(v1alpha1.ActionBackup, taskSpec{}, "")
	lost.equal("the backup", contents(status.Backup), "[pvc/notes postgres/ledger] without []")
	lost.equal("the warnings", status.Warnings, "[]")

	t.Log("after the loss of the cluster, the restore creates the service again")
	c := lost.successor()
	c.contains(c.restore(taskSpec{}, "").Plan.Creates, "postgres/ledger")
	c.expect("saved")
}

func TestPrunedService_BackupWarnsOfOverrides(t *testing.T) {
	c := withPostgres(t, managed)
	service := c.deleteService()
	c.create(pruned.Record{Service: database.String(), Spec: service.Spec, Status: service.Status, HadOverrides: true}.ConfigMap(namespace))
	c.contains(c.do(v1alpha1.ActionBackup, taskSpec{}, "").Warnings, "lacks the managed.overrides of postgres/ledger")
}

func TestPrunedService_BackupFailsWithoutWaiting(t *testing.T) {
	c := withPostgres(t, managed)
	c.write("saved")
	c.sql("ALTER TABLE words ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY")
	c.pruneService()
	c.contains(c.do(v1alpha1.ActionBackup, taskSpec{}, v1alpha1.BackupDatabaseFailed).Message, "cannot be dumped without "+prunedService)

	c.must(c.api.Delete(t.Context(), &corev1.Pod{ObjectMeta: named("main-1")}))
	status := c.do(v1alpha1.ActionBackup, taskSpec{}, v1alpha1.BackupDatabaseFailed)
	c.contains(status.Message, "no server is running for "+prunedService)
	c.equal("the addon was stopped", status.StoppedAt != nil, false)
}

func TestPrunedService_LastBackupWithTheDatabaseStays(t *testing.T) {
	c := withPostgres(t, managed)
	withDatabase := c.diverge()
	revert := c.pruneService()
	filesOnly := c.backUpWithoutDatabase()
	c.equal("the backup", contents(filesOnly), "[pvc/notes] without [postgres/ledger]")

	for range 5 {
		c.clock = c.clock.AddDate(0, 0, 20)
		c.backUpWithoutDatabase()
	}
	listed := c.listed()
	c.equal("the first backup without the database is listed", slices.Contains(listed, filesOnly.ID), false)
	c.contains(listed, withDatabase)

	revert()
	c.write("newest")
	c.contains(c.restore(taskSpec{}, "").Warnings, "this backup leaves out postgres/ledger; the last backup that has it is "+withDatabase)
	c.equal("the files and the rows", c.files("cat ./*")+" "+c.sql("TABLE words"), "current newest")

	t.Log("the restore of an installed addon still overwrites the database that its service has taken back")
	c.restore(taskSpec{Backup: withDatabase}, "")
	c.expect("saved")
}

func TestPrunedService_RecoveryDoesNotDefaultToAnEmptyDatabase(t *testing.T) {
	lost := withPostgres(t, managed)
	withDatabase := lost.diverge()
	lost.pruneService()
	filesOnly := lost.backUpWithoutDatabase().ID

	c := lost.successor()
	wantRefusal := func() {
		t.Helper()
		message := c.restore(taskSpec{}, v1alpha1.BackupUnavailable).Message
		c.contains(message, "the last one that has it: zae addon restore notes --backup "+withDatabase)
		c.contains(message, "once the service exists: zae addon restore notes --backup "+filesOnly)
	}
	wantRefusal()

	t.Log("an empty service of that name changes nothing")
	empty, err := (&servicesv1.Service{Kind: database.Kind, ObjectMeta: named(database.Name), Spec: managed}).Unstructured()
	c.must(err)
	c.create(empty)
	c.settleService()
	wantRefusal()

	c.restore(taskSpec{Backup: withDatabase}, "")
	c.expect("saved")
	c.restore(taskSpec{Backup: filesOnly}, "")
	c.equal("the files and the rows", c.files("cat ./*")+" "+c.sql("TABLE words"), "current saved")
}

func TestPrunedService_BackupReleasesAChange(t *testing.T) {
	c := withPostgres(t, managed)
	c.write("saved")
	c.pruneService()
	c.holdChange()
	c.equal("the addon waits", c.addon("notes").BackupWait() != "", true)

	status := c.do(v1alpha1.ActionBackup, taskSpec{Cause: v1alpha1.CauseUpgrade}, "")
	c.equal("the backup", contents(status.Backup), "[pvc/notes postgres/ledger] without []")
	c.must(c.controller.AwaitBackup(t.Context(), c.addon("notes")))
}

func TestPrunedService_OtherMissingServiceFailsTheBackup(t *testing.T) {
	c := withPostgres(t, managed)
	c.deleteService()
	c.contains(c.do(v1alpha1.ActionBackup, taskSpec{}, v1alpha1.BackupUnavailable).Message, "service postgres/ledger does not exist")
}

func TestPrunedService_NoRestoreEmptiesItsDatabase(t *testing.T) {
	c := withPostgres(t, managed)
	c.diverge()
	revert := c.pruneService()
	wantRefusal := func() {
		t.Helper()
		plan := c.restore(taskSpec{}, v1alpha1.BackupUnavailable).Plan
		c.contains(plan.Needs, prunedService)
		c.equal("the created data", plan.Creates, "[]")
		c.expect("current")
	}
	wantRefusal()

	t.Log("the addon is pruned too, and the service returns first")
	c.must(c.api.Delete(t.Context(), c.addon("notes")))
	wantRefusal()
	revert()
	c.equal("the kept databases", c.restore(taskSpec{}, "").Plan.Keeps, "[postgres/ledger]")
	c.equal("the files and the rows", c.files("cat ./*")+" "+c.sql("TABLE words"), "saved current")
}

func TestPrunedService_DuringARestore(t *testing.T) {
	c := withPostgres(t, managed)
	c.diverge()
	restore := c.await(c.start(restoreNotes), v1alpha1.BackupProvisioning)
	c.pruneService()
	c.contains(c.await(restore, v1alpha1.BackupFailed).Status.Error, prunedService)
	c.expect("current")
}

func TestPrunedService_ServiceThatThePlanCreatesHasTables(t *testing.T) {
	c := withPostgres(t, managed)
	c.diverge()
	service := c.deleteService()
	restore := c.await(c.start(restoreNotes), v1alpha1.BackupProvisioning)
	c.equal("the created data", restore.Status.Plan.Creates, "[postgres/ledger]")

	c.takeBack(service)
	c.finish(restore, v1alpha1.BackupInterrupted)
	c.expect("current")
}

func TestLastBeforeLoss_SkipsBackupsWithoutTheDatabase(t *testing.T) {
	withDatabase := func(id, losses string) stored {
		return stored{ID: id, Data: []string{"postgres/ledger"}, losses: losses}
	}
	whilePruned := stored{ID: "pruned", LeftOut: []string{"postgres/ledger"}, losses: noLosses}
	if got := lastBeforeLoss(withDatabase("after", "lost"), []stored{whilePruned, withDatabase("before", noLosses)}); got != "before" {
		t.Errorf("got the backup %q, want the last one that has the database", got)
	}
}
