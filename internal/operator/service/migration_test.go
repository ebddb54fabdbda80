package service_test

import (
	"fmt"
	"net/http"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/test/wait"
)

// migrate checks a change of spec: the connection moves to host, and exactly the listed Clusters remain.
func migrate(from, to, host string, remaining ...string) func(*fixture) {
	return func(f *fixture) {
		f.createExternalSecret()
		f.create("Cluster/their-db", clusterSpec)
		f.provision(db, from)
		f.update(db, to, "Ready")
		f.equal("host", host, f.secret("main-postgres-connection", "host"))
		var names []string
		for _, u := range f.list("Cluster", client.InNamespace(f.namespace)) {
			names = append(names, u.GetName())
		}
		f.equal("Clusters", remaining, names)
		f.waitEvents("MigrationStarted", "MigrationCompleted")
	}
}

var migrationTests = map[string]func(*fixture){
	"migration/managed to adopt":    migrate(managed, adopt+skipVerify, "their-db-rw.NS.svc", "their-db"),
	"migration/adopt to managed":    migrate(adopt, managed, "main-rw.NS.svc", "main", "their-db"),
	"migration/external to managed": migrate(external, managed, "main-rw.NS.svc", "main", "their-db"),
	"migration/external to adopt":   migrate(external, adopt, "their-db-rw.NS.svc", "their-db"),
	"migration/adopt to external":   migrate(adopt, external, "db.example.org", "their-db"),
	"migration/managed to external": func(f *fixture) {
		migrate(managed, external, "db.example.org", "their-db")(f)
		f.waitEvents("GarbageCollected", "DataAtRisk", "CapabilityReleased")
	},
	"migration/managed to adopt of the same object": func(f *fixture) {
		migrate(managed, "mode: adopt, adopt: {name: main}", "main-rw.NS.svc", "main", "their-db")(f)
		f.waitEvents("HandedOver")
		f.remove(db)
		f.checkHandedOver("Cluster/main")
	},
	"migration/type change": func(f *fixture) {
		const ref = "redis/cache"
		f.provision(ref, "")
		f.checkExists(true, "Redis/cache-redis")
		f.patch(ref, "spec: {type: replication"+skipVerify+"}")
		f.acceptLoss(ref, "DataNotCopied")
		f.equal("uri", "redis://:"+f.secret("cache-redis-repl-auth", "password")+"@cache-redis-repl-master.NS.svc:6379", f.connection(ref, "uri"))
		f.checkExists(false, "Redis/cache-redis", "Secret/cache-redis-auth")
	},
	"migration/rename waits for the new datastore": func(f *fixture) {
		f.provision(db, "")
		f.update(db, "managed: {name: slow}, acceptDataLoss: 'Cluster/main:Cluster/slow'"+skipVerify, "DatastoreNotReady")
		f.equal("host", "main-rw.NS.svc", f.connection(db, "host"))
		f.equal("orphans", "[Cluster/main]", f.service(db).Status.Applied.Orphans)
		f.checkExists(true, "Cluster/main")
		f.must(f.fakeReady("Cluster/slow"))
		f.wait(db, "Ready")
		f.equal("host", "slow-rw.NS.svc", f.connection(db, "host"))
		f.checkExists(false, "Cluster/main")
	},
	"migration/an empty datastore waits, and a revert is free": func(f *fixture) {
		f.provision(db, "managed: {name: pantry}"+skipVerify)
		uid := f.get("Cluster/pantry").GetUID()
		f.update(db, "managed: null", "DataNotCopied")
		f.waitMessage(db, "DataNotCopied", "--accept-data-loss Cluster/pantry:Cluster/main")
		f.update(db, "acceptDataLoss: 'Cluster/pantry:Cluster/other'", "DataNotCopied")
		f.checkExists(false, "Cluster/main")
		f.equal("host", "pantry-rw.NS.svc", f.connection(db, "host"))
		f.update(db, "managed: {name: pantry}", "Ready")
		f.equal("UID", uid, f.get("Cluster/pantry").GetUID())

		f.update(db, "managed: null, deletionPolicy: Retain", "Ready")
		f.checkHandedOver("Cluster/pantry")
	},
	"migration/an accepted loss does not release the same migration again": func(f *fixture) {
		const accepted = "managed: {name: next}, acceptDataLoss: 'Cluster/main:Cluster/next'"
		f.provisionFromGit(db, managed+skipVerify)
		f.update(db, accepted, "Ready")
		f.update(db, "managed: null", "DataNotCopied")
		f.acceptLoss(db, "DataNotCopied")
		before := f.uids("Cluster/main")

		f.update(db, accepted, "DataNotCopied")
		f.remove(db) // a prune does not renew it either
		f.createFromGit(db, accepted+skipVerify)
		f.waitMessage(db, "DataNotCopied", "--accept-data-loss Cluster/main:Cluster/next:2")
		f.equal("the Cluster", before, f.uids("Cluster/main"))
		f.checkExists(false, "Cluster/next")
		f.acceptLoss(db, "DataNotCopied")
		f.checkExists(false, "Cluster/main")
	},
	"migration/an accepted loss expires with a revert, and covers no lost datastore": func(f *fixture) {
		f.provision(db, managed+skipVerify)
		f.update(db, "managed: {name: slow}, acceptDataLoss: 'Cluster/main:Cluster/slow'", "DatastoreNotReady")
		f.update(db, "managed: null", "Ready")
		f.update(db, "managed: {name: slow}", "DataNotCopied")
		f.update(db, "managed: null", "Ready")
		f.delete("Cluster/main")
		f.wait(db, "DatastoreLost")
	},
	"migration/an empty datastore does not replace a lost one": func(f *fixture) {
		f.provision(db, "managed: {name: pantry}, deletionPolicy: Retain")
		f.delete("Cluster/pantry")
		f.wait(db, "DatastoreLost")
		f.update(db, "managed: null", "DataNotCopied")
		f.checkExists(false, "Cluster/main")
		f.acceptLoss(db, "DataNotCopied")
		f.equal("host", "main-rw.NS.svc", f.connection(db, "host"))
	},
	"migration/the target of an abandoned copy is still empty": func(f *fixture) {
		f.provision(db, managed+skipVerify)
		f.update(db, "managed: {name: slow, locale: C}, copyData: true", "DatastoreNotReady")
		f.update(db, "copyData: false", "DataNotCopied")
		f.must(f.fakeReady("Cluster/slow"))
		f.update(db, "managed: {instances: 2}", "DataNotCopied")
		f.equal("host", "main-rw.NS.svc", f.connection(db, "host"))
	},
	"migration/a commit does not delete data for an existing server": func(f *fixture) {
		f.createExternalSecret()
		f.create(db, fluxLabel+", spec: {}")
		f.wait(db, "Ready")
		f.update(db, external, "DataNotCopied")
		f.equal("host", "main-rw.NS.svc", f.connection(db, "host"))
		f.acceptLoss(db, "DataNotCopied")
		f.checkExists(false, "Cluster/main")
	},
	"migration/returns to the old datastore after the switch": func(f *fixture) {
		f.provision(db, managed+skipVerify)
		allow := f.deny(http.MethodDelete, f.clusterPath("main"))
		defer allow()
		f.update(db, "managed: {name: next}, acceptDataLoss: 'Cluster/main:Cluster/next'", "Forbidden")
		f.equal("host after the switch", "next-rw.NS.svc", f.connection(db, "host"))
		f.update(db, "managed: null", "Ready")
		f.equal("host after the revert", "main-rw.NS.svc", f.connection(db, "host"))
	},
	"migration/reverted before cleanup": func(f *fixture) {
		f.provision(db, "")
		uid := f.get("Cluster/main").GetUID()
		f.update(db, external, "SecretNotFound")
		f.update(db, managed, "Ready")
		f.equal("UID", uid, f.get("Cluster/main").GetUID())
	},
	"migration/external URI of the managed datastore": func(f *fixture) {
		f.provision(db, "")
		f.create("Secret/their-secret", "stringData: {uri: 'postgres://main-rw/app'}")
		f.update(db, external, "DatastoreInUse")
		f.update(db, "deletionPolicy: Retain", "Ready")
		f.checkHandedOver("Cluster/main")
	},
	"migration/own connection Secret as the external Secret": func(f *fixture) {
		f.provision(db, "deletionPolicy: Retain")
		f.update(db, "mode: external, external: {secretName: main-postgres-connection}", "InvalidSecret")
		f.update(db, managed, "Ready")
	},
	"migration/waits for a gateway": func(f *fixture) {
		const instance = "LiteLLMInstance/llm-gateway"
		f.createExternalSecret()
		f.provision(db, "")
		f.provision("gateway/llm", "postgresRef: {name: main}")
		env := fmt.Sprint(f.field(instance, "spec.extraEnvVars"))
		f.must(f.fakeStatus(instance, "ready: false"))
		f.update(db, external, "WaitingForConsumers")
		wait.For(f, func() error {
			return wait.Equal("gateway restarted", fmt.Sprint(f.field(instance, "spec.extraEnvVars")) != env, true)
		})
		f.checkExists(true, "Cluster/main")
		f.must(f.fakeReady(instance))
		f.wait(db, "Ready")
	},
}
