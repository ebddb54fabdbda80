package nodetest

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// A database that is created for an addon has what its chart asks for, and admits only those who need it.
func TestOwnDatabase(t *testing.T) {
	tier.Slow(t)
	b := withBackups(newNode(t), seededStorage(t))
	const keyword = `"x-zaentrum-service": "postgres"`
	ref := b.pushLedger(keyword, keyword+`, "x-zaentrum-postgres": {"extensions": ["earthdistance"], "locale": "C"}`)
	b.run(0, "addon add "+ref+" --version 1.0.0 --create-services --yes --wait --timeout 15m", "locale C; extensions cube, earthdistance")
	check := func(when string) {
		const query = `SELECT round(earth()), datcollate, current_setting('is_superuser') FROM pg_database WHERE datname = current_database()`
		if got := strings.TrimSpace(b.exec(b.ledgerPod(), `psql -Atc "`+query+`" "$DATABASE"`)); got != "6378168|C|off" {
			t.Fatalf("%s, the addon reads %q", when, got)
		}
		t.Log("the addon uses its extension", when)
	}
	check("after the install")
	b.setEntries(3)
	if revisions := b.kubectl("get", "secrets", "-A", "-l", "owner=helm,name in (cnpg,cert-manager),version!=1", "-o", "name"); revisions != "" {
		t.Errorf("an operator was reconfigured after its install: %s", revisions)
	}

	b.kubectl("label", "namespace", b.Namespace, "pod-security.kubernetes.io/enforce-")
	b.startPod("stranger", "{app: stranger}")
	b.startPod("other-addon", "{zaentrum.io/addon: other, zaentrum.io/copy: ledger}")
	connect := fmt.Sprintf("if /bin/busybox nc -w 5 %s 5432 </dev/null; then echo true; else echo false; fi", b.get("service/ledger-rw", ".spec.clusterIP"))
	for i, restricted := range []bool{true, false, true} {
		if i > 0 {
			b.run(0, fmt.Sprintf("service update postgres/ledger --consumers-only=%t --yes --wait", restricted))
		}
		for _, pod := range []string{"stranger", "other-addon"} {
			wait.For(b, fmt.Sprintf("%s is refused: %t", pod, restricted), func() error {
				out := b.exec(pod, connect)
				refused := strings.Contains(out, "false")
				return wait.That(refused == restricted, "got %q", out)
			})
		}
	}

	b.kubectl("drain", b.get("pod/ledger-1", ".spec.nodeName"), "--pod-selector=cnpg.io/cluster=ledger", "--delete-emptydir-data", "--dry-run=server", "--timeout=1m")
	b.kubectl("patch", "postgresclusters/ledger", "--type=merge", "-p", `{"spec":{"managed":{"extensions":["earthdistance","bloom"]}}}`)
	wait.For(b, "an existing database gets an extension", func() error {
		return wait.Equal(b.psql("ledger", "SELECT count(*) FROM pg_extension WHERE extname = 'bloom'"), "1")
	})

	b.run(0, "service update postgres/ledger --datastore-name second --instances 2 --copy-data --yes --wait --timeout 15m")
	check("after a copy")
	if rows, replicated := b.entries(), b.psql("second", "SELECT count(*) FROM pg_stat_replication"); rows != 3 || replicated != "1" {
		t.Errorf("the copy has %d rows and %s replicas, want 3 and 1", rows, replicated)
	}
	b.kubectl("get", "networkpolicy/zaentrum-postgres-second", "poddisruptionbudget/second-primary")
	b.kubectl("wait", "--for=delete", "--timeout=3m", "networkpolicy/zaentrum-postgres-ledger", "databases.postgresql.cnpg.io/ledger-extensions")

	b.run(0, "addon backup ledger")
	b.setEntries(5)
	b.run(0, "addon restore ledger --yes")
	check("after a restore")
	if rows := b.entries(); rows != 3 {
		t.Errorf("the restore returned %d rows, want 3", rows)
	}
}
