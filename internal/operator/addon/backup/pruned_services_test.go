package backup

import (
	"errors"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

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

func TestPrunedService_BackupsSaveTheFiles(t *testing.T) {
	c := withPostgres(t, managed)
	withDatabase := c.diverge()
	revert := c.pruneService()

	status := c.do(v1alpha1.ActionBackup, taskSpec{}, "")
	c.equal("the backup", contents(status.Backup), "[pvc/notes] without [postgres/ledger]")
	c.contains(status.Warnings, "the backup leaves out the database of "+prunedService)

	expired := c.passMonths()
	c.contains(expired, status.Backup.ID)
	c.equal("the last backup with the database has expired", slices.Contains(expired, withDatabase), false)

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
	filesOnly := lost.backUp()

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

func TestPrunedService_ChangeStillWaitsForABackup(t *testing.T) {
	c := withPostgres(t, managed)
	c.write("saved")
	revert := c.pruneService()
	c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) {
		meta.SetStatusCondition(&s.Conditions, metav1.Condition{
			Type:   v1alpha1.ConditionReady,
			Status: metav1.ConditionFalse,
			Reason: v1alpha1.ReasonWaitingForBackup,
		})
	}
	c.settle()
	c.equal("the addon waits", c.addon("notes").BackupWait() != "", true)

	c.do(v1alpha1.ActionBackup, taskSpec{Cause: v1alpha1.CauseUpgrade}, v1alpha1.BackupUnavailable)
	c.equal("a requested backup", contents(c.do(v1alpha1.ActionBackup, taskSpec{}, "").Backup), "[pvc/notes] without [postgres/ledger]")
	hold, held := errors.AsType[*Hold](c.controller.AwaitBackup(t.Context(), c.addon("notes")))
	c.equal("the change is held", held, true)
	c.contains(hold.Message, prunedService)

	revert()
	c.backUp()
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
		return stored{Backup: v1alpha1.Backup{ID: id, Data: []string{"postgres/ledger"}}, losses: losses}
	}
	whilePruned := stored{Backup: v1alpha1.Backup{ID: "pruned", LeftOut: []string{"postgres/ledger"}}, losses: noLosses}
	if got := lastBeforeLoss(withDatabase("after", "lost"), []stored{whilePruned, withDatabase("before", noLosses)}); got != "before" {
		t.Errorf("got the backup %q, want the last one that has the database", got)
	}
}
