package nodetest

import (
	"fmt"
	"slices"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

func TestServicePrune_BackupAndRestore(t *testing.T) {
	const service, cluster = "postgresclusters/ledger", "clusters.postgresql.cnpg.io/ledger"
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	b.addLedger()
	b.setEntries(3)
	earlier := b.runTask(backUpLedger, "").Backup.ID
	b.setEntries(5)
	wantRows := func(when string) {
		t.Helper()
		if got := b.psql("ledger", "SELECT count(*) FROM entries"); got != "5" {
			t.Fatalf("%s, the database has %s rows, want 5", when, got)
		}
	}
	manifest := fmt.Sprintf(`{apiVersion: services.zaentrum.io/v1alpha1, kind: PostgresCluster,
  metadata: {name: ledger, labels: {kustomize.toolkit.fluxcd.io/name: books}}, spec: %s}`, b.get(service, ".spec"))
	b.apply(manifest)
	b.kubectl("delete", service, "--timeout=1m")

	t.Log("a backup dumps the database, and no restore replaces it")
	whilePruned := b.runTask(backUpLedger, "").Backup
	if !slices.Contains(whilePruned.Data, "postgres/ledger") {
		t.Fatalf("the backup has %v, want the database of the pruned service too", whilePruned.Data)
	}
	t.Log(b.run(0, "addon backups ledger", earlier, whilePruned.ID))
	t.Log(b.run(1, "addon restore ledger --yes --backup "+earlier, "postgres/ledger, which was pruned"))
	wantRows("after the refused restore")

	t.Log("the addon is removed, and the service returns before it")
	b.run(0, "addon remove ledger --yes --wait")
	b.waitGone("pvc/ledger")
	b.run(1, "addon restore ledger --yes --backup "+earlier, "postgres/ledger, which was pruned")
	b.apply(manifest)
	b.run(0, "service status postgres/ledger --wait")
	t.Log(b.run(0, "addon restore ledger --yes --backup "+whilePruned.ID))
	wantRows("after the restore of the files")
	if got := b.entries(); got != 5 {
		t.Errorf("the ledger has %d entries, want 5", got)
	}

	t.Log("the operator stays until the service is back and deleted")
	const operator = "capability/cloudnative-pg"
	b.run(0, "addon remove ledger --keep-data=false --yes --wait")
	b.kubectl("delete", service, "--timeout=1m")
	wait.For(b, "the uninstall is blocked", func() error {
		return wait.Equal(b.get(operator, `.status.conditions[?(@.type=="UninstallBlocked")].status`), "True")
	})
	wantRows("without a service or an addon")
	b.apply(manifest)
	b.run(0, "service status postgres/ledger --wait")
	b.run(0, "service delete postgres/ledger --yes --wait --timeout 10m")
	b.waitGone(cluster, "pvc/ledger-1")
	wait.For(b, "the operator is uninstalled", func() error { return wait.Equal(b.get(operator, ".status.provenance"), "absent") })
}
