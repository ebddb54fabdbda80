package service_test

import (
	"net/http"
	"os"
	"testing"

	"zaentrum.io/zae/internal/test/wait"
)

// TestServices runs the scenarios that need only a namespace. They share one installation of each operator.
func TestServices(t *testing.T) {
	f := startCluster(t)
	f.provision(db, "")
	for _, tests := range []map[string]func(*fixture){
		verificationTests, copyTests, bindingTests, rotationTests, apiServerTests, keyTests, readinessTests,
		driverTests, migrationTests, finalizerTests, dataTests, defaultsTests, adoptionTests, replicationTests,
		placeholderTests, prunedTests, takeBackTests, policyTests,
	} {
		f.parallel(tests)
	}
}

var driverTests = map[string]func(*fixture){
	"postgres/applies overrides and corrects drift": func(f *fixture) {
		f.provision(db, "managed: {instances: 3, storage: 2Gi, storageClass: fast, overrides: {description: mine}}")
		f.equal("uri", "postgresql://app:"+canary+"@main-rw.NS.svc:5432/app", f.connection(db, "uri"))
		f.equal("owner references", 0, len(f.get("Cluster/main").GetOwnerReferences()))
		f.equal("recorded UID", f.get("Cluster/main").GetUID(), f.service(db).Status.Applied.Objects[0].UID)
		f.waitField("Cluster/main", "spec.description", "mine")
		f.patch("Cluster/main", "spec: {instances: 1}")
		f.waitField("Cluster/main", "spec.instances", 3)
		f.update(db, "managed: {overrides: null}", "Ready")
		f.waitField("Cluster/main", "spec.description", nil)
		f.delete("Secret/main-postgres-connection")
		wait.For(f, func() error { return wait.Equal("restored type", f.connection(db, "type"), "postgresql") })
	},
	"postgres/reports overrides that the real CRD rejects": func(f *fixture) {
		if os.Getenv("ZAE_UPSTREAM_CRDS") == "" {
			f.Skip("set ZAE_UPSTREAM_CRDS to a directory with the real CRDs")
		}
		f.create(db, "spec: {managed: {overrides: {instnces: 2}}}")
		f.wait(db, "Rejected")
	},
	"postgres/does not take over an existing name": func(f *fixture) {
		f.create("Cluster/their-db", clusterSpec)
		f.create(db, "spec: {managed: {name: their-db}}")
		f.wait(db, "NameConflict")
		f.remove(db)
	},
	"postgres/waits for an adopt target and its own Secret": func(f *fixture) {
		allow := f.deny(http.MethodGet, f.clusterPath("their-db"))
		f.create(db, "spec: {"+adopt+"}")
		f.wait(db, "Forbidden")
		allow()
		f.wait(db, "AdoptTargetNotFound")
		f.create("Cluster/their-db", "spec: {instances: 1, bootstrap: {initdb: {database: shop, secret: {name: their-login}}}}")
		f.wait(db, "SecretNotFound")
		f.create("Secret/their-login", "stringData: {username: me, password: '"+canary+"/@'}")
		f.wait(db, "Ready")
		f.equal("uri", "postgresql://me:"+canary+"%2F%40@their-db-rw.NS.svc:5432/shop", f.connection(db, "uri"))
		f.waitEvents("DatastoreAdopted")
	},
	"postgres/waits for a valid external Secret": func(f *fixture) {
		f.create(db, "spec: {"+external+"}")
		f.wait(db, "SecretNotFound")
		f.create("Secret/their-secret", "stringData: {uri: 'postgres://user:"+canary+"%@db'}")
		f.wait(db, "InvalidSecret")
		f.patch("Secret/their-secret", "stringData: {uri: '"+externalURI+"'}")
		f.wait(db, "Ready")
		for name, want := range map[string]string{"uri": externalURI, "port": "5432", "username": "user", "password": canary, "database": "notes"} {
			f.equal(name, want, f.connection(db, name))
		}
	},
	"clickhouse/needs both resources and keeps its password": func(f *fixture) {
		const ref = "clickhouse/slow"
		f.create(ref, "spec: {managed: {instances: 2, storageClass: fast}}")
		f.wait(ref, "DatastoreNotReady")
		password := f.secret("slow-clickhouse-auth", "password")
		f.equal("password length", 64, len(password))
		f.waitField(ref, "status.message", "KeeperCluster/slow is not ready")
		f.must(f.fakeReady("KeeperCluster/slow"))
		f.waitField(ref, "status.message", "ClickHouseCluster/slow is not ready")
		f.must(f.fakeReady("ClickHouseCluster/slow"))
		f.wait(ref, "Ready")
		f.update(ref, "mode: adopt, adopt: {name: slow}", "Ready")
		f.equal("uri", "clickhouse://default:"+password+"@slow-clickhouse-headless.NS.svc:9000/default", f.connection(ref, "uri"))
		f.checkHandedOver("ClickHouseCluster/slow", "KeeperCluster/slow", "Secret/slow-clickhouse-auth")
	},
	"redis/adopts a server without a password": func(f *fixture) {
		f.create("Redis/their-db", "spec: {kubernetesConfig: {image: redis}}")
		f.provision("redis/cache", adopt)
		f.equal("uri", "redis://their-db.NS.svc:6379", f.connection("redis/cache", "uri"))
	},
	"meilisearch/adopts a retained release": func(f *fixture) {
		const ref = "meilisearch/search"
		f.provision(ref, "deletionPolicy: Retain")
		masterKey := f.connection(ref, "password")
		f.remove(ref)
		f.checkHandedOver("Secret/sh.helm.release.v1.search-meilisearch.v1", "Secret/search-meilisearch-auth")
		// Unlike the real chart, the stand-in does not pass the Secret to its container.
		f.patch("StatefulSet/search-meilisearch", "spec: {template: {spec: {containers: [{name: a, image: a, envFrom: [{secretRef: {name: search-meilisearch-auth}}]}]}}}")
		f.create(ref, "")
		f.wait(ref, "NameConflict")
		f.update(ref, "mode: adopt, adopt: {name: search-meilisearch}", "Ready")
		f.equal("master key", masterKey, f.connection(ref, "password"))
		f.remove(ref)
		f.checkExists(true, "StatefulSet/search-meilisearch")
	},
	"meilisearch/rejects templates in overrides": func(f *fixture) {
		f.create("meilisearch/search", "spec: {managed: {overrides: {extra: ['{{ now }}']}}}")
		f.wait("meilisearch/search", "Rejected")
		f.checkExists(false, "StatefulSet/search-meilisearch")
	},
	"chatui/is wired to the gateway and search": func(f *fixture) {
		f.create("chatui/chat", "spec: {gatewayRef: {name: llm}, meilisearchRef: {name: search}}")
		f.wait("chatui/chat", "ReferenceNotFound")
		f.create("gateway/llm", "spec: {postgresRef: {name: main}}")
		f.create("meilisearch/search", "")
		f.create(db, "")
		f.wait("chatui/chat", "Ready")
		f.waitField("LiteLLMInstance/llm-gateway", "spec.database.external.connectionSecretRef.name", "main-postgres-connection")
		for name, want := range map[string]string{
			"GATEWAY_URL": "http://llm-gateway.NS.svc:4000/v1", "GATEWAY_API_KEY": "sk-" + canary,
			"MEILI_HOST": "http://search-meilisearch.NS.svc:7700", "MEILI_MASTER_KEY": f.secret("search-meilisearch-connection", "password"),
		} {
			f.equal(name, want, f.secret("chat-librechat-auth", name))
		}
		f.delete("meilisearch/search")
		f.wait("meilisearch/search", "InUse")
		f.update("chatui/chat", "meilisearchRef: null", "Ready")
		f.wait("meilisearch/search", gone)
		f.waitEvents("MigrationCompleted")
		f.remove("chatui/chat")
		f.checkExists(false, "Deployment/chat-librechat", "Secret/chat-librechat-auth", "StatefulSet/search-meilisearch")
	},
}
