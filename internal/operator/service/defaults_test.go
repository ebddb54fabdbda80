package service_test

import (
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/test/wait"
)

// checkRestricted asks Pod Security admission about a pod with the security contexts at two paths of a resource.
func (f *fixture) checkRestricted(ref, podPath, containerPath string) {
	f.Helper()
	f.patch("Namespace/"+f.namespace, "metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}")
	pod := f.object("Pod/probe", "")
	pod.Object["spec"] = map[string]any{
		"securityContext": f.field(ref, podPath),
		"containers":      []any{map[string]any{"name": "a", "image": "a", "securityContext": f.field(ref, containerPath)}},
	}
	wait.For(f, func() error {
		return wait.Equal("a plain pod is refused", apierrors.IsForbidden(server.admin.Create(f.Context(), f.object("Pod/plain", "spec: {containers: [{name: a, image: a}]}"), client.DryRunAll)), true)
	})
	f.must(server.admin.Create(f.Context(), pod, client.DryRunAll))
}

var defaultsTests = map[string]func(*fixture){
	"defaults/new datastores pass restricted Pod Security": func(f *fixture) {
		f.provision("clickhouse/olap", "")
		f.provision(cache, "")
		f.checkRestricted("Redis/cache-redis", "spec.podSecurityContext", "spec.securityContext")
		for _, o := range []string{"ClickHouseCluster/olap", "KeeperCluster/olap"} {
			f.checkRestricted(o, "spec.podTemplate.securityContext", "spec.containerTemplate.securityContext")
		}
		f.equal("Redis's group", 1000, f.field("Redis/cache-redis", "spec.podSecurityContext.fsGroup"))
		f.patch("Namespace/"+f.namespace, "metadata: {annotations: {openshift.io/sa.scc.uid-range: 1000620000/10000}}")
		f.provision("redis/second", "")
		f.equal("on OpenShift", "map[runAsNonRoot:true seccompProfile:map[type:RuntimeDefault]]", f.field("Redis/second-redis", "spec.podSecurityContext"))
	},
	"defaults/a new database has resources, and allows a drain while it has one instance": func(f *fixture) {
		const defaults = "map[limits:map[memory:2Gi] requests:map[cpu:50m memory:256Mi]]"
		f.provision(db, "")
		f.provision(cache, "")
		f.equal("PostgreSQL", defaults, f.field("Cluster/main", "spec.resources"))
		f.equal("Redis", defaults, f.field("Redis/cache-redis", "spec.kubernetesConfig.resources"))
		f.equal("budget", false, f.field("Cluster/main", "spec.enablePDB"))
		f.update(db, "managed: {instances: 2, memory: 200Mi, cpu: '0.5'}", "Ready")
		f.equal("changed", "map[limits:map[cpu:500m memory:200Mi] requests:map[cpu:50m memory:200Mi]]", f.field("Cluster/main", "spec.resources"))
		f.equal("budget of two instances", true, f.field("Cluster/main", "spec.enablePDB") != false)
		f.update(db, "managed: {memory: null, cpu: null, overrides: {resources: {requests: {memory: 8Gi}}}}", "Ready")
		f.equal("overridden", "map[requests:map[memory:8Gi]]", f.field("Cluster/main", "spec.resources"))

		f.patch("Cluster/main", "metadata: {annotations: {zaentrum.io/defaults: null}}") // as earlier releases created them
		f.patch("Redis/cache-redis", "metadata: {annotations: {zaentrum.io/defaults: '2'}}")
		f.update(db, "managed: null", "Ready")
		f.equal("an existing database's limits", nil, f.field("Cluster/main", "spec.resources.limits"))
		f.waitField("Redis/cache-redis", "spec.kubernetesConfig.resources", nil)
	},
	"defaults/a database stops quickly, unless the user has set a timeout": func(f *fixture) {
		const timeout = "spec.smartShutdownTimeout"
		f.provision(db, "")
		f.equal("default", 10, f.field("Cluster/main", timeout))
		f.patch("Cluster/main", "metadata: {annotations: {zaentrum.io/defaults: null}}")
		f.update(db, "managed: {overrides: {smartShutdownTimeout: 60}}", "Ready")
		f.equal("overridden", 60, f.field("Cluster/main", timeout))
		f.update(db, "managed: null", "Ready")
		f.equal("of an existing database", 10, f.field("Cluster/main", timeout))
		f.patch("Cluster/main", "spec: {smartShutdownTimeout: 90}")
		f.update(db, "managed: {instances: 2}", "Ready")
		f.equal("set on the Cluster", 90, f.field("Cluster/main", timeout))
	},
	"defaults/superuser access lasts as long as its request": func(f *fixture) {
		f.provision(db, "managed: {overrides: {enableSuperuserAccess: false}}")
		f.patch("Secret/main-postgres-connection", "metadata: {annotations: {zaentrum.io/superuser-access: task}}")
		f.waitField("Cluster/main", "spec.enableSuperuserAccess", true)
		f.patch("Secret/main-postgres-connection", "metadata: {annotations: {zaentrum.io/superuser-access: null}}")
		f.waitField("Cluster/main", "spec.enableSuperuserAccess", false)
	},
	"defaults/the connection waits for the extensions": func(f *fixture) {
		const database = "Database/main-extensions"
		f.create(db, "spec: {managed: {extensions: [file_fdw]}}")
		f.waitMessage(db, "Rejected", `extension "file_fdw" is not permitted`)
		f.patch(db, "spec: {managed: {extensions: [vector, earthdistance]}}")
		f.waitMessage(db, "DatastoreNotReady", "creating the extensions cube, earthdistance, vector")
		f.must(f.fakeStatus(database, "applied: false, extensions: [{name: vector, applied: false, message: not available}]"))
		f.waitMessage(db, "ExtensionFailed", "vector: not available")
		f.checkExists(false, "Secret/main-postgres-connection")
		f.update(db, "managed: {extensions: [earthdistance]}", "DatastoreNotReady")
		f.must(f.fakeStatus(database, "applied: true, observedGeneration: 2, extensions: null"))
		f.wait(db, "Ready")
		f.patch("Secret/main-postgres-connection", "metadata: {annotations: {zaentrum.io/superuser-access: task}}")
		wait.For(f, func() error { return wait.Equal("the Database exists during a restore", f.exists(database), false) })
		f.patch("Secret/main-postgres-connection", "metadata: {annotations: {zaentrum.io/superuser-access: null}}")
		f.waitField(database, "metadata.generation", 1)
		f.update(db, "managed: {extensions: null}", "Ready")
		f.checkExists(false, database)
	},
	"defaults/the NetworkPolicy is restored, and deleted only when it is turned off": func(f *fixture) {
		const policy = "NetworkPolicy/zaentrum-redis-cache-redis"
		f.provision(cache, "deletionPolicy: Retain, managed: {consumersOnly: true}")
		f.delete(policy)
		f.waitField(policy, "spec.podSelector.matchLabels.app", "cache-redis")
		f.update(cache, "managed: {consumersOnly: false}", "Ready")
		f.waitField(policy, "metadata.uid", nil)
		f.update(cache, "managed: {consumersOnly: true}", "Ready")
		f.checkExists(true, policy)
		f.remove(cache)
		f.checkExists(true, policy)
	},
	"defaults/a new database has a Unicode locale, and keeps it": func(f *fixture) {
		f.provision(db, "")
		f.equal("initdb", "map[encoding:UTF8 localeCType:C.UTF-8 localeCollate:C.UTF-8]", f.field("Cluster/main", "spec.bootstrap.initdb"))
		f.provision("postgres/older", "managed: {overrides: {bootstrap: {initdb: {options: [--no-sync]}}}}") // without a locale, as in earlier releases
		f.update("postgres/older", "managed: {overrides: null}", "Ready")
		f.equal("an existing database's locale", nil, f.field("Cluster/older", "spec.bootstrap.initdb.localeCollate"))
		f.update(db, "managed: {locale: de-DE}", "Rejected")
		f.update(db, "managed: {name: german}, acceptDataLoss: 'Cluster/main:Cluster/german'"+skipVerify, "Ready")
		f.update(db, "managed: {locale: null}", "Ready")
		f.equal("locale", "de-DE", f.field("Cluster/german", "spec.bootstrap.initdb.icuLocale"))
	},
	"defaults/the target of a copy has the locale of its source": func(f *fixture) {
		f.createExternalSecret()
		f.setURI("postgres://app:" + canary + "@legacy.NS.svc/shop")
		f.provision(db, verified)
		f.patch(db, "spec: {"+managed+", copyData: true}")
		f.waitMessage(db, "VerificationFailed", "cannot read the locale")
		f.startPostgres("legacy").Do(f, "CREATE DATABASE shop TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'de-DE'")
		f.waitField("Cluster/main", "spec.bootstrap.initdb", "map[encoding:UTF8 icuLocale:de-DE localeCType:C.UTF-8 localeCollate:C.UTF-8 localeProvider:icu]")
	},
	"defaults/clickhouse limits its logs and pins both images": func(f *fixture) {
		const ref = "clickhouse/olap"
		f.provision(ref, "")
		f.equal("version", "26.8", f.service(ref).Status.Datastore.Version)
		for _, table := range []string{"query_log", "part_log", "text_log"} {
			f.equal(table+" TTL", "event_date + INTERVAL 7 DAY DELETE", f.field("ClickHouseCluster/olap", "spec.settings.extraConfig."+table+".ttl"))
		}
		f.update(ref, "managed: {version: '26.11'}", "Ready")
		f.update(ref, "managed: {version: null}", "Ready")
		for _, o := range []string{"ClickHouseCluster/olap", "KeeperCluster/olap"} {
			f.equal(o+" tag", "26.11", f.field(o, "spec.containerTemplate.image.tag"))
			f.equal(o+" log size", "10M", f.field(o, "spec.settings.logger.size"))
			f.equal(o+" log count", 5, f.field(o, "spec.settings.logger.count"))
		}
	},
	"defaults/clickhouse rejects a name that is too long for its pods": func(f *fixture) {
		const name = "analytics-events-production-europe-west1"
		f.create("clickhouse/"+name, "")
		f.waitMessage("clickhouse/"+name, "Rejected", "at most 37 characters")
		f.checkExists(false, "ClickHouseCluster/"+name, "KeeperCluster/"+name)
		f.update("clickhouse/"+name, "managed: {name: "+name[:37]+"}, skipVerify: true", "Ready")
	},
	"defaults/the gateway is pinned and the chat's MongoDB has a password": func(f *fixture) {
		f.create(db, "")
		f.create("gateway/llm", "spec: {postgresRef: {name: main}}")
		f.provision("chatui/chat", "gatewayRef: {name: llm}")
		f.equal("gateway tag", "v1.108.18", f.field("LiteLLMInstance/llm-gateway", "spec.image.tag"))
		password := f.secret("chat-librechat-auth", "mongodb-passwords")
		f.secrets.Store(password, true)
		f.equal("password length", 64, len(password))
		f.equal("strategy", "Recreate", f.field("Deployment/chat-librechat", "spec.strategy.type"))
		f.update("chatui/chat", "managed: {instances: 2}", "Rejected")
		f.update("chatui/chat", "managed: {instances: null, overrides: {changed: true}}", "Ready")
		f.equal("strategy after an upgrade", "Recreate", f.field("Deployment/chat-librechat", "spec.strategy.type"))
		uri := f.secret("chat-librechat-auth", "MONGO_URI")
		f.equal("MONGO_URI", "mongodb://librechat:PASSWORD@chat-librechat-mongodb.NS.svc:27017/LibreChat", strings.ReplaceAll(uri, password, "PASSWORD"))
	},
}
