package service_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"zaentrum.io/zae/internal/test/s3test"
	"zaentrum.io/zae/internal/test/wait"
)

var lastCommit = time.Date(2026, 1, 31, 14, 5, 0, 123456000, time.UTC)

// putArchive writes what Barman would have written for a backup, and a manifest unless it is empty.
func (f *fixture) putArchive(name, manifest string) {
	dir := "bucket/path/" + name
	f.must(f.s3.Put(dir+"/base/20260131T030000/backup.info", []byte("status=DONE\nsystemid=77\nversion=150018\n")))
	f.must(f.s3.Put(dir+"/wals/0000000200000000/000000020000000000000003", s3test.WALSegment(lastCommit)))
	if manifest != "" {
		f.must(f.s3.Put(dir+"/zae.json", []byte(manifest)))
	}
}

func restoreFrom(archive string) string {
	return "restore: {archive: " + archive + ", destination: 's3://bucket/path', endpoint: 'http://s3.test', secretName: their-s3}"
}

func TestRestore(t *testing.T) {
	f := startCluster(t)
	f.createS3Secret()
	f.s3.Down.Store(true)
	f.create("postgres/outage", "spec: {"+backupSettings+"}")
	f.waitMessage("postgres/outage", "ArchiveUnreadable", "status 503")
	f.checkExists(false, "Cluster/outage")
	f.acceptLoss("postgres/outage", "ArchiveUnreadable")
	f.fakeBackup("completed", time.Now())
	f.waitEvents("ManifestNotWritten")
	f.s3.Down.Store(false)
	f.must(f.fakeStatus("Cluster/outage", "conditions: ["+condition("cnpg.io/hibernation", "True")+"]")) // so that it can be deleted
	for name, test := range restoreTests {
		f.parallel(map[string]func(*fixture){name: func(f *fixture) {
			f.createS3Secret()
			test(f)
		}})
	}
}

// restoreCopy restores a service with backups into a new one, which has backups too.
func (f *fixture) restoreCopy(source, name string) {
	f.Helper()
	archive := f.service("postgres/" + source).Status.Backup.Archive
	f.putArchive(archive, "")
	f.waitField("PostgresArchive/"+archive, "spec.service", source)
	ref := "postgres/" + name
	f.create(ref, "spec: {"+backupSettings+", "+restoreFrom(archive)+"}")
	f.wait(ref, "WaitingForSystemID")
	f.must(f.fakeStatus("Cluster/"+name, "systemID: '77'"))
	f.wait(ref, "Ready")
}

