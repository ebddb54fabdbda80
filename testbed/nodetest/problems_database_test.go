package nodetest

import "zaentrum.io/zae/testbed/internal/wait"

const databaseUnsaved = "database-unsaved/postgres/zae"

// checkDatabaseUnsaved follows that problem's next step, and sets another value with it.
func (w *workersHarness) checkDatabaseUnsaved(value string) {
	w.cli(0, "problem list", databaseUnsaved, "backup.claimName=PVC,backup.schedule=@daily")
	w.apply(`---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: snapshots}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
	w.cli(0, "install --yes --set backup.claimName=snapshots,backup.schedule=@daily,"+value)
	w.kubectl("create", "job", "snapshot", "--from=cronjob/zae-backup")
	w.kubectl("wait", "--for=condition=Complete", "--timeout=2m", "job/snapshot")
	w.kubectl("delete", "job/snapshot")
	w.awaitSettled()
	w.must(wait.NotContains(w.cli(0, "problem list").Stdout, databaseUnsaved))
}
