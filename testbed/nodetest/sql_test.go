package nodetest

import (
	"strconv"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

const (
	pairCluster = "clusters.postgresql.cnpg.io/pair"

	// maxVolumeUse is 80% of a volume of the default size, in MiB. The node's volumes have no limit.
	maxVolumeUse = 819

	createDrill = "DROP TABLE IF EXISTS drill; CREATE TABLE drill (at timestamptz DEFAULT now());"
	// fiveIdleMinutes is what PostgreSQL does in five minutes that contain one small write.
	fiveIdleMinutes = `INSERT INTO drill DEFAULT VALUES;
SELECT pg_switch_wal() FROM pg_settings WHERE name = 'archive_timeout' AND setting::int > 0;
CHECKPOINT;
`
	// heavyWrites writes about 100 MiB of WAL, and leaves one row.
	heavyWrites = `INSERT INTO drill DEFAULT VALUES;
CREATE TABLE ballast AS SELECT repeat('x', 1000) FROM generate_series(1, 48000); DROP TABLE ballast;
CREATE TABLE ballast AS SELECT repeat('x', 1000) FROM generate_series(1, 48000); DROP TABLE ballast;
`
)

// sqlIn runs statements in a database of a CloudNativePG instance, and returns their trimmed output.
func (h *harness) sqlIn(instance, database, statements string) string {
	h.Helper()
	out, err := h.Kubectl(h.ctx, statements, "exec", "-i", instance, "-c", "postgres", "--",
		"psql", "-qAt", "-v", "ON_ERROR_STOP=1", database)
	h.must(err)
	return strings.TrimSpace(out)
}

// sql runs statements in the database postgres of an instance, which zae does not use.
func (h *harness) sql(instance, statements string) string {
	h.Helper()
	return h.sqlIn(instance, "postgres", statements)
}

// psql runs statements in the database app of a Cluster's first instance.
func (h *harness) psql(cluster, statements string) string {
	h.Helper()
	return h.sqlIn(cluster+"-1", "app", statements)
}

func (h *harness) awaitStreaming(primary, replica string, rows int) {
	wait.For(h, "the replica streams", func() error {
		return wait.Equal(h.sql(primary, "SELECT application_name, state FROM pg_stat_replication WHERE replay_lsn >= sent_lsn"), replica+"|streaming")
	})
	for _, instance := range []string{primary, replica} {
		h.must(wait.Equal(h.sql(instance, "SELECT count(*) FROM drill"), strconv.Itoa(rows)))
	}
}

// write runs statements several times, and checks the primary's volume after each.
func (h *harness) write(primary, statements string, times int) {
	start := h.sql(primary, "SELECT pg_current_wal_lsn()")
	var peak int
	for range times {
		h.sql(primary, statements)
		// du fails if a file is deleted meanwhile, but still prints the total.
		usage := h.kubectl("exec", primary, "-c", "postgres", "--", "sh", "-c", "du -sm /var/lib/postgresql/data 2>/dev/null | cut -f1")
		used, err := strconv.Atoi(strings.TrimSpace(usage))
		h.must(err)
		peak = max(peak, used)
	}
	h.Logf("wrote %s of WAL; the volume held at most %d MiB", h.sql(primary, "SELECT pg_size_pretty(pg_current_wal_lsn() - '"+start+"')"), peak)
	if peak > maxVolumeUse {
		h.Errorf("want at most %d MiB", maxVolumeUse)
	}
}

// leaveReplicaBehind fences the replica of postgres/pair, and writes until the primary has removed the WAL that it needs.
func (h *harness) leaveReplicaBehind(batches int) {
	h.kubectl("annotate", pairCluster, `cnpg.io/fencedInstances=["pair-2"]`)
	wait.For(h, "the replica has stopped", func() error { return wait.Equal(h.sql("pair-1", "SELECT count(*) FROM pg_stat_replication"), "0") })
	needed := h.sql("pair-1", "SELECT pg_walfile_name(pg_current_wal_lsn())")
	h.write("pair-1", heavyWrites, batches)
	wait.For(h, "the primary has removed "+needed, func() error {
		return wait.Equal(h.sql("pair-1", "CHECKPOINT; SELECT count(*) FROM pg_ls_waldir() WHERE name = '"+needed+"'"), "0")
	})
}
