package service_test

import "strings"

var defaultsTests = map[string]func(*fixture){
	"defaults/clickhouse limits its logs and pins both images": func(f *fixture) {
		const ref = "clickhouse/olap"
		f.provision(ref, "")
		f.equal("version", "25.8", f.service(ref).Status.Datastore.Version)
		for _, table := range []string{"query_log", "part_log", "text_log"} {
			f.equal(table+" TTL", "event_date + INTERVAL 7 DAY DELETE", f.field("ClickHouseCluster/olap", "spec.settings.extraConfig."+table+".ttl"))
		}
		f.update(ref, "managed: {version: '26.3'}", "Ready")
		f.update(ref, "managed: {version: null}", "Ready")
		for _, o := range []string{"ClickHouseCluster/olap", "KeeperCluster/olap"} {
			f.equal(o+" tag", "26.3", f.field(o, "spec.containerTemplate.image.tag"))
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
		f.equal("gateway tag", "v1.108.2", f.field("LiteLLMInstance/llm-gateway", "spec.image.tag"))
		password := f.secret("chat-librechat-auth", "mongodb-passwords")
		f.secrets.Store(password, true)
		f.equal("password length", 64, len(password))
		f.update("chatui/chat", "managed: {instances: 2}", "Ready")
		uri := f.secret("chat-librechat-auth", "MONGO_URI")
		f.equal("MONGO_URI", "mongodb://librechat:PASSWORD@chat-librechat-mongodb.NS.svc:27017/LibreChat", strings.ReplaceAll(uri, password, "PASSWORD"))
	},
}
