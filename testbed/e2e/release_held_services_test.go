package e2e

import (
	"fmt"
	"testing"

	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/wait"
)

// suspendedConsumer is an addon that is bound to the service of its name, and installs nothing.
const suspendedConsumer = `apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: %[1]s}
spec:
  suspend: true
  chart: {ref: %[2]q, version: 1.2.0}
  valuesFrom: [{kind: Secret, name: zaentrum-addon-%[1]s-bind.postgres.%[1]s, valuesKey: uri, targetPath: database.url}]`

// The operator charts are stand-ins, and CloudNativePG is a fake.
func TestUpgradeFromRelease_HeldServices(t *testing.T) {
	slow(t)
	const reason = `.status.conditions[?(@.type=="Ready")].reason`
	h := newUpgradeHarness(t, releases.Commit("0.13.0"))
	services := h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	patch := func(name, spec string) {
		h.kubectl("patch", postgresObject(name), "--type=merge", "-p", `{"spec": `+spec+`}`)
	}

	held := map[string]string{
		"used":             "InUse",
		"used-pruned":      "InUse",
		"protected":        "DeletionProtected",
		"protected-pruned": "DeletionProtected",
		"migrating":        "DeletionProtected",
		"unverified":       "VerificationFailed",
	}
	for name, hold := range held {
		h.zae(0, "service", "create", "postgres/"+name, fmt.Sprintf("--deletion-protection=%t", hold == "DeletionProtected"), "--yes", "--wait")
	}
	for _, name := range []string{"used", "used-pruned"} {
		h.apply(fmt.Sprintf(suspendedConsumer, name, h.ref("example")))
		h.waitField(postgresObject(name), ".status.usedBy[*]", "addon/"+name)
	}
	h.kubectl("label", "postgresclusters", "used-pruned", "protected-pruned", "kustomize.toolkit.fluxcd.io/name=apps")
	h.kubectl("delete", "postgresclusters", "used", "used-pruned", "protected", "protected-pruned", "--wait=false")
	patch("migrating", `{"managed": {"name": "migrated"}, "skipVerify": true}`)
	patch("unverified", `{"managed": {"name": "verified"}}`) // no database runs here
	for name, hold := range held {
		h.waitField(postgresObject(name), reason, hold)
	}
	data := func() string {
		return h.kubectl("get", clusterResource, "-o", "custom-columns=:.metadata.name,:.metadata.uid,:.metadata.deletionTimestamp")
	}
	before := data()

	t.Log("upgrade")
	h.must(services.Stop())
	for name := range held { // only the new controller can restore it
		h.kubectl("patch", postgresObject(name), "--subresource=status", "--type=merge", "-p", `{"status": {"message": "stale"}}`)
	}
	h.must(h.UpgradeManifests(h.ctx))
	h.upgradeServers()
	upgraded, err := h.StartServices(h.ctx)
	h.must(err)
	*services = *upgraded
	for name := range held {
		wait.For(h, name+" is reconciled", func() error { return wait.NotEqual(h.get(postgresObject(name), ".status.message"), "stale") })
	}
	h.waitField(postgresObject("used"), reason, "InUse")
	h.waitField(postgresObject("protected"), reason, "DeletionProtected")
	h.waitField(postgresObject("migrating"), reason, "DeletionProtected")
	h.waitField(postgresObject("unverified"), reason, "DataNotCopied")
	h.waitField(postgresObject("used-pruned"), ".metadata.name", "")
	h.waitField(postgresObject("protected-pruned"), ".metadata.name", "")
	h.checkOutput(h.zae(0, "service", "list"), `postgres/used-pruned +- +Kept +addon/used-pruned`, `postgres/protected-pruned +- +Kept`)

	t.Log("what released a hold in 0.13.0 does not delete uncopied or pruned data")
	patch("migrating", `{"deletionProtection": false}`)
	h.waitField(postgresObject("migrating"), reason, "DataNotCopied")
	h.zae(0, "addon", "remove", "used-pruned", "--yes", "--wait")
	if after := data(); after != before {
		t.Errorf("the upgrade changed the Clusters:\nbefore:\n%s\nafter:\n%s", before, after)
	}

	patch("protected", `{"deletionProtection": false}`)
	h.waitField(postgresObject("protected"), ".metadata.name", "")
	h.must(wait.NotContains(data(), "protected "))
	h.kubectl("delete", clusterResource, "used-pruned", "protected-pruned") // otherwise they keep the operator
}
