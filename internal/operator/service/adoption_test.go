package service_test

var adoptionTests = map[string]func(*fixture){
	"adoption/redis with TLS or an ACL": func(f *fixture) {
		f.create("Redis/their-db", "spec: {kubernetesConfig: {image: redis}, TLS: {secret: {secretName: cert}}}")
		f.provision(cache, adopt)
		f.equal("uri", "rediss://their-db.NS.svc:6379", f.connection(cache, "uri"))
		f.patch("Redis/their-db", "spec: {acl: {secret: {secretName: users}}}")
		f.wait(cache, "PasswordUnavailable")
	},
	"adoption/clickhouse that requires TLS": func(f *fixture) {
		const ref = "clickhouse/olap"
		f.create("ClickHouseCluster/their-db", "spec: {keeperClusterRef: {name: keeper}, settings: {tls: {enabled: true, required: true, serverCertSecret: {name: cert}}}}")
		f.provision(ref, adopt)
		f.equal("uri", "clickhouse://default@their-db-clickhouse-headless.NS.svc:9440/default?secure=true", f.connection(ref, "uri"))
		f.equal("port", 9440, f.connection(ref, "port"))
	},
	"adoption/meilisearch with another port and the key in a ConfigMap": func(f *fixture) {
		const ref, set = "meilisearch/search", "StatefulSet/search-meilisearch"
		f.provision(ref, "deletionPolicy: Retain")
		f.remove(ref)
		f.create("ConfigMap/their-env", "data: {MEILI_MASTER_KEY: "+canary+"}")
		f.patch("Service/search-meilisearch", "spec: {ports: [{port: 80}]}")
		f.patch(set, "spec: {template: {spec: {containers: [{name: a, image: a, envFrom: [{configMapRef: {name: their-env}}, {secretRef: {name: none, optional: true}}]}]}}}")
		f.provision(ref, "mode: adopt, adopt: {name: search-meilisearch}")
		f.equal("uri", "http://search-meilisearch.NS.svc:80", f.connection(ref, "uri"))
		f.equal("master key", canary, f.connection(ref, "password"))
		f.patch(set, "spec: {template: {spec: {containers: [{name: a, image: a, command: [meilisearch, --master-key="+canary+"]}]}}}")
		f.wait(ref, "PasswordUnavailable")
	},
	"external/separate keys become part of the URI": func(f *fixture) {
		f.create("Secret/their-secret", `stringData: {uri: "postgres://db.example.test:5432\r\n", username: app, password: "`+canary+`/@\n", database: app}`)
		f.provision(db, verified)
		f.equal("uri", "postgres://app:"+canary+"%2F%40@db.example.test:5432/app", f.connection(db, "uri"))
		f.equal("password", canary+"/@", f.connection(db, "password"))
	},
}
