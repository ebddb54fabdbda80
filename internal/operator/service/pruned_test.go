package service_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/wait"
)

const (
	mainRecord     = "ConfigMap/zaentrum-addon-pruned.postgres.main"
	mainConnection = "Secret/main-postgres-connection"
	notesBinding   = "Secret/zaentrum-addon-notes-bind.postgres.main"
)

func (f *fixture) createFromGit(ref, spec string) {
	f.Helper()
	f.create(ref, fluxLabel+", spec: {"+spec+"}")
}

func (f *fixture) provisionFromGit(ref, spec string) {
	f.Helper()
	f.createFromGit(ref, spec)
	f.wait(ref, "Ready")
}

func (f *fixture) record(service string) *pruned.Record {
	f.Helper()
	ref, err := servicesv1.ParseRef(service)
	f.must(err)
	record, err := pruned.Get(f.Context(), server.admin, f.namespace, ref)
	f.must(err)
	if record == nil {
		f.Fatalf("%s has no record", service)
	}
	return record
}

// uids identifies objects, which must exist and not be terminating.
func (f *fixture) uids(refs ...string) (uids []string) {
	f.Helper()
	for _, ref := range refs {
		u := f.get(ref)
		if u.GetUID() == "" || u.GetDeletionTimestamp() != nil {
			f.Fatalf("%s was deleted", ref)
		}
		uids = append(uids, string(u.GetUID()))
	}
	return uids
}

// keepableObjects lists the objects of the kinds that a prune can keep. It omits what Kubernetes would go on to delete.
func (f *fixture) keepableObjects() (refs []string) {
	for kind := range strings.FieldsSeq(upstreamKinds + " Secret ConfigMap PersistentVolumeClaim NetworkPolicy Database") {
		for _, u := range f.list(kind, client.InNamespace(f.namespace)) {
			collected := len(u.GetOwnerReferences()) > 0 && !slices.ContainsFunc(u.GetOwnerReferences(), f.ownerExists)
			if u.GetDeletionTimestamp() == nil && !collected {
				refs = append(refs, kind+"/"+u.GetName())
			}
		}
	}
	return refs
}

func (f *fixture) ownerExists(owner metav1.OwnerReference) bool {
	u := f.object(owner.Kind+"/"+owner.Name, "")
	u.SetAPIVersion(owner.APIVersion)
	f.must(client.IgnoreNotFound(server.admin.Get(f.Context(), client.ObjectKeyFromObject(u), u)))
	return u.GetUID() == owner.UID
}

