package nodetest

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

const ledgerInGit = `apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata: {name: ledger, labels: {kustomize.toolkit.fluxcd.io/name: books}}
spec: {mode: managed}
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: ledger, labels: {kustomize.toolkit.fluxcd.io/name: books}}
spec:
  route: {mode: Isolated}
  chart: {ref: %q, version: 1.0.0}
  valuesFrom: [{kind: Secret, name: zaentrum-addon-ledger-bind.postgres.ledger, valuesKey: uri, targetPath: database}]`

// TestPrune_ThenLostCluster prunes a service, backs up its addon, prunes that too, and loses the cluster.
func TestPrune_ThenLostCluster(t *testing.T) {
	tier.Slow(t)
	storage := seededStorage(t)
	b := withBackups(newNode(t), storage, noSchedule)
	b.syncLedger()
	b.setEntries(3)
	key := b.exec(b.ledgerPod(), `echo "$KEY"`)
	b.runTask(backUpLedger+", live: true", "")

	b.kubectl("delete", "postgresclusters/ledger", "--timeout=2m")
	b.setEntries(5)
	b.exec(b.ledgerPod(), "echo newer >/data/note && sync")
	whilePruned := b.runTask(backUpLedger+", live: true", "").Backup.ID
	b.kubectl("delete", "zaddon/ledger", "--timeout=2m")
	wait.For(b, "the repository has the removal", func() error {
		return wait.Contains(b.runRestic("snapshots", "--no-lock", "--json", "--tag", "part=installation"), "removed=")
	})

	t.Log("the newest backup creates the service again, with its rows")
	b = withBackups(b.loseNode(node.Options{}), storage, noSchedule)
	b.run(0, "addon restore --all --yes", "it was removed; to restore it anyway: zae addon restore ledger")
	t.Log(b.run(0, "addon restore ledger --yes", whilePruned, "postgres/ledger"))

	t.Log("the prune is reverted")
	b.syncLedger()
	b.checkEntries(5)
	b.must(wait.Equal(b.exec(b.ledgerPod(), "cat /data/note"), "newer"))
	b.must(wait.That(b.exec(b.ledgerPod(), `echo "$KEY"`) == key, "the addon has another key"))
}

// syncLedger applies the ledger and its service with the marks of Flux.
func (b *backupHarness) syncLedger() {
	b.Helper()
	manifests := fmt.Sprintf(ledgerInGit, b.pushLedger())
	_, err := b.Kubectl(b.ctx, manifests, strings.Fields("apply --server-side --force-conflicts --field-manager=kustomize-controller -f -")...)
	b.must(err)
	b.kubectl("wait", "--for=condition=Ready", "--timeout=10m", "postgresclusters/ledger")
	b.waitPhase("ledger", "Ready")
}
