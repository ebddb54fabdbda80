package nodetest

import (
	"net/http"
	"os"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// testBackups backs up zae's database and the addon. It copies the repository, in which the uninstall would record the
// addon as removed.
func (w *workersHarness) testBackups(copyTo string) {
	w.checkDatabaseUnsaved("notifications.delay=4m") // a value for the recovery to apply
	visitAppWithToken(w.harness, "webdav", w.tokenOf(dexAdmin, w.password)).do(http.MethodPut, "/saved.txt", "before the loss")
	w.kubectl("uncordon", node.Name)
	defer w.kubectl("cordon", node.Name)
	w.cli(0, "addon backup webdav --live")
	w.awaitSavedUsers()
	wait.For(w, "no task uses the repository", func() error {
		return wait.Equal(w.get("zaentrumbackuptasks", ".items[*].metadata.finalizers"), "")
	})
	w.must(os.CopyFS(copyTo, os.DirFS(w.storage)))
}

// testRecovery follows the manual on a new cluster, which lacks the service that the saved values name.
func (w *workersHarness) testRecovery(storage string) {
	d := prepareDexNode(w.loseNode(node.Options{}), storage)
	password := d.installWithServices()
	restored := d.cli(0, "addon restore --all --yes", "values to review", "zae install --set postgresql.service=zae")
	d.Log(restored)
	newTutorial(d.harness, "docs/addons/backups.md").shell(valuesCommands.FindString(restored.Stderr) + " --yes")
	d.cli(0, createOwnDatabase)
	d.cli(0, moveCommand)
	d.must(d.WaitForAPI(d.ctx))
	visitAppWithToken(d.harness, "webdav", d.tokenOf(dexAdmin, password)).find("/saved.txt", "^before the loss$")
	d.must(wait.Contains(d.get("deploy/zae-api", ".spec.template.spec.containers[0].args"), "--notification-delay=4m", "--database-service=zae"))
	d.cli(0, "problem list", databaseUnsaved) // the PVC is lost too
}