var prunedTests = map[string]func(*fixture){
	"pruned/goes at once although protected and in use, and a revert takes everything back": func(f *fixture) {
		const spec = consumersOnly + ", deletionProtection: true, passwordRevision: 2"
		kept := []string{"Cluster/main", mainPolicy, mainConnection, notesBinding}
		f.provisionFromGit(db, spec)
		f.bindAddon("notes", db)
		f.bindAddon("gone", db)
		before := f.uids(kept...)
		revision := f.get(notesBinding).GetAnnotations()["zaentrum.io/revision"]

		f.remove(db)
		f.equal("objects after the prune", before, f.uids(kept...))
		f.waitAdmitted(mainPolicy, "notes", true)
		f.equal("the record's owner", before[0], f.get(mainRecord).GetOwnerReferences()[0].UID)
		f.equal("datastores", "[Cluster/main]", f.record(db).Datastores())
		f.waitEvents("DataKept")
		f.delete("ZaentrumAddon/gone")

		f.provisionFromGit(db, spec)
		f.equal("objects after the revert", before, f.uids(kept...))
		f.equal("the binding's revision", revision, f.get(notesBinding).GetAnnotations()["zaentrum.io/revision"])
		f.equal("takenBack", true, f.service(db).Status.TakenBack)
		f.checkExists(false, mainRecord)
		f.waitField("Secret/zaentrum-addon-gone-bind.postgres.main", "metadata.uid", nil)
		f.waitAdmitted(mainPolicy, "gone", false)
		f.update(db, "deletionProtection: false", "Ready")
	},
	"pruned/the next service keeps the policy without consumersOnly, and can delete the data": func(f *fixture) {
		f.create(db, `metadata: {annotations: {zaentrum.io/keep-data: "true"}}, spec: {`+consumersOnly+"}")
		f.wait(db, "Ready")
		f.remove(db)
		f.provision(db, "")
		f.bindAddon("notes", db)
		f.waitAdmitted(mainPolicy, "notes", true)
		f.delete(notes)
		f.remove(db)
		f.checkExists(false, "Cluster/main", mainConnection, mainRecord)
	},
	"pruned/keep-data false leaves nothing behind": func(f *fixture) {
		f.provisionFromGit(cache, "")
		f.patch(cache, `metadata: {annotations: {zaentrum.io/keep-data: "false"}}`)
		f.remove(cache)
		f.checkExists(false, "Redis/cache-redis", "Secret/cache-redis-auth", "Secret/cache-redis-connection", "ConfigMap/zaentrum-addon-pruned.redis.cache")
	},
	"pruned/an unused external service leaves nothing behind, and a used one its Secrets": func(f *fixture) {
		f.createExternalSecret()
		f.provisionFromGit(db, external)
		f.remove(db)
		f.checkExists(false, mainConnection, mainRecord)

		f.provisionFromGit(db, external)
		f.bindAddon("notes", db)
		f.remove(db)
		f.checkExists(true, mainConnection, notesBinding)
		f.equal("has a datastore", false, f.record(db).HasDatastore())
	},
	"pruned/Retain hands over": func(f *fixture) {
		f.provisionFromGit(db, "deletionPolicy: Retain")
		f.bindAddon("notes", db)
		f.remove(db)
		f.checkHandedOver("Cluster/main")
		f.checkExists(true, notesBinding)
		f.provisionFromGit(db, adoptMain)
	},
	"pruned/releases and a used gateway keep running with their keys": func(f *fixture) {
		const chat, search, gateway = "chatui/team", "meilisearch/find", "gateway/llm"
		const chats = "PersistentVolumeClaim/team-librechat-mongodb"
		kept := []string{chats, "Secret/team-librechat-auth", "StatefulSet/find-meilisearch", "Secret/find-meilisearch-auth", "LiteLLMInstance/llm-gateway"}
		create := func() {
			f.create(search, fluxLabel)
			f.createFromGit(gateway, "postgresRef: {name: main}")
			f.provisionFromGit(chat, "gatewayRef: {name: llm}")
			f.wait(search, "Ready")
		}
		f.create(db, "")
		create()
		f.update(chat, "managed: {overrides: {changed: true}}", "Ready") // an upgrade marks the PVCs
		before := f.uids(kept...)
		key := f.connection(search, "password")
		for _, ref := range []string{gateway, chat, search} {
			f.remove(ref)
		}
		f.equal("objects after the prune", before, f.uids(kept...))
		commands := strings.Join(f.record(chat).DeleteCommands(), "\n")
		for _, part := range []string{"helm uninstall -n " + f.namespace + " team-librechat", " pvc/team-librechat-mongodb", " secret/team-librechat-auth"} {
			f.equal("the commands have "+part, true, strings.Contains(commands, part))
		}

		create()
		f.equal("objects after the revert", before, f.uids(kept...))
		f.equal("the master key is unchanged", true, f.connection(search, "password") == key)
		f.update(chat, "managed: {overrides: {mongodb: {enabled: false}, librechat: {configEnv: {MONGO_URI: 'mongodb://own-mongo/LibreChat'}}}}", "Ready")
		f.patch(chat, `metadata: {annotations: {zaentrum.io/keep-data: "false"}}`)
		f.remove(chat)
		f.equal("the PVC is deleted with the next service", true, !f.exists(chats) || f.get(chats).GetDeletionTimestamp() != nil)
	},
	"pruned/the listed commands delete what each kind has left": func(f *fixture) {
		upstreamtest.NeedHelm(f)
		const chat, gateway = "chatui/team", "gateway/llm"
		services := []string{gateway, chat, cache, "redis/pair", "clickhouse/events", "meilisearch/find"}
		specs := map[string]string{gateway: "postgresRef: {name: main}", chat: "gatewayRef: {name: llm}", "redis/pair": "type: replication, managed: {instances: 2}"}
		f.provisionFromGit(db, "")
		for _, ref := range services {
			f.provisionFromGit(ref, specs[ref])
		}
		services = append(services, db)
		for _, ref := range services {
			f.remove(ref)
		}
		f.uids("Redis/cache-redis", "RedisReplication/pair-redis-repl", "ClickHouseCluster/events", "LiteLLMInstance/llm-gateway")

		for _, ref := range services {
			for _, command := range f.record(ref).DeleteCommands() {
				// Nothing removes the finalizer of a PVC here.
				upstreamtest.Shell(f, clustertest.Config(f), strings.Replace(command, "kubectl delete", "kubectl delete --wait=false", 1))
			}
		}
		// The fake CloudNativePG does not own its Secret, and the database's backups need the gateway's key.
		f.equal("what is left", []string{"Secret/main-app", "Secret/" + gatewayKey}, f.keepableObjects())
	},
	"pruned/a revert during a copy copies again before it publishes": func(f *fixture) {
		const migration = "managed: {name: next, locale: C}, copyData: true" + skipVerify
		f.prepareCopy()
		f.patch(db, fluxLabel)
		f.startCopying(migration)
		f.remove(db)
		f.waitResumed(managedURI)
		f.equal("datastores", "[Cluster/main Cluster/next]", f.record(db).Datastores())

		f.createFromGit(db, migration)
		f.fakeJobExit(f.waitJob("check"), 0)
		job := f.waitJob("copy")
		f.equal("the addon's URI during the copy", managedURI, f.secret("notes", "uri"))
		f.fakeJobExit(job, 0)
		f.waitResumed(strings.Replace(managedURI, "main-rw", "next-rw", 1))
		f.wait(db, "Ready")
		f.checkExists(false, "Cluster/main")
	},
	"pruned/a service with other settings neither replaces nor deletes the kept data": func(f *fixture) {
		f.createExternalSecret()
		f.provisionFromGit(db, "managed: {name: pantry}")
		before := f.uids("Cluster/pantry")
		f.remove(db)

		f.create(db, "spec: {restore: {archive: main-20260101000000-abcdef, destination: 's3://backups', secretName: s3}}")
		f.waitMessage(db, "NameConflict", "Cluster/pantry was kept")
		f.remove(db)

		f.create(db, "spec: {"+external+"}")
		f.wait(db, "DataNotCopied")
		f.update(db, managed, "DataNotCopied")
		f.checkExists(false, "Cluster/main")
		f.equal("host", "pantry-rw.NS.svc", f.secret("main-postgres-connection", "host"))
		f.update(db, "managed: {name: pantry}", "Ready")
		f.equal("the Cluster", before, f.uids("Cluster/pantry"))
	},
	"pruned/a revert does not hide a lost datastore": func(f *fixture) {
		f.provisionFromGit(db, "")
		f.delete("Cluster/main")
		f.wait(db, "DatastoreLost")
		f.remove(db)
		f.createFromGit(db, "")
		f.wait(db, "DatastoreLost")
		f.checkExists(false, "Cluster/main")
	},
	"pruned/an adopting service admits the remaining consumers": func(f *fixture) {
		f.provisionFromGit(db, consumersOnly)
		f.bindAddon("notes", db)
		f.remove(db)
		f.provision("postgres/bin", adoptMain)
		f.bindAddon("new", "postgres/bin")
		f.waitAdmitted(mainPolicy, "new", true)
		f.waitAdmitted(mainPolicy, "notes", true)
	},
	"pruned/does not hold a terminating namespace": func(f *fixture) {
		f.provisionFromGit(db, consumersOnly)
		f.delete("Namespace/" + f.namespace)
		f.remove(db)
	},
}

