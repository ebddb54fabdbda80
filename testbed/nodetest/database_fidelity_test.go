package nodetest

import (
	"strings"
	"testing"
)

// shopQueries depend on the database's locale, its search_path and its owner's time zone.
const shopQueries = `SELECT string_agg(name, ' ' ORDER BY name) FROM people;
SELECT count(*) FROM people WHERE name ILIKE 'ärger';
INSERT INTO people VALUES ('ärger') ON CONFLICT DO NOTHING;
SELECT timestamptz '2026-01-31 14:05Z';
SELECT count(*), md5(string_agg(item, '' ORDER BY item)) FROM orders`

// createShop creates a service whose database differs from zae's defaults in every way, and returns its answers to shopQueries.
func (h *harness) createShop(name string) string {
	h.own("postgresclusters/" + name)
	h.apply(`{apiVersion: services.zaentrum.io/v1alpha1, kind: PostgresCluster, metadata: {name: ` + name + `}, spec: {managed: {storage: 2Gi, overrides: {
  postgresql: {parameters: {max_connections: "150"}},
  bootstrap: {initdb: {database: shop, owner: clerk, encoding: UTF8, localeProvider: icu, icuLocale: de-DE, localeCollate: C.UTF-8, localeCType: C.UTF-8}}}}}}`)
	h.run(0, "service status postgres/"+name+" --wait --timeout 10m")
	h.queryService(name, name, `CREATE SCHEMA sales;
CREATE TABLE sales.orders AS SELECT translate(md5(random()::text), 'abcd', 'ÄäBé') AS item FROM generate_series(1, 5000);
CREATE TABLE people (name text);
CREATE UNIQUE INDEX ON people (lower(name));
INSERT INTO people VALUES ('Zoe'), ('Émile'), ('adam'), ('Ärger');
ALTER DATABASE shop SET search_path = sales, public;
ALTER ROLE clerk SET timezone = 'Asia/Tokyo'`)
	answers := h.queryService(name, name, shopQueries)
	if want := "adam Ärger Émile Zoe\n1\nINSERT 0 0\n2026-01-31 23:05:00+09\n5000|"; !strings.HasPrefix(answers, want) {
		h.Fatalf("the source answers\n%s\nwant\n%s", answers, want)
	}
	return answers
}

func (h *harness) checkShop(name, want string) {
	h.Helper()
	got := h.queryService(name, name, shopQueries)
	if h.Logf("%s answers %q", name, got); got != want {
		h.Errorf("its source answered %q", want)
	}
}

func TestServiceCopy_SameAnswers(t *testing.T) {
	needNode(t)
	h := newHarness(t)
	h.own("postgresclusters/imported")
	defer h.dumpDatabases()
	want := h.createShop("legacy")
	h.run(0, "service create postgres/imported --external legacy-postgres-connection --yes --wait")
	h.run(0, "service update postgres/imported --mode managed --copy-data --yes --wait --timeout 10m")
	h.checkShop("imported", want)
}

// TestRestore_SameAnswers restores from the bucket alone, as after the loss of the cluster.
func TestRestore_SameAnswers(t *testing.T) {
	h := newBackupHarness(t)
	h.own("postgresclusters/recovered")
	defer h.dumpDatabases()
	h.createShop("shop")
	h.run(0, "service update postgres/shop --yes --wait --timeout 6m"+backupFlags+"s3")
	h.waitBackedUp("shop", "BackupSucceeded")
	h.queryService("shop", "shop", "UPDATE orders SET item = reverse(item)") // only in the WAL
	want, archive := h.queryService("shop", "shop", shopQueries), h.get("postgresclusters/shop", ".status.backup.archive")
	h.run(0, "service delete postgres/shop --yes --wait --timeout 6m")
	h.kubectl("delete", "postgresarchives/"+archive)

	h.run(0, "service create postgres/recovered --yes --wait --timeout 10m --restore "+archive+strings.ReplaceAll(backupFlags, "--backup", "--restore")+"s3",
		"restored from "+archive+", up to 20")
	h.checkShop("recovered", want)
	got := h.queryService("recovered", "recovered", "SELECT current_database(), user, current_setting('max_connections')")
	if got += " " + h.get("pvc/recovered-1", ".spec.resources.requests.storage"); got != "shop|clerk|150 2Gi" {
		t.Errorf("the database, user, max_connections and volume size are %s", got)
	}
}
