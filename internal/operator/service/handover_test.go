package service_test

import (
	"sync/atomic"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/test/wait"
)

func TestCapability_WaitsForAMissingAdoptedOperator(t *testing.T) {
	const deployment, request = "Deployment/their-operator", "CapabilityRequest/database"
	f := newCluster(t)
	var skew atomic.Int64
	f.options.AdoptionGrace = time.Hour
	f.options.Now = func() time.Time { return time.Now().Add(time.Duration(skew.Load())) }
	f.start(nil)
	install := func() {
		f.create(deployment, "metadata: {labels: {app.kubernetes.io/name: cloudnative-pg}}, "+workloadSpec)
		f.waitField(cnpg, "status.provenance", "adopted")
	}
	uninstall := func() {
		f.waitField(cnpg, "status.adoption", "map[]")
		f.delete(deployment)
		f.waitField(cnpg, "status.reason", "AdoptedMissing")
	}
	install()
	f.create(request, "spec: {capabilities: [cloudnative-pg]}")
	uninstall()

	t.Log("neither a restart, a new consumer nor the loss of the status ends the wait")
	f.start(nil)
	f.create(db, "")
	f.wait(db, "WaitingForCapability")
	f.delete(cnpg)
	f.waitField(cnpg, "status.reason", "AdoptedMissing")
	install()
	f.wait(db, "Ready")
	f.equal("releases", "[]", f.releases())
	f.remove(db)

	t.Log("a claim ends it")
	uninstall()
	f.patch(cnpg, "metadata: {annotations: {zaentrum.io/claim: now}}")
	f.waitField(cnpg, "status.provenance", "owned")
	f.delete(request)
	wait.For(f, func() error { return wait.Equal("releases", f.releases(), "[]") })

	t.Log("so does the grace period")
	install()
	f.create(request, "spec: {capabilities: [cloudnative-pg]}")
	uninstall()
	wait.For(f, func() error {
		return wait.Equal("the absence is recorded", f.field(cnpg, "status.adoption.missingSince") != nil, true)
	})
	skew.Store(int64(time.Hour))
	f.start(nil)
	f.waitField(cnpg, "status.provenance", "owned")
	(&fixture{t, f.cluster, "default"}).waitEvents("AdoptedMissing", "AdoptedReplaced")
	f.delete(request)
}

func TestCapability_HandOverAndTakeover(t *testing.T) {
	const request = "CapabilityRequest/database"
	f := startCluster(t)
	system := &fixture{t, f.cluster, "cnpg-system"}
	f.create(request, "spec: {capabilities: [cloudnative-pg, cert-manager]}")
	f.waitField(cnpg, "status.provenance", "owned")
	f.waitField(cnpg, "status.ready", true)
	f.patch(cnpg, "metadata: {annotations: {zaentrum.io/hand-over: away}}")
	f.waitField(cnpg, "status.provenance", "adopted")
	f.patch(cnpg, "metadata: {annotations: {zaentrum.io/claim: back}}")
	f.waitField(cnpg, "status.provenance", "owned")

	live := f.list("Deployment", client.InNamespace(system.namespace))[0]
	deployment := "Deployment/" + live.GetName()
	applied := system.object(deployment, "")
	applied.Object["spec"] = live.Object["spec"]
	f.must(server.admin.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner("argocd-controller"), client.ForceOwnership))
	f.waitField(cnpg, "status.provenance", "adopted")
	(&fixture{t, f.cluster, "default"}).waitEvents("ManagedElsewhere")
	f.delete(request)
	f.waitField(cnpg, "status.consumers", 0)
	f.patch(cnpg, "metadata: {annotations: {zaentrum.io/claim: refused}}")
	f.waitField(cnpg, "status.claim.request", "refused")
	f.equal("claim refused", true, f.field(cnpg, "status.claim.error") != nil)
	f.equal("UID", live.GetUID(), system.get(deployment).GetUID())

	t.Log("while the other tool recreates the controller, the release is not zae's")
	system.delete(deployment)
	f.waitField(cnpg, "status.claimable", true)
	f.patch(cnpg, "metadata: {annotations: {zaentrum.io/claim: cleanup}}")
	f.waitField(cnpg, "status.provenance", "absent")
}