func TestPruned_OperatorStaysUntilTheDatastoreIsDeleted(t *testing.T) {
	f := newCluster(t)
	f.options.Capabilities.IgnoreCustomResources = true
	f.start(nil)
	f.provisionFromGit(db, "")
	f.remove(db)
	wait.For(f, func() error {
		blocked := strings.Contains(fmt.Sprint(f.field(cnpg, "status.conditions")), "UninstallBlocked")
		return wait.Equal("the uninstall is blocked", blocked, true)
	})
	f.equal("provenance", "owned", f.field(cnpg, "status.provenance"))

	f.delete("Cluster/main")
	f.waitField(cnpg, "status.provenance", "absent")
}

func TestPruned_ArchivingContinues(t *testing.T) {
	f := startCluster(t)
	f.createS3Secret()
	f.provisionFromGit(db, backupSettings)
	old := f.fakeBackup("completed", time.Now())
	f.waitBackedUp(servicesv1.ReasonBackupSucceeded)
	kept := []string{"Cluster/main", "ObjectStore/" + old, "ScheduledBackup/" + old}
	before := f.uids(kept...)

	f.remove(db)
	f.equal("objects after the prune", before, f.uids(kept...))
	f.waitStopped(false)
	f.equal("the Cluster writes to its archive", true, strings.Contains(fmt.Sprint(f.field("Cluster/main", "spec.plugins")), old))
	f.equal("releases", allInstalled, f.releases())

	f.provisionFromGit(db, backupSettings)
	archive := f.fakeBackup("completed", time.Now())
	f.waitBackedUp(servicesv1.ReasonBackupSucceeded)
	f.equal("the archive is new", true, archive != old)
	f.equal("the Cluster after the revert", before[:1], f.uids("Cluster/main"))
	f.equal("the Cluster writes to the new archive", true, strings.Contains(fmt.Sprint(f.field("Cluster/main", "spec.plugins")), archive))
	f.waitField("ScheduledBackup/"+old, "metadata.uid", nil)
	f.checkExists(true, "PostgresArchive/"+old)

	f.patch(db, `metadata: {annotations: {zaentrum.io/keep-data: "false"}}`)
	f.deleteBackedUp()
}
