package service_test

import (
	"fmt"
	"strings"

	"zaentrum.io/zae/internal/test/wait"
)

const (
	mainPolicy    = "NetworkPolicy/zaentrum-postgres-main"
	consumersOnly = "managed: {consumersOnly: true}"
	adoptMain     = "mode: adopt, adopt: {name: main}"
)

// bindAddon creates an addon that no controller installs.
func (f *fixture) bindAddon(name, service string) {
	secret := "zaentrum-addon-" + name + "-bind." + strings.Replace(service, "/", ".", 1)
	f.create("ZaentrumAddon/"+name, "spec: {chart: {ref: 'oci://example.org/notes', version: 1.0.0}, "+
		"valuesFrom: [{kind: Secret, name: "+secret+", valuesKey: uri, targetPath: url}]}")
	f.Cleanup(func() {
		if f.exists("ZaentrumAddon/" + name) {
			f.delete("ZaentrumAddon/" + name)
		}
	})
	wait.For(f, func() error { return wait.Equal("the binding Secret exists", f.exists("Secret/"+secret), true) })
}

func (f *fixture) waitAdmitted(policy, addon string, want bool) {
	f.Helper()
	wait.For(f, func() error {
		if !f.exists(policy) {
			return fmt.Errorf("%s does not exist", policy)
		}
		return wait.Equal(addon+" is admitted", strings.Contains(fmt.Sprint(f.field(policy, "spec")), "addon:"+addon), want)
	})
}

var policyTests = map[string]func(*fixture){
	"policy/stays with retained data, and an adopting service updates it": func(f *fixture) {
		f.provision(db, consumersOnly+", deletionPolicy: Retain")
		f.bindAddon("old", db)
		f.waitAdmitted(mainPolicy, "old", true)
		f.delete(db)
		f.wait(db, "InUse")
		f.delete("ZaentrumAddon/old")
		f.wait(db, gone)
		f.waitAdmitted(mainPolicy, "old", false)

		f.provision("postgres/bin", adoptMain)
		f.provision("postgres/second", adoptMain+", "+consumersOnly)
		f.bindAddon("new", "postgres/bin")
		f.bindAddon("other", "postgres/second")
		f.update("postgres/bin", "deletionProtection: true", "Ready")
		f.waitAdmitted(mainPolicy, "new", true)
		f.waitAdmitted(mainPolicy, "other", true)
	},
	"policy/a new adopting service creates one, and can turn it off": func(f *fixture) {
		const policy = "NetworkPolicy/zaentrum-postgres-their-db"
		f.create("Cluster/their-db", clusterSpec)
		f.provision(db, adopt+", "+consumersOnly)
		f.bindAddon("notes", db)
		f.waitAdmitted(policy, "notes", true)
		f.update(db, "managed: null", "Ready")
		f.waitField(policy, "metadata.uid", nil)
	},
	"policy/a setting left from a migration restricts no foreign Cluster": func(f *fixture) {
		const policy, spec = "NetworkPolicy/zaentrum-postgres-their-db", adopt + ", " + consumersOnly + ", deletionPolicy: Retain"
		f.create("Cluster/their-db", clusterSpec)
		f.provisionFromGit(db, consumersOnly)
		f.update(db, spec, "Ready")
		f.checkExists(false, policy)
		f.checkExists(true, mainPolicy)

		f.remove(db)
		f.provisionFromGit(db, spec)
		f.checkExists(false, policy)
	},
	"policy/a dropped managed block opens no old datastore": func(f *fixture) {
		const policy = "NetworkPolicy/zaentrum-postgres-pantry"
		f.provision(db, "managed: {name: pantry, consumersOnly: true}")
		f.bindAddon("notes", db)
		f.update(db, "managed: null", "DataNotCopied")
		f.waitAdmitted(policy, "notes", true)
		f.update(db, "mode: adopt, adopt: {name: pantry}", "Ready")
		f.update(db, "deletionProtection: true", "Ready")
		f.checkHandedOver("Cluster/pantry")
		f.waitAdmitted(policy, "notes", true)
	},
}
