package service_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/wait"
)

const (
	cnpg          = "Capability/cloudnative-pg"
	bothInstalled = "[cert-manager:deployed cnpg:deployed]"
)

func TestCapability_ManyServicesShareOneInstall(t *testing.T) {
	f := startCluster(t)
	audit := f.audit()
	f.createExternalSecret()
	f.provision(db, external)
	f.waitField(cnpg, "status.provenance", "absent")
	f.equal("releases without a managed service", "[]", f.releases())

	const n = 20
	var refs []string
	for i := range n {
		refs = append(refs, fmt.Sprint("postgres/db", i))
		f.create(refs[i], "")
	}
	for _, ref := range refs {
		f.wait(ref, "Ready")
	}
	var installs []string
	requests, _ := audit()
	for _, r := range requests {
		if record, ok := strings.CutPrefix(r.ObjectRef.Name, "sh.helm.release.v1."); ok && r.Verb == "create" {
			installs = append(installs, record)
		}
	}
	f.equal("installs", "[cert-manager.v1 cnpg.v1]", installs)
	f.checkOneReadPerReconcile(requests)
	f.waitField(cnpg, "status.consumers", n)
	f.waitField("Capability/cert-manager", "status.consumers", n)
	wait.For(f, func() error {
		return wait.Equal("zae_capability_consumers", f.metricSum("zae_capability_consumers"), 2*n)
	})
	f.equal("zae_service_phase", n+1, f.metricSum("zae_service_phase"))

	// The operator stays while a datastore waits for its finalizer.
	f.patch("Cluster/db0", "metadata: {finalizers: [example.org/stuck]}")
	for _, ref := range refs {
		f.delete(ref)
	}
	f.waitField(refs[0], "status.message", "waiting for cloudnative-pg to finalize Cluster/db0 (example.org/stuck)")
	f.waitField(cnpg, "status.consumers", 1)
	f.equal("releases", bothInstalled, f.releases())
	f.patch("Cluster/db0", "metadata: {finalizers: null}")
	f.wait(refs[0], gone)
	f.equal("releases after the last service", "[]", f.releases())
}

// checkOneReadPerReconcile checks that provisioning postgres/db1 read none of its objects more often than the service.
func (f *fixture) checkOneReadPerReconcile(requests []request) {
	reads := map[string]int{}
	for _, r := range requests {
		if r.Verb == "get" {
			reads[r.ObjectRef.Resource+"/"+r.ObjectRef.Name]++
		}
	}
	for _, object := range []string{"clusters/db1", "secrets/db1-app", "secrets/db1-postgres-connection"} {
		if got, reconciles := reads[object], reads["postgresclusters/db1"]; got == 0 || got > reconciles {
			f.Errorf("%s was read %d times in %d reconciles", object, got, reconciles)
		}
	}
}

func (f *fixture) metricSum(name string) (sum float64) {
	families, err := f.metrics.Gather()
	f.must(err)
	for _, family := range families {
		for _, m := range family.GetMetric() {
			if family.GetName() == name {
				sum += m.GetGauge().GetValue()
			}
		}
	}
	return sum
}

func TestCapability_AdoptedOperatorIsNeverModified(t *testing.T) {
	f := newCluster(t)
	const deployment = "Deployment/their-operator"
	f.create(deployment, "metadata: {labels: {app.kubernetes.io/name: cloudnative-pg}}, "+workloadSpec)
	defer f.delete(deployment)
	allow := f.deny(http.MethodGet, "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/clusters.postgresql.cnpg.io")
	f.start(nil)
	f.create(db, "")
	f.create("postgres/pending", "")
	f.wait("postgres/pending", "DetectionFailed")
	f.waitField(cnpg, "status.provenance", "indeterminate")
	f.remove("postgres/pending") // nothing was created, so the finalizer does not wait
	allow()

	f.wait(db, "Ready")
	f.waitEvents("DetectionFailed", "CapabilityAdopted")
	f.equal("provenance", "adopted", f.service(db).Status.Capabilities[0].Provenance)
	f.equal("releases", "[]", f.releases())
	f.patch(cnpg, "metadata: {annotations: {zaentrum.io/claim: first}}")
	f.waitField(cnpg, "status.claim.request", "first")
	f.equal("claim refused", true, f.field(cnpg, "status.claim.error") != nil)

	// The operator is lost together with the primary.
	f.createLostPod("Pod/main-1", "cnpg.io/cluster: main, cnpg.io/instanceRole: primary")
	f.create("Pod/main-2", "metadata: {labels: {cnpg.io/cluster: main, cnpg.io/instanceRole: replica}}, spec: {containers: [{name: a, image: a}]}")
	f.must(f.fakeStatus("Pod/main-2", `conditions: [{type: Ready, status: "True"}]`))
	f.patch(deployment, "spec: {replicas: 0}")
	f.waitMessage(db, "WaitingForCapability", "Pod/main-1: node worker-2 is not responding; ready: main-2 (replica)")
	f.equal("down", true, f.service(db).IsDown())
	f.delete("Pod/main-1")
	f.delete("Pod/main-2")
	f.remove(db)
}

func TestCapability_ClaimAndBlockedUninstall(t *testing.T) {
	f := startCluster(t)
	f.provision(db, "deletionPolicy: Retain")
	// A manual helm upgrade has the same effect on the record.
	(&fixture{t, f.cluster, "cnpg-system"}).patch("Secret/sh.helm.release.v1.cnpg.v1", "metadata: {annotations: null}")
	f.waitField(cnpg, "status.claimable", true)
	f.patch(cnpg, "metadata: {annotations: {zaentrum.io/claim: second}}")
	f.waitField(cnpg, "status.claim", "map[request:second]")
	f.waitField(cnpg, "status.provenance", "owned")
	f.remove(db)
	f.waitEvents("UninstallBlocked")
	f.equal("operator kept", true, slices.Contains(f.releases(), "cnpg:deployed"))
}

func TestCapability_AdoptsHelmInstallations(t *testing.T) {
	upstreamtest.NeedHelm(t)
	f, config := startCluster(t), clustertest.Config(t)
	for _, id := range []string{"cloudnative-pg", capability.Meilisearch} {
		upstreamtest.Helm(t, config, "install", "-n", f.namespace, "their-"+id, upstreamtest.ChartDir(t, id), "--set", "standIn.crds=null")
		defer upstreamtest.Helm(t, config, "uninstall", "-n", f.namespace, "their-"+id)
	}
	f.provision(db, "")
	f.provision("meilisearch/search", "mode: adopt, adopt: {name: their-meilisearch}")
	f.equal("releases", "[]", f.releases())
	f.remove(db)
	f.remove("meilisearch/search")
}

func TestCapabilityRequest_CountsAsConsumer(t *testing.T) {
	const request, requested = "CapabilityRequest/tenants", "Capability/cloudnative-pg"
	f := startCluster(t)
	f.create(request, "spec: {capabilities: [cloudnative-pg, unknown]}")
	f.waitField(requested, "status.usedBy", "[request/tenants]")
	f.waitField(requested, "status.ready", true)
	f.provision(db, "")
	f.remove(db)
	f.equal("releases", "[cert-manager:deployed cnpg:deployed]", f.releases())
	f.delete(request)
	f.waitField(requested, "status.provenance", "absent")
}