var restoreTests = map[string]func(*fixture){
	"a gateway starts with the key of the source": func(f *fixture) {
		keyOn := func(database string) string {
			f.provision("gateway/"+database, "postgresRef: {name: "+database+"}")
			return f.saltKeyOf(database + "-gateway")
		}
		f.provision("postgres/llm", backupSettings)
		f.restoreCopy("llm", "early")
		early := keyOn("early")
		f.equal("length of the key if the source has none", 64, len(early))
		key := keyOn("llm")

		f.restoreCopy("llm", "copy")
		f.restoreCopy("copy", "second")
		f.checkExists(false, "Secret/copy-postgres-gateway-key")
		f.equal("key after two restores", key, keyOn("second"))
		f.update("postgres/copy", "restore: null", "Ready")
		f.equal("key after a restore", key, keyOn("copy"))

		f.remove("gateway/early")
		f.equal("a key that existed", early, keyOn("early"))
		f.restoreCopy("llm", "other")
		f.update("gateway/early", "postgresRef: {name: other}", "Ready")
		f.equal("key after a switch of the database", early, f.saltKeyOf("early-gateway"))
	},
	"needs only the bucket, and must reach the end of the archive": func(f *fixture) {
		const shop, ref, cluster = "postgres/shop", "postgres/slow", "Cluster/slow"
		f.provision(shop, backupSettings+`, managed: {storage: 5Gi, overrides: {postgresql: {parameters: {max_connections: "300", work_mem: 1GB}},
			bootstrap: {initdb: {database: shop, owner: clerk, localeProvider: icu, icuLocale: de-DE, encoding: UTF8}}}}`)
		f.must(f.fakeStatus("Cluster/shop", "systemID: '77'"))
		archive := f.service(shop).Status.Backup.Archive
		f.putArchive(archive, "")
		f.fakeBackup("completed", time.Now())
		f.waitField("PostgresArchive/"+archive, "status.lastWAL", "000000020000000000000003")
		f.delete("Cluster/shop")
		f.waitMessage(shop, "DatastoreLost", "--restore "+archive)
		f.remove(shop)
		for _, kind := range []string{"ObjectStore", "ScheduledBackup"} {
			f.delete(kind + "/" + archive) // there is no garbage collector
		}

		f = f.in(f.TB) // it has no PostgresArchive
		f.createS3Secret()
		f.create(ref, "spec: {"+restoreFrom(archive)+"}")
		f.waitField(cluster, "spec.bootstrap.recovery",
			"map[database:shop owner:clerk recoveryTarget:map[backupID:20260131T030000 targetLSN:0/3000028 targetTLI:2] source:zae-restore]")
		f.must(f.fakeReady(cluster))
		f.wait(ref, "WaitingForSystemID")
		f.must(f.fakeStatus(cluster, "systemID: '78'"))
		f.waitMessage(ref, "RestoreFailed", "system identifier 78")
		f.checkExists(false, "Secret/slow-postgres-connection")
		f.must(f.fakeStatus(cluster, "systemID: '77'"))
		f.wait(ref, "Ready")
		f.update(ref, "restore: null", "Ready")
		f.equal("reached", "2026-01-31T14:05:00.123456Z", f.service(ref).Status.Restore.Reached)
		f.equal("database", "shop", f.connection(ref, "database"))
		f.equal("bootstrap", "map[initdb:map[database:shop encoding:UTF8 icuLocale:de-DE localeProvider:icu owner:clerk]]", f.field(cluster, "spec.bootstrap"))
		f.equal("parameters", "map[archive_timeout:0 max_connections:300]", f.field(cluster, "spec.postgresql.parameters"))
		f.equal("size", "5Gi", f.field(cluster, "spec.storage.size"))
		f.equal("version", "15.18", f.service(ref).Status.Datastore.Version)
	},
	"reports a failed recovery with CloudNativePG 1.30 and 1.31": func(f *fixture) {
		f.putArchive("failing", "")
		for name, pod := range map[string]struct{ label, status string }{
			"slow-job": {"cnpg.io/jobRole: full-recovery", "phase: Failed"},
			"slow-init": {"cnpg.io/podRole: instance", `initContainerStatuses: [{name: bootstrap-instance, image: a, imageID: "", ready: false,
				restartCount: 1, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}]`},
		} {
			f.create("Pod/"+name, "metadata: {labels: {cnpg.io/cluster: "+name+", "+pod.label+"}}, spec: {containers: [{name: a, image: a}]}")
			f.must(f.fakeStatus("Pod/"+name, pod.status))
			f.create("postgres/"+name, "spec: {"+restoreFrom("failing")+"}")
			f.waitMessage("postgres/"+name, "RestoreFailed", "kubectl logs -n "+f.namespace+" "+name)
			f.checkExists(false, "Secret/"+name+"-postgres-connection")
		}
	},
	"turning the archive on restores CloudNativePG's archive_timeout": func(f *fixture) {
		f.provision(db, "")
		f.equal("without an archive", "0", f.field("Cluster/main", parameters+".archive_timeout"))
		f.update(db, backupSettings, "Ready")
		f.equal("with an archive", nil, f.field("Cluster/main", parameters+".archive_timeout"))
		f.update(db, "backup: null", "Ready")
		f.equal("without it again", "0", f.field("Cluster/main", parameters+".archive_timeout"))
	},
	"lists the databases of an archive without a manifest": func(f *fixture) {
		f.putArchive("plain", "")
		f.startPostgres("main-rw").Do(f, "CREATE DATABASE shop OWNER app")
		f.create(db, "spec: {"+restoreFrom("plain")+"}")
		f.wait(db, "WaitingForSystemID")
		f.must(f.fakeStatus("Cluster/main", "systemID: '77'"))
		f.waitMessage(db, "RestoreFailed", "it has shop (owner app)")
		f.checkExists(false, "Secret/main-postgres-connection")
		f.update(db, "acceptDataLoss: unverified", "Ready")
		f.create("postgres/named", "spec: {"+strings.Replace(restoreFrom("plain"), "{", "{database: shop, owner: clerk, ", 1)+"}")
		f.waitField("Cluster/named", "spec.bootstrap.recovery.database", "shop")
		f.equal("owner", "clerk", f.field("Cluster/named", "spec.bootstrap.recovery.owner"))
	},
	"refuses a damaged archive and an image from the bucket": func(f *fixture) {
		f.putArchive("short", `{"lastWAL": "000000020000000000000004"}`)
		f.create(db, "spec: {"+restoreFrom("short")+"}")
		f.waitMessage(db, "ArchiveUnreadable", "had reached 000000020000000000000004")
		f.putArchive("custom", `{"database": {"name": "app", "image": "example.org/postgis:15.18"}}`)
		f.create("postgres/custom", "spec: {"+restoreFrom("custom")+"}")
		f.waitMessage("postgres/custom", "RestoreFailed", "example.org/postgis")
		f.checkExists(false, "Cluster/main", "Cluster/custom")
	},
	"a saved manifest does not start from older data": func(f *fixture) {
		const ref, older, newer = "postgres/saved", "saved-20250101000000-aaaaaa", "saved-20260101000000-bbbbbb"
		f.putArchive(older, "")
		f.putArchive(newer, `{"namespace": "`+f.namespace+`"}`)
		f.putArchive("saved-20260201000000-cccccc", `{"namespace": "elsewhere"}`)
		f.putArchive("saved-too-20260301000000-dddddd", "")
		f.create(ref, "spec: {"+backupSettings+", "+restoreFrom(older)+"}")
		f.waitMessage(ref, "NewerArchive", newer)
		f.update(ref, "restore: null", "NewerArchive")
		f.checkExists(false, "Cluster/saved")
		f.acceptLoss(ref, "NewerArchive")
	},
	"finds an endpoint and a server by their names in the service's namespace": func(f *fixture) {
		f.hosts.Store("minio."+f.namespace+".svc", f.s3.Listener.Addr().String())
		f.provision("postgres/short", "backup: {destination: 's3://bucket/path', endpoint: 'http://minio:9000', secretName: their-s3}")
		f.startPostgres("legacy")
		f.createExternalSecret()
		f.setURI("postgres://app:" + canary + "@legacy/app")
		f.provision(db, verified)
		wait.For(f, func() error {
			return wait.Equal("connected", meta.IsStatusConditionTrue(f.service(db).Status.Conditions, "Connected"), true)
		})
	},
	"refuses a Secret that would be misread": func(f *fixture) {
		f.patch("Secret/their-s3", `stringData: {AWS_ACCESS_KEY_ID: '"id"'}`)
		f.create("postgres/env", "spec: {backup: {destination: 's3://bucket', secretName: their-s3}}")
		f.waitMessage("postgres/env", "InvalidSecret", "AWS_ACCESS_KEY_ID of Secret their-s3 has quotes")
		f.patch("Secret/their-s3", "stringData: {AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: '"+canary+" '}")
		f.waitMessage("postgres/env", "InvalidSecret", "AWS_SECRET_ACCESS_KEY of Secret their-s3 has quotes or spaces")
		f.patch("Secret/their-s3", "stringData: {AWS_SECRET_ACCESS_KEY: a, AWS_ENDPOINT_URL: 'http://s3.test', AWS_DEFAULT_REGION: eu, AWS_SESSION_TOKEN: t}")
		f.waitMessage("postgres/env", "InvalidSecret", "--backup-endpoint")
		f.update("postgres/env", "backup: {endpoint: 'http://s3.test'}", "Ready")
		store := "ObjectStore/" + f.service("postgres/env").Status.Backup.Archive
		f.equal("region", "AWS_DEFAULT_REGION", f.field(store, "spec.configuration.s3Credentials.region.key"))
		f.equal("token", "AWS_SESSION_TOKEN", f.field(store, "spec.configuration.s3Credentials.sessionToken.key"))
	},
}
