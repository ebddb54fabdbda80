package service_test

import (
	"context"
	"fmt"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/operator/addon"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/wait"
	"zaentrum.io/zae/internal/test/workertest"
)

const notes = "ZaentrumAddon/notes"

// installAddon runs the real addon controller in the namespace, and creates an addon that is bound to db.
func (f *fixture) installAddon() {
	registry := charttest.Serve(f)
	ref, version := registry.Push("testdata/notes")
	o := addon.Options{
		Options: f.options.Options, Fetcher: f.fetcher(registry.Host),
		Worker: workertest.Pool(f, worker.Options{Limits: workertest.GenerousLimits()}),
	}
	o.Config, o.Namespaces = clustertest.Config(f), []string{f.namespace}
	f.Cleanup(f.background(func(ctx context.Context) error { return addon.Run(ctx, o) }))
	f.create("Zaentrum/platform", "spec: {hostname: example.org}")
	f.create(notes, fmt.Sprintf(`spec: {chart: {ref: %q, version: %q}, valuesFrom: [
		{kind: Secret, name: zaentrum-addon-notes-bind.postgres.main, valuesKey: uri, targetPath: database.url}]}`, ref, version))
	f.Cleanup(func() { f.must(client.IgnoreNotFound(server.admin.Delete(context.Background(), f.object(notes, "")))) })
}

func (f *fixture) waitAddonURI(want string) {
	f.Helper()
	wait.For(f, func() error { return wait.Equal("the addon's URI", f.secret("notes", "uri"), want) })
	f.waitField(notes, "status.phase", "Ready")
}

var bindingTests = map[string]func(*fixture){
	"binding/an undecodable addon stays bound": func(f *fixture) {
		const secret = "zaentrum-addon-notes-bind.postgres.main"
		f.create(notes, "spec: {chart: {ref: 'oci://example.org/notes', version: 1.0.0}, valuesFrom: [{kind: Secret, name: "+secret+", valuesKey: uri, targetPath: url}]}")
		f.must(f.fakeStatus(notes, "plan: {chart: {name: notes, version: 1.0.0}, changes: {added: 7}}"))
		f.provision(db, "")
		f.waitField(db, "status.usedBy", "[addon/notes]")
		f.patch(notes, "spec: {valuesFrom: null}") // no binding is readable now
		f.delete(db)
		f.wait(db, "InUse")
		f.checkExists(true, "Secret/"+secret)
		f.must(f.fakeStatus(notes, "plan: null"))
		f.wait(db, gone)
	},
	"binding/a replaced service stays until its successor works": func(f *fixture) {
		from := func(service string) string {
			return "valuesFrom: [{kind: Secret, name: zaentrum-addon-notes-bind.postgres." + service + ", valuesKey: uri, targetPath: url}]"
		}
		const chart = "chart: {ref: 'oci://example.org/notes', version: 1.0.0}, "
		setHistory := func(ready bool) {
			const revision = chart + "installedAt: '2026-01-01T00:00:00Z', "
			f.must(f.fakeStatus(notes, fmt.Sprintf("history: [{%s, ready: %t}, {%s, ready: true}]", revision+from("next"), ready, revision+from("main"))))
		}
		checkHeld := func(change, reason string) {
			f.Helper()
			f.update(db, change, reason)
			f.equal("consumers", "[addon/notes]", f.field(db, "status.usedBy"))
			f.checkExists(true, "Cluster/main", "Secret/zaentrum-addon-notes-bind.postgres.main")
			f.equal("admitted", true, strings.Contains(fmt.Sprint(f.field("NetworkPolicy/zaentrum-postgres-main", "spec")), "addon:notes"))
		}
		f.create(notes, "spec: {"+chart+from("main")+"}")
		f.provision(db, "managed: {consumersOnly: true}")
		setHistory(false)
		f.patch(notes, "spec: {"+from("next")+"}")
		checkHeld("copyAttempt: 1", "Ready")
		f.delete(db)
		checkHeld("copyAttempt: 2", "InUse")

		f.create("Pod/old", "metadata: {labels: {zaentrum.io/addon: notes}}, spec: {containers: [{name: a, image: a}]}")
		setHistory(true)
		checkHeld("copyAttempt: 3", "InUse")
		f.delete("Pod/old")
		f.wait(db, gone)
		f.checkExists(false, "Cluster/main")
	},
	"binding/follows rotation and migration and blocks deletion": func(f *fixture) {
		f.installAddon()
		f.provision(db, "")
		f.waitAddonURI("postgresql://app:" + canary + "@main-rw.NS.svc:5432/app")
		f.waitField(db, "status.usedBy", "[addon/notes]")

		f.patch("Secret/main-app", "stringData: {password: "+canary+"2}")
		f.waitAddonURI("postgresql://app:" + canary + "2@main-rw.NS.svc:5432/app")

		// A suspended addon keeps using the old database, which must therefore stay.
		f.patch(notes, "spec: {suspend: true}")
		f.waitField(notes, "status.observedGeneration", 2)
		f.createExternalSecret()
		uid := f.get("Cluster/main").GetUID()
		f.update(db, external, "WaitingForConsumers")
		f.update(db, managed, "Ready")
		f.update(db, external, "WaitingForConsumers")
		f.equal("UID", uid, f.get("Cluster/main").GetUID())
		f.patch(notes, "spec: {suspend: false}")
		f.wait(db, "Ready")
		f.equal("the addon's URI", externalURI, f.secret("notes", "uri"))
		f.checkExists(false, "Cluster/main")

		f.delete(db)
		f.wait(db, "InUse")
		f.patch("Secret/their-secret", "stringData: {uri: 'postgres://rotated.example.org'}")
		f.waitAddonURI("postgres://rotated.example.org")
		f.patch(notes, "spec: {valuesFrom: null, values: {database: {url: none}}}")
		f.wait(db, gone)
		f.checkExists(false, "Secret/zaentrum-addon-notes-bind.postgres.main")
	},
}
